import { AsyncResource } from 'node:async_hooks';
import { WorkerClosedError } from '@holdfast/contract';
import { invalidValue, realTime } from '@holdfast/contract/internal';
import { endsWithin, systemClock } from '@holdfast/core/internal';
import { Injectable } from '@nestjs/common';
import { HttpAdapterHost, LazyModuleLoader, ModulesContainer } from '@nestjs/core';
import { type Connection } from '../connection/connection.js';
import { GRACE_MS } from '../connection/open-store.js';
import { closeStore } from '../connection/store-closer.js';
import { EscapingLogger } from '../escaping-logger.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import { ProcessorCalls } from '../processor/processor-calls.js';
import { type QueueWorker } from '../worker/queue-worker.js';
import { WorkerFactory } from '../worker/worker-factory.js';
import { isPlanOf } from '../worker/worker-plans.js';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { HookWaits } from './hook-waits.js';
import { waitUntilListening } from './listen-wait.js';
import { type NestModule, observeLazyLoads, ShutdownHookContext } from './nest-internals.js';
import { addSignalShutdown, removeSignalShutdown, type Shutdown } from './stop-signals.js';
import { shutDownStreams } from './stream-shutdown.js';

/** How long `@OnJobEvent` hooks may continue once the workers are closed. */
const LAST_HOOKS_MS = 2000;

/** How long a signal's shutdown may take beyond `graceMs`. An unreachable database must not keep the process alive. */
const SIGNAL_EXTRA_MS = 10_000;

/** The arguments of `HoldfastWorkers.start`. */
type StartRequest = readonly [queue: string | undefined, connection: string | undefined];

/** Holdfast's own background work. It starts and stops with the workers, even if the application has none. */
interface BackgroundService {
  start(): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Creates, starts and stops the workers and schedulers. They run only between the application's last bootstrap hook and
 * its first shutdown hook; `HookWaits` covers hooks that wait for a job. Nest may call each hook more than once (a
 * microservice on Nest 11, a second `close()`), so every step is idempotent.
 */
@Injectable()
export class WorkerLifecycle {
  readonly #registry: WorkerRegistry;
  readonly #factory: WorkerFactory;
  readonly #calls: ProcessorCalls;
  readonly #http: HttpAdapterHost;
  /** The modules to search at boot. */
  readonly #bootModules: Set<NestModule>;
  /** Kept, because they also apply to workers that are created later. */
  readonly #startRequests: StartRequest[] = [];
  /** The calls that were made before the connections and queues were known. */
  readonly #earlyCalls: (() => unknown)[] = [];
  readonly #services: BackgroundService[] = [];
  readonly #shutdownHooks = new ShutdownHookContext();
  #phase: 'constructed' | 'booting' | 'running' | 'stopping' = 'constructed';
  /** Set while the workers have started, but must not claim yet. */
  #claimAfter: Promise<void> | undefined;
  #stopped: Promise<void> | undefined;

  constructor(
    registry: WorkerRegistry,
    factory: WorkerFactory,
    calls: ProcessorCalls,
    modules: ModulesContainer,
    loader: LazyModuleLoader,
    http: HttpAdapterHost,
  ) {
    this.#registry = registry;
    this.#factory = factory;
    this.#calls = calls;
    this.#http = http;
    this.#bootModules = new Set(modules.values());
    // Bound, so that schedulers do not inherit the AsyncLocalStorage values of the request that loaded a module.
    const onLoaded = AsyncResource.bind((loaded: ReadonlySet<NestModule>) => this.#addLazyModules(loaded));
    observeLazyLoads(loader, modules, onLoaded);
  }

  /** Runs while modules are initialized, so that a configuration error fails the boot. */
  async createWorkers(): Promise<void> {
    if (this.#phase !== 'constructed') return;
    this.#phase = 'booting';
    try {
      await this.#factory.add(this.#bootModules);
      for (const call of this.#earlyCalls.splice(0)) call();
    } catch (error) {
      await Promise.allSettled(this.#registry.connections.map((connection) => connection.fail(error)));
      throw error;
    }
    for (const connection of this.#registry.connections) connection.markBooted();
  }

  /** Calls `register` as soon as the queues are known. Its worker then starts and stops with the others. */
  addWorker(queue: string, register: () => QueueWorker | undefined): void {
    if (this.#phase === 'stopping') throw new WorkerClosedError(queue);
    if (this.#phase === 'constructed') this.#earlyCalls.push(register);
    else if (this.#phase === 'booting') register();
    else register()?.start(this.#claimAfter);
  }

  addService(service: BackgroundService): void {
    this.#services.push(service);
  }

  /** See `HoldfastWorkers.start`. */
  start(...request: StartRequest): void {
    const isBooted = this.#phase === 'running' || this.#phase === 'stopping';
    if (isBooted) this.#check(request);
    if (!this.#startRequests.some(([queue, connection]) => queue === request[0] && connection === request[1])) {
      this.#startRequests.push(request);
    }
    if (!isBooted) return;
    for (const worker of this.#registry.workers) if (isPlanOf(worker.plan, ...request)) worker.start(this.#claimAfter);
  }

  /** See `HoldfastWorkers.setConcurrency`. */
  setConcurrency(queue: string, concurrency: number, connection: string | undefined): void {
    const apply = (): void => {
      this.#check([String(queue), connection], 'setConcurrency()');
      for (const worker of this.#registry.workers) {
        if (!worker.plan.dynamic && isPlanOf(worker.plan, queue, connection)) worker.setConcurrency(concurrency);
      }
    };
    if (this.#phase === 'constructed') this.#earlyCalls.push(apply);
    else apply();
  }

  beforeBootstrapHooks(): void {
    if (this.#phase !== 'booting') return;
    for (const connection of this.#registry.connections) this.#serveHooks(connection);
  }

  async afterBootstrapHooks(): Promise<void> {
    if (this.#phase !== 'booting') return;
    for (const request of this.#startRequests) this.#check(request);
    for (const connection of this.#registry.connections) {
      void connection.bootLine.readPauses(connection.store, this.#workedQueues(connection));
    }
    await this.#startConnections();
    await this.#startGateways().catch((error: unknown) => this.#failBoot(error));
    // The application may have been closed in the meantime.
    if (this.#phase !== 'booting') return;
    this.#phase = 'running';
    const overrides = this.#registry.connections[0]?.overrides;
    if (overrides === undefined) this.#registry.forEachWorker(() => this.#listenForSignals());
    const claimOnceListening = overrides === undefined ? this.#holdClaims() : undefined;
    try {
      this.#startWorkers();
      await this.#startSchedulers();
      await overrides?.afterWorkersStart();
      await Promise.all(this.#services.map((service) => service.start()));
    } finally {
      claimOnceListening?.();
    }
    for (const connection of this.#registry.connections) this.#logBoot(connection);
  }

  /** A dashboard has no address until the application listens. */
  #logBoot(connection: Connection): void {
    const { bootLine, logger } = connection;
    const queues = this.#workedQueues(connection);
    const log = (): void => bootLine.log(logger, queues);
    if (this.#claimAfter !== undefined && bootLine.dashboards.size > 0) void this.#claimAfter.then(log);
    else log();
  }

  #workedQueues(connection: Connection): string[] {
    return this.#registry.workers
      .filter((worker) => worker.connection === connection && this.#shouldRun(worker))
      .map(({ queueName }) => queueName);
  }

  /** Stops claiming and gives running handlers their grace period. */
  stop(): Promise<void> {
    this.#stopped ??= this.#closeWorkers();
    return this.#stopped;
  }

  async beforeShutdownHooks(): Promise<void> {
    if (this.#phase !== 'running') return this.stop();
    this.#shutdownHooks.enter();
    await this.stop();
    for (const connection of this.#registry.connections) {
      connection.queues.waits.ofHooks = new HookWaits(this.#shutdownHooks);
      // From here on, jobs run only for hooks, so they too may wait for other jobs.
      connection.addAround((_job, _context, work) => this.#shutdownHooks.run(work));
      this.#serveHooks(connection);
    }
  }

  /** Stops whatever was started for shutdown hooks. No job starts after this. */
  async afterShutdownHooks(): Promise<void> {
    try {
      await this.#closeWorkers();
    } finally {
      removeSignalShutdown(this.#shutDownForSignal);
    }
    this.#shutdownHooks.dispose();
  }

  #listenForSignals(): void {
    if (this.#phase === 'running') addSignalShutdown(this.#shutDownForSignal);
  }

  /** Runs none of the application's hooks, because it has not asked for them. */
  readonly #shutDownForSignal: Shutdown = async (signal) => {
    const { connections } = this.#registry;
    const graceMs = Math.max(...connections.map(({ options }) => options.graceMs ?? GRACE_MS));
    const logger = new EscapingLogger('Holdfast');
    logger.log(`Received ${signal}. Running jobs have ${graceMs} ms to finish.`);
    const closed = this.stop()
      .finally(() => Promise.all(connections.map(closeStore)))
      .catch((error: unknown) => logger.error(`The shutdown failed: ${String(error)}`));
    if (await endsWithin(systemClock, graceMs + SIGNAL_EXTRA_MS, closed)) return;
    logger.error('The job store did not close in time. Jobs that are still leased run again when their leases end.');
  };

  /**
   * A process that cannot listen is about to end, which would cost each job that it had claimed an attempt.
   * @returns a function to call at the end of the last hook, after which Nest listens
   */
  #holdClaims(): () => void {
    const { promise, resolve: release } = Promise.withResolvers<void>();
    this.#claimAfter = promise;
    // The application may listen only after a job has run, for example if a Fastify plugin waits for one.
    const isCancelled = (): boolean =>
      this.#phase === 'stopping' || this.#registry.connections.some(({ queues }) => queues.waits.hasPending);
    return async () => {
      await waitUntilListening(this.#http.httpAdapter?.getHttpServer(), isCancelled);
      this.#claimAfter = undefined;
      release();
    };
  }

  /**
   * New processors join the existing workers of their queues. Running jobs continue and count toward `concurrency`, and
   * the new hooks apply to the attempts that start afterwards.
   */
  async #addLazyModules(loaded: ReadonlySet<NestModule>): Promise<void> {
    try {
      if (this.#phase === 'constructed') for (const module of loaded) this.#bootModules.add(module);
      else if (this.#phase !== 'stopping') await this.#factory.add(loaded);
      if (this.#phase === 'running') await this.#startConnections().then(() => this.#startGateways());
    } finally {
      // Also after an error: the worker of another queue may have been replaced by then.
      if (this.#phase === 'running') this.#startWorkers();
    }
    if (this.#phase === 'running') await this.#startSchedulers();
  }

  async #startConnections(): Promise<void> {
    await Promise.all(this.#registry.connections.map((connection) => connection.start()));
  }

  async #startGateways(): Promise<void> {
    for (const { gateways } of this.#registry.connections) await gateways.start();
  }

  /** Nest runs no shutdown hooks after a failed boot. An error from closing would mask `error`. */
  async #failBoot(error: unknown): Promise<never> {
    await this.stop().catch(() => {});
    await Promise.allSettled(this.#registry.connections.map((connection) => connection.close()));
    throw error;
  }

  async #startSchedulers(): Promise<void> {
    await Promise.all(this.#registry.schedulers.map((scheduler) => scheduler.start()));
  }

  #startWorkers(): void {
    for (const { queues } of this.#registry.connections) queues.waits.endHooks();
    for (const worker of this.#registry.workers) if (this.#shouldRun(worker)) worker.start(this.#claimAfter);
  }

  async #closeWorkers(): Promise<void> {
    const beganMs = realTime.monotonicMs();
    this.#phase = 'stopping';
    for (const { queues } of this.#registry.connections) queues.waits.endHooks();
    await Promise.all([
      ...this.#registry.schedulers.map((scheduler) => scheduler.close()),
      ...this.#registry.workers.map((worker) => worker.close()),
      ...this.#services.map((service) => service.stop()),
      ...this.#registry.connections.map((connection) => connection.updateSharing()),
    ]);
    await this.#calls.runningHooks.ended(LAST_HOOKS_MS);
    for (const connection of this.#registry.connections) connection.endWaits(realTime.monotonicMs() - beganMs);
    const server: object | undefined = this.#http.httpAdapter?.getHttpServer();
    if (server) shutDownStreams(server);
  }

  #serveHooks(connection: Connection): void {
    connection.queues.waits.ofHooks?.begin(connection, (queueName) =>
      this.#registry.workersOf(connection, queueName).filter((worker) => this.#shouldRun(worker)),
    );
  }

  #shouldRun({ plan }: QueueWorker): boolean {
    return (plan.options.autoStart ?? true) || this.#startRequests.some((request) => isPlanOf(plan, ...request));
  }

  #check([queue, connection]: StartRequest, owner = 'start()'): void {
    const { plans } = this.#factory;
    if (queue === undefined || plans.some((plan) => isPlanOf(plan, queue, connection))) return;
    const where = connection === undefined || connection === DEFAULT_CONNECTION ? '' : ` of "${connection}"`;
    const known = plans.map((plan) => `"${plan.queue}"`).join(', ') || 'none';
    throw invalidValue(
      { argument: `The queue to start${where}`, owner, path: `the queue${where}` },
      queue,
      `one that has a processor in this application (${known})`,
    );
  }
}
