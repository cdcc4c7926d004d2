import type { JobDetail, QueueSummary } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { addWork, type Interval, NO_WORK, type Tally } from '../../history/recent-work.js';
import { HOUR_MS } from '../../history/slots.js';
import { CANCELLED_BY } from '../../schedules/storage/schedule-table.js';
import { type Facts, newestJobs } from './facts.js';
import { firstOfEachName } from './stalled-jobs.js';
import { oldAtMsOf } from './thresholds.js';
import { RETRY_GRACE_MS } from './verdict.js';

/** An expired job leaves nothing to retry, so it stops counting as failed work after this time. */
export const DROPPED_MS = 2 * HOUR_MS;
const EXPIRED = { class: 'LeaseExpired', message: 'The worker did not renew the lease.' };

/** Adds the failures that no worker sees to the recorded ones. A job's first lost lease is usually a deployment. */
export async function talliesOf(facts: Facts, summary: QueueSummary): Promise<Tally[]> {
  const lostLeases = [...facts.expiries, ...facts.interruptions]
    .filter(({ queue }) => queue === summary.name)
    .map(
      ({ id, name, atMs, attempt, then }): Tally => ({
        name,
        intervals: [[atMs, 0, Number(attempt === 2 || (attempt === 1 && then === 'dead')), Number(then === 'dead')]],
        failure: { atMs, jobId: id, error: EXPIRED },
      }),
    );
  const unseen = [...lostLeases, ...(await droppedJobs(facts, summary))];
  const recorded = facts.work.get(summary.name);
  if (unseen.length === 0) return recorded?.tallies ?? [];
  // Without a record of the successes, every name is credited with those of the whole queue.
  const { fromMs, stepMs, completed } = summary.throughput;
  const intervals: Interval[] = completed.map((count, index) => [fromMs + index * stepMs, count, 0, 0]);
  const all = unseen.flatMap((tally) => [tally, { ...tally, name: undefined }]);
  const successes = recorded ? [] : [...new Set(all.map(({ name }) => name))].map((name) => ({ name, intervals }));
  return addWork(recorded ?? NO_WORK, { ...NO_WORK, tallies: [...all, ...successes] }).tallies;
}

/** Counts expired jobs by name. Lists do not say why a job was cancelled, so only a sample is read in full. */
async function droppedJobs(facts: Facts, { name: queue, counts, paused }: QueueSummary): Promise<Tally[]> {
  const { store, nowMs } = facts;
  if (counts.cancelled === 0 || paused || oldAtMsOf(facts, queue) < 0) return [];
  const rows = await newestJobs(facts, { queue }, { state: 'cancelled' });
  const recent = rows.filter(({ updatedAtMs }) => nowMs - updatedAtMs < DROPPED_MS);
  const tallies: Tally[] = [];
  for (const { name } of firstOfEachName(recent)) {
    const own = rows.filter((row) => row.name === name);
    let count = 0;
    while (count < own.length) {
      const next = Math.min(own.length, 2 * count + 1);
      if (!dropCauseOf(await store.job(own[next - 1]!.id))) break;
      count = next;
    }
    // A full page may hold only jobs within the grace period, which would never count, so they are backdated.
    const latestMs = nowMs - (rows.length === STORE_LIMITS.pageRowsMax ? RETRY_GRACE_MS : 0);
    const intervals: Interval[] = own.slice(0, count).map((row) => [Math.min(latestMs, row.updatedAtMs), 0, 1, 0]);
    if (count > 0) tallies.push({ name, intervals, failure: { atMs: own[0]!.updatedAtMs, jobId: own[0]!.id } });
  }
  return tallies;
}

export function dropCauseOf(job: JobDetail | undefined): string | undefined {
  if (job?.state !== 'cancelled') return undefined;
  if (job.cancelCause === 'expired') return 'expiring before they start';
  const { actor, reason } = job.acts.at(-1) ?? {};
  const wasReplaced = actor === CANCELLED_BY.actor && reason === CANCELLED_BY.reason;
  return wasReplaced ? "being cancelled by their schedule's next tick" : undefined;
}
