/** Which alerts a silence covers. No I/O. */
import type { AlertSilence } from '@holdfast/contract';
import { EARLY_SUFFIX, incidentOf, type OpenAlert } from '../warnings/finding.js';

/** Ends the key of the alert about a critical failure that has become worse. */
export const WORSE_SUFFIX = ':worse';

export interface StoredSilence extends AlertSilence {
  /** The `problemOf` the silenced alert. Earlier releases did not store it. */
  readonly problem?: string | undefined;
}

type Silenceable = Pick<OpenAlert, 'key' | 'severity' | 'queue' | 'incident' | 'evidence'>;

/**
 * What an early warning shares with its critical alert, whose kind and key may differ. Any other warning is a smaller
 * problem than a critical alert about the same jobs.
 */
export function problemOf(alert: Silenceable): string {
  const isShared = alert.severity === 'critical' ? !alert.key.endsWith(WORSE_SUFFIX) : alert.evidence?.isEarly;
  return (isShared && incidentOf(alert)) || alert.key;
}

/** Whether an operator has silenced this problem in particular. */
export function silencesProblem({ key, problem }: StoredSilence, alert: Silenceable): boolean {
  // Whoever silenced an early warning was told that its jobs may still succeed.
  if (key.endsWith(EARLY_SUFFIX) && alert.evidence?.losesJobs) return false;
  return problem === problemOf(alert) || key.replace(EARLY_SUFFIX, '') === alert.key.replace(EARLY_SUFFIX, '');
}

/** @param isWorse The problem has just grown beyond what the operator saw, so only a wider silence covers it. */
export function isSilenced(silences: readonly StoredSilence[], alert: Silenceable, isWorse = false): boolean {
  const scopes = ['*', alert.queue && `queue:${alert.queue}`];
  return silences.some((silence) => scopes.includes(silence.key) || (!isWorse && silencesProblem(silence, alert)));
}

export function publicSilence({ key, untilMs, actor }: StoredSilence): AlertSilence {
  return { key, untilMs, actor };
}
