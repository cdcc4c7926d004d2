import { InvalidArgumentError, type JobStore, type RetentionOptions } from '@holdfast/contract';
import { checkedLimits, checkQueueRetention, invalidValue, oneOf, optionOf } from '@holdfast/contract/internal';
import { createDeclaredSettings, type DeclaredQueue, type DeclaredSettings, defaultCodec } from '@holdfast/core';
import { declaredRules, declareRules, REGISTER, SettingTable, settingsOfQueue } from '@holdfast/core/internal';
import { type Logger } from '@nestjs/common';
import { type HoldfastOptions, type QueueSettings } from '../holdfast-options.js';
import { queueOptions } from '../option-rules.js';
import { type RegisteredQueue } from './registered-queue.js';

/** Validates what needs no connection. @throws InvalidArgumentError naming the queue and the field */
export function checkStoredSettings(name: string, { limits, groups, retention }: QueueSettings): void {
  try {
    if (limits !== undefined) checkedLimits('limits', 'queue', limits);
    if (groups !== undefined) checkedLimits('groups', 'groups', groups);
    if (retention !== undefined) checkQueueRetention('retention', retention);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InvalidArgumentError(error.argument, `Queue "${name}": ${error.message}`);
  }
}

type QueueDeclaration = DeclaredQueue & { readonly retention: QueueSettings['retention'] };

/** The limits and retention that an application declares on one connection. */
export class ConnectionSettings {
  readonly #store: JobStore;
  readonly #limiters: NonNullable<HoldfastOptions['limiters']>;
  readonly #retention: RetentionOptions | undefined;
  readonly #logger: Logger;
  readonly #declared: DeclaredSettings | undefined;
  /** By their names in the store. */
  readonly #storedQueues = new Map<string, QueueDeclaration>();
  readonly #warnings = new Set<string>();
  #hasStoredOwn = false;

  constructor(
    store: JobStore,
    { limiters = {} }: HoldfastOptions,
    retention: RetentionOptions | undefined,
    logger: Logger,
  ) {
    this.#store = store;
    this.#limiters = limiters;
    this.#retention = retention;
    this.#logger = logger;
    this.#declared = store.capabilities.readOnly ? undefined : createDeclaredSettings({ store, logger });
  }

  /** @throws InvalidArgumentError if the queue lists an unknown limiter */
  checkQueue(name: string, settings: QueueSettings): void {
    const known = Object.keys(this.#limiters);
    for (const [index, limiter] of (settings.limits?.limiters ?? []).entries()) {
      if (known.includes(limiter)) continue;
      throw invalidValue(
        optionOf(queueOptions(name), `limits.limiters[${index}]`),
        limiter,
        `a limiter declared in HoldfastModule.forRoot() (${oneOf(known) || 'it declares none'})`,
      );
    }
  }

  /**
   * Declares what this process has not declared yet, so that loading a module lazily does not undo what a newer
   * deployment has declared in the meantime.
   */
  async declare(queues: ReadonlyMap<string, Pick<RegisteredQueue, 'settings' | 'rules'>>): Promise<void> {
    const fresh = [...queues].filter(([name]) => !this.#storedQueues.has(name));
    for (const [name, { rules }] of fresh) declareRules(this.#store, name, rules);
    const added = fresh.map(([name, { settings }]) => [name, declarationOf(settings)] as const);
    await this.#declared?.declare({ ...(!this.#hasStoredOwn && this.#own), queues: Object.fromEntries(added) });
    this.#hasStoredOwn = true;
    for (const [name, declared] of added) this.#storedQueues.set(name, declared);
    await this.#declared?.[REGISTER](
      fresh.map(([name, { settings, rules }]) => [
        name,
        { defaults: settings.defaults, hasOwnDefaults: rules.defaults !== undefined },
      ]),
    );
  }

  /** An application with a queue's processor does not follow the published rules, which may be its own earlier ones. */
  declareProcessor(queueName: string, settings: QueueSettings = {}): void {
    const { codec = settings.codec, isCodecOmitted = codec === undefined } = declaredRules(this.#store, queueName);
    const defaults = settings.defaults ?? {};
    declareRules(this.#store, queueName, { codec: codec ?? defaultCodec, isCodecOmitted, defaults, isProcessed: true });
  }

  /** The process that runs a queue's jobs also replaces the published rules that it leaves at their defaults. */
  async publishProcessed(queueName: string): Promise<void> {
    await this.#declared?.[REGISTER]([[queueName, { isProcessed: true }]]);
  }

  /** Puts the settings in force, once the bootstrap hooks have succeeded. */
  async start(): Promise<void> {
    await this.#declared?.start();
  }

  async close(): Promise<void> {
    await this.#declared?.close();
  }

  /** Stores everything again, after a test has emptied the store. */
  async restore(): Promise<void> {
    await this.#declared?.declare({ ...this.#own, queues: Object.fromEntries(this.#storedQueues) });
  }

  /**
   * Deleting a setting from the code leaves it in force, because a process that only enqueues need not repeat it. Each
   * value is reported once.
   */
  async warnOfUndeclared(queueNames: readonly string[]): Promise<void> {
    const store = this.#store;
    const undeclared = queueNames.flatMap((queue) =>
      Object.entries(settingsOfQueue(queue))
        .filter(([part]) => this.#storedQueues.get(queue)?.[part as keyof QueueDeclaration] === undefined)
        .map(([part, setting]) => ({ queue, part, setting })),
    );
    const stored = await new SettingTable(store).read(undeclared.map(({ setting }) => setting));
    for (const { queue, part, setting } of undeclared.filter(({ setting }) => setting in stored)) {
      const warning =
        `The store has ${part}: ${stored[setting]} for the queue "${queue}", which this application ` +
        `does not declare. The setting still applies. Declare it in registerQueue, or pass ${part}: {} to clear it.`;
      if (!this.#warnings.has(warning)) this.#logger.warn(warning);
      this.#warnings.add(warning);
    }
  }

  /** The settings of the connection itself. */
  get #own() {
    return { limiters: this.#limiters, retention: this.#retention };
  }
}

function declarationOf({ limits, groups, retention }: QueueSettings): QueueDeclaration {
  return { limits, groups, retention };
}
