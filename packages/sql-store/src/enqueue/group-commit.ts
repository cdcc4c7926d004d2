import { StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { OnLocked } from './group-writer.js';

/**
 * The limits of one group. A call that exceeds one runs alone. Each name takes an entry in PostgreSQL's lock table,
 * which by default has 64 for each connection, so the groups in flight stay within the share of a pool of ten.
 */
export const GROUP_LIMITS = { rows: 500, bytes: 1024 * 1024, names: 200 } as const;
/** With more than one group in flight, a few concurrent callers do not wait for each other's round trips. */
export const GROUPS_MAX = 3;
/** A group that takes longer stops counting towards `GROUPS_MAX`, so that a dead connection holds up only its calls. */
export const SLOW_GROUP_MS = 250;
/** Most locks belong to another group and are brief, so a deferred call first retries this often without waiting. */
const RETRIES_BEFORE_WAITING = 3;
const RETRY_MS_MAX = 100;

/** A call's share of `GROUP_LIMITS`. */
export interface CallSize {
  /** Jobs or entries. With infinity, the call runs alone. */
  readonly rows: number;
  readonly bytes: number;
  readonly names: readonly string[];
}

type Outcome<Result> = Result | Error | 'deferred';

/** With `check`, a write finds out which names are really locked, defers their calls, and waits for the other locks. */
export type WriteMode = OnLocked | 'check';

export interface GroupCommitOptions<Call, Result> {
  readonly sizeOf: (call: Call) => CallSize;
  /** Stores the calls in one commit. If it throws, the error applies to all of them. */
  readonly write: (calls: readonly Call[], mode: WriteMode) => Promise<readonly Outcome<Result>[]>;
  /** Whether the database rejected a statement and stored nothing, which a single call may have caused. */
  readonly isStatementError: (error: unknown) => boolean;
  /** After such an error, retries each call alone instead of halving the group. For errors that take long. */
  readonly retriesAlone?: boolean;
  /** Whether a call can be deferred because of another name's lock. It is then checked before it waits. */
  readonly hasSharedLocks?: boolean;
  /** Replaces `GROUP_LIMITS.names` if the names take no entries in the lock table. */
  readonly namesMax?: number;
  /**
   * A group of this many calls holds locks that nearly any other needs. No group starts beside it, so that the calls
   * that arrive meanwhile share the next commit, instead of waiting for several in a row.
   */
  readonly exclusiveCallsMin?: number;
  /** How many calls may occupy a connection while they wait for a lock. The others poll. */
  readonly lockWaitsMax: number;
  /** A call is not retried after this time. */
  readonly callTimeoutMs: number;
}

interface Pending<Call, Result> extends CallSize {
  readonly call: Call;
  readonly deadlineMs: number;
  readonly resolve: (results: Result) => void;
  readonly reject: (error: unknown) => void;
  /** The row limit of a group that starts with this call. It is halved after each statement error. */
  groupRowsMax: number;
  deferrals: number;
  /** Set while the call pauses before its next try. */
  isPaused: boolean;
}

/**
 * Combines concurrent calls into groups that share one commit. A group starts as soon as the current tick ends, and
 * calls accumulate only while `GROUPS_MAX` groups are in flight.
 *
 * - A group never waits for a request id or a dedupe key. A call that needs a locked one is deferred and retried.
 * - Calls that share a name (a request id, a dedupe key or an entry's key) take effect in call order.
 * - A group that the database rejects is split until the call at fault is alone.
 */
export class GroupCommit<Call, Result> {
  readonly #options: GroupCommitOptions<Call, Result>;
  /** Of two calls that share a name, the earlier one comes first. */
  #queue: Pending<Call, Result>[] = [];
  /** The names of the calls in flight. No two groups share one. */
  readonly #namesInFlight = new Set<string>();
  /** The groups in flight that count towards `GROUPS_MAX`. */
  readonly #groups = new Set<readonly Pending<Call, Result>[]>();
  #lockWaits = 0;
  #isScheduled = false;

  constructor(options: GroupCommitOptions<Call, Result>) {
    this.#options = options;
  }

  enqueue(call: Call): Promise<Result> {
    return new Promise((resolve, reject) => {
      const { rows, bytes, names } = this.#options.sizeOf(call);
      this.#queue.push({
        call,
        rows,
        bytes,
        names,
        deadlineMs: realTime.monotonicMs() + this.#options.callTimeoutMs,
        resolve,
        reject,
        groupRowsMax: GROUP_LIMITS.rows,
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
      while (this.#mayStartGroup()) {
        const group = this.#takeGroup();
        if (group.length === 0) return;
        // A call with that many names would rarely find all of them free at once.
        void this.#runGroup(group, group[0]!.names.length > GROUP_LIMITS.names ? 'wait' : 'defer');
      }
    });
  }

  #mayStartGroup(): boolean {
    const { exclusiveCallsMin = Number.POSITIVE_INFINITY } = this.#options;
    return this.#groups.size < GROUPS_MAX && this.#groups.values().every(({ length }) => length < exclusiveCallsMin);
  }

  /** Removes the next group from the queue, passing over the calls that cannot run yet. */
  #takeGroup(): Pending<Call, Result>[] {
    const group: Pending<Call, Result>[] = [];
    const passed: Pending<Call, Result>[] = [];
    const passedNames = new Set<string>();
    const isTaken = (name: string) => this.#namesInFlight.has(name) || passedNames.has(name);
    const size = { rows: 0, bytes: 0, names: 0 };
    const { namesMax = GROUP_LIMITS.names } = this.#options;
    for (const pending of this.#queue) {
      if (pending.isPaused || pending.names.some(isTaken)) {
        passed.push(pending);
        for (const name of pending.names) passedNames.add(name);
        continue;
      }
      size.rows += pending.rows;
      size.bytes += pending.bytes;
      size.names += pending.names.length;
      const [first] = group;
      const fits = size.bytes <= GROUP_LIMITS.bytes && size.names <= namesMax;
      if (first !== undefined && (!fits || size.rows > first.groupRowsMax)) break;
      group.push(pending);
    }
    this.#queue = passed.concat(this.#queue.slice(passed.length + group.length));
    return group;
  }

  async #runGroup(group: readonly Pending<Call, Result>[], mode: WriteMode): Promise<void> {
    const release = () => {
      this.#groups.delete(group);
      this.#schedule();
    };
    this.#groups.add(group);
    const slow = realTime.setTimeout(release, SLOW_GROUP_MS).unref();
    await this.#write(group, mode);
    realTime.clearTimeout(slow);
    release();
  }

  /** Waits in the database's lock queue, where a call gets its turn even if the name is never free. */
  async #runWaiting(pending: Pending<Call, Result>): Promise<void> {
    this.#lockWaits++;
    await this.#write([pending], 'wait');
    this.#lockWaits--;
    this.#schedule();
  }

  /** Settles each call or puts it back in the queue. Never rejects. */
  async #write(group: readonly Pending<Call, Result>[], mode: WriteMode): Promise<void> {
    for (const { names } of group) for (const name of names) this.#namesInFlight.add(name);
    const calls = group.map(({ call }) => call);
    const [written] = await Promise.allSettled([this.#options.write(calls, mode)]);
    for (const { names } of group) for (const name of names) this.#namesInFlight.delete(name);
    const again =
      written.status === 'fulfilled'
        ? this.#retry(this.#settle(group, written.value), mode)
        : this.#fail(group, written.reason);
    if (again.length > 0) this.#queue = again.concat(this.#queue);
  }

  /** @returns the deferred calls */
  #settle(group: readonly Pending<Call, Result>[], outcomes: readonly Outcome<Result>[]): Pending<Call, Result>[] {
    const deferred: Pending<Call, Result>[] = [];
    for (const [index, pending] of group.entries()) {
      const outcome = outcomes[index]!;
      if (outcome instanceof Error) pending.reject(outcome);
      else if (outcome !== 'deferred') pending.resolve(outcome);
      else if (realTime.monotonicMs() < pending.deadlineMs) deferred.push(pending);
      else pending.reject(lockTimeout(this.#options.callTimeoutMs));
    }
    return deferred;
  }

  /**
   * Only the first call for a name pauses or waits for the lock. The others queue behind it, and then form one group.
   * @returns the calls to put back in the queue
   */
  #retry(deferred: readonly Pending<Call, Result>[], mode: WriteMode): Pending<Call, Result>[] {
    const isOverdue = deferred.some(({ deferrals }) => deferrals >= RETRIES_BEFORE_WAITING);
    if (isOverdue && mode === 'defer' && this.#options.hasSharedLocks) {
      void this.#runGroup(deferred, 'check');
      return [];
    }
    const again: Pending<Call, Result>[] = [];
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

  #pause(pending: Pending<Call, Result>): void {
    const resume = () => {
      pending.isPaused = false;
      // Calls that were deferred together resume together, so wait for the rest of their timers.
      realTime.setImmediate(() => this.#schedule());
    };
    pending.isPaused = true;
    realTime.setTimeout(resume, Math.min(2 ** pending.deferrals, RETRY_MS_MAX));
  }

  /** @returns the calls to put back in the queue, where they form smaller groups */
  #fail(group: readonly Pending<Call, Result>[], error: unknown): Pending<Call, Result>[] {
    const maySplit = group.length > 1 && this.#options.isStatementError(error);
    const rows = group.reduce((sum, pending) => sum + pending.rows, 0);
    const again: Pending<Call, Result>[] = [];
    for (const pending of group) {
      pending.groupRowsMax = this.#options.retriesAlone ? 0 : Math.ceil(rows / 2);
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
