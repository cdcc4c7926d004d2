import { randomUUID } from 'node:crypto';
import type { Alert, AlertMessage, AlertsResponse, TestAlertResponse } from '@holdfast/contract';
import type { AlertPolicy } from '../warnings/finding.js';

/** Longer than the interval between checks, so an alert stays while any one process observes its condition. */
const CLEAR_AFTER_MS = 25_000;
/** A condition that returns within this time is flapping, and must then be absent for this long to clear. */
const FLAPPING_MS = 600_000;
/** Bounds each list of the state, which must fit in one entry. */
export const ALERTS_MAX = 150;
const UNSENT_MAX = 200;
/** Leaves the rest of the state to critical alerts. */
const WARNINGS_MAX = 100;
/** Errors that quote an id of an unknown form each count as a new error. */
const ERRORS_PER_NAME_MAX = 10;
const DAY_MS = 86_400_000;
const TEXT_REFRESH_MS = 60_000;

export interface StoredAlert extends Alert, Pick<AlertPolicy, 'incident' | 'evidence' | 'isDaily'> {
  /** The application's `redact` function was applied. */
  readonly customRedaction?: true;
  /** The text may quote the error of a job, and no `redactPaths` were applied to it. */
  readonly lacksPaths?: true;
}

/** Earlier releases stored no plain texts. */
export type StoredMessage = AlertMessage & { readonly plainText?: string; readonly plainTexts?: readonly string[] };

export type Condition = Omit<StoredAlert, 'id' | 'firedAtMs' | 'clearedAtMs'> & { readonly id?: string };

export interface Observation {
  readonly conditions: readonly Condition[];
  /** The keys of the alerts whose condition is absent, but which lack evidence of recovery. */
  readonly unrecovered?: readonly string[];
}

interface Firing {
  alert: StoredAlert;
  readonly clearAfterMs: number;
  /** False while it has been silenced or held back ever since it fired. */
  isAnnounced: boolean;
  absentSinceMs?: number;
  refreshedAtMs?: number;
}

/** Lets another process end the alert that this one sends about the store, while it cannot write to it. */
export interface MonitorRecord {
  /** The id that the monitor's current or next such alert has. */
  readonly alertId: string;
  readonly process: string;
  /** Present if the monitor has managed to store that the alert is firing. */
  readonly alert?: StoredAlert;
  /** Set by a monitor that starts. The record's owner removes it, if it is still running. */
  doubtedAtMs?: number;
}

export type TestOutcome = Omit<TestAlertResponse, 'serverTimeMs'>;

/** What the processes of a store share about its alerts. This is a stored format, with times from the store's clock. */
export interface AlertState {
  firing: Firing[];
  recentlyCleared: { readonly key: string; readonly untilMs: number }[];
  /** The daily alerts that have been sent within a day. */
  sentToday?: { readonly key: string; readonly untilMs: number }[];
  monitors?: MonitorRecord[];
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
  state.sentToday = (state.sentToday ?? []).filter(({ untilMs }) => untilMs > nowMs).slice(-2 * ALERTS_MAX);
  const cleared = clearAbsent(state, observation, nowMs);
  for (const condition of observation.conditions) fire(state, condition, nowMs);
  for (const firing of state.firing) {
    const { key, isDaily } = firing.alert;
    const isDue = isDaily
      ? observation.conditions.some((each) => each.key === key) && !state.sentToday.some((sent) => sent.key === key)
      : !firing.isAnnounced;
    if (!isDue || !announce(state, firing.alert)) continue;
    firing.isAnnounced = true;
    if (isDaily) state.sentToday.push({ key, untilMs: nowMs + DAY_MS });
  }
  return cleared;
}

/** Whether an alert stands for a condition, so that the condition needs no alert of its own. */
export function covers(alert: Condition, { key, incident, severity }: Condition): boolean {
  return alert.key === key || (incident !== undefined && alert.incident === incident && alert.severity === severity);
}

function clearAbsent(state: AlertState, { conditions, unrecovered }: Observation, nowMs: number): StoredAlert[] {
  const cleared: StoredAlert[] = [];
  for (const firing of state.firing) {
    const { key } = firing.alert;
    if (conditions.some((condition) => covers(firing.alert, condition)) || unrecovered?.includes(key)) {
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
    refresh(current, condition, nowMs);
    return;
  }
  if (firing.some(({ alert }) => covers(alert, condition))) return;
  const { kind, queue, jobName } = condition;
  const similar = firing.filter(
    ({ alert }) => alert.kind === kind && alert.queue === queue && alert.jobName === jobName,
  );
  if (condition.isDaily && similar.length >= ERRORS_PER_NAME_MAX) return;
  // A flood of some kinds must not hide the first alert of another.
  const isFull = firing.length >= (condition.severity === 'critical' ? ALERTS_MAX : WARNINGS_MAX);
  if (isFull && firing.some(({ alert }) => alert.kind === condition.kind)) return;
  const clearAfterMs = recentlyCleared.some(({ key }) => key === condition.key) ? FLAPPING_MS : CLEAR_AFTER_MS;
  firing.push({ alert: { id: randomUUID(), ...condition, firedAtMs: nowMs }, clearAfterMs, isAnnounced: false });
}

function refresh(firing: Firing, condition: Condition, nowMs: number): void {
  const { alert, refreshedAtMs = alert.firedAtMs } = firing;
  if (alert.text === condition.text || Math.abs(nowMs - refreshedAtMs) < TEXT_REFRESH_MS) return;
  firing.alert = { ...condition, id: alert.id, firedAtMs: alert.firedAtMs };
  firing.refreshedAtMs = nowMs;
}

/** Adds a change to the next message. The end of an alert is never silenced. @returns false if it is silenced */
export function announce(state: AlertState, alert: StoredAlert): boolean {
  const keys = ['*', alert.key, alert.queue && `queue:${alert.queue}`];
  if (alert.clearedAtMs === undefined && state.silences.some(({ key }) => keys.includes(key))) return false;
  state.unsent.push(publicAlert(alert));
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
  lacksPaths: _lacksPaths,
  incident: _incident,
  evidence: _evidence,
  isDaily: _isDaily,
  ...alert
}: StoredAlert): Alert {
  return alert;
}
