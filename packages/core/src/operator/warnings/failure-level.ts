/**
 * Measures how severe a failure is while its alert is open. A verdict is too noisy for that, because it tries many time
 * windows, and one of them is often low by chance.
 */
import type { QueueSummary, QueueThroughput } from '@holdfast/contract';
import { type Interval, type Tally, tallyKey } from '../../history/recent-work.js';
import { MINUTE_MS } from '../../history/slots.js';
import type { Facts, Scope } from './facts.js';
import type { FailureLevel, OpenAlert } from './finding.js';
import { talliesOf } from './tallies.js';
import { LASTING_MS, threshold } from './thresholds.js';

/** An alert often fires while the failures are still rising, so their level is first measured after this time. */
const MEASURED_AFTER_MS = 2 * MINUTE_MS;
/** A rare name is measured over more than five minutes, until it has this many outcomes. */
export const OUTCOMES_MIN = 20;

/** All findings about the failures of one name share this incident. */
export function failureIncident({ queue, name }: Scope): string {
  return JSON.stringify(['failing', queue, name]);
}

/** Whether the failures of the last five minutes are at most half of the threshold. */
export async function hasSubsided(facts: Facts, summary: QueueSummary, alert: OpenAlert): Promise<boolean> {
  const limit = threshold(facts, 'failureRate', summary.name) / 2;
  return (await talliesBehind(facts, summary, alert))
    .filter(({ step }) => tallyKey('', step) === tallyKey('', alert.step))
    .map(({ intervals }) => levelSince(intervals, facts.nowMs - LASTING_MS))
    .every(({ failed, total }) => failed === 0 || failed / total <= limit);
}

/** The levels of the open critical failures, by the id of their alert. */
export async function failureLevels(facts: Facts): Promise<Map<string, FailureLevel>> {
  const levels = new Map<string, FailureLevel>();
  for (const alert of facts.openAlerts) {
    const level = await levelOf(facts, alert);
    if (level !== undefined) levels.set(alert.id, level);
  }
  return levels;
}

/** The level of the name, or of its step with the most failures. It covers only outcomes since the alert fired. */
async function levelOf(facts: Facts, alert: OpenAlert): Promise<FailureLevel | undefined> {
  const { queue = '', jobName, severity, incident, firedAtMs } = alert;
  if (severity !== 'critical' || incident !== failureIncident({ queue, name: jobName })) return undefined;
  const summary = facts.queues.find(({ name }) => name === queue);
  if (summary === undefined || facts.nowMs - firedAtMs < MEASURED_AFTER_MS) return undefined;
  const levels = (await talliesBehind(facts, summary, alert)).map(({ intervals }) => {
    const since = intervals.filter(([atMs]) => atMs > firedAtMs);
    return levelSince(since, facts.nowMs - LASTING_MS, OUTCOMES_MIN);
  });
  return levels.sort((one, other) => other.failed - one.failed)[0];
}

async function talliesBehind(facts: Facts, summary: QueueSummary, { jobName, evidence }: OpenAlert): Promise<Tally[]> {
  if (!evidence?.countsAttempts) return (await talliesOf(facts, summary)).filter(({ name }) => name === jobName);
  return [{ intervals: attemptIntervals(summary.throughput) }];
}

/** The store's count of attempts, in the form of a tally. */
export function attemptIntervals({ fromMs, stepMs, completed, failed }: QueueThroughput): Interval[] {
  return completed.map((count, index): Interval => [fromMs + index * stepMs, count, failed[index]!, 0]).reverse();
}

function levelSince(intervals: readonly Interval[], fromMs: number, outcomesMin = 0): FailureLevel {
  let [succeeded, failed] = [0, 0];
  for (const [atMs, successes, failures] of intervals) {
    if (atMs <= fromMs && succeeded + failed >= outcomesMin) break;
    succeeded += successes;
    failed += failures;
  }
  failed = Math.max(0, failed);
  return { failed, total: succeeded + failed };
}
