import { type Enqueued, StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { type CallOutcome, type EnqueueCall, namesOf } from './enqueue-call.js';
import type { OnLocked } from './group-writer.js';

/**
 * The limits of one group. A call that exceeds one runs alone. Each name takes an entry in PostgreSQL's lock table,
 * which by default has 64 for each connection, so the groups in flight stay within the share of a pool of ten.
 */
export const GROUP_LIMITS = { jobs: 500, bytes: 1024 * 1024, names: 200 } as const;
/** With more than one group in flight, a few concurrent callers do not wait for each other's round trips. */
export const GROUPS_MAX = 3;
/** A group that takes longer stops counting towards `GROUPS_MAX`, so that a dead connection holds up only its calls. */
export const SLOW_GROUP_MS = 250;
/** Most locks belong to another group and are brief, so a deferred call first retries this often without waiting. */
const RETRIES_BEFORE_WAITING = 3;
const RETRY_MS_MAX = 100;

export interface GroupCommitOptions {
  /** Stores the calls in one commit. If it throws, the error applies to all of them. */
  readonly write: (calls: readonly EnqueueCall[], onLocked: OnLocked) => Promise<readonly CallOutcome[]>;
  /** Whether the database rejected a statement and stored nothing, which a single call may have caused. */
  readonly isStatementError: (error: unknown) => boolean;
  /** How many calls may occupy a connection while they wait for a lock. The others poll. */
  readonly lockWaitsMax: number;
  /** A call is not retried after this time. */
  readonly callTimeoutMs: number;
}

interface Pending {
  readonly call: EnqueueCall;
  readonly names: readonly string[];
  readonly bytes: number;
  readonly deadlineMs: number;
  readonly resolve: (results: Enqueued[]) => void;
  readonly reject: (error: unknown) => void;
  /** The job limit of a group that starts with this call. It is halved after each statement error. */
  groupJobsMax: number;
  deferrals: number;
  /** Set while the call pauses before its next try. */
  isPaused: boolean;
}

/**
 * Combines concurrent enqueues into groups that share one commit. A group starts as soon as the current tick ends, and
 * calls accumulate only while `GROUPS_MAX` groups are in flight.
 *
 * - A group never waits for a request id or a dedupe key. A call that needs a locked one is deferred and retried.
 * - Calls that share a request id or a dedupe key take effect in call order.
 * - A group that the database rejects is split until the call at fault is alone.
 */
export class GroupCommit {
  readonly #options: GroupCommitOptions;
  /** Of two calls that share a name, the earlier one comes first. */
  #queue: Pending[] = [];
  /** The names of the calls in flight. No two groups share one. */
  readonly #namesInFlight = new Set<string>();
  /** The groups in flight that count towards `GROUPS_MAX`. */
  readonly #groups = new Set<readonly Pending[]>();
  #lockWaits = 0;
  #isScheduled = false;

  constructor(options: GroupCommitOptions) {
    this.#options = options;
  }

  enqueue(call: EnqueueCall): Promise<Enqueued[]> {
    return new Promise((resolve, reject) => {
      this.#queue.push({
        call,
        names: namesOf(call),
        bytes: call.jobs.reduce((sum, { row }) => sum + row.payload_size + (row.headers?.length ?? 0), 0),
        deadlineMs: realTime.monotonicMs() + this.#options.callTimeoutMs,
        resolve,
        reject,
        groupJobsMax: GROUP_LIMITS.jobs,
        deferrals: 0,
        isPaused: false,
      });
      this.#schedule();
    });
  }

  #schedule(): void {
    if (this.#isScheduled || this.#queue.length === 0) return;
    this.#isScheduled = true;
    realTime.nextTick(() => {
      this.#isScheduled = false;
      while (this.#groups.size < GROUPS_MAX) {
        const group = this.#takeGroup();
        if (group.length === 0) return;
        void this.#runGroup(group);
      }
    });
  }

  /** Removes the next group from the queue, passing over the calls that cannot run yet. */
  #takeGroup(): Pending[] {
    const group: Pending[] = [];
    const passed: Pending[] = [];
    const passedNames = new Set<string>();
    const isTaken = (name: string) => this.#namesInFlight.has(name) || passedNames.has(name);
    const size = { jobs: 0, bytes: 0, names: 0 };
    for (const pending of this.#queue) {
      if (pending.isPaused || pending.names.some(isTaken)) {
        passed.push(pending);
        for (const name of pending.names) passedNames.add(name);
        continue;
      }
      size.jobs += pending.call.jobs.length;
      size.bytes += pending.bytes;
      size.names += pending.names.length;
      const [first] = group;
      const fits = size.bytes <= GROUP_LIMITS.bytes && size.names <= GROUP_LIMITS.names;
      if (first !== undefined && (!fits || size.jobs > first.groupJobsMax)) break;
      group.push(pending);
    }
    this.#queue = passed.concat(this.#queue.slice(passed.length + group.length));
    return group;
  }

  async #runGroup(group: readonly Pending[]): Promise<void> {
    const release = () => {
      this.#groups.delete(group);
      this.#schedule();
    };
    this.#groups.add(group);
    const slow = realTime.setTimeout(release, SLOW_GROUP_MS).unref();
    // A call with that many names would rarely find all of them free at once.
    await this.#write(group, group[0]!.names.length > GROUP_LIMITS.names ? 'wait' : 'defer');
    realTime.clearTimeout(slow);
    release();
  }

  /** Waits in the database's lock queue, where a call gets its turn even if the name is never free. */
  async #runWaiting(pending: Pending): Promise<void> {
    this.#lockWaits++;
    await this.#write([pending], 'wait');
    this.#lockWaits--;
    this.#schedule();
  }

  /** Settles each call or puts it back in the queue. Never rejects. */
  async #write(group: readonly Pending[], onLocked: OnLocked): Promise<void> {
    for (const { names } of group) for (const name of names) this.#namesInFlight.add(name);
    const calls = group.map(({ call }) => call);
    const [written] = await Promise.allSettled([this.#options.write(calls, onLocked)]);
    for (const { names } of group) for (const name of names) this.#namesInFlight.delete(name);
    const again =
      written.status === 'fulfilled' ? this.#settle(group, written.value) : this.#fail(group, written.reason);
    if (again.length > 0) this.#queue = again.concat(this.#queue);
  }

  /** @returns the calls to put back in the queue */
  #settle(group: readonly Pending[], outcomes: readonly CallOutcome[]): Pending[] {
    const deferred: Pending[] = [];
    for (const [index, pending] of group.entries()) {
      const outcome = outcomes[index]!;
      if (Array.isArray(outcome)) pending.resolve(outcome);
      else if (outcome !== 'deferred') pending.reject(outcome);
      else if (realTime.monotonicMs() < pending.deadlineMs) deferred.push(pending);
      else pending.reject(lockTimeout(this.#options.callTimeoutMs));
    }
    return this.#retry(deferred);
  }

  /**
   * Only the first call for a name pauses or waits for the lock. The others queue behind it, and then form one group.
   * @returns the calls to put back in the queue
   */
  #retry(deferred: readonly Pending[]): Pending[] {
    const again: Pending[] = [];
    const seen = new Set<string>();
    for (const pending of deferred) {
      const isFirst = !pending.names.some((name) => seen.has(name));
      for (const name of pending.names) seen.add(name);
      if (isFirst && ++pending.deferrals > RETRIES_BEFORE_WAITING && this.#lockWaits < this.#options.lockWaitsMax) {
        void this.#runWaiting(pending);
        continue;
      }
      if (isFirst) this.#pause(pending);
      again.push(pending);
    }
    return again;
  }

  #pause(pending: Pending): void {
    const resume = () => {
      pending.isPaused = false;
      // Calls that were deferred together resume together, so wait for the rest of their timers.
      realTime.setImmediate(() => this.#schedule());
    };
    pending.isPaused = true;
    realTime.setTimeout(resume, Math.min(2 ** pending.deferrals, RETRY_MS_MAX));
  }

  /** @returns the calls to put back in the queue, where they form smaller groups */
  #fail(group: readonly Pending[], error: unknown): Pending[] {
    const maySplit = group.length > 1 && this.#options.isStatementError(error);
    const jobs = group.reduce((sum, { call }) => sum + call.jobs.length, 0);
    const again: Pending[] = [];
    for (const pending of group) {
      pending.groupJobsMax = Math.ceil(jobs / 2);
      if (maySplit && realTime.monotonicMs() < pending.deadlineMs) again.push(pending);
      else pending.reject(error);
    }
    return again;
  }
}

function lockTimeout(callTimeoutMs: number): StoreFailedError {
  const problem = `Another transaction kept a request id or dedupe key of this call locked for more than ${callTimeoutMs} ms (callTimeoutMs).`;
  return new StoreFailedError('rejected', `${problem} Retry after that transaction has ended.`);
}
