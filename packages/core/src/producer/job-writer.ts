import {
  type Enqueued,
  type EnqueueOptions,
  type JobStore,
  type NewJob,
  type Payload,
  RequestMismatchError,
} from '@holdfast/contract';
import { defaultCodec } from '../codecs/default-codec.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { type JobDefaults, type JobOptions, jobWith } from '../job-options/job-options.js';
import { completeJob, followedDefaults, withDefaults } from '../queue-settings/rules/job-defaults.js';
import { comparablePayload, draftedForms } from '../queue-settings/rules/passed-jobs.js';
import type { QueueRules } from '../queue-settings/rules/queue-rules.js';
import type { RuleFollower } from '../queue-settings/rules/rule-table.js';
import { followRules } from '../queue-settings/rules/start-rule-follower.js';
import { encodePayload } from './payload-encoder.js';
import type { QueueOptions } from './queue-options.js';

/** Completes and stores the jobs of a `Queue`. The queue's rules supply a missing codec and missing defaults. */
export class JobWriter<Transaction> {
  readonly rules: RuleFollower;
  readonly ownCodec: PayloadCodec | undefined;
  readonly #queue: string;
  readonly #store: JobStore<Transaction>;
  readonly #ownDefaults: JobDefaults | undefined;
  /** Combined again only when the rules change. */
  #combined: { readonly rules: QueueRules; readonly defaults: JobDefaults | undefined } | undefined;

  constructor(queue: string, { store, codec, defaults }: Omit<QueueOptions<object, Transaction>, 'schemas'>) {
    this.rules = followRules(store, queue, codec);
    this.ownCodec = codec;
    this.#queue = queue;
    this.#store = store;
    this.#ownDefaults = defaults;
  }

  /** A job as the other methods take it: without defaults, and encoded with `ownCodec` or else the default codec. */
  job(name: string, payload: Payload, options: JobOptions | undefined): NewJob {
    return jobWith({ queue: this.#queue, name, payload }, options);
  }

  /**
   * @param jobs The writer takes over this array.
   * @param values The payloads before they were encoded.
   */
  enqueue(jobs: NewJob[], values: unknown[], options: EnqueueOptions<Transaction> | undefined): Promise<Enqueued[]> {
    if (!this.rules.prepare()) return this.#hold(jobs.map(copyOf), values, options && { ...options });
    return this.#enqueue(jobs, options?.requestId === undefined ? undefined : this.#allPassed(jobs, values), options);
  }

  /** Completes a job that its caller will store. */
  draft(job: NewJob, value: unknown, index = 0, path = 'payload'): NewJob | Promise<NewJob> {
    const passed = this.#passed(job, value);
    return this.rules.whenReady(() => {
      const complete = this.#complete(job, index, path);
      if (complete !== passed) draftedForms.set(complete, { passed, legacy: this.#legacy(job) });
      return complete;
    });
  }

  #hold(jobs: NewJob[], values: unknown[], options?: EnqueueOptions<Transaction>): Promise<Enqueued[]> {
    const passed = options?.requestId === undefined ? undefined : this.#allPassed(jobs, values);
    return this.rules.hold(() => this.#enqueue(jobs, passed, options));
  }

  /** Has no closures and copies no array, because those would measurably slow down an enqueue of one job. */
  #enqueue(jobs: NewJob[], asPassed: NewJob[] | undefined, options?: EnqueueOptions<Transaction>): Promise<Enqueued[]> {
    if (asPassed !== undefined) return this.#enqueueRequest(jobs, asPassed, options);
    for (let index = 0; index < jobs.length; index++) jobs[index] = this.#complete(jobs[index]!, index);
    return this.#store.enqueue(jobs, options);
  }

  #enqueueRequest(jobs: NewJob[], asPassed: NewJob[], options?: EnqueueOptions<Transaction>): Promise<Enqueued[]> {
    const complete = jobs.map((job, index) => this.#complete(job, index));
    if (asPassed.every((job, index) => job === complete[index])) return this.#store.enqueue(complete, options);
    // Adding a property to a spread would cost as much as the rest of the call.
    return this.#store.enqueue(complete, Object.assign({ asPassed }, options)).catch((error: unknown) => {
      if (!(error instanceof RequestMismatchError)) throw error;
      return this.#store.enqueue(complete, { ...options, asPassed: jobs.map((job) => this.#legacy(job)) });
    });
  }

  #complete(job: NewJob, index: number, path = 'payload'): NewJob {
    const rules = this.rules.current;
    const { followedCodec } = rules;
    const isEncoded = this.ownCodec !== undefined || followedCodec === defaultCodec;
    const payload = isEncoded
      ? job.payload
      : encodePayload(followedCodec, defaultCodec.decode(job.payload), index, path);
    if (this.#combined?.rules !== rules)
      this.#combined = { rules, defaults: followedDefaults(this.#ownDefaults, rules.defaults) };
    return completeJob(job, payload, rules, {
      defaults: this.#combined.defaults,
      codec: this.ownCodec ?? followedCodec,
    });
  }

  #allPassed(jobs: NewJob[], values: unknown[]): NewJob[] {
    return jobs.map((job, index) => this.#passed(job, values[index]));
  }

  #passed(job: NewJob, value: unknown): NewJob {
    return this.ownCodec === undefined
      ? job
      : withDefaults(job, comparablePayload(this.ownCodec, value, job.payload), undefined);
  }

  #legacy(job: NewJob): NewJob {
    return withDefaults(job, job.payload, this.#ownDefaults ?? this.rules.current.declared.rootDefaults);
  }
}

/** The caller may reuse its buffer and options while the job waits. An invalid job is left for the store to reject. */
function copyOf(job: NewJob): NewJob {
  const copy = ([key, part]: [string, unknown]) => {
    if (part instanceof Uint8Array) return [key, Buffer.from(part)];
    return [key, part?.constructor === Object ? { ...part } : part];
  };
  return Object.fromEntries(Object.entries(job).map(copy));
}
