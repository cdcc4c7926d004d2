import { type CommitJob, type JobId, type JobState, type JobStore } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { Logger } from '@nestjs/common';
import type { ConnectionGateways } from '../connection/connection-gateways.js';
import { EscapingLogger } from '../escaping-logger.js';
import { isFlowJob } from '../flow/flow-commits.js';
import type { ShutdownHookContext } from './nest-internals.js';

/** This many reads of one unfinished job, or of the counts of one busy queue, are a polling loop. */
const POLLING_READS = 3;
/** Hooks that are still running this long after one of them enqueued a job may be waiting for it. */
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
    let isWaiting = true;
    let releases: Release[] = [];
    const serve = async () => {
      // If the read fails, the name is unknown and the whole queue runs.
      const job = await this.#connection!.store.job(id).catch(() => ({ state: 'ready', name: undefined }) as const);
      if (!isWaiting || !isUnfinished(job?.state)) return;
      // A job of a flow can start only after other jobs have run.
      const others = job !== undefined && 'noticeTag' in job ? this.#flowJobs.values() : [];
      releases = [{ queue, name: job?.name }, ...others].map((awaited) => this.#run(awaited));
    };
    const timer = this.#connection === undefined ? this.#serveLater(serve, queue, id) : void serve();
    try {
      return await waiting;
    } finally {
      isWaiting = false;
      realTime.clearTimeout(timer);
      this.#early.delete(serve);
      const released = Promise.all(releases.map((release) => release()));
      // The hook may next close a resource that the handler uses, so other jobs of that name must finish first.
      if (!signal?.aborted) await released;
    }
  }

  /** Records that a hook read a job or, without an id, the counts of a queue. */
  async noteRead(job: Awaited, id: JobId | undefined, isPending: boolean): Promise<void> {
    if (this.#connection === undefined) return;
    const key = JSON.stringify([job.queue, id]);
    const poll = this.#polls.get(key) ?? { reads: 0 };
    if (isPending) {
      this.#polls.set(key, poll);
      if (++poll.reads === POLLING_READS) poll.release = this.#run(job);
    } else {
      this.#polls.delete(key);
      await poll.release?.();
    }
  }

  /** Records that a hook enqueued a job. It may wait for it in a way that cannot be detected, such as on an event. */
  noteEnqueued(job: CommitJob): void {
    const { queue, name } = job;
    const key = JSON.stringify([queue, name]);
    if (isFlowJob(job)) this.#flowJobs.set(key, { queue, name });
    if (this.#stallTimers.has(key) || !this.#workersOf(queue).some((worker) => worker.handles(name))) return;
    const onStalled = () => {
      this.#connection?.logger.warn(
        `Lifecycle hooks are still running ${STALLED_HOOK_MS} ms after one of them enqueued a "${name}" job on the ` +
          `queue "${queue}". Starting "${name}" jobs now, in case the hook is waiting for one. ` +
          'To wait for a job in a hook, use queue.waitFor().',
      );
      this.#run({ queue, name });
    };
    this.#stallTimers.set(key, realTime.setTimeout(onStalled, STALLED_HOOK_MS).unref());
  }

  /** A handler may need any provider, so none runs until all of them are initialized. */
  #serveLater(serve: () => Promise<void>, queue: string, id: JobId): NodeJS.Timeout {
    this.#early.add(serve);
    const onStalled = () => {
      if (!this.#early.has(serve)) return;
      new EscapingLogger(`Holdfast ${queue}`).warn(
        `A wait for job ${id} began ${STALLED_HOOK_MS} ms ago, and modules are still being initialized. This process ` +
          'runs no job until then. If onModuleInit or a factory awaits the job, move that to onApplicationBootstrap.',
      );
    };
    return realTime.setTimeout(onStalled, STALLED_HOOK_MS).unref();
  }

  #run({ queue, name }: Awaited): Release {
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
