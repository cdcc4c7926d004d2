/** Keeps the `maxAttempts` that a store applies equal to the one that the worker applies. See README.md. */
import type { Clock, JobStore, LeasedJob, RunMeta } from '@holdfast/contract';
import { attemptLimitOf, levelOf } from '@holdfast/contract/internal';
import { endsWithin } from '../../runtime/delays.js';
import { type EffectiveJob, enqueuedLimitOf } from '../effective-job.js';
import { hasBuiltInAttempts } from './built-in-attempts.js';

type Plan = { readonly store: JobStore; readonly clock: Clock };

/** The `attemptLimit` that the store needs, or `undefined` if the job's own value is right. */
export function wantedLimitOf(job: EffectiveJob): RunMeta['attemptLimit'] {
  const { maxAttempts } = job;
  const enqueued = enqueuedLimitOf(job);
  return maxAttempts === enqueued ? undefined : { maxAttempts, level: levelOf(job, 'maxAttempts')!, enqueued };
}

export function storedLimitOf(job: EffectiveJob): number | null {
  return attemptLimitOf(enqueuedLimitOf(job), job.runMeta);
}

/** Most jobs succeed at once, so a first attempt costs no write unless one of the limits makes it the last. */
export function needsLimitBeforeStart(job: EffectiveJob): boolean {
  const stored = storedLimitOf(job);
  return stored !== job.maxAttempts && (job.attempt > 1 || stored === 1 || job.maxAttempts === 1);
}

/** Returns the jobs with their new `runMeta`. If the store fails, the next failure of each job tries again. */
export async function storeLimits(plan: Plan, jobs: readonly EffectiveJob[]): Promise<readonly EffectiveJob[]> {
  const changed = jobs.map((job) => (needsLimitBeforeStart(job) ? withWantedLimit(job) : job));
  return (await storeChanges(plan, jobs, changed)) ? changed : jobs;
}

/**
 * The clients of a gateway have no backoff and count attempts themselves, so they do not use the built-in ones. A first
 * delivery costs no write.
 */
export async function liftLimitsForClients(plan: Plan, jobs: readonly LeasedJob[]): Promise<readonly EffectiveJob[]> {
  const changed = jobs.map((job) => {
    if (job.attempt === 1 || !hasBuiltInAttempts(job)) return job;
    const { usedAttempts: _, ...kept } = job.runMeta ?? {};
    const runMeta = { ...kept, clientAttempt: job.attempt };
    return withWantedLimit({ ...job, maxAttempts: null, enqueuedMaxAttempts: job.maxAttempts, runMeta });
  });
  await storeChanges(plan, jobs, changed);
  return changed;
}

/** @returns whether the store has confirmed the `runMeta` of the changed jobs in time */
async function storeChanges(
  { store, clock }: Plan,
  jobs: readonly LeasedJob[],
  changed: typeof jobs,
): Promise<boolean> {
  const notes = changed.filter((job, index) => job !== jobs[index]);
  if (notes[0] === undefined) return true;
  let isStored = false;
  const write = async (): Promise<void> => {
    await store.note(notes.map(({ id, token, runMeta = {} }) => ({ id, token, runMeta })));
    isStored = true;
  };
  // The wait is limited, because nothing renews these leases yet.
  await endsWithin(clock, notes[0].leaseMs / 6, write());
  return isStored;
}

function withWantedLimit(job: EffectiveJob): EffectiveJob {
  const { attemptLimit: _, ...kept } = job.runMeta ?? {};
  const attemptLimit = wantedLimitOf(job);
  return { ...job, runMeta: { ...kept, ...(attemptLimit && { attemptLimit }) } };
}
