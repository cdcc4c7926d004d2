import {
  type EntryStore,
  InvalidArgumentError,
  type JobState,
  type JobStore,
  type LimitStore,
} from '@holdfast/contract';
import { stateOf } from '@holdfast/contract/filter';
import { invalidValue, type NamedValue, oneOf } from '@holdfast/contract/internal';
import { checkText, STORE_LIMITS } from '@holdfast/contract/rules';
import { checkCodec, type PayloadCodec } from '../codecs/payload-codec.js';
import { type AnySchemas, checkSchemas, type InputSchemas } from '../codecs/schemas.js';
import { checkDefaults, type JobDefaults, type JobMap } from '../options/job-options.js';

/** The store methods that a queue uses. */
export type QueueStore<Transaction = never> = Pick<
  JobStore<Transaction>,
  | 'enqueue'
  | 'queues'
  | 'job'
  | 'jobDetails'
  | 'keyHolder'
  | 'redrive'
  | 'cancel'
  | 'remove'
  | 'runNow'
  | 'reschedule'
  | 'reprioritise'
  | 'transfer'
  | 'pause'
  | 'resume'
  | 'events'
  | 'waitForEnd'
  | keyof EntryStore
  | keyof LimitStore
> &
  Partial<Pick<JobStore, 'leases' | 'browse' | 'plan'>>;

/**
 * Requires methods that a store may lack.
 * @param purpose Completes "Cannot …".
 * @throws InvalidArgumentError
 */
export function storeWith<Store, Method extends keyof Store & string>(
  store: Store,
  methods: readonly Method[],
  purpose: string,
): Store & Required<Pick<Store, Method>> {
  const missing = methods.find((method) => store[method] === undefined);
  if (missing === undefined) return store as Store & Required<Pick<Store, Method>>;
  throw new InvalidArgumentError('store', `Cannot ${purpose}. Use a store that implements ${missing}.`);
}

/** @throws InvalidArgumentError, which translates BullMQ's name of a state */
export function checkState(option: NamedValue, state: JobState, allowed: readonly JobState[]): void {
  if (allowed.includes(state)) return;
  const meant = allowed.find((other) => typeof state === 'string' && other === stateOf(state));
  throw invalidValue(option, state, oneOf(allowed), meant && `Use '${meant}'.`);
}

export interface QueueOptions<Jobs extends object = JobMap, Transaction = never> {
  /** An open store, such as the result of `await openLogStore(...)`. */
  readonly store: QueueStore<Transaction>;
  /**
   * Default `priority`, `maxAttempts`, `backoff` and `timeoutMs` for this queue's jobs. A job's own options take
   * precedence. Default: those that an application has registered for the queue.
   */
  readonly defaults?: JobDefaults;
  /**
   * Encodes payloads and decodes results. The queue's workers must use the same codec. Default: the one that they have
   * published, or else `defaultCodec`.
   */
  readonly codec?: PayloadCodec;
  /**
   * Standard Schema validators (Zod, Valibot, ArkType) by job name, applied before a job is stored. Names without a
   * schema are not validated.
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
