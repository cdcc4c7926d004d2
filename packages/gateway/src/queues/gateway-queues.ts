import { isUtf8 } from 'node:buffer';
import type { JobMeta, NewJob, Payload } from '@holdfast/contract';
import { checkNewJobs, isInternalQueue, STORE_LIMITS, textProblem } from '@holdfast/contract/internal';
import type { JobDefaults, JobOptions } from '@holdfast/core';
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
/** SQS and beanstalkd clients count attempts and choose delays themselves. */
const BROKER_DEFAULTS: JobDefaults = { maxAttempts: null, backoff: GATEWAY_BACKOFF };
/** For a queue that another process has registered, whose handlers rely on its attempt limit. */
const REGISTERED_DEFAULTS: JobDefaults = { backoff: GATEWAY_BACKOFF };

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
    const job = completeJob(withMeta, given.payload, rules, { defaults: this.#defaults(rules) });
    checkNewJobs([job]);
    return job;
  }

  /** The gateway's built-in defaults count as the queue's, so that a worker neither replaces nor limits them. */
  #defaults({ defaults, isRegistered }: QueueRules): JobDefaults {
    const builtIn = this.#registration ? {} : isRegistered ? REGISTERED_DEFAULTS : BROKER_DEFAULTS;
    const unset = Object.entries(builtIn).filter(([option]) => defaults?.[option as keyof JobDefaults] === undefined);
    return mergedDefaults(undefined, Object.fromEntries(unset), defaults, this.options.defaults);
  }

  toBody(job: Pick<NewJob, 'name' | 'payload'>): Payload {
    return this.options.envelope ? toEnvelope(job) : job.payload;
  }
}
