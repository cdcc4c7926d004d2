import { InvalidArgumentError, type JobStore } from '@holdfast/contract';
import { checkedLimits, supportsEntries, supportsLimits } from '@holdfast/contract/rules';
import { type DeclaredQueue, Limits } from '@holdfast/core';
import { type Logger } from '@nestjs/common';
import { type HoldfastOptions, type QueueSettings } from '../holdfast-options.js';

const PARTS = ['limits', 'groups'] as const;

/** Validates what needs no connection. @throws InvalidArgumentError naming the queue and the field */
export function checkQueueLimits(name: string, { limits, groups }: QueueSettings): void {
  try {
    if (limits !== undefined) checkedLimits('limits', 'queue', limits);
    if (groups !== undefined) checkedLimits('groups', 'groups', groups);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InvalidArgumentError(error.argument, `Invalid settings for the queue "${name}": ${error.message}`);
  }
}

/** The limits that an application declares on one connection: its limiters, and those of its registered queues. */
export class DeclaredLimits {
  readonly #store: JobStore;
  readonly #limiters: NonNullable<HoldfastOptions['limiters']>;
  readonly #logger: Logger;
  /** By their names in the store. */
  readonly #storedQueues = new Map<string, DeclaredQueue>();
  #hasStoredLimiters = false;

  constructor(store: JobStore, { limiters = {} }: HoldfastOptions, logger: Logger) {
    this.#store = store;
    this.#limiters = limiters;
    this.#logger = logger;
  }

  /** @throws InvalidArgumentError if the store cannot enforce the limiters */
  checkLimiters(): void {
    if (!isEmpty(this.#limiters)) this.#requireSupport('limiters', 'HoldfastModule.forRoot');
  }

  /** @throws InvalidArgumentError if the queue lists an unknown limiter, or the store cannot enforce its limits */
  checkQueue(name: string, settings: QueueSettings): void {
    const known = Object.keys(this.#limiters);
    for (const [index, limiter] of (settings.limits?.limiters ?? []).entries()) {
      if (known.includes(limiter)) continue;
      throw new InvalidArgumentError(
        `limits.limiters[${index}] of the queue "${name}"`,
        limiter,
        `one of the limiters of HoldfastModule.forRoot (declared: ${known.map((one) => `"${one}"`).join(', ') || 'none'})`,
      );
    }
    for (const part of PARTS) if (!isEmpty(settings[part] ?? {})) this.#requireSupport(part, `the queue "${name}"`);
  }

  /**
   * Stores the limits that this process has not stored yet. Each is stored once, so that loading a module lazily does
   * not undo what a newer deployment has declared in the meantime.
   */
  async store(queues: ReadonlyMap<string, { readonly settings: QueueSettings }>): Promise<void> {
    if (!this.#isSupported) return;
    const added = [...queues]
      .filter(([name]) => !this.#storedQueues.has(name))
      .map(([name, { settings }]) => [name, { limits: settings.limits, groups: settings.groups }] as const);
    const limiters = this.#hasStoredLimiters ? {} : this.#limiters;
    await new Limits(this.#store).declare({ limiters, queues: Object.fromEntries(added) });
    this.#hasStoredLimiters = true;
    for (const [name, declared] of added) this.#storedQueues.set(name, declared);
  }

  /** Stores everything again, after a test has emptied the store. */
  async restore(): Promise<void> {
    await new Limits(this.#store).declare({ limiters: this.#limiters, queues: Object.fromEntries(this.#storedQueues) });
  }

  /**
   * Deleting limits from the code leaves them in force, because a process that only enqueues need not repeat them.
   * Never rejects: the workers report a store that is unavailable.
   */
  async warnOfUndeclared(queueName: string): Promise<void> {
    if (!this.#isSupported) return;
    const stored = await new Limits(this.#store).declared(queueName).catch(() => undefined);
    for (const part of PARTS) {
      if (stored?.[part] === undefined || this.#storedQueues.get(queueName)?.[part] !== undefined) continue;
      this.#logger.warn(
        `The store has ${part}: ${JSON.stringify(stored[part])} for the queue "${queueName}", which this application ` +
          `does not declare. They still apply. Declare them in registerQueue, or pass ${part}: {} to clear them.`,
      );
    }
  }

  get #isSupported(): boolean {
    return supportsLimits(this.#store) && supportsEntries(this.#store);
  }

  #requireSupport(option: string, place: string): void {
    if (this.#isSupported) return;
    throw new InvalidArgumentError(
      option,
      `The store cannot enforce the ${option} of ${place}, because it does not implement LimitStore and EntryStore. ` +
        'Use the log, PostgreSQL or MySQL store.',
    );
  }
}

function isEmpty(settings: object): boolean {
  return Object.keys(settings).length === 0;
}
