import { isUtf8 } from 'node:buffer';
import type { JobMeta, NewJob, Payload } from '@holdfast/contract';
import { checkNewJobs, isInternalQueue, levelsToStore, STORE_LIMITS, textProblem } from '@holdfast/contract/internal';
import type { JobOptions } from '@holdfast/core';
import {
  completeJob,
  type DeclaredRules,
  GATEWAY_BACKOFF,
  jobWith,
  mergedDefaults,
  type QueueRules,
  type RuleReader,
} from '@holdfast/core/internal';
import type { GatewayOptions, GatewayQueueOptions } from '../gateway-options.js';
import { openEnvelope, toEnvelope } from './envelope.js';

export const DEFAULT_JOB_NAME = 'message';

/** What the application that hosts the gateway has registered for a queue. */
export type Registration = DeclaredRules;

/** The allow-list. Every name or job id from a client must pass through it. */
export class GatewayQueues {
  readonly #options: ReadonlyMap<string, GatewayQueueOptions>;
  readonly #registrationOf: (queue: string) => Registration | undefined;
  readonly #publishedRulesOf: RuleReader;

  constructor(
    queues: GatewayOptions['queues'],
    registrationOf: (queue: string) => Registration | undefined,
    publishedRulesOf: RuleReader,
  ) {
    this.#publishedRulesOf = publishedRulesOf;
    this.#options = new Map(Object.entries(queues === '*' ? { '*': {} } : queues));
    this.#registrationOf = registrationOf;
  }

  /** The queues that are configured by name. */
  get configured(): string[] {
    return [...this.#options.keys()].filter((name) => name !== '*');
  }

  /** Returns `undefined` if the name is invalid or not allowed. */
  get(name: string): GatewayQueue | undefined {
    const options = this.#options.get(name) ?? this.#options.get('*');
    if (
      options === undefined ||
      name === '' ||
      textProblem(name, STORE_LIMITS.queueNameBytesMax) ||
      isInternalQueue(name)
    )
      return undefined;
    return new GatewayQueue(name, options, this.#registrationOf(name), this.#publishedRulesOf);
  }
}

/** Converts between the messages and the jobs of one queue. */
export class GatewayQueue {
  readonly name: string;
  readonly options: GatewayQueueOptions;
  readonly #registration: Registration | undefined;
  readonly #publishedRulesOf: RuleReader;

  constructor(
    name: string,
    options: GatewayQueueOptions,
    registration: Registration | undefined,
    publishedRulesOf: RuleReader,
  ) {
    this.name = name;
    this.options = options;
    this.#registration = registration;
    this.#publishedRulesOf = publishedRulesOf;
  }

  /** Whether clients may read and settle a job of this queue. */
  delivers(jobName: string): boolean {
    return this.options.names?.includes(jobName) ?? true;
  }

  /**
   * Returns a valid job, which can therefore share an enqueue with others. Bytes are not copied.
   * @throws InvalidArgumentError, InvalidJobError, InvalidPayloadError, or an error of the schema itself
   */
  async toJob(body: string | Buffer, options: JobOptions, jobName?: string, meta: JobMeta = {}): Promise<NewJob> {
    const stored = typeof body === 'string' || !isUtf8(body) ? body : body.toString();
    const { name, payload } = this.options.envelope
      ? openEnvelope(stored)
      : { name: jobName ?? this.options.name ?? DEFAULT_JOB_NAME, payload: stored };
    const rules = await this.#publishedRulesOf(this.name);
    const given = jobWith({ queue: this.name, name, payload: await rules.storedPayload(name, payload) }, options);
    const withMeta = Object.keys(meta).length === 0 ? given : { ...given, meta: { ...given.meta, ...meta } };
    const defaults = mergedDefaults(undefined, rules.defaults, this.options.defaults);
    const job = this.#withBuiltInRetries(completeJob(withMeta, given.payload, rules, { defaults }), rules);
    checkNewJobs([job]);
    return job;
  }

  /**
   * Clients count attempts and choose delays themselves. These values keep the built-in level, so a worker's defaults
   * replace them, and its handlers get the built-in attempts.
   */
  #withBuiltInRetries(job: NewJob, { isRegistered }: QueueRules): NewJob {
    if (this.#registration) return job;
    // The handlers of release 0.5.0 rely on the stored limit of a registered queue.
    return {
      ...(!isRegistered && { maxAttempts: null }),
      backoff: GATEWAY_BACKOFF,
      ...job,
      levels: levelsToStore(job),
    };
  }

  toBody(job: Pick<NewJob, 'name' | 'payload'>): Payload {
    return this.options.envelope ? toEnvelope(job) : job.payload;
  }
}
