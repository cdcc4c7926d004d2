import { randomUUID } from 'node:crypto';
import type { Alert, AlertMessage, AlertsResponse, TestAlertResponse } from '@holdfast/contract';

/** Longer than the interval between checks, so an alert stays while any one process observes its condition. */
const CLEAR_AFTER_MS = 25_000;
/** A condition that returns within this time is flapping, and must then be absent for this long to clear. */
const FLAPPING_MS = 600_000;
/** Bounds each list of the state, which must fit in one entry. */
export const ALERTS_MAX = 150;

export interface StoredAlert extends Alert {
  /** The application's `redact` function was applied. */
  readonly customRedaction?: true;
}

export type Condition = Omit<StoredAlert, 'id' | 'firedAtMs' | 'clearedAtMs'>;

export interface Observation {
  readonly conditions: readonly Condition[];
  /** The kinds that have more conditions than are listed. Their alerts do not clear. */
  readonly truncatedKinds?: readonly Alert['kind'][];
}

interface Firing {
  readonly alert: StoredAlert;
  readonly clearAfterMs: number;
  /** False while it has been silenced ever since it fired. */
  isAnnounced: boolean;
  absentSinceMs?: number;
}

export type TestOutcome = Omit<TestAlertResponse, 'serverTimeMs'>;

/** What the processes of a store share about its alerts. This is a stored format, with times from the store's clock. */
export interface AlertState {
  firing: Firing[];
  recentlyCleared: { readonly key: string; readonly untilMs: number }[];
  silences: AlertsResponse['silences'];
  /** The changes for the next message, and the number of older ones that did not fit. */
  unsent: StoredAlert[];
  omitted: number;
  /** The only message that is being delivered, so that messages arrive in order. */
  outgoing?: { readonly message: AlertMessage; readonly createdAtMs: number; attempts: number; error?: string };
  /** No delivery starts before this time. It is both the lease of the current attempt and the pause after it. */
  nextSendAtMs: number;
  test?: { readonly id: string; readonly untilMs: number; isClaimed: boolean; outcome?: TestOutcome };
  /** When a process that sends alerts last showed that it is running. */
  heartbeatAtMs?: number;
}

export function emptyState(): AlertState {
  return { firing: [], recentlyCleared: [], silences: [], unsent: [], omitted: 0, nextSendAtMs: 0 };
}

/** Fires and clears alerts. An observation that matches the state changes nothing. @returns those that cleared */
export function applyObservation(state: AlertState, observation: Observation, nowMs: number): StoredAlert[] {
  state.silences = state.silences.filter(({ untilMs }) => untilMs > nowMs);
  state.recentlyCleared = state.recentlyCleared.filter(({ untilMs }) => untilMs > nowMs).slice(-ALERTS_MAX);
  const cleared = clearAbsent(state, observation, nowMs);
  for (const condition of observation.conditions) fire(state, condition, nowMs);
  for (const firing of state.firing) firing.isAnnounced ||= announce(state, firing.alert);
  return cleared;
}

function clearAbsent(state: AlertState, { conditions, truncatedKinds }: Observation, nowMs: number): StoredAlert[] {
  const present = new Set(conditions.map(({ key }) => key));
  const cleared: StoredAlert[] = [];
  for (const firing of state.firing) {
    const { key, kind } = firing.alert;
    if (present.has(key) || truncatedKinds?.includes(kind)) {
      delete firing.absentSinceMs;
      continue;
    }
    firing.absentSinceMs ??= nowMs;
    if (nowMs - firing.absentSinceMs < firing.clearAfterMs) continue;
    const alert = { ...firing.alert, clearedAtMs: firing.absentSinceMs };
    state.firing = state.firing.filter((other) => other !== firing);
    state.recentlyCleared.push({ key, untilMs: nowMs + FLAPPING_MS });
    if (firing.isAnnounced) announce(state, alert);
    cleared.push(alert);
  }
  return cleared;
}

function fire(state: AlertState, condition: Condition, nowMs: number): void {
  const { firing, recentlyCleared } = state;
  if (firing.some(({ alert }) => alert.key === condition.key)) return;
  // A flood of some kinds must not hide the first alert of another.
  if (firing.length >= ALERTS_MAX && firing.some(({ alert }) => alert.kind === condition.kind)) return;
  const clearAfterMs = recentlyCleared.some(({ key }) => key === condition.key) ? FLAPPING_MS : CLEAR_AFTER_MS;
  firing.push({ alert: { id: randomUUID(), ...condition, firedAtMs: nowMs }, clearAfterMs, isAnnounced: false });
}

/** Adds a change to the next message. @returns false if it is silenced */
function announce(state: AlertState, alert: StoredAlert): boolean {
  if (state.silences.some(({ key }) => key === alert.key)) return false;
  state.unsent.push(alert);
  if (state.unsent.length > ALERTS_MAX) {
    state.unsent.shift();
    state.omitted++;
  }
  return true;
}
