/** How the result of a check changes the shared state of the alerts. No I/O. */
import { randomUUID } from 'node:crypto';
import type { Alert } from '@holdfast/contract';
import { failureIncident } from '../warnings/failure-level.js';
import type { AlertPolicy, FailureLevel } from '../warnings/finding.js';
import { RECENT_MS } from '../warnings/thresholds.js';
import { ALERTS_MAX, type AlertState, announce, type Firing, mayAnnounce, type StoredAlert } from './alert-state.js';
import { haveDeathsGrown, haveHeldDeathsGrown, isWorse, subsided, updateBaseline } from './escalation.js';
import { isSilenced, WORSE_SUFFIX } from './silences.js';

/** Longer than the interval between checks, so an alert stays while any one process observes its condition. */
const CLEAR_AFTER_MS = 25_000;
/** A condition that returns within this time is flapping, and must then be absent for this long to clear. */
const FLAPPING_MS = 600_000;
/** Limits the open warnings, so that the stored state always has space for critical alerts. */
const WARNINGS_MAX = 100;
/** Errors that quote an id of an unknown form each count as a new error. */
const ERRORS_PER_NAME_MAX = 10;
const DAY_MS = 86_400_000;
const TEXT_REFRESH_MS = 60_000;

export type Condition = Omit<StoredAlert, 'id' | 'firedAtMs' | 'clearedAtMs'> &
  Pick<AlertPolicy, 'clearAfterMs'> & { readonly id?: string };

export interface Observation {
  readonly conditions: readonly Condition[];
  /** The keys of the alerts whose condition is absent, but which lack evidence of recovery. */
  readonly unrecovered?: readonly string[];
  /** The levels of the critical failures, by the id of their alert. */
  readonly levels?: ReadonlyMap<string, FailureLevel>;
}

/** Fires and clears alerts. An observation that matches the state changes nothing. @returns those that cleared */
export function applyObservation(state: AlertState, observation: Observation, nowMs: number): StoredAlert[] {
  state.silences = state.silences.filter(({ untilMs }) => untilMs > nowMs);
  state.recentlyCleared = state.recentlyCleared.filter(({ untilMs }) => untilMs > nowMs).slice(-ALERTS_MAX);
  state.sentToday = (state.sentToday ?? []).filter(({ untilMs }) => untilMs > nowMs).slice(-2 * ALERTS_MAX);
  const cleared = clearAbsent(state, observation, nowMs);
  for (const condition of observation.conditions) fire(state, condition, nowMs);
  cleared.push(...escalateFailures(state, observation, nowMs));
  lowerSentDeaths(state, observation, nowMs);
  for (const firing of state.firing) {
    if (firing.alert.isDaily) cleared.push(...announceDaily(state, firing, observation, nowMs));
    // A problem that has ended during its silence must not page while its alert waits to clear.
    else if (firing.absentSinceMs === undefined) announceOnce(state, firing);
  }
  return cleared;
}

/** Whether an alert stands for a condition, so that the condition needs no alert of its own. */
export function covers(alert: Condition, { key, incident, severity }: Condition): boolean {
  return alert.key === key || (incident !== undefined && alert.incident === incident && alert.severity === severity);
}

function announceOnce(state: AlertState, firing: Firing, isWorse = false): void {
  if (firing.isAnnounced || !mayAnnounce(state, firing.alert, isWorse)) return;
  announce(state, firing.alert);
  firing.isAnnounced = true;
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
    state.recentlyCleared.push({ key, untilMs: nowMs + FLAPPING_MS });
    cleared.push(clear(state, firing, firing.absentSinceMs));
  }
  return cleared;
}

function clear(state: AlertState, firing: Firing, clearedAtMs: number): StoredAlert {
  const alert = { ...firing.alert, clearedAtMs };
  state.firing = state.firing.filter((other) => other !== firing);
  if (firing.isAnnounced) announce(state, alert);
  return alert;
}

function fire(state: AlertState, condition: Condition, nowMs: number): void {
  const { firing } = state;
  const covering = firing.filter(({ alert }) => covers(alert, condition));
  for (const each of covering) {
    each.clearAfterMs = Math.max(each.clearAfterMs, condition.clearAfterMs ?? 0);
    if (each.alert.key === condition.key) refresh(each, condition, nowMs);
  }
  if (covering.length > 0) return;
  const { kind, severity, queue, jobName, evidence: { deaths } = {} } = condition;
  // A flood must not hide the first alert of another kind or severity, or one about far more deaths.
  const peers = firing.filter(
    ({ alert }) =>
      alert.kind === kind &&
      alert.severity === severity &&
      !(deaths && haveDeathsGrown(deaths, alert.evidence?.deaths)),
  );
  const ofName = peers.filter(({ alert }) => alert.queue === queue && alert.jobName === jobName);
  if (condition.isDaily && ofName.length >= ERRORS_PER_NAME_MAX) return;
  const isFull = firing.length >= (severity === 'critical' ? ALERTS_MAX : WARNINGS_MAX);
  if (!isFull || peers.length === 0) open(state, condition, nowMs);
}

function open({ firing, recentlyCleared }: AlertState, condition: Condition, nowMs: number): Firing {
  const leastMs = recentlyCleared.some(({ key }) => key === condition.key) ? FLAPPING_MS : CLEAR_AFTER_MS;
  firing.push({
    alert: alertOf(condition, { id: condition.id ?? randomUUID(), firedAtMs: nowMs }),
    clearAfterMs: Math.max(leastMs, condition.clearAfterMs ?? 0),
    isAnnounced: false,
  });
  return firing.at(-1)!;
}

function alertOf(
  { clearAfterMs: _clearAfterMs, ...condition }: Condition,
  { id, firedAtMs }: Pick<Alert, 'id' | 'firedAtMs'>,
): StoredAlert {
  return { ...condition, id, firedAtMs };
}

/**
 * Gives a failure that has become worse an alert with a new id, because a pager ignores an id that it knows. The first
 * alert stays open until the failure is over, and each further one replaces the one before.
 * @returns the replaced alerts
 */
function escalateFailures(state: AlertState, { conditions, levels }: Observation, nowMs: number): StoredAlert[] {
  const replaced: StoredAlert[] = [];
  for (const firing of [...state.firing]) {
    const level = levels?.get(firing.alert.id);
    if (level === undefined) continue;
    const incident = state.firing.filter(({ alert }) => covers(alert, firing.alert));
    if (firing !== incident.at(-1)) continue;
    firing.baseline ??= { failed: Math.max(level.failed, firing.alert.evidence?.failed ?? 0) };
    updateBaseline(firing.baseline, level, nowMs);
    const condition = conditions.find((each) => covers(firing.alert, each));
    if (condition === undefined || !isWorse(level, firing.baseline)) continue;
    if (incident.length > 1) replaced.push(clear(state, firing, nowMs));
    if (state.firing.length >= ALERTS_MAX) continue;
    const text = `The failure has become worse. ${condition.text}`;
    announceOnce(state, open(state, { ...condition, key: incident[0]!.alert.key + WORSE_SUFFIX, text }, nowMs), true);
  }
  return replaced;
}

function lowerSentDeaths({ sentToday = [], firing }: AlertState, { conditions }: Observation, nowMs: number): void {
  for (const sent of sentToday) {
    if (sent.deaths === undefined) continue;
    const isOpen = firing.some(({ alert }) => alert.key === sent.key);
    const deaths = conditions.find(({ key }) => key === sent.key)?.evidence?.deaths;
    if (!isOpen) sent.deaths = subsided(sent.deaths);
    // Shortly after an alert was sent, a lower count is ignored, because it may come from an older read.
    else if (nowMs >= sent.untilMs - DAY_MS + RECENT_MS)
      sent.deaths = subsided(sent.deaths, deaths ?? { total: sent.deaths.total });
  }
}

/**
 * Sends an alert once a day, and whenever its deaths have grown tenfold. A repeat has a new id, like a worse failure.
 * @returns the alert that the repeat has replaced
 */
function announceDaily(state: AlertState, firing: Firing, { conditions }: Observation, nowMs: number): StoredAlert[] {
  const { key } = firing.alert;
  const condition = conditions.find((each) => each.key === key);
  if (condition === undefined) return [];
  const { sentToday = [] } = state;
  const sent = sentToday.find((each) => each.key === key);
  const { deaths } = condition.evidence ?? {};
  const isWorse =
    deaths !== undefined &&
    (sent ? haveDeathsGrown(deaths, sent.deaths) : haveHeldDeathsGrown(deaths, firing.heldDeaths));
  if (sent !== undefined && !isWorse) return [];
  if (sent !== undefined && isReportedAsCritical(state, condition, conditions)) {
    sent.deaths = deaths;
    return [];
  }
  if (!mayAnnounce(state, condition, isWorse)) {
    firing.heldDeaths ??= deaths;
    return [];
  }
  const replaced = firing.isAnnounced ? [{ ...firing.alert, clearedAtMs: nowMs }] : [];
  firing.alert = alertOf(condition, firing.isAnnounced ? { id: randomUUID(), firedAtMs: nowMs } : firing.alert);
  firing.isAnnounced = true;
  firing.heldDeaths = undefined;
  for (const change of [...replaced, firing.alert]) announce(state, change);
  state.sentToday = [...sentToday.filter((each) => each !== sent), { key, untilMs: nowMs + DAY_MS, deaths }];
  return replaced;
}

function isReportedAsCritical({ silences }: AlertState, deaths: Condition, conditions: readonly Condition[]): boolean {
  const { queue, jobName } = deaths;
  const incidents = queue === undefined ? [] : [failureIncident({ queue }), failureIncident({ queue, name: jobName })];
  return conditions.some(
    (each) => each.severity === 'critical' && incidents.includes(each.incident ?? '') && !isSilenced(silences, each),
  );
}

function refresh(firing: Firing, condition: Condition, nowMs: number): void {
  const { alert, refreshedAtMs = alert.firedAtMs } = firing;
  const isCurrent = alert.text === condition.text && alert.path === condition.path;
  if (isCurrent || Math.abs(nowMs - refreshedAtMs) < TEXT_REFRESH_MS) return;
  firing.alert = alertOf(condition, alert);
  firing.refreshedAtMs = nowMs;
}
