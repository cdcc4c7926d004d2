import { randomUUID } from 'node:crypto';
import type { Alert, AlertMessage, AlertsResponse, TestAlertResponse } from '@holdfast/contract';
import type { DescribedAlert } from '../warnings/alert-of.js';

/** Longer than the interval between checks, so an alert stays while any one process observes its condition. */
const CLEAR_AFTER_MS = 25_000;
/** A condition that returns within this time is flapping, and must then be absent for this long to clear. */
const FLAPPING_MS = 600_000;
/** Bounds each list of the state, which must fit in one entry. */
export const ALERTS_MAX = 150;
const UNSENT_MAX = 200;
/** An alert is sent again when its number of dead jobs has grown this many times. */
const REPEAT_FACTOR = 10;

export interface StoredAlert extends Alert, Partial<Pick<DescribedAlert, 'path' | 'evidence' | 'count'>> {
  /** The application's `redact` function was applied. */
  readonly customRedaction?: true;
}

/** Earlier releases stored no plain texts. */
export type StoredMessage = AlertMessage & { readonly plainText?: string; readonly plainTexts?: readonly string[] };

export type Condition = Omit<StoredAlert, 'id' | 'firedAtMs' | 'clearedAtMs'>;

export interface Observation {
  readonly conditions: readonly Condition[];
  /** The kinds that have more conditions than are listed. Their alerts do not clear. */
  readonly truncatedKinds?: readonly Alert['kind'][];
  /** The keys of the alerts whose condition is absent, but which lack evidence of recovery. */
  readonly unrecovered?: readonly string[];
}

interface Firing {
  alert: StoredAlert;
  readonly clearAfterMs: number;
  /** False while it has been silenced ever since it fired. */
  isAnnounced: boolean;
  absentSinceMs?: number;
  /** Since when it has been among the `unrecovered`. */
  quietSinceMs?: number;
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
  outgoing?: { readonly message: StoredMessage; readonly createdAtMs: number; attempts: number; error?: string };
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

function clearAbsent(
  state: AlertState,
  { conditions, truncatedKinds, unrecovered }: Observation,
  nowMs: number,
): StoredAlert[] {
  const present = new Set(conditions.map(({ key }) => key));
  const cleared: StoredAlert[] = [];
  for (const firing of state.firing) {
    const { key, kind } = firing.alert;
    if (unrecovered?.includes(key)) firing.quietSinceMs ??= nowMs;
    if (present.has(key) || unrecovered?.includes(key) || truncatedKinds?.includes(kind)) {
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
  const current = firing.find(({ alert }) => alert.key === condition.key);
  if (current !== undefined) {
    repeatIfWorse(state, current, condition, nowMs);
    return;
  }
  // A flood of some kinds must not hide the first alert of another.
  if (firing.length >= ALERTS_MAX && firing.some(({ alert }) => alert.kind === condition.kind)) return;
  const clearAfterMs = recentlyCleared.some(({ key }) => key === condition.key) ? FLAPPING_MS : CLEAR_AFTER_MS;
  firing.push({ alert: { id: randomUUID(), ...condition, firedAtMs: nowMs }, clearAfterMs, isAnnounced: false });
}

/** An alert that is still firing must not hide a new wave of its problem. */
function repeatIfWorse(state: AlertState, firing: Firing, condition: Condition, nowMs: number): void {
  const { alert, quietSinceMs = nowMs } = firing;
  delete firing.quietSinceMs;
  if (nowMs - quietSinceMs < FLAPPING_MS && (condition.count ?? 0) < REPEAT_FACTOR * (alert.count ?? 1)) return;
  firing.alert = { id: alert.id, ...condition, firedAtMs: alert.firedAtMs };
  if (firing.isAnnounced) announce(state, firing.alert);
}

/** Adds a change to the next message. The end of an alert is never silenced. @returns false if it is silenced */
function announce(state: AlertState, alert: StoredAlert): boolean {
  const keys = ['*', alert.key, alert.queue && `queue:${alert.queue}`];
  if (alert.clearedAtMs === undefined && state.silences.some(({ key }) => keys.includes(key))) return false;
  state.unsent.push(alert);
  trimUnsent(state);
  return true;
}

/** Drops only changes that a later one of the same condition outdates, so that a receiver ends in the right state. */
export function trimUnsent(state: AlertState): void {
  const { unsent } = state;
  while (unsent.length > ALERTS_MAX) {
    const outdated = unsent.findIndex(({ key }, index) => unsent.findLastIndex((other) => other.key === key) > index);
    if (outdated < 0 && unsent.length <= UNSENT_MAX) return;
    // The oldest changes may end alerts that the receiver knows.
    unsent.splice(outdated < 0 ? ALERTS_MAX : outdated, 1);
    state.omitted++;
  }
}

/** Removes the fields that only the monitor uses. */
export function publicAlert({
  customRedaction: _custom,
  path: _path,
  evidence: _evidence,
  count: _count,
  ...alert
}: StoredAlert): Alert {
  return alert;
}
