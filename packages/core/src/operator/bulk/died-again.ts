import type { BulkOperation, JobId, JobStore, Total } from '@holdfast/contract';
import { SerialQueue, STORE_LIMITS, storeTime } from '@holdfast/contract/internal';
import { statesOf } from '../../flows/storage/current-states.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { hasRestartedSince, type OperationJobs, readOperationJobs } from './operation-jobs.js';
import { isOver } from './operation-record.js';

/** The jobs whose state, and whose history, one call reads at most. */
const BUDGET = { states: 20_000, histories: 1000 } as const;
const JOBS_PER_READ = 1000;
const TALLIES_MAX = 200;
/** A database can commit a death some time after it has dated it. */
const COMMIT_DELAY_MS = 5000;

type Budget = Record<keyof typeof BUDGET, number>;

/** What earlier calls have learned about the jobs of one retry. */
interface Tally {
  /** The jobs read so far, without those that can no longer die after this retry. */
  readonly open: OperationJobs;
  /** The dead jobs in `open` whose history has shown that nobody has retried them again. */
  readonly dead: Set<JobId>;
  after?: string | undefined;
  isFullyRead: boolean;
}

/**
 * Counts the jobs that the filter `state:dead operation:ID` selects, for the retries in a list that is polled. Each
 * call reads a bounded number of jobs, and returns lower bounds for what it could not check. It remembers which jobs
 * have finished, so the count of a large retry becomes exact after a few calls.
 */
export class DiedAgain {
  readonly #store: JobStore;
  readonly #tallies = new Map<string, Tally>();
  readonly #calls = new SerialQueue();
  #checkedAtMs = 0;

  constructor(store: JobStore) {
    this.#store = store;
  }

  /** Adds `diedAgain` to the retries whose jobs are recorded. The first ones get most of the budget. */
  async addTo(operations: readonly BulkOperation[]): Promise<BulkOperation[]> {
    if (!operations.some(isCountable)) return [...operations];
    return this.#calls.take(async () => {
      await this.#forgetChangedDeaths();
      const budget = { ...BUDGET };
      const counted: BulkOperation[] = [];
      for (const operation of operations) {
        const diedAgain = isCountable(operation) && (await this.#count(operation, budget).catch(unknownCount));
        counted.push(diedAgain ? { ...operation, diedAgain } : operation);
      }
      return counted;
    });
  }

  /** A job can be retried and die between two calls, which its state does not show. */
  async #forgetChangedDeaths(): Promise<void> {
    const nowMs = await storeTime(this.#store);
    const known = [...this.#tallies.values()].map(({ dead }) => dead).filter(({ size }) => size > 0);
    if (known.length > 0) {
      const filter = { state: 'dead', updatedFromMs: Math.max(0, this.#checkedAtMs - COMMIT_DELAY_MS) } as const;
      const page = { limit: STORE_LIMITS.pageRowsMax, scanMax: STORE_LIMITS.pageScanMax };
      const { rows, next } = await this.#store.browse(filter, page);
      for (const dead of known) {
        if (next !== undefined) dead.clear();
        for (const { id } of rows) dead.delete(id);
      }
    }
    this.#checkedAtMs = Math.floor(nowMs);
  }

  /** Uses up to half of the budget that is left. */
  async #count(operation: BulkOperation, budget: Budget): Promise<Total> {
    const tally = this.#tallyOf(operation.id);
    const { open, dead } = tally;
    const statesMax = Math.ceil(budget.states / 2);
    let isComplete = tally.isFullyRead;
    while (!isComplete && open.size < statesMax) {
      const { jobs, more, after } = await readOperationJobs(this.#store, operation.id, JOBS_PER_READ, tally.after);
      for (const [id, retriedAtMs] of jobs) open.set(id, retriedAtMs);
      isComplete = !more;
      tally.after = after;
      tally.isFullyRead = isComplete && isOver(operation);
    }
    const ids = [...open.keys().take(statesMax)];
    isComplete &&= ids.length === open.size;
    const unchecked = await this.#newlyDead(tally, ids);
    const checked = unchecked.slice(0, Math.ceil(budget.histories / 2));
    budget.states -= ids.length;
    budget.histories -= checked.length;
    for await (const job of jobDetails(this.#store, checked)) {
      if (hasRestartedSince(open.get(job.id), job)) open.delete(job.id);
      else if (job.state === 'dead') dead.add(job.id);
    }
    const value = ids.filter((id) => dead.has(id)).length;
    return { value, relation: isComplete && checked.length === unchecked.length ? 'exact' : 'atLeast' };
  }

  /** Applies the states of these jobs to the tally. @returns the dead ones whose history must be checked */
  async #newlyDead({ open, dead }: Tally, ids: readonly JobId[]): Promise<JobId[]> {
    const states = await statesOf(this.#store, ids);
    for (const [index, id] of ids.entries()) {
      const state = states[index];
      if (state !== 'dead') dead.delete(id);
      if (state === 'completed' || state === 'cancelled' || state === 'missing') open.delete(id);
    }
    return ids.filter((id, index) => states[index] === 'dead' && !dead.has(id));
  }

  /** Keeps the tallies that were used last. */
  #tallyOf(id: string): Tally {
    const tally = this.#tallies.get(id) ?? { open: new Map(), dead: new Set(), isFullyRead: false };
    this.#tallies.delete(id);
    this.#tallies.set(id, tally);
    if (this.#tallies.size > TALLIES_MAX) this.#tallies.delete(this.#tallies.keys().next().value!);
    return tally;
  }
}

function isCountable({ act, jobsRecorded }: BulkOperation): boolean {
  return act.kind === 'redrive' && jobsRecorded === true;
}

/** One unreadable job must not hide the list, from which operations are aborted. The filter reports the error. */
function unknownCount(): Total {
  return { value: 0, relation: 'atLeast' };
}
