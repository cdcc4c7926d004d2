import { types } from 'node:util';
import {
  type EnqueueOptions,
  InvalidDefaultsError,
  InvalidJobError,
  type MetaOptions,
  type NewJob,
  type PresetOption,
} from '@holdfast/contract';
import {
  checkedNewJob,
  META_OPTION_NAMES,
  META_OPTIONS,
  metaOptionsOf,
  mustBe,
  PRESET_OPTIONS,
  unknownOption,
} from '@holdfast/contract/internal';
import type { Writable } from '../runtime/writable.js';

/** The default map of job names to payload types: any name, any payload. */
export type JobMap = Record<string, unknown>;

export type JobName<Jobs extends object> = Extract<keyof Jobs, string>;

/**
 * Options for one job: when it starts, and how it is retried and deduplicated. If an option is `undefined`, the queue's
 * default applies. See docs/guides/retries.md#precedence.
 * @interface
 */
export type JobOptions = Omit<NewJob, 'queue' | 'name' | 'payload' | 'levels' | 'meta'> &
  MetaOptions & {
    /**
     * The earliest start, as a `Date` or epoch milliseconds. A time in the past means now. Not with `delayMs` or
     * `runAtMs`.
     * @defaultValue Now
     * @range Any valid date
     */
    readonly runAt?: Date | number;
  };

/**
 * The job options that a queue can preset. Start times can only be set for each job.
 * @interface
 */
export type JobDefaults = Pick<JobOptions, PresetOption>;

/** One entry of `enqueueMany`. */
export type JobToEnqueue<Jobs extends object> = {
  [Name in JobName<Jobs>]: { readonly name: Name; readonly payload: Jobs[Name] } & JobOptions;
}[JobName<Jobs>];

/** An entry of `enqueueMany` with any name and payload. */
export type AnyJobToEnqueue = { readonly name: string; readonly payload: unknown } & JobOptions;

/** A record, so that the compiler checks that no option is missing. */
const OPTIONS: Record<keyof JobOptions, unknown> = {
  priority: true,
  delayMs: true,
  runAt: true,
  runAtMs: true,
  expiresInMs: true,
  maxAttempts: true,
  ...META_OPTIONS,
  backoff: true,
  timeoutMs: true,
  headers: true,
  dedupe: true,
  group: true,
  cost: true,
};

/**
 * Adds the options to a job, without defaults. An option that is `undefined` counts as absent, so
 * `{ maxAttempts: order.maxAttempts }` keeps the default. So does a `priority` or `backoff` of `null`.
 *
 * Properties are copied one by one, because conditional spreads would allocate an object for each option.
 * @throws InvalidJobError for an option that the store cannot check
 */
export function jobWith(job: JobHead, options?: JobOptions): NewJob {
  const made: Writable<NewJob> = job;
  if (options === undefined) return made;
  const { maxAttempts, timeoutMs, delayMs, runAt, runAtMs, expiresInMs, headers, dedupe, group, cost } = options;
  const priority = options.priority ?? undefined;
  const backoff = options.backoff ?? undefined;
  const meta = metaOptionsOf(options);
  if (priority !== undefined) made.priority = priority;
  if (maxAttempts !== undefined) made.maxAttempts = maxAttempts;
  if (backoff !== undefined) made.backoff = backoff;
  if (timeoutMs !== undefined) made.timeoutMs = timeoutMs;
  if (delayMs !== undefined) made.delayMs = notNegative(delayMs);
  if (runAt !== undefined) made.runAtMs = notNegative(Number(runAt));
  if (runAtMs !== undefined) made.runAtMs = runAtMs;
  if (expiresInMs !== undefined) made.expiresInMs = expiresInMs;
  if (headers !== undefined) made.headers = headers;
  if (dedupe !== undefined) made.dedupe = dedupe;
  if (group !== undefined) made.group = group;
  if (cost !== undefined) made.cost = cost;
  if (meta === undefined) return made;
  checkMetaOptions(meta, 0);
  made.meta = meta;
  return made;
}

/** A start in the past means now. Anything that is not a finite number is left for the store to reject. */
export function notNegative(ms: number): number {
  return Number.isFinite(ms) && ms < 0 ? 0 : ms;
}

type JobHead = Pick<NewJob, 'queue' | 'name' | 'payload'>;

/**
 * Extracts the options that apply to the call rather than the job. Returns `undefined` in the common case that there
 * are none.
 */
export function callOptionsOf<Transaction>(
  options: EnqueueOptions<Transaction> | undefined,
): EnqueueOptions<Transaction> | undefined {
  if (options === undefined) return undefined;
  const { requestId, transaction } = options;
  if (requestId === undefined && transaction === undefined) return undefined;
  const request = requestId === undefined ? {} : { requestId };
  return { ...request, ...(transaction === undefined ? {} : { transaction }) };
}

/** The keys that are allowed besides job options: in the options of `enqueue`, and in an entry of `enqueueMany`. */
export const CALL_KEYS: ReadonlySet<string> = new Set(['requestId', 'transaction']);
export const ENTRY_KEYS: ReadonlySet<string> = new Set(['name', 'payload']);

/**
 * Checks what the store cannot: the names of the options, because a misspelled one would run a job now instead of
 * tomorrow, and `runAt` and the options in `JobMeta`, which reach the store in another form.
 * @param unlisted An option that the caller rejects, and that the error must therefore not suggest.
 * @throws InvalidJobError naming the option
 */
export function checkJobOptions(
  options: JobOptions,
  index: number,
  extraKeys: ReadonlySet<string>,
  unlisted?: keyof JobOptions,
): void {
  if (typeof options !== 'object' || options === null) {
    throw new InvalidJobError(index, 'options', mustBe('an object', options));
  }
  for (const name in options) {
    if (extraKeys.has(name) || Object.hasOwn(OPTIONS, name)) continue;
    const valid = [...Object.keys(OPTIONS), ...extraKeys].filter((option) => option !== unlisted);
    throw new InvalidJobError(index, `option ${name}`, unknownOption(name, valid));
  }
  if (options.runAt !== undefined) checkRunAt(options, index);
  checkMetaOptions(options, index);
}

function checkMetaOptions(options: MetaOptions, index: number): void {
  for (const name of META_OPTION_NAMES) {
    const problem = options[name] === undefined ? undefined : META_OPTIONS[name](options[name]);
    if (problem !== undefined) throw new InvalidJobError(index, name, problem);
  }
}

function checkRunAt({ runAt, runAtMs, delayMs }: JobOptions, index: number): void {
  if (runAtMs !== undefined || delayMs !== undefined) {
    const other = runAtMs === undefined ? 'delayMs' : 'runAtMs';
    throw new InvalidJobError(index, 'runAt', `cannot be combined with ${other}; pass only one of them`);
  }
  if (Number.isFinite(types.isDate(runAt) ? runAt.getTime() : runAt)) return;
  throw new InvalidJobError(index, 'runAt', mustBe('a valid Date or epoch milliseconds', runAt));
}

/**
 * Copies the defaults that set a value into a plain object. They may be an instance of a class with getters, which a
 * spread would miss.
 */
export function plainDefaults(defaults: JobDefaults | undefined): JobDefaults {
  const given: Record<string, unknown> = { ...defaults };
  for (const name of PRESET_OPTIONS) {
    given[name] = name === 'priority' || name === 'backoff' ? (defaults?.[name] ?? undefined) : defaults?.[name];
    if (given[name] === undefined) delete given[name];
  }
  return given;
}

/**
 * Validates a queue's defaults before any job uses them.
 * @throws InvalidDefaultsError
 */
export function checkDefaults(queue: string, defaults: JobDefaults): void {
  if (typeof defaults !== 'object' || defaults === null || Array.isArray(defaults)) {
    throw new InvalidDefaultsError(
      queue,
      'they',
      mustBe(`an object with any of ${PRESET_OPTIONS.join(', ')}`, defaults),
    );
  }
  const unknown = Object.keys(defaults).find((name) => !PRESET_OPTIONS.some((preset) => preset === name));
  if (unknown !== undefined) {
    throw new InvalidDefaultsError(queue, unknown, unknownOption(unknown, PRESET_OPTIONS));
  }
  try {
    checkedNewJob(jobWith({ queue, name: 'any', payload: '' }, defaults));
  } catch (error) {
    if (error instanceof InvalidJobError && error.field !== 'queue') {
      throw new InvalidDefaultsError(queue, error.field, error.problem);
    }
    throw error;
  }
}
