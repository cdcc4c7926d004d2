import { type JobEnd, StoreClosedError } from '@holdfast/contract';
import {
  type BackgroundTask,
  EndWaiters,
  endOfJob,
  type JobOutcome,
  MISSING,
  realTime,
} from '@holdfast/contract/internal';
import { PollLoop } from '../connection/poll-loop.js';
import { resultIn } from '../rows/columns.js';
import { errorIn } from '../rows/error-columns.js';
import type { EndRow } from '../rows/job-rows.js';
import type { LocatedRow, SqlDatabase } from '../statements.js';

/** How often all awaited jobs are checked, for those that another process ends. */
const POLL_MS = 250;
/** With very many waits, the pause between two checks is this many times as long as a check. */
const PAUSE_FACTOR = 5;
/** The holds of a process that was killed expire after this time. */
const HOLD_MS = 300_000;
const RENEW_MS = 60_000;
const NUMBERS_MAX = 10_000;
/** Lower than `NUMBERS_MAX`, because each row carries a result of up to 256 KiB. */
const ENDS_MAX = 500;

/**
 * Waits for jobs to end, on behalf of one process. An awaited job has a row in the table `awaited` (a hold), and
 * retention skips it until its end has been read here. All waits share one loop, which uses one connection at a time.
 */
export class EndWaits {
  readonly #database: SqlDatabase;
  readonly #processId: number;
  readonly #task: BackgroundTask;
  readonly #waiters = new EndWaiters<number>((number) => this.#unwaited(number));
  /** Waits that are not yet recorded in the database. */
  readonly #new = new Set<number>();
  /** Jobs that this process has just settled. */
  readonly #settled = new Set<number>();
  /** Holds to delete. */
  readonly #unneeded = new Set<number>();
  readonly #loop = new PollLoop({ round: () => this.#run(), keepsProcessAlive: true });
  #pollAtMs = 0;
  #renewAtMs = 0;

  constructor(database: SqlDatabase, processId: number, task: BackgroundTask) {
    this.#task = task;
    this.#database = database;
    this.#processId = processId;
  }

  wait(queue: string, number: number, signal: AbortSignal | undefined): Promise<JobEnd> {
    const end = this.#waiters.add(number, queue, signal);
    this.#unneeded.delete(number);
    this.#new.add(number);
    this.#loop.wake();
    return end;
  }

  /** Checks these jobs now instead of at the next poll. */
  settled(leases: readonly { readonly number: number }[]): void {
    if (this.#waiters.size === 0) return;
    for (const { number } of leases) if (this.#waiters.has(number)) this.#settled.add(number);
    if (this.#settled.size > 0) this.#loop.wake();
  }

  /** Reports the jobs that have ended, rejects the other waits, and deletes their holds. Never rejects. */
  async close(): Promise<void> {
    this.settled(this.#waiters.keys().map((number) => ({ number })));
    await this.#loop.idle();
    this.abandon();
    await this.#loop.idle();
  }

  abandon(): void {
    this.#waiters.reject(this.#waiters.keys(), new StoreClosedError());
  }

  #unwaited(number: number): void {
    this.#new.delete(number);
    this.#unneeded.add(number);
    this.#loop.wake();
  }

  async #run(): Promise<number | undefined> {
    // Lets the waits of one turn of the event loop share their statements.
    await new Promise((resolve) => realTime.nextTick(resolve));
    await this.#round();
    if (this.#waiters.size > 0) return this.#pollAtMs - realTime.monotonicMs();
    this.#task.reset();
    return undefined;
  }

  /** A failure rejects only new waits. The others survive an outage and are checked by the next poll. */
  async #round(): Promise<void> {
    const [added, settled, unneeded] = [take(this.#new), take(this.#settled), take(this.#unneeded)];
    const startedAtMs = realTime.monotonicMs();
    const isPoll = startedAtMs >= this.#pollAtMs;
    try {
      await this.#hold(added);
      await this.#readEnds(settled);
      await this.#check(isPoll ? this.#waiters.keys() : added);
      if (isPoll) this.#task.succeeded();
    } catch (error) {
      this.#task.failed(error);
      this.#waiters.reject(added, error);
    }
    const nowMs = realTime.monotonicMs();
    if (isPoll) this.#pollAtMs = nowMs + Math.max(POLL_MS, Math.min(PAUSE_FACTOR * (nowMs - startedAtMs), RENEW_MS));
    // A hold that cannot be deleted expires.
    await this.#release(unneeded).catch(() => {});
  }

  async #hold(added: readonly number[]): Promise<void> {
    const isRenewal = realTime.monotonicMs() >= this.#renewAtMs;
    for (const numbers of batches(isRenewal ? this.#waiters.keys() : added, NUMBERS_MAX)) {
      await this.#database.run('holdAwaited', [numbers, this.#processId, HOLD_MS]);
    }
    if (isRenewal) this.#renewAtMs = realTime.monotonicMs() + RENEW_MS;
  }

  async #release(unneeded: readonly number[]): Promise<void> {
    for (const numbers of batches(unneeded, NUMBERS_MAX)) {
      await this.#database.run('releaseAwaited', [numbers, this.#processId]);
    }
  }

  async #check(awaited: readonly number[]): Promise<void> {
    for (const numbers of batches(awaited, NUMBERS_MAX)) {
      const rows = await this.#database.run('locate', [numbers]);
      const queues = new Map(rows.map(({ number, queue }) => [number, queue]));
      for (const number of numbers) {
        this.#waiters.resolve(number, (queue) => (queues.get(number) === queue ? undefined : MISSING));
      }
      await this.#readEnds(rows.filter(hasEnded).map(({ number }) => number));
    }
  }

  async #readEnds(awaited: readonly number[]): Promise<void> {
    for (const numbers of batches(awaited, ENDS_MAX)) {
      for (const row of await this.#database.run('ends', [numbers])) {
        this.#waiters.resolve(row.number, (queue) => endOfJob(queue, outcomeOf(row)));
      }
    }
  }
}

function hasEnded({ state }: LocatedRow): boolean {
  return state === 'completed' || state === 'dead' || state === 'cancelled';
}

function outcomeOf(row: EndRow): JobOutcome {
  const { error } = errorIn(row);
  return { queue: row.queue, state: row.state, ...resultIn(row), attemptLog: error === undefined ? [] : [{ error }] };
}

function take(numbers: Set<number>): number[] {
  const taken = [...numbers];
  numbers.clear();
  return taken;
}

function* batches(numbers: readonly number[], size: number): Generator<number[]> {
  for (let from = 0; from < numbers.length; from += size) yield numbers.slice(from, from + size);
}
