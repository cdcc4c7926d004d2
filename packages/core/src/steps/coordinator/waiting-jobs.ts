import type { Entry, EntryPage, EntryWrite, JobId, JobStore } from '@holdfast/contract';
import { guardedDeletion, identityOf, STEPS_ACTOR, STORE_LIMITS } from '@holdfast/contract/internal';
import { type FoundState, statesOf } from '../../flows/storage/current-states.js';
import { chunksOf } from '../../runtime/chunks.js';
import type { Waiter } from '../storage/step-records.js';

const JOBS_PER_READ = 10;

export interface WaitingJob {
  readonly namespace: string;
  readonly entry: Entry;
  readonly waiter: Waiter;
  /** A job that was replaced counts as missing. */
  readonly state: FoundState;
  readonly nowMs: number;
}

export async function readWaitingJobs(
  store: JobStore,
  namespace: string,
  { entries, nowMs }: Pick<EntryPage, 'entries' | 'nowMs'>,
): Promise<WaitingJob[]> {
  const waiters = entries.map(({ value }): Waiter => JSON.parse(value));
  const states = await statesOf(
    store,
    waiters.map(({ jobId }) => jobId),
  );
  const replaceable = [...waiters.entries()].filter(([, { identity }]) => identity !== undefined);
  for (const chunk of chunksOf(replaceable, JOBS_PER_READ)) {
    const checks = chunk.map(async ([index, waiter]) => {
      if (await isReplaced(store, waiter)) states[index] = 'missing';
    });
    await Promise.all(checks);
  }
  return entries.map((entry, index) => ({ namespace, entry, waiter: waiters[index]!, state: states[index]!, nowMs }));
}

async function isReplaced(store: JobStore, { jobId, identity }: Waiter): Promise<boolean> {
  const job = await store.job(jobId);
  return job === undefined || identityOf(job) !== identity;
}

/**
 * The plan excludes any replacement that follows the check, which must keep its own delay. A database with very many
 * open transactions also omits other jobs from a plan, so those that it skips are checked again and woken without one.
 */
async function runUnlessReplaced(store: JobStore, waiters: readonly Waiter[], usesPlan = true): Promise<void> {
  const all = waiters.map(({ jobId }) => jobId);
  const plan = usesPlan ? await store.plan({ ids: all }) : undefined;
  const replaced = await Promise.all(waiters.map((waiter) => isReplaced(store, waiter)));
  const ids = all.filter((_, index) => !replaced[index]);
  if (ids.length === 0) return;
  const { skipped } = await store.runNow({ ids, ...(plan && { asOf: plan.asOf }) }, { actor: STEPS_ACTOR });
  if (plan !== undefined && skipped.scheduled) await runUnlessReplaced(store, waiters, false);
}

/** Collects the wake-ups of a pass, and the writes that must follow them. */
export class WakeUps {
  hadWork = false;
  readonly #store: JobStore;
  readonly #scheduled = new Map<JobId, Waiter>();
  readonly #writes: EntryWrite[] = [];

  constructor(store: JobStore) {
    this.#store = store;
  }

  /**
   * Wakes a job once per wait, so that the backoff of a later failure is not cut short. Its state must have been read
   * after the cause: any run that starts later then finds that cause.
   * @returns false if the job is leased, because it may be about to wait without having seen the cause
   */
  wake({ namespace, entry, waiter, state, nowMs }: WaitingJob): boolean {
    if (waiter.wokenAtMs !== undefined) return true;
    if (state === 'leased') return false;
    if (state === 'scheduled') this.#scheduled.set(waiter.jobId, waiter);
    const { key, version, dueAtMs } = entry;
    const value = JSON.stringify({ ...waiter, wokenAtMs: nowMs } satisfies Waiter);
    this.#writes.push({ namespace, key, value, ifVersion: version, ...(dueAtMs !== undefined && { dueAtMs }) });
    return true;
  }

  delete(namespace: string, entry: Entry): void {
    this.#writes.push(guardedDeletion(namespace, entry));
  }

  /** Obsolete writes are common, and conflict. Each write therefore has its own commit, which the store groups. */
  async flush(): Promise<void> {
    const waiters = [...this.#scheduled.values()];
    const plain = waiters.filter(({ identity }) => identity === undefined).map(({ jobId }) => jobId);
    const replaceable = waiters.filter(({ identity }) => identity !== undefined);
    for (const ids of chunksOf(plain, STORE_LIMITS.pieceJobsMax)) {
      await this.#store.runNow({ ids }, { actor: STEPS_ACTOR });
    }
    for (const chunk of chunksOf(replaceable, JOBS_PER_READ)) await runUnlessReplaced(this.#store, chunk);
    this.#scheduled.clear();
    this.hadWork ||= this.#writes.length > 0;
    await Promise.all(this.#writes.splice(0).map((write) => this.#store.commit({ writes: [write], essential: true })));
  }
}
