import { typeOnly } from '../../described-value.js';
import { asTooLarge, InvalidArgumentError, InvalidJobError } from '../../errors.js';
import type { Backoff, BackoffOptions, Dedupe, JobHeaders, NewJob, Payload } from '../../job.js';
import type { JobMeta } from '../../job-meta.js';
import { integerRange, type JobLabel, jobLabel, mustBe, oneOf, unknownOption } from '../../messages.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { RESERVED_HEADERS } from '../earlier-releases/meta-headers.js';
import { LEVELS_MAX, levelsToStore } from '../option-levels.js';
import {
  bytesBeyond,
  jsonObjectProblem,
  nameProblem,
  objectJson,
  payloadError,
  payloadProblem,
  textProblem,
  tooLarge,
} from './text.js';

/** Defaults for the options of `NewJob`. */
export const DEFAULT_PRIORITY = 0;
export const DEFAULT_MAX_ATTEMPTS = 20;
export const DEFAULT_BACKOFF: Backoff = { kind: 'exponential', baseMs: 1000, maxMs: 3_600_000, jitter: 'full' };

/** The options that jobs of one kind typically share, with defaults applied. */
export interface JobShape {
  readonly queue: string;
  readonly name: string;
  readonly priority: number;
  readonly maxAttempts: number | null;
  readonly backoff: Backoff;
}

/** Deduplication options with defaults applied. `forMs` is 0 if there is no time window. */
export interface CheckedDedupe {
  readonly key: string;
  readonly onConflict: NonNullable<Dedupe['onConflict']>;
  readonly forMs: number;
  readonly delayMsMax?: number;
  /** Set if the key does not depend on the job's progress. `windowEnd` stands for a `windowMs` of `forMs`. */
  readonly until?: 'deleted' | 'windowEnd';
}

/** The end of the window of a key that is held until its job is deleted. */
export const UNTIL_DELETED_MS: number = LIMITS.runAtMsMax;

const BACKOFF_KINDS: readonly Backoff['kind'][] = ['fixed', 'exponential', 'named'];
const JITTERS: readonly Backoff['jitter'][] = ['none', 'full', 'additive', 'decorrelated'];
const BACKOFF_NAMES: readonly string[] = ['kind', 'baseMs', 'maxMs', 'jitter', 'name'] satisfies (keyof Backoff)[];
const DEDUPE_TERMS = ['until', 'windowMs', 'forMs', 'delayMsMax'] as const;
const DEDUPE_NAMES: readonly string[] = ['key', 'onConflict', ...DEDUPE_TERMS] satisfies (keyof Dedupe)[];
const CONFLICTS: readonly CheckedDedupe['onConflict'][] = ['keep', 'replace', 'runOnceMore', 'debounce'];

let lastMeta: { readonly text: string; readonly copy: JobMeta | undefined } | undefined;

/** Optional job fields that are passed on to the worker with the payload. */
export type JobExtras = Pick<NewJob, 'timeoutMs' | 'headers' | 'meta'>;

/** A `JobShape` before the backoff defaults are applied. */
export type JobShapeOptions = Omit<JobShape, 'backoff'> & { readonly backoff: BackoffOptions };

/**
 * Checks the limits on the number and total size of the jobs in one enqueue call.
 * @throws InvalidArgumentError
 */
export function checkEnqueue(jobs: readonly NewJob[]): void {
  if (!Array.isArray(jobs)) throw new InvalidArgumentError('enqueue.jobs', jobs, 'an array of jobs');
  if (jobs.length > LIMITS.enqueueJobsMax) throw callTooLarge('enqueueJobsMax', jobs.length, jobs[0]);
  if (jobs.length === 1) return;
  const ofHeaders = headerBytes(jobs);
  const bytes = bytesBeyond(jobs, (job) => job?.payload, LIMITS.enqueueBytesMax - ofHeaders);
  if (bytes !== undefined) throw callTooLarge('enqueueBytesMax', bytes + ofHeaders, jobs[0]);
}

/** @param first The call's first job, by which the reader can find the call. */
export function callTooLarge(
  limit: 'enqueueJobsMax' | 'enqueueBytesMax',
  received: unknown,
  first: JobLabel,
): InvalidArgumentError {
  const argument =
    limit === 'enqueueJobsMax' ? 'enqueue.jobs.length' : 'The total size in bytes of payloads and headers';
  const hint = `Split the jobs${jobLabel(first)} into several calls.`;
  return asTooLarge(new InvalidArgumentError(argument, received, `at most ${LIMITS[limit]}`, hint));
}

/** Adds the job's queue and name to an InvalidJobError. Returns any other error unchanged. */
export function withJobLabel(error: unknown, job: JobLabel): unknown {
  if (!(error instanceof InvalidJobError)) return error;
  const labelled = new InvalidJobError(error.index, error.field, error.problem, job);
  return error.status === undefined ? labelled : asTooLarge(labelled);
}

/** Returns an upper bound: three bytes per UTF-16 unit. Invalid headers are rejected later. */
function headerBytes(jobs: readonly NewJob[]): number {
  let bytes = 0;
  for (const job of jobs) {
    if (typeof job?.headers !== 'object' || job.headers === null) continue;
    for (const [name, value] of Object.entries(job.headers))
      bytes += 3 * (name.length + (typeof value === 'string' ? value.length : 0));
  }
  return bytes;
}

/**
 * Validates the shape and returns a defensive copy.
 * @throws InvalidJobError with the job's index and the field
 */
export function checkedShape(shape: JobShapeOptions, index: number): JobShape {
  checkName(index, 'queue', shape.queue, LIMITS.queueNameBytesMax);
  checkName(index, 'name', shape.name, LIMITS.jobNameBytesMax);
  try {
    checkInteger(index, 'priority', shape.priority, 0, LIMITS.priorityMax);
    if (shape.maxAttempts !== null) checkInteger(index, 'maxAttempts', shape.maxAttempts, 1, LIMITS.maxAttemptsMax);
    return { ...shape, backoff: checkedBackoff(index, shape.backoff) };
  } catch (error) {
    throw withJobLabel(error, shape);
  }
}

/** @throws InvalidJobError */
export function checkPayload(payload: Payload, index: number): void {
  const problem = payloadProblem(payload);
  if (problem === undefined) return;
  throw payloadError(new InvalidJobError(index, 'payload', problem), payload, LIMITS.payloadBytesMax);
}

/**
 * Validates a job's start time. At most one of `delayMs` and `runAtMs` may be set.
 * @throws InvalidJobError
 */
export function checkStart(delayMs: number | undefined, runAtMs: number | undefined, index: number): void {
  if (delayMs !== undefined && runAtMs !== undefined) {
    throw new InvalidJobError(index, 'runAtMs', 'cannot be combined with delayMs');
  }
  if (delayMs !== undefined) checkedMs(index, 'delayMs', delayMs, 0);
  if (runAtMs !== undefined) checkedMs(index, 'runAtMs', runAtMs, 0, LIMITS.runAtMsMax);
}

/**
 * Validates the deadline by which a job must start.
 * @throws InvalidJobError
 */
export function checkExpiry(expiresInMs: number, delayMs: number | undefined, index: number): void {
  checkedMs(index, 'expiresInMs', expiresInMs);
  if (delayMs !== undefined && delayMs >= expiresInMs) {
    const problem = mustBe(`greater than delayMs (${delayMs})`, expiresInMs);
    throw new InvalidJobError(index, 'expiresInMs', problem);
  }
}

/**
 * Validates the timeout, headers and meta. Returns a defensive copy, or `undefined` if the job has none of them.
 * @throws InvalidJobError
 */
export function checkedExtras(job: JobExtras, index: number): JobExtras | undefined {
  if (job.timeoutMs === undefined && job.headers === undefined && job.meta === undefined) return undefined;
  const timeoutMs =
    job.timeoutMs === undefined ? undefined : checkedMs(index, 'timeoutMs', job.timeoutMs, 1, LIMITS.timeoutMsMax);
  const headers = job.headers === undefined ? undefined : checkedHeaders(job.headers, index);
  const meta = job.meta === undefined ? undefined : checkedMeta(job.meta, index);
  if (headers === undefined && meta === undefined) return timeoutMs === undefined ? undefined : { timeoutMs };
  return { ...(timeoutMs !== undefined && { timeoutMs }), ...(headers && { headers }), ...(meta && { meta }) };
}

/** Jobs with a queue's defaults have equal metas. They share one copy, which later stages also encode only once. */
function checkedMeta(meta: JobMeta, index: number): JobMeta | undefined {
  const text = objectJson(meta);
  if (text !== undefined && text === lastMeta?.text) return lastMeta.copy;
  const problem = jsonObjectProblem(meta, LIMITS.metaBytesMax);
  if (problem !== undefined) throw new InvalidJobError(index, 'meta', problem);
  lastMeta = { text: text!, copy: text === '{}' ? undefined : JSON.parse(text!) };
  return lastMeta.copy;
}

/** Returns the levels to store. @throws InvalidJobError */
export function checkedLevels(job: Parameters<typeof levelsToStore>[0], index: number): number {
  if (job.levels !== undefined) checkInteger(index, 'levels', job.levels, 0, LEVELS_MAX);
  return levelsToStore(job);
}

/**
 * Returns a validated copy with defaults applied.
 * @throws InvalidJobError
 */
export function checkedDedupe(dedupe: Dedupe, index: number): CheckedDedupe {
  checkJobObject(dedupe, index, 'dedupe');
  checkKnown(index, 'dedupe', dedupe, DEDUPE_NAMES);
  const { key, onConflict = 'keep', forMs, delayMsMax } = dedupe;
  checkName(index, 'dedupe.key', key, LIMITS.dedupeKeyBytesMax);
  if (!CONFLICTS.includes(onConflict)) {
    const problem = mustBe(oneOf(CONFLICTS), onConflict);
    throw new InvalidJobError(index, 'dedupe.onConflict', problem);
  }
  if (dedupe.until !== undefined || dedupe.windowMs !== undefined) return checkedLastingKey(dedupe, index);
  const unused = onConflict === 'debounce' ? 'forMs' : 'delayMsMax';
  if (dedupe[unused] !== undefined) {
    throw new InvalidJobError(index, `dedupe.${unused}`, `cannot be combined with onConflict '${onConflict}'`);
  }
  const checked = { key, onConflict, forMs: forMs === undefined ? 0 : checkedMs(index, 'dedupe.forMs', forMs) };
  if (delayMsMax === undefined) return checked;
  return { ...checked, delayMsMax: checkedMs(index, 'dedupe.delayMsMax', delayMsMax) };
}

function checkedLastingKey(dedupe: Dedupe, index: number): CheckedDedupe {
  const { key, onConflict = 'keep', until, windowMs } = dedupe;
  const [own, other] = DEDUPE_TERMS.filter((name) => dedupe[name] !== undefined);
  if (other !== undefined || onConflict !== 'keep') {
    throw new InvalidJobError(
      index,
      `dedupe.${own}`,
      `cannot be combined with ${other ?? `onConflict '${onConflict}'`}`,
    );
  }
  if (windowMs !== undefined) {
    return { key, onConflict, forMs: checkedMs(index, 'dedupe.windowMs', windowMs), until: 'windowEnd' };
  }
  if (until !== 'deleted') throw new InvalidJobError(index, 'dedupe.until', mustBe("'deleted'", until));
  return { key, onConflict, forMs: 0, until };
}

/** Validates `group` and `cost`. A store keeps a cost of 1 like an absent one. @throws InvalidJobError */
export function checkGroupAndCost(
  { group, cost }: { readonly group?: string | undefined; readonly cost?: number | undefined },
  index: number,
): void {
  if (group !== undefined) checkName(index, 'group', group, LIMITS.groupBytesMax);
  if (cost !== undefined) checkInteger(index, 'cost', cost, 1, LIMITS.limitAmountMax);
}

function checkedMs(index: number, field: string, ms: number, min = 1, max: number = LIMITS.delayMsMax): number {
  if (typeof ms === 'number' && ms >= min && ms <= max) return Math.ceil(ms);
  throw new InvalidJobError(index, field, mustBe(`a number of milliseconds from ${min} to ${max}`, ms));
}

/** Requires the job, or one of its fields, to be an object. @throws InvalidJobError */
export function checkJobObject(value: unknown, index: number, field = 'job'): void {
  if (typeof value === 'object' && value !== null) return;
  throw new InvalidJobError(index, field, mustBe('an object', value));
}

function checkedHeaders(headers: JobHeaders, index: number): JobHeaders | undefined {
  if (typeof headers !== 'object' || headers === null || Array.isArray(headers)) {
    throw new InvalidJobError(index, 'headers', mustBe('an object with string values', typeOnly(headers)));
  }
  const entries = Object.entries(headers);
  let bytes = 0;
  for (const [name, value] of entries) {
    checkName(index, 'headers: a name', name, LIMITS.headerNameBytesMax);
    const field = `headers.${name}`;
    if (RESERVED_HEADERS.has(name))
      throw new InvalidJobError(index, field, 'has a name that Holdfast reserves; remove or rename the header');
    if (typeof value !== 'string') throw new InvalidJobError(index, field, mustBe('a string', typeOnly(value)));
    const problem = textProblem(value, LIMITS.headersBytesMax);
    if (problem !== undefined) throw new InvalidJobError(index, field, problem);
    bytes += Buffer.byteLength(name) + Buffer.byteLength(value);
  }
  if (bytes > LIMITS.headersBytesMax) {
    throw new InvalidJobError(index, 'headers', tooLarge(LIMITS.headersBytesMax, bytes));
  }
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function checkedBackoff(index: number, backoff: BackoffOptions): Backoff {
  checkJobObject(backoff, index, 'backoff');
  checkKnown(index, 'backoff', backoff, BACKOFF_NAMES);
  const given: Partial<Backoff> = backoff;
  const { kind, jitter = kind === 'fixed' ? 'additive' : DEFAULT_BACKOFF.jitter, name } = given;
  if (kind === undefined || !BACKOFF_KINDS.includes(kind)) {
    throw new InvalidJobError(index, 'backoff.kind', mustBe(oneOf(BACKOFF_KINDS), kind));
  }
  if (!JITTERS.includes(jitter)) {
    throw new InvalidJobError(index, 'backoff.jitter', mustBe(oneOf(JITTERS), jitter));
  }
  if (kind === 'fixed' && jitter === 'decorrelated') {
    throw new InvalidJobError(
      index,
      'backoff.jitter',
      mustBe("'none', 'full' or 'additive' for a fixed backoff", jitter),
    );
  }
  const baseMs = kind === 'named' ? (given.baseMs ?? DEFAULT_BACKOFF.baseMs) : (given.baseMs as number);
  const maxMs = given.maxMs ?? (kind === 'fixed' ? baseMs : DEFAULT_BACKOFF.maxMs);
  checkInteger(index, 'backoff.baseMs', baseMs, 0, LIMITS.backoffMsMax);
  checkInteger(index, 'backoff.maxMs', maxMs, 0, LIMITS.backoffMsMax);
  if (kind !== 'named') return { kind, baseMs, maxMs, jitter };
  checkName(index, 'backoff.name', name as string, LIMITS.backoffNameBytesMax);
  return { kind, baseMs, maxMs, jitter, name: name as string };
}

/** Rejects unknown keys. Otherwise a job with a misspelt option would silently be stored without it. */
function checkKnown(index: number, field: string, given: object, known: readonly string[]): void {
  for (const name of Object.keys(given)) {
    if (known.includes(name)) continue;
    throw new InvalidJobError(index, `${field}.${name}`, unknownOption(name, known));
  }
}

function checkName(index: number, field: string, name: string, bytesMax: number): void {
  const problem = nameProblem(name, bytesMax);
  if (problem !== undefined) throw new InvalidJobError(index, field, problem);
}

function checkInteger(index: number, field: string, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max) {
    throw new InvalidJobError(index, field, mustBe(integerRange(min, max), value));
  }
}
