import { AsyncLocalStorage } from 'node:async_hooks';
import { type Enqueued, type JobId, type JobStore, type NewJob } from '@holdfast/contract';
import { isInternalQueue, testControlOf, withoutMeta } from '@holdfast/contract/internal';
import { type Coordinator, defaultCodec, Flows, type Queue, startCoordinator } from '@holdfast/core';
import { toJobError } from '@holdfast/core/internal';
import {
  type AdvanceOptions,
  type DrainOptions,
  EnqueuedJobs,
  HeldWorkers,
  type MemoryStore,
  memoryStore,
  SeededRandom,
  VirtualClock,
} from '@holdfast/testing';
import { Inject, Injectable } from '@nestjs/common';
import { type Connection, type RuntimeOverrides } from '../connection/connection.js';
import { isFlowJob } from '../flow/flow-commits.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import { HOLDFAST_TESTING_OPTIONS, type HoldfastTestingOptions } from './holdfast-testing-options.js';
import { InlineFlows } from './inline-flows.js';
import { PendingWaits } from './pending-waits.js';

/** A fixed seed makes retry jitter the same in every run. */
const SEED = 1;
/** A memory store loses no notifications, and waking every minute would make `advance` slow over months. */
const MAINTENANCE_MS = 6 * 3_600_000;

/** Provides in-memory stores, a virtual clock, and workers that run jobs only on demand. */
@Injectable()
export class TestOverrides implements RuntimeOverrides {
  readonly clock: VirtualClock;
  readonly schedulerOptions: RuntimeOverrides['schedulerOptions'];
  readonly replayAfterEachStep: boolean;
  readonly workers: HeldWorkers;
  readonly waits: PendingWaits;
  readonly enqueued = new EnqueuedJobs();
  readonly stores: MemoryStore[] = [];
  readonly inlineDrain: DrainOptions;
  /** Runs the ready jobs after an enqueue in inline mode. */
  afterEnqueue: (() => Promise<unknown>) | undefined;
  readonly #defaultRoot = Promise.withResolvers<readonly unknown[]>();
  /** The instances that the default connection's `forRoot` exports. Stays pending if there is no such call. */
  readonly defaultRoot = this.#defaultRoot.promise;
  readonly #inHandler = new AsyncLocalStorage<true>();
  /** Detects repeated requests, for which the memory store returns the same result objects. */
  readonly #noted = new WeakSet<object>();
  readonly #coordinators: Coordinator[] = [];
  readonly #inline: boolean;

  constructor(@Inject(HOLDFAST_TESTING_OPTIONS) options: HoldfastTestingOptions) {
    const { inline = false, replayAfterEachStep = false, now, ...inlineDrain } = options;
    this.#inline = inline;
    this.replayAfterEachStep = replayAfterEachStep;
    this.inlineDrain = inlineDrain;
    this.clock = new VirtualClock({ wallMs: Number(now ?? Date.now()) });
    this.schedulerOptions = { clock: this.clock, maintenanceMs: MAINTENANCE_MS };
    this.workers = new HeldWorkers(this.clock);
    this.waits = new PendingWaits(this.workers, () => this.#advanceFlows());
  }

  async openStore(): Promise<JobStore> {
    const random = new SeededRandom(SEED + this.stores.length);
    const store = memoryStore({ clock: this.clock, random, ignoresTransactions: true });
    this.stores.push(store);
    return store;
  }

  /** Runs jobs and advances flows until neither has anything left to do. */
  async drain(options: DrainOptions | undefined): Promise<void> {
    do await this.workers.drain(options);
    while (await this.#advanceFlows());
  }

  /** Coordinators seldom poll here, so they also run at both ends of the period. */
  async advance(ms: number, options: AdvanceOptions | undefined): Promise<void> {
    await this.#advanceFlows();
    await this.workers.advance(ms, options);
    while (await this.#advanceFlows()) await this.workers.advance(0, options);
  }

  /** In inline mode, makes `send` run the job that it wakes. See `InlineFlows` for why the commit cannot do that. */
  drainAfterSends(queue: Queue): void {
    if (!this.#inline) return;
    const send = queue.send.bind(queue);
    queue.send = (...args) => send(...args).finally(() => this.#drainIfInline());
  }

  /** After a conflict, a coordinator backs off on the virtual clock, which `drain` does not move. */
  async #advanceFlows(): Promise<boolean> {
    return (await Promise.all(this.#coordinators.map((coordinator) => coordinator.runUntilIdle()))).includes(true);
  }

  afterRootCreated(connection: string, instances: readonly unknown[]): void {
    if (connection === DEFAULT_CONNECTION) this.#defaultRoot.resolve(instances);
  }

  createFlows(store: JobStore): Flows {
    const options = { store, clock: this.clock };
    return this.#inline ? new InlineFlows(options, () => this.#drainIfInline()) : new Flows(options);
  }

  storeForWorkers(store: JobStore): JobStore {
    return this.workers.hold(store);
  }

  runHook(name: string, hook: () => unknown): unknown {
    const returned = this.#inline ? this.#inHandler.run(true, hook) : hook();
    return returned instanceof Promise ? this.workers.watchHook(name, returned) : returned;
  }

  afterWorkersStart(): Promise<void> {
    return this.#drainIfInline();
  }

  awaitWorkerClose(closing: Promise<void>): Promise<void> {
    return this.workers.during(closing);
  }

  configure(connection: Connection): void {
    if (this.#inline) connection.addAround((_job, _context, work) => this.#inHandler.run(true, work));
    connection.interceptEnqueue(async (jobs, enqueue) => {
      const results = await enqueue(jobs);
      if (jobs.some(isFlowJob)) return results;
      for (const [index, job] of jobs.entries()) this.#note(job, results[index]!, connection);
      await this.#drainIfInline();
      return results;
    });
    this.#noteCommits(
      this.stores.find((store) => store === connection.store),
      connection,
    );
    this.#coordinate(connection);
    testControlOf(connection.store).beginWait = (awaited) => this.waits.begin(connection, awaited);
  }

  #coordinate({ store, logger }: Connection): void {
    const coordinator = startCoordinator({ store, clock: this.clock, maintenanceMs: MAINTENANCE_MS });
    coordinator.on('error', ({ error }) => logger.error(`Cannot advance flows: ${toJobError(error).message}`));
    this.#coordinators.push(coordinator);
  }

  /** Schedules and flows enqueue with `commit`. There is no memory store if the test has overridden its provider. */
  #noteCommits(store: MemoryStore | undefined, connection: Connection): void {
    if (store === undefined) return;
    const commit = store.commit.bind(store);
    store.commit = async (change, options) => {
      const result = await commit(change, options);
      if (result.outcome === 'conflict') return result;
      const ids = result.written.flatMap(({ jobIds }) => jobIds);
      for (const [index, job] of change.writes.flatMap(({ jobs = [] }) => jobs).entries()) {
        if (!isInternalQueue(job.queue)) this.#record(job, ids[index]!, connection);
      }
      return result;
    };
  }

  async #drainIfInline(): Promise<void> {
    // Draining from inside a handler or hook would wait for that same handler or hook, and deadlock.
    if (this.#inline && this.#inHandler.getStore() === undefined) await this.afterEnqueue?.();
  }

  /** Records an enqueued job, unless it was a duplicate or a repeated request. */
  #note(job: NewJob, result: Pick<Enqueued, 'id'> & Partial<Enqueued>, connection: Connection): void {
    if (result.outcome === 'duplicate' || this.#noted.has(result)) return;
    this.#noted.add(result);
    this.#record(job, result.id, connection);
  }

  #record({ payload, ...job }: NewJob, id: JobId, { queues }: Connection): void {
    const known = queues.registeredName(job.queue);
    const codec = queues.byStoreName().get(job.queue)?.queue.codec ?? defaultCodec;
    this.enqueued.add({ ...withoutMeta(job), id, queue: known ?? job.queue, payload: codec.decode(payload) });
  }
}
