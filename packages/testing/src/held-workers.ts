import type { JobStore, LeaseRow } from '@holdfast/contract';
import {
  optionsOf,
  readOptions,
  realTime,
  storeView,
  testControlOf,
  waitingChunksOf,
} from '@holdfast/contract/internal';
import { type Admission, ClaimGate } from './claim-gate.js';
import { realTurn } from './real-time.js';
import { StillWorkingError } from './still-working-error.js';
import { settled, type VirtualClock } from './virtual-clock.js';

export interface DrainOptions {
  /**
   * How long `drain` waits for handlers and hooks, in real time. It then throws a `StillWorkingError` that lists those
   * that are still running.
   *
   * The default is below the usual timeout of a test, so that the test reports this error.
   * @defaultValue 4 s
   * @range At least 1 ms
   */
  readonly timeoutMs?: number;
  /**
   * How many attempts can start while the virtual time stands still. More than that is treated as an endless loop, and
   * the call throws an `EndlessWorkError`.
   * @defaultValue 1,000
   * @range Any positive number
   */
  readonly attemptsMax?: number;
}

export interface AdvanceOptions extends Pick<DrainOptions, 'attemptsMax'> {
  /**
   * How long `advance` waits for a running handler, in real time, before it moves the clock anyway.
   *
   * This wait is why a handler's I/O takes no virtual time. A slower handler is assumed to be waiting for the clock or
   * its signal.
   * @defaultValue 1 s
   * @range At least 1 ms
   */
  readonly patienceMs?: number;
}

/** A running handler or hook. `key` is unique across stores, unlike a lease token. */
interface Work {
  readonly key: string;
  readonly lease?: LeaseRow;
  readonly hook?: string;
}

const ATTEMPTS_MAX = 1000;
/** How long to wait for a running handler before advancing the clock. */
const PATIENCE_MS = 1000;
const LEASES_MAX = 1000;
/** One idle turn is not enough: settling a job triggers a claim, which leases the next job a turn later. */
const QUIET_TURNS = 3;

/**
 * Lets a test control when workers run. Workers claim from the store that `hold` returns, which hands out jobs only
 * during `drain` and `advance`.
 * @example
 * const workers = new HeldWorkers(clock);
 * startWorker({ store: workers.hold(store), clock, queue: 'mail', handlers });
 * await workers.drain();
 */
export class HeldWorkers {
  readonly #clock: VirtualClock;
  readonly #gate = new ClaimGate();
  /** One view for each store, so that its workers share a scheduler and a coordinator as they do in production. */
  readonly #views = new Map<JobStore, JobStore>();
  readonly #hooks = new Set<Work>();
  #hooksStarted = 0;
  /** The keys of handlers and hooks that exceeded their wait and are no longer waited for. */
  readonly #slow = new Set<string>();

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  /**
   * Whether `drain` or `advance` is running.
   * @internal
   */
  get isOpen(): boolean {
    return this.#gate.isOpen;
  }

  /** Wraps a store for use by workers. All other code should use the original store. */
  hold(store: JobStore): JobStore {
    const view = this.#views.get(store) ?? storeView(store, { claim: (request) => this.#gate.claim(store, request) });
    this.#views.set(store, view);
    testControlOf(store).holdsWorkers = true;
    return view;
  }

  /**
   * Makes `drain` and `advance` wait for an async worker event listener as they do for a handler. The returned promise
   * settles like `running`.
   */
  watchHook<Result>(name: string, running: Promise<Result>): Promise<Result> {
    const work = { key: `hook ${this.#hooksStarted++}`, hook: name };
    this.#hooks.add(work);
    return running.finally(() => this.#hooks.delete(work));
  }

  /**
   * Runs workers until no job is ready and no handler or hook is running. Does not advance the clock, so scheduled jobs
   * stay scheduled: see `advance`. A chunk starts with the jobs that are ready, without waiting for `waitMs`.
   * @throws StillWorkingError, EndlessWorkError
   */
  drain(options: DrainOptions = {}): Promise<void> {
    const read = readOptions(optionsOf('drain'), options, { timeoutMs: 'number', attemptsMax: 'number' });
    const { timeoutMs = 4000, attemptsMax = ATTEMPTS_MAX } = read;
    return this.#gate.during(attemptsMax, async () => {
      const stuck = await this.#untilQuiet(timeoutMs, new Set(), () => this.#startChunks());
      if (stuck.length === 0) return;
      for (const { key } of stuck) this.#slow.add(key);
      const jobs = stuck.flatMap(({ lease }) => lease ?? []);
      const hooks = stuck.flatMap(({ hook }) => hook ?? []);
      throw new StillWorkingError(jobs, timeoutMs, hooks);
    });
  }

  /**
   * Advances the clock and processes each job as it becomes due. A handler that is waiting for the clock or its signal
   * may still be running afterwards.
   * @throws EndlessWorkError
   */
  advance(ms: number, options: AdvanceOptions = {}): Promise<void> {
    const read = readOptions(optionsOf('advance'), options, { patienceMs: 'number', attemptsMax: 'number' });
    const { patienceMs = PATIENCE_MS, attemptsMax = ATTEMPTS_MAX } = read;
    return this.#gate.during(attemptsMax, async () => {
      const endMs = this.#clock.monotonicMs() + ms;
      await this.#waitForHandlers(patienceMs);
      for (;;) {
        // Jobs that became due have already been claimed, so skip the slow wait if nothing is running.
        if ((await this.#busy(this.#slow)).length > 0) await this.#waitForHandlers(patienceMs);
        const restMs = endMs - this.#clock.monotonicMs();
        if (restMs <= 0) return;
        const stepMs = Math.min(restMs, Math.max(0, this.#clock.nextTimerMs));
        if (stepMs > 0) this.#gate.resetCount();
        this.#clock.advanceNow(stepMs);
        await settled();
      }
    });
  }

  /**
   * Lets the workers claim these ready jobs and no others, and does not wait for their handlers.
   * @returns whether any of them was claimed
   * @internal
   */
  startOnly(jobs: readonly Admission[]): Promise<boolean> {
    return this.#gate.admit(jobs, async () => {
      this.#checkWaits();
      await realTurn();
      this.#startChunks();
    });
  }

  /**
   * Advances the clock until `ending` settles, and returns its result. Use it for operations that depend on timers,
   * such as closing a worker.
   */
  async during<Result>(ending: Promise<Result>): Promise<Result> {
    let ended = false;
    const end = () => {
      ended = true;
    };
    ending.then(end, end);
    await settled();
    while (!ended) {
      await this.#waitForHandlers(PATIENCE_MS);
      if (!ended && this.#clock.timers > 0) await this.#clock.advance(Math.max(0, this.#clock.nextTimerMs));
    }
    return ending;
  }

  async #waitForHandlers(patienceMs: number): Promise<void> {
    for (const { key } of await this.#untilQuiet(patienceMs, this.#slow)) this.#slow.add(key);
  }

  #startChunks(): void {
    for (const store of this.#views.keys()) for (const chunk of waitingChunksOf(store)) chunk.start();
  }

  #checkWaits(): void {
    for (const store of this.#views.keys()) testControlOf(store).checkWaits?.();
  }

  /** Waits until nothing is running. Returns what is still running after `timeoutMs` of real time, if anything. */
  async #untilQuiet(timeoutMs: number, ignored: ReadonlySet<string>, onTurn?: () => void): Promise<Work[]> {
    const startedAtMs = realTime.monotonicMs();
    for (let turn = 0, quiet = 0; ; turn++) {
      await realTurn(turn);
      onTurn?.();
      this.#checkWaits();
      const busy = await this.#busy(ignored);
      quiet = busy.length === 0 ? quiet + 1 : 0;
      if (quiet >= QUIET_TURNS) return [];
      if (busy.length > 0 && realTime.monotonicMs() - startedAtMs >= timeoutMs) return busy;
    }
  }

  async #busy(ignored: ReadonlySet<string>): Promise<Work[]> {
    const handlers = await Promise.all([...this.#views.keys()].map(workIn));
    return [...handlers.flat(), ...this.#hooks].filter(({ key }) => !ignored.has(key));
  }
}

async function workIn(store: JobStore, storeNumber: number): Promise<Work[]> {
  if (store.health().status !== 'open') return [];
  const waiting = new Set([...waitingChunksOf(store)].flatMap(({ tokens }) => tokens));
  const leases = (await store.leases(LEASES_MAX)).filter(({ token }) => !waiting.has(token));
  return leases.map((lease) => ({ key: `${storeNumber} ${lease.token}`, lease }));
}
