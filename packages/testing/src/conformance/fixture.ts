import type {
  ClaimRequest,
  Enqueued,
  EventsRequest,
  JobDetail,
  JobError,
  JobStore,
  LeasedJob,
  LeaseRef,
  NewJob,
  RetentionOptions,
  StoreEvent,
} from '@holdfast/contract';
import { expect } from 'vitest';
import type { VirtualClock } from '../virtual-clock.js';
import type { OpenedStore } from './opened-store.js';
import { realTime, type TestTime, virtualTime } from './test-time.js';

/** The default test job. It is retried after exactly one second. */
export const JOB: NewJob = {
  queue: 'mail',
  name: 'send',
  payload: '{}',
  backoff: { kind: 'fixed', baseMs: 1000, maxMs: 1000, jitter: 'none' },
};

/** The lease outlasts a test, so that it cannot expire on a slow store. */
export const CLAIM: ClaimRequest = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'worker-1' };

export const FAILURE = { class: 'TypeError', message: 'no such thing' };

/** Three queues with tight retention limits. All others use the defaults. */
export const FIXTURE_RETENTION = {
  queues: {
    'keeps two': { completed: { count: 2 }, cancelled: { count: 2 }, dead: { count: 2 } },
    'keeps a second': { completed: { ageMs: 1000 }, cancelled: { ageMs: 1000 }, dead: { ageMs: 1000 } },
    'keeps ten bytes': { completed: { bytes: 10 }, cancelled: { bytes: 10 }, dead: { bytes: 10 } },
  },
} as const satisfies RetentionOptions;

/** How late a store may expire leases and promote due jobs, since it may poll for them. */
export const SWEEP_MS = 3000;

/** The store under test, with shorthands for common test steps. */
export class Fixture {
  store: JobStore;
  readonly time: TestTime;
  readonly #opened: OpenedStore;
  readonly #skip: (reason: string) => never;

  /** @param skip Skips the test with a reason. */
  constructor(opened: OpenedStore, skip: (reason: string) => never) {
    this.#opened = opened;
    this.#skip = skip;
    this.store = opened.store;
    this.time = opened.clock === undefined ? realTime : virtualTime(opened.clock, opened.catchUp?.bind(opened));
  }

  /** The virtual clock, for tests that need exact times. Skips the test if the store runs in real time. */
  get clock(): VirtualClock {
    return this.#opened.clock ?? this.#skip('needs a store on a virtual clock');
  }

  /** Moves the wall clock without affecting timers. Skips the test if the store runs in real time. */
  async setWall(byMs: number): Promise<void> {
    this.clock.setWall(byMs);
    await this.#opened.catchUp?.();
  }

  /** Subscribes to events and collects them in `seen` until `stop` is aborted. */
  listen(request: EventsRequest = {}) {
    const stop = new AbortController();
    const seen: StoreEvent[] = [];
    const iterable = this.store.events({ ...request, signal: stop.signal });
    const ended = (async () => {
      for await (const event of iterable) seen.push(event);
    })();
    return { seen, stop, ended };
  }

  /** Skips the test, for example because the store lacks `jobDetails`. */
  skip(reason: string): never {
    return this.#skip(reason);
  }

  needsRetention(): void {
    if (this.#opened.heedsRetention === undefined) this.#skip('does not apply the retention options');
  }

  async reopen(how: 'closed' | 'killed'): Promise<void> {
    if (this.#opened.reopen === undefined) this.#skip('cannot be reopened');
    else this.store = await this.#opened.reopen(how);
  }

  /** Runs `check` after a crash, a clean restart, a compaction and a crash after that, if the store has them. */
  async afterEachRestart(check: () => Promise<void>): Promise<void> {
    if (this.#opened.reopen === undefined) return check();
    for (const how of ['killed', 'closed'] as const) {
      await this.reopen(how);
      await check();
    }
    if (this.#opened.compact === undefined) return;
    await this.#opened.compact();
    await check();
    await this.reopen('killed');
    await check();
  }

  enqueue(...jobs: Partial<NewJob>[]): Promise<Enqueued[]> {
    return this.store.enqueue(jobs.map((job) => ({ ...JOB, ...job })));
  }

  /** @returns the new job's id */
  async add(job: Partial<NewJob> = {}): Promise<string> {
    const [enqueued] = await this.enqueue(job);
    return present(enqueued).id;
  }

  claim(request: Partial<ClaimRequest> = {}): Promise<LeasedJob[]> {
    return this.store.claim({ ...CLAIM, ...request });
  }

  /** Claims one job, and fails the test if there is none. */
  async claimOne(request: Partial<ClaimRequest> = {}): Promise<LeasedJob> {
    const jobs = await this.claim({ limit: 1, ...request });
    expect(jobs).toHaveLength(1);
    return present(jobs[0]);
  }

  /** Enqueues a job and claims it. */
  async leased(job: Partial<NewJob> = {}, request: Partial<ClaimRequest> = {}): Promise<LeasedJob> {
    const id = await this.add(job);
    const claimed = await this.claimOne({ queues: [job.queue ?? JOB.queue], ...request });
    expect(claimed.id).toBe(id);
    return claimed;
  }

  /** Enqueues and claims a job, then fails it so that it is dead. */
  async dead(job: Partial<NewJob> = {}): Promise<string> {
    const claimed = await this.leased(job);
    await this.fail(claimed, 'dead');
    return claimed.id;
  }

  async ack(ref: LeaseRef, result?: string): Promise<string | undefined> {
    const item = result === undefined ? refOf(ref) : { ...refOf(ref), result };
    return (await this.store.ack([item]))[0];
  }

  async fail(ref: LeaseRef, ending: 'backoff' | 'dead' | 'cancel' | number = 'backoff', error: JobError = FAILURE) {
    const then = typeof ending === 'number' ? { retryInMs: ending } : ending;
    return (await this.store.fail([{ ...refOf(ref), error, then }]))[0];
  }

  async release(ref: LeaseRef, delayMs?: number) {
    return (await this.store.release([{ ...refOf(ref), ...(delayMs === undefined ? {} : { delayMs }) }]))[0];
  }

  async extend(ref: LeaseRef, leaseMs: number) {
    return (await this.store.extend([{ ...refOf(ref), leaseMs }]))[0];
  }

  /** Reads a job that must exist. */
  async job(id: string): Promise<JobDetail> {
    return present(await this.store.job(id));
  }

  async state(id: string): Promise<string | undefined> {
    return (await this.store.job(id))?.state;
  }

  /** Claims up to 100 ready jobs of the default queue and returns their ids in order. They stay leased. */
  async claimedIds(request: Partial<ClaimRequest> = {}): Promise<string[]> {
    return (await this.claim({ limit: 100, ...request })).map(({ id }) => id);
  }

  /** Call this before the store starts to count `ms`, so that the store's own deadline cannot be earlier. */
  deadlineIn(ms: number): number {
    return this.time.monotonicMs() + ms;
  }

  /**
   * Runs `check` `graceMs` before a deadline. On a busy machine, real time can pass the deadline during the check. A
   * failure then says nothing about the store, so the test is skipped.
   */
  async justBefore(deadlineMs: number, check: () => Promise<void>): Promise<void> {
    const { time } = this;
    await time.advance(Math.max(0, deadlineMs - time.graceMs - time.monotonicMs()));
    try {
      await check();
    } catch (error) {
      // A store may round the start of the period down to a millisecond.
      if (time !== realTime || time.monotonicMs() < deadlineMs - 1) throw error;
      this.#skip('the machine was too slow to check the store before the deadline');
    }
  }

  /** Advances time until `check` passes, by at most `withinMs`. */
  async eventually(check: () => Promise<void>, withinMs: number = SWEEP_MS): Promise<void> {
    for (let leftMs = withinMs; leftMs > 0; leftMs -= STEP_MS) {
      try {
        await check();
        return;
      } catch {
        await this.time.advance(Math.min(STEP_MS, leftMs));
      }
    }
    await check();
  }
}

const STEP_MS = 50;

export function refOf({ id, token }: LeaseRef): LeaseRef {
  return { id, token };
}

export function present<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error('Expected the store to return a value, but got undefined.');
  return value;
}

/** Simulates an argument from a caller without type checking. */
export function untyped<Value>(value: unknown): Value {
  return value as Value;
}

/** The tests of one group, by title. */
export type TestGroup = Readonly<Record<string, (fixture: Fixture) => Promise<void>>>;
