import type { Alert, AlertMessage, TestAlertResponse } from '@holdfast/contract';
import type { AlertPolicy, Deaths } from '../warnings/finding.js';
import { currentPath } from '../warnings/job-paths.js';
import type { Baseline } from './escalation.js';
import { isSilenced, type StoredSilence } from './silences.js';

/** Bounds each list of the state, which must fit in one entry. */
export const ALERTS_MAX = 150;
/** Bounds the alerts whose start or end the receiver has yet to learn. */
const UNRESOLVED_MAX = 200;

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
  /** The deaths at which a daily alert became due, while it is silenced or held back. */
  heldDeaths?: Deaths | undefined;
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
  silences: StoredSilence[];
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

/** False while an alert is silenced, or while so many are unresolved that there might be no space for its end. */
export function mayAnnounce(state: AlertState, alert: Omit<StoredAlert, 'id' | 'firedAtMs'>, isWorse = false): boolean {
  const announced = state.firing.filter(({ isAnnounced }) => isAnnounced).map((firing) => firing.alert);
  const unresolved = [...announced, ...state.unsent, ...(state.outgoing?.message.alerts ?? [])];
  return !isSilenced(state.silences, alert, isWorse) && new Set(unresolved.map(({ id }) => id)).size < UNRESOLVED_MAX;
}

/** Adds a change to the next message. In a long list, the end of an alert replaces its start. */
export function announce(state: AlertState, alert: StoredAlert): void {
  const { unsent } = state;
  unsent.push(publicAlert(alert));
  while (unsent.length > ALERTS_MAX) {
    const outdated = unsent.findIndex(({ id }, index) => unsent.findLastIndex((other) => other.id === id) > index);
    if (outdated < 0) return;
    unsent.splice(outdated, 1);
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
