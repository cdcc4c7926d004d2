import { isDeepStrictEqual } from 'node:util';
import { InvalidArgumentError, type JobStore } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { defaultCodec, type JobDefaults, type Queue } from '@holdfast/core';
import { type DeclaredRules, declareRules, mergedDefaults } from '@holdfast/core/internal';
import { QueueConflictError } from '../holdfast.errors.js';
import { type QueueSettings } from '../holdfast-options.js';
import { ApplicationQueue } from './application-queue.js';
import { type JobWaits } from './job-waits.js';
import { type QueueRegistration } from './queue-registration.js';

/** Names the modules that import a registration, for error messages. */
export type DescribeRegistration = (registration: QueueRegistration) => string;

/** Without this timeout, a settings factory that depends on its own queue would hang the boot silently. */
const FACTORY_TIMEOUT_MS = 30_000;

/** Merges the settings of all registrations of one queue, and creates the queue once they have all resolved. */
export class RegisteredQueue {
  readonly #name: string;
  readonly #store: JobStore;
  readonly #placeOf: DescribeRegistration;
  readonly #waits: JobWaits;
  readonly #rootDefaults: JobDefaults | undefined;
  readonly #pending = new Set<QueueRegistration>();
  readonly #merged = new Set<QueueRegistration>();
  readonly #values = new Map<keyof QueueSettings, { readonly value: unknown; readonly by: QueueRegistration }>();
  #waiting: (() => void)[] = [];
  #queue: Queue | undefined;

  constructor(
    name: string,
    store: JobStore,
    placeOf: DescribeRegistration,
    waits: JobWaits,
    rootDefaults?: JobDefaults,
  ) {
    this.#name = name;
    this.#store = store;
    this.#placeOf = placeOf;
    this.#waits = waits;
    this.#rootDefaults = rootDefaults;
  }

  get settings(): QueueSettings {
    const own: QueueSettings = Object.fromEntries([...this.#values].map(([setting, { value }]) => [setting, value]));
    if (this.#rootDefaults === undefined) return own;
    return { ...own, defaults: mergedDefaults(this.#rootDefaults, own.defaults) };
  }

  /** For a part that no registration sets, the queue follows what other applications have published. */
  get rules(): DeclaredRules {
    const { codec, defaults, schemas } = this.settings;
    return {
      codec,
      offeredCodec: codec ?? defaultCodec,
      schemas,
      ...(this.#values.has('defaults') ? { defaults } : { rootDefaults: defaults }),
    };
  }

  /** Announces a registration before any queue is created. @throws QueueConflictError */
  expect(registration: QueueRegistration): void {
    if (registration.settings === undefined) this.#pending.add(registration);
    else this.#mergeValues(registration, registration.settings);
  }

  /** Merges a registration's validated settings. Idempotent. @throws QueueConflictError */
  merge(registration: QueueRegistration, settings: QueueSettings): void {
    if (!this.#merged.has(registration)) this.#mergeValues(registration, settings);
    this.#pending.delete(registration);
    if (this.#pending.size === 0) for (const resume of this.#waiting.splice(0)) resume();
  }

  /** @throws QueueConflictError, or InvalidArgumentError if a settings factory does not resolve in time */
  async join(registration: QueueRegistration, settings: QueueSettings): Promise<Queue> {
    this.merge(registration, settings);
    if (this.#pending.size > 0) await this.#allResolved();
    return this.queue;
  }

  /** Created on first use, which fixes its settings. */
  get queue(): Queue {
    if (this.#queue !== undefined) return this.#queue;
    const { queueName = this.#name, limits, groups, retention, defaults: _, ...rest } = this.settings;
    const { defaults, rootDefaults } = this.rules;
    declareRules(this.#store, queueName, { rootDefaults });
    const options = { ...rest, ...(defaults && { defaults }), store: this.#store };
    this.#queue = new ApplicationQueue(queueName, options, this.#waits);
    return this.#queue;
  }

  #mergeValues(by: QueueRegistration, settings: QueueSettings): void {
    this.#merged.add(by);
    for (const setting of Object.keys(settings) as (keyof QueueSettings)[]) {
      const value = settings[setting];
      if (value === undefined) continue;
      const before = this.#values.get(setting);
      // A lazily loaded module cannot add settings to a queue that already exists.
      const mustAgree = before !== undefined || this.#queue !== undefined;
      if (!mustAgree) this.#values.set(setting, { value, by });
      else if (!isDeepStrictEqual(before?.value, value)) throw this.#conflict(setting, before?.by, by);
    }
  }

  #conflict(setting: string, first: QueueRegistration | undefined, second: QueueRegistration): QueueConflictError {
    const [earliest = second] = this.#merged;
    return new QueueConflictError(this.#name, setting, [this.#placeOf(first ?? earliest), this.#placeOf(second)]);
  }

  #allResolved(): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = realTime.setTimeout(() => reject(this.#timeoutError()), FACTORY_TIMEOUT_MS);
      this.#waiting.push(() => {
        realTime.clearTimeout(timer);
        resolve();
      });
    });
  }

  #timeoutError(): InvalidArgumentError {
    const places = [...this.#pending].map(this.#placeOf).join(' and ');
    const call = `registerQueueAsync({ name: '${this.#name}' }) in ${places}`;
    return new InvalidArgumentError(
      call,
      `${call} is still pending after ${FACTORY_TIMEOUT_MS} ms. ` +
        'Its factory must not depend on this queue, directly or through the providers that it injects.',
    );
  }
}
