/** The job names that keep snoozing and complete nothing. */
import type { QueueSummary } from '@holdfast/contract';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { SNOOZE_GAP_MS, type Tally } from '../../history/recent-work.js';
import { type Facts, findTally, hasSucceededSince, newestJobs } from './facts.js';
import type { Finding, OpenAlert } from './finding.js';
import { jobPath } from './job-paths.js';
import { duration, nameOf } from './phrases.js';
import { threshold } from './thresholds.js';

/** A job that snoozes once or twice, as until the end of quiet hours, is not polling. */
const SNOOZES_MIN = 4;

export async function snoozingJobs(facts: Facts, { name: queue, paused }: QueueSummary): Promise<Finding[]> {
  if (paused !== undefined) return [];
  const findings: Finding[] = [];
  for (const tally of facts.work.get(queue)?.tallies ?? []) findings.push(...(await snoozingName(facts, queue, tally)));
  return findings;
}

async function snoozingName(
  facts: Facts,
  queue: string,
  { name, snoozes, succeededAtMs = 0 }: Tally,
): Promise<Finding[]> {
  const { store, nowMs } = facts;
  if (snoozes === undefined || nowMs > snoozes.example.dueAtMs + SNOOZE_GAP_MS) return [];
  const forMs = nowMs - Math.max(snoozes.sinceMs, succeededAtMs);
  if (forMs < threshold(facts, 'snoozingMs', queue)) return [];
  const job = await store.job(snoozes.example.id);
  if (job?.queue !== queue || !isUnfinished(job)) return [];
  if (job.attemptLog.filter(({ outcome }) => outcome === 'released').length < SNOOZES_MIN) return [];
  const text = `${nameOf(job)} in ${queue} keeps snoozing, and no job of that name has completed for ${duration(forMs)}.`;
  // No filter separates the jobs that snooze from those that were enqueued with a delay.
  return [{ kind: 'snoozingJobs', queue, jobName: name, subject: name, jobId: job.id, text, path: jobPath(job.id) }];
}

/** The snoozing is over when the name succeeds, or when its jobs are gone. A pause or a restart proves neither. */
export async function hasStoppedSnoozing(
  facts: Facts,
  { queue = '', jobName, firedAtMs }: OpenAlert,
): Promise<boolean> {
  const scope = { queue, name: jobName };
  const example = findTally(facts.work.get(queue)?.tallies, scope)?.snoozes?.example;
  if (example === undefined || (await hasSucceededSince(facts, scope, firedAtMs))) return true;
  const job = await facts.store.job(example.id);
  if (job?.queue === queue && isUnfinished(job)) return false;
  // Another job becomes the example when it next snoozes.
  return (
    facts.nowMs > example.dueAtMs + SNOOZE_GAP_MS ||
    (await newestJobs(facts, scope, { state: 'scheduled' }, 1)).length === 0
  );
}
