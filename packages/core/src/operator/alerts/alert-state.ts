import type { Alert, AlertMessage, AlertsResponse, TestAlertResponse } from '@holdfast/contract';
import { type AlertPolicy, type Deaths, EARLY_SUFFIX } from '../warnings/finding.js';
import { currentPath } from '../warnings/job-paths.js';
import type { Baseline } from './escalation.js';

/** Bounds each list of the state, which must fit in one entry. */
export const ALERTS_MAX = 150;
const UNSENT_MAX = 200;

export interface StoredAlert extends Alert, Pick<AlertPolicy, 'incident' | 'evidence' | 'isDaily'> {
  /** The application's `redact` function was applied. */
  readonly customRedaction?: true;
  /** The text may quote the error of a job, and no `redactPaths` were applied to it. */
  readonly lacksPaths?: true;
}

/** Earlier releases stored no plain texts. */
export type StoredMessage = AlertMessage & { readonly plainText?: string; readonly plainTexts?: readonly string[] };

export interface Firing {
  alert: StoredAlert;
  clearAfterMs: number;
  /** False while it has been silenced or held back ever since it fired. */
  isAnnounced: boolean;
  absentSinceMs?: number;
  refreshedAtMs?: number;
  baseline?: Baseline;
}

interface SentToday {
  readonly key: string;
  readonly untilMs: number;
  /** The counts that were last sent. The alert is sent again when either has grown tenfold. */
  deaths?: Deaths | undefined;
}

/** A monitor cannot store its alert about an unavailable store. This record lets another process end that alert. */
export interface MonitorRecord {
  /** The id of the monitor's alert about the store. It is chosen before that alert fires. */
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
  sentToday?: SentToday[];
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

/** Adds a change to the next message. The end of an alert is never silenced. @returns false if it is silenced */
export function announce(state: AlertState, alert: StoredAlert): boolean {
  const keys = ['*', alert.key, alert.key.replace(EARLY_SUFFIX, ''), alert.queue && `queue:${alert.queue}`];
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

/** Removes the fields that only the monitor uses, and updates a link that an earlier release has stored. */
export function publicAlert({
  customRedaction: _custom,
  lacksPaths: _lacksPaths,
  incident: _incident,
  evidence: _evidence,
  isDaily: _isDaily,
  ...alert
}: StoredAlert): Alert {
  const path = currentPath(alert);
  return path === undefined ? alert : { ...alert, path };
}
