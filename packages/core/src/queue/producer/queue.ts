import {
  type ActionOrigin,
  type ActionOutcome,
  type Enqueued,
  type EnqueueOptions,
  InvalidArgumentError,
  JOB_STATES,
  type JobId,
  JobNotCompletedError,
  type JobState,
  type JobStore,
  type NewJob,
  type PauseOptions,
  type QueuePause,
  ResultLostError,
  type Selection,
} from '@holdfast/contract';
import { checkKeys, checkText } from '@holdfast/contract/rules';
import { LIMITS } from '../../limits.js';
import { checkedStore } from '../checked-store.js';
import { defaultCodec } from '../codecs/default-codec.js';
import { checkCodec, type PayloadCodec } from '../codecs/payload-codec.js';
import { type AnySchemas, checkPayload, checkSchemas, type InputSchemas, schemaOf } from '../codecs/schemas.js';
import { JobEndWaiter } from './job-end-waiter.js';
import {
  type AnyJobToEnqueue,
  BESIDE_OF_CALL,
  BESIDE_OF_ENTRY,
  callOptionsOf,
  checkDefaults,
  checkJobOptions,
  type JobDefaults,
  type JobMap,
  type JobName,
  type JobOptions,
  type JobToEnqueue,
  jobWith,
} from './job-options.js';
import { type StoredJob, toStoredJob } from './stored-job.js';

/** What a queue asks of a store. */
export type QueueStore<Transaction = never> = Pick<
  JobStore<Transaction>,
  | 'enqueue'
  | 'queues'
  | 'job'
  | 'redrive'
  | 'cancel'
  | 'remove'
  | 'runNow'
  | 'reprioritise'
  | 'transfer'
  | 'pause'
  | 'resume'
  | 'events'
  | 'waitForEnd'
>;

export interface QueueOptions<Jobs extends object = JobMap, Transaction = never> {
  readonly store: QueueStore<Transaction>;
  /** For every job that does not say otherwise itself. */
  readonly defaults?: JobDefaults;
  /** Default: `defaultCodec`. Workers of the queue need the same one. */
  readonly codec?: PayloadCodec;
  /** Payloads are checked before they are stored. Job names without a schema are not checked. */
  readonly schemas?: InputSchemas<Jobs>;
}

/**
 * What `new Queue` checks, for those who make it later.
 * @throws InvalidArgumentError when the name is none, or the codec or a schema; InvalidDefaultsError when no job could be stored with the defaults.
 */
export function checkQueue(
  name: string,
  { codec, defaults, schemas }: Omit<QueueOptions, 'store' | 'schemas'> & { readonly schemas?: AnySchemas },
): void {
  checkText('queue name', name, LIMITS.queueNameBytesMax);
  if (codec !== undefined) checkCodec(codec);
  checkSchemas(schemas);
  if (defaults !== undefined) checkDefaults(name, defaults);
}

/**
 * Where jobs of one kind of work are put. Holds no state and no resources: make as many as you like, close none.
 *
 * `Jobs` names the payload of each job: `Queue<{ send: Receipt; void: { orderId: string } }>`.
 * `Queue<Record<string, Receipt>>` takes receipts under any name. `Transaction` is what its store takes as one of the caller's: see EnqueueOptions.
 */
export class Queue<Jobs extends object = JobMap, Transaction = never> {
  readonly name: string;
  readonly store: QueueStore<Transaction>;
  readonly codec: PayloadCodec;
  readonly #defaults: JobDefaults | undefined;
  readonly #schemas: InputSchemas<Jobs> | undefined;
  readonly #ends: JobEndWaiter;

  /** @throws InvalidArgumentError when the name or the store is none; InvalidDefaultsError when no job could be stored with the defaults. */
  constructor(name: string, options: QueueOptions<Jobs, Transaction>) {
    checkQueue(name, options as Omit<typeof options, 'schemas'> & { readonly schemas?: AnySchemas });
    this.name = name;
    this.store = checkedStore(options.store, 'enqueue');
    this.codec = options.codec ?? defaultCodec;
    this.#schemas = options.schemas;
    this.#ends = new JobEndWaiter(options.store, name);
    this.#defaults = options.defaults;
  }

  /**
   * Stores one job. When it resolves the job is on stable storage and survives a crash or a power cut. With a `requestId` the call
   * is safe to repeat: see EnqueueOptions.
   * @throws RequestMismatchError (rejected) if the request id stands for another job.
   * @throws InvalidPayloadError (rejected) if the payload does not fit its schema.
   * @throws PayloadNotJsonError (rejected) naming the part of the payload that would lose data.
   * @throws InvalidJobError (rejected), StoreClosedError (rejected), StoreFailedError (its `outcome` says which).
   */
  enqueue<Name extends JobName<Jobs>>(
    name: Name,
    payload: Jobs[Name],
    options?: JobOptions & EnqueueOptions<Transaction>,
  ): Promise<Enqueued> {
    // No async function: its frame would be a fifth of all memory that an enqueue costs this thread.
    try {
      const checking = this.#checked(name, payload, 'payload');
      if (checking === undefined) return this.#enqueueOne(name, payload, options);
      return checking.then(() => this.#enqueueOne(name, payload, options));
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** Stores all jobs or none, in one commit. Answers in input order; errors are those of `enqueue`. */
  async enqueueMany(jobs: readonly JobToEnqueue<Jobs>[], options?: EnqueueOptions<Transaction>): Promise<Enqueued[]> {
    if (options !== undefined) checkKeys('the options of enqueueMany', options, [...BESIDE_OF_CALL]);
    if (jobs.length === 0) return [];
    const checking = this.#checkedFrom(0, jobs);
    if (checking !== undefined) await checking;
    return this.store.enqueue(
      jobs.map((job, index) => {
        checkJobOptions(job, index, BESIDE_OF_ENTRY);
        const { name, payload }: AnyJobToEnqueue = job;
        return this.#newJob(name, payload, job, pathOf(index));
      }),
      options,
    );
  }

  /** How many jobs are in each state; all zero for a queue that never held a job. */
  async counts(): Promise<Readonly<Record<JobState, number>>> {
    const [summary] = await this.store.queues([this.name]);
    if (summary !== undefined) return summary.counts;
    return Object.fromEntries(JOB_STATES.map((state) => [state, 0])) as Record<JobState, number>;
  }

  /** A job of this queue with payload, result and history; `undefined` if the store does not know it (any more). */
  async job(id: JobId): Promise<StoredJob<Jobs[JobName<Jobs>]> | undefined> {
    const detail = await this.store.job(id);
    return detail?.queue === this.name ? toStoredJob(detail, this.codec) : undefined;
  }

  /**
   * Resolves with what the job's handler returned. It waits through retries and restarts of the store, until `signal`
   * is aborted (`AbortSignal.timeout(5000)`). A job that completes during the wait gives its result whatever the
   * retention; one that completed earlier does so while the store keeps it. A transferred job is not followed.
   * @throws JobNotCompletedError if the job is dead, cancelled or unknown.
   * @throws ResultLostError if the job completed but its result could not be stored.
   * @throws StoreClosedError, StoreFailedError, the reason of the signal, or what the codec throws for the result.
   */
  async waitFor(id: JobId, options: { readonly signal?: AbortSignal } = {}): Promise<unknown> {
    checkKeys('the options of waitFor', options, ['signal']);
    options.signal?.throwIfAborted();
    const end = await this.#ends.wait(id, options.signal);
    if (end.state === 'missing') throw new JobNotCompletedError(id, 'missing');
    if (end.state !== 'completed') throw new JobNotCompletedError(id, end.state, end.lastError);
    if (end.resultLost) throw new ResultLostError(id);
    return end.result === undefined ? undefined : this.codec.decode(end.result);
  }

  /*
   * Operator actions, durable when they resolve: see JobStore. Each is recorded with the actor and reason of `by`; the
   * default actor is `application`. Ids may belong to any queue; `'allDead'` and the like mean jobs of this one.
   */

  /** Dead jobs become ready again with all their attempts: those with the ids, or all of this queue. */
  redrive(jobs: readonly JobId[] | 'allDead', by?: Partial<ActionOrigin>): Promise<ActionOutcome> {
    return this.store.redrive(jobs === 'allDead' ? this.#all('dead') : { ids: jobs }, actedBy(by));
  }

  /** Jobs that wait or run will not run any more: those with the ids, or all of this queue that wait for their time or are ready. */
  cancel(jobs: readonly JobId[] | 'allScheduled' | 'allReady', by?: Partial<ActionOrigin>): Promise<ActionOutcome> {
    return this.store.cancel(this.#waiting(jobs), actedBy(by));
  }

  /** The store forgets jobs that are not leased. */
  remove(jobs: readonly JobId[] | 'allDead', by?: Partial<ActionOrigin>): Promise<ActionOutcome> {
    return this.store.remove(jobs === 'allDead' ? this.#all('dead') : { ids: jobs }, actedBy(by));
  }

  /** Jobs that wait for their time are ready at once. */
  runNow(jobs: readonly JobId[] | 'allScheduled', by?: Partial<ActionOrigin>): Promise<ActionOutcome> {
    return this.store.runNow(this.#waiting(jobs), actedBy(by));
  }

  /** Jobs that wait take another priority number. */
  reprioritise(
    jobs: readonly JobId[] | 'allScheduled' | 'allReady',
    priority: number,
    by?: Partial<ActionOrigin>,
  ): Promise<ActionOutcome> {
    return this.store.reprioritise(this.#waiting(jobs), priority, actedBy(by));
  }

  /** Jobs that wait go to another queue, with their place in the order. Their dedupe keys are given up. */
  async transfer(
    jobs: readonly JobId[] | 'allScheduled' | 'allReady',
    queue: string,
    by?: Partial<ActionOrigin>,
  ): Promise<ActionOutcome> {
    const { store } = this;
    if (store.transfer === undefined) throw new InvalidArgumentError('store', 'one without `transfer`', 'one that can');
    return store.transfer(this.#waiting(jobs), queue, actedBy(by));
  }

  /** No job of the queue starts from now on, until `resume` or for `forMs`; those that run go on. Holds across restarts. */
  pause(by?: Partial<ActionOrigin> & PauseOptions, options?: PauseOptions): Promise<QueuePause> {
    return this.store.pause(this.name, actedBy(by), options ?? by);
  }

  /** Jobs of the queue start again. Answers whether it was paused. */
  resume(by?: Partial<ActionOrigin>): Promise<boolean> {
    return this.store.resume(this.name, actedBy(by));
  }

  #waiting(jobs: readonly JobId[] | 'allScheduled' | 'allReady'): Selection {
    if (jobs === 'allReady') return this.#all('ready');
    return jobs === 'allScheduled' ? this.#all('scheduled') : { ids: jobs };
  }

  #all(state: JobState): Selection {
    return { all: { state, queue: this.name } };
  }

  /** Looks at the payloads from one place on; see `#checked`. */
  #checkedFrom(from: number, jobs: readonly AnyJobToEnqueue[]): Promise<void> | undefined {
    if (this.#schemas === undefined) return undefined;
    for (let index = from; index < jobs.length; index++) {
      const { name, payload } = jobs[index]!;
      const checking = this.#checked(name, payload, pathOf(index));
      if (checking !== undefined) return checking.then(() => this.#checkedFrom(index + 1, jobs));
    }
    return undefined;
  }

  /**
   * A promise only where the schema needs one. Without it a payload is stored as it was when it was checked, and when the call was made,
   * whatever its caller does with the object afterwards.
   */
  #checked(name: string, payload: unknown, path: string): Promise<unknown> | undefined {
    const schema = schemaOf(this.#schemas, name);
    const checked = schema === undefined ? undefined : checkPayload(schema, name, payload, path);
    return checked instanceof Promise ? checked : undefined;
  }

  #enqueueOne(
    name: string,
    payload: unknown,
    options: (JobOptions & EnqueueOptions<Transaction>) | undefined,
  ): Promise<Enqueued> {
    if (options !== undefined) checkJobOptions(options, 0, BESIDE_OF_CALL);
    const job = this.#newJob(name, payload, options, 'payload');
    return this.store.enqueue([job], callOptionsOf(options)).then(first);
  }

  /** @param path how errors name the payload */
  #newJob(name: string, payload: unknown, options: JobOptions | undefined, path: string): NewJob {
    return jobWith({ queue: this.name, name, payload: this.codec.encode(payload, path) }, options, this.#defaults);
  }
}

const PATHS_KEPT = 1000;
const paths: string[] = [];

/** Made once for the first places of a bulk, since only an error ever shows it. */
function pathOf(index: number): string {
  if (index >= PATHS_KEPT) return `jobs[${index}].payload`;
  paths[index] ??= `jobs[${index}].payload`;
  return paths[index];
}

/** Anything that is not an object is left for the store to reject. */
function actedBy(by: Partial<ActionOrigin> = {}): ActionOrigin {
  return typeof by === 'object' && by?.actor === undefined ? { ...by, actor: 'application' } : (by as ActionOrigin);
}

function first(enqueued: readonly Enqueued[]): Enqueued {
  return enqueued[0]!;
}
