import { InvalidArgumentError, type JobState, type JobStore } from '@holdfast/contract';
import { checkText, invalidValue, type NamedValue, oneOf, STORE_LIMITS } from '@holdfast/contract/internal';
import { stateOf } from '@holdfast/contract/internal/filter';
import { checkCodec, type PayloadCodec } from '../codecs/payload-codec.js';
import { type AnySchemas, checkSchemas, type InputSchemas } from '../codecs/schemas.js';
import { checkDefaults, type JobDefaults, type JobMap } from '../job-options/job-options.js';

/** @throws InvalidArgumentError, which translates BullMQ's name of a state */
export function checkState(option: NamedValue, state: JobState, allowed: readonly JobState[]): void {
  if (allowed.includes(state)) return;
  const meant = allowed.find((other) => typeof state === 'string' && other === stateOf(state));
  throw invalidValue(option, state, oneOf(allowed), meant && `Use '${meant}'.`);
}

export interface QueueOptions<Jobs extends object = JobMap, Transaction = never> {
  /** An open store, such as the result of `await openLogStore(...)`. */
  readonly store: JobStore<Transaction>;
  /**
   * Default job options, which the options of an `enqueue` call override. See docs/guides/retries.md#precedence.
   *
   * For the options that these do not set, the queue uses the defaults that an application has published in the store.
   * It waits up to 2 seconds to read them before it enqueues its first job. Later calls refresh them in the background
   * once they are 10 seconds old.
   * @defaultValue The published ones
   */
  readonly defaults?: JobDefaults;
  /**
   * Serializes payloads and results. The queue's workers must use the same codec. See
   * docs/guides/payloads.md#other-codecs.
   *
   * Without this option, the queue uses the codec that is published in the store, which it reads together with the
   * published `defaults`.
   * @defaultValue The published one, or `defaultCodec`
   */
  readonly codec?: PayloadCodec;
  /**
   * Maps job names to Standard Schema validators, which check a payload before it is stored. See
   * docs/guides/payloads.md#validation.
   *
   * Names without a schema are not validated. With an asynchronous schema, do not modify a payload until its `enqueue`
   * has resolved.
   */
  readonly schemas?: InputSchemas<Jobs>;
}

/**
 * Runs the validation of `new Queue()` without a store, for callers that create the queue later.
 * @throws InvalidArgumentError if the name, the codec or a schema is invalid
 * @throws InvalidDefaultsError if the defaults are invalid
 */
export function checkQueue(
  name: string,
  { codec, defaults, schemas }: Omit<QueueOptions, 'store' | 'schemas'> & { readonly schemas?: AnySchemas },
): void {
  checkText('queue name', name, STORE_LIMITS.queueNameBytesMax);
  if (codec !== undefined) checkCodec(codec);
  checkSchemas(schemas);
  if (defaults !== undefined) checkDefaults(name, defaults);
}

/** `registerQueue` takes these options, so it is easy to assume that `new Queue()` would enforce them too. */
export function rejectLimitOptions(options: object): void {
  const name = ['limits', 'groups'].find((option) => option in options);
  if (name === undefined) return;
  throw new InvalidArgumentError(name, `new Queue() does not take ${name}. Pass them to new Limits(store).declare().`);
}
