import {
  type CommitJob,
  type FlowDetail,
  type FlowId,
  type JobId,
  type JobState,
  type JobStore,
} from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { pause, systemClock, withAwaitedDescendants } from '@holdfast/core/internal';
import type { Logger } from '@nestjs/common';
import type { ConnectionGateways } from '../connection/connection-gateways.js';
import { EscapingLogger } from '../escaping-logger.js';
import { isFlowJob } from '../flow/flow-commits.js';
import type { ShutdownHookContext } from './nest-internals.js';

/** This many reads of one unfinished job or flow, or of the counts of one busy queue, are a polling loop. */
const POLLING_READS = 3;
/** How often the jobs that a hook waits for are checked for jobs that they have spawned. */
const SPAWN_CHECK_MS = 200;
/** Hooks that are still running this long after one of them enqueued a job cause a warning. */
export const STALLED_HOOK_MS = 10_000;

/** A job that a hook waits for. Without a name: all jobs of the queue. */
interface Awaited {
  readonly queue: string;
  readonly name?: string | undefined;
}

/** Ends one use of a temporary worker. After the last use, resolves when the worker has closed. */
export type Release = () => Promise<void>;

/** The part of a `Connection` that `HookWaits` uses. */
interface HookConnection {
  readonly store: JobStore;
  readonly logger: Logger;
  readonly isShared: boolean;
  readonly overrides: { afterWorkersStart(): Promise<void> } | undefined;
  readonly gateways: ConnectionGateways;
  close(): Promise<void>;
}

/** The part of a `QueueWorker` that `HookWaits` uses. */
interface HookWorker {
  handles(name: string): boolean;
  runTemporarily(name: string | undefined): Release | undefined;
}

function keyOf({ queue, name }: Awaited): string {
  return JSON.stringify([queue, name]);
}

export function isUnfinished(state: JobState | undefined): boolean {
  return state === 'scheduled' || state === 'ready' || state === 'leased';
}

/**
 * Workers are stopped while lifecycle hooks run, so a hook that waits for a job would wait forever. This class detects
 * such a wait and runs the handler of that job name until the wait ends. Stores cannot claim by id, so other jobs of
 * the same name may run too. One instance covers one connection during bootstrap or during shutdown.
 */
export class HookWaits {
  readonly #shutdownHooks: ShutdownHookContext | undefined;
  /** Waits that began before `begin`, in a constructor or in `onModuleInit`. */
  readonly #early = new Set<() => Promise<void>>();
  readonly #polls = new Map<string, { reads: number; release?: Release | undefined }>();
  readonly #stallTimers = new Map<string, NodeJS.Timeout>();
  /** The jobs of the flows that hooks have enqueued, once for each queue and name. */
  readonly #flowJobs = new Map<string, Awaited>();
  /** The waits for flows. A batch can grow while a hook waits for it. */
  readonly #onFlowJob = new Set<(job: Awaited) => void>();
  readonly #ended = new AbortController();
  #connection: HookConnection | undefined;
  #workersOf: (queue: string) => HookWorker[] = () => [];

  /** @param shutdownHooks absent for the boot, when every caller counts as a hook: no request is served yet. */
  constructor(shutdownHooks?: ShutdownHookContext) {
    this.#shutdownHooks = shutdownHooks;
  }

  get isCalledByHook(): boolean {
    return this.#shutdownHooks?.isCurrent ?? true;
  }

  begin(connection: HookConnection, workersOf: (queue: string) => HookWorker[]): void {
    this.#connection = connection;
    this.#workersOf = workersOf;
    for (const serve of this.#early) void serve();
    this.#early.clear();
  }

  /** Stops starting temporary workers. Running ones stop when their `QueueWorker` is started or closed. */
  end(): void {
    this.#workersOf = () => [];
    this.#ended.abort();
    for (const timer of this.#stallTimers.values()) realTime.clearTimeout(timer);
  }

  /** Whether a wait may continue although the workers have closed: some process has to be able to run the job. */
  outlastsWorkers(queue: string): boolean {
    if (this.#shutdownHooks === undefined) return false;
    const { isShared, gateways } = this.#connection ?? {};
    return isShared || (gateways?.isListening && gateways.delivers(queue)) || this.#workersOf(queue).length > 0;
  }

  /** Runs the job that a hook is waiting for with `waitFor`. Settles as `waiting` does. */
  async during(waiting: Promise<unknown>, queue: string, id: JobId, signal?: AbortSignal): Promise<unknown> {
    const end = this.#beginWait(`Holdfast ${queue}`, `job ${id}`, signal, async () => {
      // If the read fails, the name is unknown and the whole queue runs.
      const job = await this.#connection!.store.job(id).catch(() => ({ state: 'ready', name: undefined }) as const);
      if (job === undefined || !isUnfinished(job.state)) return undefined;
      const awaited = { queue, name: job.name };
      // A job of a flow can start only after other jobs have run.
      const run = () =>
        'noticeTag' in job ? this.#runFlow([awaited, ...this.#flowJobs.values()]) : this.#run(awaited);
      return () => this.#withSpawned([id], run());
    });
    return waiting.finally(end);
  }

  /** Runs the jobs of the flow that a hook is watching. Yields what `updates` does. */
  async *duringFlow<Update>(
    updates: AsyncIterable<Update>,
    id: FlowId,
    read: () => Promise<FlowDetail | undefined>,
    signal: AbortSignal | undefined,
  ): AsyncIterable<Update> {
    const end = this.#beginWait('Holdfast', `flow ${id}`, signal, async () => {
      // If the read fails, only the jobs that hooks have enqueued are known.
      const flow = await read().catch(() => 'unknown' as const);
      if (flow === 'unknown') return () => this.#runFlow(this.#flowJobs.values());
      return flow?.state === 'running' ? () => this.#runStoredFlow(flow) : undefined;
    });
    try {
      yield* updates;
    } finally {
      await end();
    }
  }

  /** Records that a hook read a job. */
  noteJobRead(job: Awaited, id: JobId, isPending: boolean): Promise<void> {
    return this.#noteRead(`job ${id}`, isPending, () => this.#withSpawned([id], this.#run(job)));
  }

  /** Records that a hook read a flow or a batch. */
  noteFlowRead(id: FlowId, flow: FlowDetail | undefined): Promise<void> {
    return this.#noteRead(`flow ${id}`, flow?.state === 'running', () => this.#runStoredFlow(flow!));
  }

  /** Records that a hook read the counts of a queue. During the boot that may be for a gauge, so it starts no job. */
  noteCountsRead(queue: string, isBusy: boolean): Promise<void> {
    return this.#noteRead(`queue ${queue}`, isBusy, () => {
      if (this.#shutdownHooks !== undefined) return this.#run({ queue });
      if (this.#workersOf(queue).length > 0 || this.#connection!.gateways.delivers(queue)) {
        this.#warn(`The counts of the queue "${queue}" were read ${POLLING_READS} times while the application starts.`);
      }
      return undefined;
    });
  }

  /** Records that a hook enqueued a job. It may wait for it in a way that cannot be detected, such as on an event. */
  noteEnqueued(job: CommitJob): void {
    const { queue, name } = job;
    const key = keyOf({ queue, name });
    if (!this.#stallTimers.has(key) && this.#workersOf(queue).some((worker) => worker.handles(name))) {
      const problem =
        `Lifecycle hooks are still running ${STALLED_HOOK_MS} ms after one of them enqueued a "${name}" job on the ` +
        `queue "${queue}".`;
      this.#stallTimers.set(key, realTime.setTimeout(() => this.#warn(problem), STALLED_HOOK_MS).unref());
    }
    if (!isFlowJob(job) || this.#flowJobs.has(key)) return;
    this.#flowJobs.set(key, { queue, name });
    for (const onAdded of this.#onFlowJob) onAdded({ queue, name });
  }

  #warn(problem: string): void {
    this.#connection!.logger.warn(
      `${problem} While hooks run, this process starts only the jobs that they wait for with queue.waitFor(id). ` +
        'If a hook is waiting for a job in another way, call waitFor instead.',
    );
  }

  async #noteRead(key: string, isPending: boolean, onPolling: () => Release | undefined): Promise<void> {
    if (this.#connection === undefined) return;
    const poll = this.#polls.get(key) ?? { reads: 0 };
    if (isPending) {
      this.#polls.set(key, poll);
      if (++poll.reads === POLLING_READS) poll.release = onPolling();
    } else {
      this.#polls.delete(key);
      await poll.release?.();
    }
  }

  /**
   * @param prepare reads what is awaited, and returns the function that runs it unless it has finished
   * @returns the function to call when the wait ends
   */
  #beginWait(
    context: string,
    subject: string,
    signal: AbortSignal | undefined,
    prepare: () => Promise<(() => Release) | undefined>,
  ): Release {
    let isWaiting = true;
    let release: Release | undefined;
    const serve = async () => {
      const run = await prepare();
      if (isWaiting) release = run?.();
    };
    const timer = this.#connection === undefined ? this.#serveLater(serve, context, subject) : void serve();
    return async () => {
      isWaiting = false;
      realTime.clearTimeout(timer);
      this.#early.delete(serve);
      const released = release?.();
      // The hook may next close a resource that the handler uses, so other jobs of that name must finish first.
      if (!signal?.aborted) await released;
    };
  }

  /** A handler may need any provider, so none runs until all of them are initialized. */
  #serveLater(serve: () => Promise<void>, context: string, subject: string): NodeJS.Timeout {
    this.#early.add(serve);
    const onStalled = () => {
      if (!this.#early.has(serve)) return;
      new EscapingLogger(context).warn(
        `A wait for ${subject} began ${STALLED_HOOK_MS} ms ago, and modules are still being initialized. This process ` +
          'runs no job until then. If onModuleInit or a factory awaits it, move that to onApplicationBootstrap.',
      );
    };
    return realTime.setTimeout(onStalled, STALLED_HOOK_MS).unref();
  }

  /** Runs the jobs of a flow, and those that are added to a flow until the release. */
  #runFlow(jobs: Iterable<Awaited>): Release {
    const releases = [...jobs].map((job) => this.#run(job));
    const onAdded = (job: Awaited) => void releases.push(this.#run(job));
    this.#onFlowJob.add(onAdded);
    return async () => {
      this.#onFlowJob.delete(onAdded);
      await Promise.all(releases.map((release) => release()));
    };
  }

  /** A batch records only the queues of its jobs. Their names are known if a hook has enqueued them. */
  #runStoredFlow({ members, queues = [] }: FlowDetail): Release {
    const enqueued = Map.groupBy(this.#flowJobs.values(), ({ queue }) => queue);
    const release = this.#runFlow([...members, ...queues.flatMap((queue) => enqueued.get(queue) ?? { queue })]);
    return this.#withSpawned(
      members.map(({ jobId }) => jobId),
      release,
    );
  }

  /** Until the release, also runs the jobs that these jobs spawn and wait for. */
  #withSpawned(ids: readonly JobId[], release: Release): Release {
    const released = new AbortController();
    const signal = AbortSignal.any([released.signal, this.#ended.signal]);
    const spawned = new Map<string, Release>();
    const check = async (): Promise<void> => {
      for await (const { id, queue, name } of withAwaitedDescendants(this.#connection!.store, ids)) {
        if (signal.aborted) return;
        if (!ids.includes(id)) spawned.getOrInsertComputed(keyOf({ queue, name }), () => this.#run({ queue, name }));
      }
    };
    const follow = async (): Promise<void> => {
      // After a failed read, the next check tries again, unless the store has closed.
      while (!signal.aborted && this.#connection!.store.health().status !== 'closed') {
        await check().catch(() => {});
        await pause(systemClock, SPAWN_CHECK_MS, signal);
      }
    };
    void follow();
    return async () => {
      released.abort();
      await Promise.all([release, ...spawned.values()].map((each) => each()));
    };
  }

  #run({ queue, name }: Awaited): Release {
    const key = keyOf({ queue, name });
    realTime.clearTimeout(this.#stallTimers.get(key));
    this.#stallTimers.delete(key);
    const releases = this.#workersOf(queue).flatMap((worker) => worker.runTemporarily(name) ?? []);
    const { overrides, logger } = this.#connection!;
    const started = releases.length === 0 ? this.#startGateways({ queue, name }) : overrides?.afterWorkersStart();
    started?.catch((error: unknown) => logger.error(String(error)));
    return async () => void (await Promise.all(releases.map((release) => release())));
  }

  /** Lets a remote worker run the job. If that is impossible, closing the store rejects the wait. */
  async #startGateways({ queue, name }: Awaited): Promise<void> {
    const connection = this.#connection!;
    try {
      if (connection.gateways.delivers(queue, name)) await connection.gateways.start();
    } catch (error) {
      connection.logger.error(String(error));
      await connection.close();
    }
  }
}
