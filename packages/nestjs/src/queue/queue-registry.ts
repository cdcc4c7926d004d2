import { type JobStore } from '@holdfast/contract';
import { invalidValue, optionOf } from '@holdfast/contract/internal';
import { type JobDefaults, type Queue } from '@holdfast/core';
import { type QueueSettings } from '../holdfast-options.js';
import { queueOptions } from '../option-rules.js';
import { type ConnectionSettings } from './connection-settings.js';
import { JobWaits } from './job-waits.js';
import { type QueueRegistration } from './queue-registration.js';
import { checkSettings } from './queue-settings.js';
import { type DescribeRegistration, RegisteredQueue } from './registered-queue.js';

/** The queues of one store. Each name has one `Queue`, however many modules register it. */
export class QueueRegistry {
  readonly waits = new JobWaits();
  readonly #store: JobStore;
  readonly #placeOf: DescribeRegistration;
  readonly #stored: ConnectionSettings;
  readonly #defaults: JobDefaults | undefined;
  readonly #queues = new Map<string, RegisteredQueue>();

  constructor(store: JobStore, placeOf: DescribeRegistration, stored: ConnectionSettings, defaults?: JobDefaults) {
    this.#store = store;
    this.#placeOf = placeOf;
    this.#stored = stored;
    this.#defaults = defaults;
  }

  get names(): string[] {
    return [...this.#queues.keys()];
  }

  /** Announces a registration that was discovered at boot, before any queue is created. @throws QueueConflictError */
  expect(registration: QueueRegistration): void {
    this.#registered(registration.name).expect(registration);
  }

  /** Merges the settings of a registration once they are resolved. @throws QueueConflictError */
  async merge(registration: QueueRegistration, settings: QueueSettings): Promise<void> {
    this.#check(registration, settings);
    this.#registered(registration.name).merge(registration, settings);
  }

  /**
   * Returns the queue of a registration, which may come from a lazily loaded module and so be unannounced.
   * @throws QueueConflictError if two registrations have different settings
   */
  async queue(registration: QueueRegistration, settings: QueueSettings): Promise<Queue> {
    this.#check(registration, settings);
    return this.#registered(registration.name).join(registration, settings);
  }

  /** The merged settings of a queue, or `undefined` if it is not registered. Complete once all providers exist. */
  settings(name: string): QueueSettings | undefined {
    return this.#queues.get(name)?.settings;
  }

  /**
   * The name of the queue in the store.
   * @throws InvalidArgumentError if another registered name maps to the same queue, which would then have two workers
   */
  queueName(name: string): string {
    const queueName = this.settings(name)?.queueName ?? name;
    const other = this.names.find(
      (known) => known !== name && (this.settings(known)?.queueName ?? known) === queueName,
    );
    if (other === undefined) return queueName;
    throw invalidValue(
      optionOf(queueOptions(name), 'queueName'),
      queueName,
      `different from that of the queue "${other}"`,
    );
  }

  /** The registered name of a queue in the store, if it has one. */
  registeredName(queueName: string): string | undefined {
    return this.names.find((name) => (this.settings(name)?.queueName ?? name) === queueName);
  }

  /** Every registered queue, keyed by its name in the store. */
  byStoreName(): ReadonlyMap<string, Pick<RegisteredQueue, 'settings' | 'rules' | 'queue'>> {
    return new Map([...this.#queues].map(([name, registered]) => [registered.settings.queueName ?? name, registered]));
  }

  #check({ name }: QueueRegistration, settings: QueueSettings): void {
    checkSettings(name, settings);
    this.#stored.checkQueue(name, settings);
  }

  #registered(name: string): RegisteredQueue {
    const known = this.#queues.get(name);
    if (known !== undefined) return known;
    const queue = new RegisteredQueue(name, this.#store, this.#placeOf, this.waits, this.#defaults);
    this.#queues.set(name, queue);
    return queue;
  }
}
