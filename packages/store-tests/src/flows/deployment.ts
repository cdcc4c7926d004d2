import type { Clock, FlowDetail, FlowId, FlowState, JobStore, RetentionOptions } from '@holdfast/contract';
import { NOTICES_NAMESPACE } from '@holdfast/contract/internal';
import {
  Flows,
  type JobMap,
  Queue,
  type StartWorkerOptions,
  type StepHandler,
  type StreamContext,
  startWorker,
} from '@holdfast/core';
import { systemClock } from '@holdfast/core/internal';
import { FaultInjector, VirtualClock } from '@holdfast/testing';
import { expect, vi } from 'vitest';

export const BY = { actor: 'olga' };
/** Longer than any test advances the clock. */
export const LEASE_MS = 86_400_000;

/** A limit in real time, reached only if the test has failed. */
const WITHIN = { timeout: 10_000, interval: 2 };

/** Empty storage whose time follows a virtual clock. */
export interface FlowStorage {
  /** Opens the store. The previous one has been closed. */
  open(retention: RetentionOptions): Promise<JobStore>;
  /** Opens the store a second time, as another process would. Without it, both processes use one store. */
  connect?(retention: RetentionOptions): Promise<JobStore>;
  /** Sets the store's clock, unless the store reads the virtual clock itself. */
  setTime?(nowMs: number): Promise<unknown>;
  /** Reads the rows of a database's tables. */
  readTables?(): Promise<Record<string, readonly object[]>>;
}

export type CreateFlowStorage = (clock: VirtualClock) => Promise<FlowStorage>;

/**
 * Two processes that use one store, each with its own coordinator. Time moves only on request, but the timers of
 * workers and coordinators fire in real time.
 */
export class Deployment {
  readonly clock: VirtualClock;
  /** A worker subtracts the time that it has measured from a wait, so it must read the same time as the store. */
  readonly #workerClock: Clock;
  readonly #storage: FlowStorage;
  readonly #retention: RetentionOptions;
  readonly #workers: { close(): Promise<unknown> }[] = [];
  readonly #errors: unknown[] = [];
  #stores: readonly JobStore[] = [];

  private constructor(clock: VirtualClock, storage: FlowStorage, retention: RetentionOptions) {
    this.clock = clock;
    this.#workerClock = {
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
      setTimer: (...timer) => systemClock.setTimer(...timer),
      clearTimer: (timer) => systemClock.clearTimer(timer),
    };
    this.#storage = storage;
    this.#retention = retention;
  }

  /** Runs a test on new storage, and fails it if a worker or coordinator has reported an error. */
  static async run(
    createStorage: CreateFlowStorage,
    test: (deployment: Deployment) => Promise<void>,
    retention: RetentionOptions = {},
  ): Promise<void> {
    const clock = new VirtualClock({ wallMs: Date.now() });
    const deployment = new Deployment(clock, await createStorage(clock), retention);
    await deployment.#open();
    await test(deployment).finally(() => deployment.#close());
    expect(deployment.#errors).toEqual([]);
  }

  /** One for each process. */
  get stores(): readonly JobStore[] {
    return this.#stores;
  }

  get store(): JobStore {
    return this.#stores[0]!;
  }

  get flows(): Flows {
    return new Flows({ store: this.store });
  }

  queue(name: string): Queue {
    return new Queue(name, { store: this.store });
  }

  /** The rows of each table, if the store is a database. */
  async tables(): Promise<Record<string, readonly object[]>> {
    return (await this.#storage.readTables?.()) ?? {};
  }

  /** Starts a worker in each process. */
  work<Payload>(queue: string | readonly string[], handler: StepHandler<Payload>, concurrency = 10): void {
    this.startWorkers({ queue, handler, concurrency });
  }

  startWorkers(
    options: Omit<StartWorkerOptions<JobMap, StreamContext>, 'store'>,
    stores: readonly JobStore[] = this.#stores,
  ): void {
    for (const store of stores) {
      const worker = startWorker({ store, clock: this.#workerClock, leaseMs: LEASE_MS, ...options });
      worker.on('error', (error) => this.#errors.push(error));
      this.#workers.push(worker);
    }
  }

  /** Starts the coordinators, through workers that have nothing else to do. */
  coordinate(): void {
    this.work('idle', () => {});
  }

  async stopWorkers(): Promise<void> {
    await Promise.all(this.#workers.splice(0).map((worker) => worker.close()));
  }

  /** Stops the workers, and closes and opens the store. */
  async restart(): Promise<void> {
    await this.#close();
    await this.#open();
  }

  /** The database's time moves last, so that a job that it makes due never sees the virtual clock at the old time. */
  async advance(ms: number): Promise<void> {
    await this.clock.advance(ms);
    await this.#storage.setTime?.(this.clock.now());
  }

  /** Repeats `check` until it does not throw. */
  eventually<Result>(check: () => Promise<Result>, timeout: number = WITHIN.timeout): Promise<Result> {
    return vi.waitFor(() => this.clock.advance(0).then(check), { ...WITHIN, timeout });
  }

  /** Waits until the coordinators have processed every notice. */
  coordinated(): Promise<void> {
    return this.eventually(() => expectNoNotices(this.store));
  }

  reached(id: FlowId, state: FlowState): Promise<FlowDetail> {
    return this.eventually(async () => {
      const flow = await this.flows.get(id);
      expect(flow?.state).toBe(state);
      return flow!;
    });
  }

  async #open(): Promise<void> {
    const store = await this.#storage.open(this.#retention);
    // There is one coordinator for each store object, so a wrapper gets its own.
    const second = (await this.#storage.connect?.(this.#retention)) ?? new FaultInjector(store).store;
    this.#stores = [store, second];
  }

  async #close(): Promise<void> {
    await this.stopWorkers();
    for (const store of this.#stores) await store.close();
  }
}

export async function expectNoNotices(store: JobStore): Promise<void> {
  const page = await store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 5 });
  expect(page.entries, 'unprocessed notices').toEqual([]);
}

/** The number of jobs in each state over all queues, with suspended jobs counted apart from other scheduled ones. */
export async function countJobs(store: JobStore): Promise<Record<string, number>> {
  const totals: Record<string, number> = {};
  for (const { counts, suspended = 0 } of await store.queues()) {
    for (const [state, count] of Object.entries({ ...counts, scheduled: counts.scheduled - suspended, suspended })) {
      if (count > 0) totals[state] = (totals[state] ?? 0) + count;
    }
  }
  return totals;
}
