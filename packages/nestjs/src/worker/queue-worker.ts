import { type JobId, WorkerClosedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { type WorkerEvents } from '@holdfast/core';
import { JobLog } from '@holdfast/core/internal';
import { type Connection } from '../connection/connection.js';
import { queueLogger } from '../escaping-logger.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import type { Release } from '../lifecycle/hook-waits.js';
import { JobScope } from '../processor/job-scope.js';
import { type ProcessorCalls } from '../processor/processor-calls.js';
import { ANY_JOB, type UnhandledName } from '../processor/processor-metadata.js';
import { warnIfTakenForJob } from './event-as-job.js';
import { UnhandledNames } from './unhandled-names.js';
import { WorkerInstances } from './worker-instances.js';
import { planOfName, type QueueWorkerPlan } from './worker-plans.js';

/** A handler, or the callback of a step, that is still running after it timed out. */
export interface RunawayHandler {
  readonly id: JobId;
  readonly name: string;
  readonly attempt: number;
  /** The name of the step, if it is a step's callback that is still running. */
  readonly step?: string;
  /** The time limit that it exceeded. */
  readonly timeoutMs: number;
  /** The time since it started, including `timeoutMs`. */
  readonly runningMs: number;
}

/** The status of one worker in this process. */
export interface QueueWorkerReport {
  /** The `name` given to `registerQueue`. */
  readonly queue: string;
  /** The name of the queue in the store. */
  readonly queueName: string;
  readonly connection: string;
  /** The worker name that the store records on its attempts. */
  readonly worker: string;
  /** The job names that this worker handles, or `all`. Jobs with other names stay in the queue. */
  readonly names: readonly string[] | 'all';
  /** Job names without a handler that were seen waiting since the worker started. */
  readonly unhandled: readonly string[];
  /** `idle` means created but not started. */
  readonly state: 'idle' | 'working' | 'closed';
  /** The maximum number of running handlers. */
  readonly concurrency: number;
  /** The number of running handlers. */
  readonly running: number;
  /** Handlers that are still running after `timeoutMs`. They do not count toward `concurrency`. */
  readonly runaways: readonly RunawayHandler[];
}

/** The worker of one queue, which combines all of that queue's processors. */
export class QueueWorker {
  readonly #calls: ProcessorCalls;
  readonly #instances: WorkerInstances;
  readonly #siblings: () => readonly QueueWorker[];
  #unhandled: UnhandledNames | undefined;
  #claimFailedAtMs: number | undefined;
  #state: QueueWorkerReport['state'] = 'idle';

  /**
   * @param siblings Lists the queue's workers. The job names that they handle are not reported as unhandled.
   * @throws ProcessorOptionError
   */
  constructor(plan: QueueWorkerPlan, calls: ProcessorCalls, siblings: () => readonly QueueWorker[] = () => []) {
    this.#siblings = siblings;
    this.#calls = calls;
    this.#instances = new WorkerInstances(plan, calls);
    this.#unhandled = watchFor(plan, calls, siblings);
    if (this.#unhandled !== undefined) this.#noteEnqueuedNames();
    this.on('error', ({ during }) => {
      if (during === 'claim') this.#claimFailedAtMs = realTime.monotonicMs();
    });
    this.on('released', ({ delayMs }) => {
      if (delayMs === undefined && this.#state === 'closed') plan.connection.countReleased();
    });
  }

  get plan(): QueueWorkerPlan {
    return this.#instances.plan;
  }

  get name(): string {
    return this.plan.queue;
  }

  get queueName(): string {
    return this.plan.queueName;
  }

  /** The queue name, prefixed with the connection name unless that is the default. */
  get label(): string {
    const { name } = this.connection;
    return name === DEFAULT_CONNECTION ? this.queueName : `${name}/${this.queueName}`;
  }

  get connection(): Connection {
    return this.plan.connection;
  }

  /** Describes why a started worker cannot claim jobs, for health checks. */
  get problem(): string | undefined {
    if (this.#state !== 'working' || this.#claimFailedAtMs === undefined) return undefined;
    if (!this.#instances.all.some(({ isFailing }) => isFailing)) return undefined;
    const agoMs = realTime.monotonicMs() - this.#claimFailedAtMs;
    return `the worker of the queue "${this.queueName}" cannot claim jobs: its last claim failed ${Math.round(agoMs / 1000)} s ago`;
  }

  on<Name extends keyof WorkerEvents>(name: Name, listener: (event: WorkerEvents[Name]) => void): void {
    this.#instances.observe((worker) => worker.on(name, listener));
  }

  /** @throws InvalidArgumentError */
  setConcurrency(concurrency: number): void {
    this.#instances.concurrency = concurrency;
  }

  handles(name: string): boolean {
    return planOfName(this.plan, name) !== undefined;
  }

  /**
   * @param claimAfter delays only the first claim
   * @throws WorkerClosedError after `close`
   */
  start(claimAfter?: Promise<void>): void {
    // A dynamic worker stays registered while it closes, so that a shutdown waits for it.
    if (this.#state === 'closed' && this.plan.dynamic) return;
    if (this.#state === 'closed') throw new WorkerClosedError(this.#instances.name);
    this.#instances.start(claimAfter);
    this.connection.reportLosses();
    this.#unhandled?.start(this.connection.checks);
    this.#state = 'working';
  }

  /** Switches to a plan with more processors. Running handlers are not interrupted; `start` resumes claiming. */
  replace(plan: QueueWorkerPlan): void {
    this.#instances.replace(plan);
    this.#unhandled?.stop();
    this.#unhandled = watchFor(plan, this.#calls, this.#siblings);
  }

  /** For a lifecycle hook that waits for a job, before `start` or after `close`. */
  runTemporarily(name: string | undefined): Release | undefined {
    return this.#instances.runTemporarily(name);
  }

  close(): Promise<void> {
    this.#state = 'closed';
    this.#unhandled?.stop();
    return this.#instances.close();
  }

  report(): QueueWorkerReport {
    const { queue, queueName, connection } = this.plan;
    const { name: worker, all } = this.#instances;
    const runaways = all.flatMap((instance) => instance.runaways());
    return {
      queue,
      queueName,
      connection: connection.name,
      worker,
      names: namesOf(this.plan),
      unhandled: this.#unhandled?.seen ?? [],
      state: this.#state,
      concurrency: this.#instances.concurrency,
      running: all.reduce((sum, { running }) => sum + running, 0),
      runaways: runaways.map(({ job: { id, name, attempt }, ...rest }) => ({ id, name, attempt, ...rest })),
    };
  }

  #noteEnqueuedNames(): void {
    this.connection.interceptEnqueue(async (jobs, enqueue) => {
      const results = await enqueue(jobs);
      for (const job of jobs) if (job.queue === this.queueName) this.#unhandled?.note(job.name);
      return results;
    });
  }
}

/** The job names that a plan handles with methods or a file, or `all`. */
export function namesOf({ handlers, options: { isolation, names } }: QueueWorkerPlan): readonly string[] | 'all' {
  if (handlers.has(ANY_JOB) || (isolation !== undefined && names === undefined)) return 'all';
  return [...[...handlers.keys()].filter((job) => job !== ANY_JOB), ...(names ?? [])];
}

/** Returns `undefined` if the plan handles all job names, or is for one of possibly many workers of its queue. */
function watchFor(
  plan: QueueWorkerPlan,
  calls: ProcessorCalls,
  siblings: () => readonly QueueWorker[],
): UnhandledNames | undefined {
  const { queueName: queue, connection, listeners } = plan;
  const handled = namesOf(plan);
  if (handled === 'all' || plan.dynamic) return undefined;
  const logger = queueLogger(queue);
  const log = new JobLog(queue, logger, connection.repeats);
  const hooks = listeners
    .filter(({ event }) => event === 'unhandled')
    .map((listener) => warnIfTakenForJob(plan, 'unhandled', calls.hook(listener, log.hookErrors('unhandled'))));
  const report = (found: UnhandledName): void => {
    logger.warn(unhandledLine(found));
    for (const hook of hooks) hook(found, new JobScope());
  };
  const isHandledElsewhere = (name: string): boolean =>
    connection.gateways.lists(queue, name) || siblings().some((worker) => worker.handles(name));
  return new UnhandledNames(queue, handled, connection.store, report, isHandledElsewhere);
}

/** Logged once per name. The cause is usually a misspelled name, or that another application handles it. */
function unhandledLine({ queue, name, handled }: UnhandledName): string {
  const known = handled.map((other) => `"${other}"`).join(', ');
  return `Jobs named "${name}" are waiting in the queue "${queue}", but this application has no handler for them. It handles: ${known}.`;
}
