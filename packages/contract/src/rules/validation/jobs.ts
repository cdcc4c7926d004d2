import { describedValue } from '../../described-value.js';
import { InvalidArgumentError, InvalidJobError } from '../../errors.js';
import type { Backoff, BackoffOptions, Dedupe, JobHeaders, NewJob, Payload } from '../../job.js';
import { STORE_LIMITS as LIMITS } from '../limits.js';
import { bytesBeyond, payloadProblem, textProblem } from './text.js';

/** Defaults for the options of `NewJob`. */
export const DEFAULT_PRIORITY = 0;
export const DEFAULT_MAX_ATTEMPTS = 5;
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
}

const BACKOFF_KINDS: readonly Backoff['kind'][] = ['fixed', 'exponential', 'named'];
const JITTERS: readonly Backoff['jitter'][] = ['none', 'full', 'decorrelated'];
const BACKOFF_NAMES: readonly string[] = ['kind', 'baseMs', 'maxMs', 'jitter', 'name'] satisfies (keyof Backoff)[];
const DEDUPE_NAMES: readonly string[] = ['key', 'onConflict', 'forMs', 'delayMsMax'] satisfies (keyof Dedupe)[];
const CONFLICTS: readonly CheckedDedupe['onConflict'][] = ['keep', 'replace', 'runOnceMore', 'debounce'];

/** Optional job fields that are passed on to the worker with the payload. */
export type JobExtras = Pick<NewJob, 'timeoutMs' | 'headers'>;

/** A `JobShape` before the backoff defaults are applied. */
export type JobShapeOptions = Omit<JobShape, 'backoff'> & { readonly backoff: BackoffOptions };

/**
 * Checks the limits on the number and total size of the jobs in one enqueue call.
 * @throws InvalidArgumentError
 */
export function checkEnqueue(jobs: readonly NewJob[]): void {
  if (!Array.isArray(jobs)) throw new InvalidArgumentError('enqueue.jobs', jobs, 'an array of jobs');
  if (jobs.length > LIMITS.enqueueJobsMax) {
    throw new InvalidArgumentError('enqueue.jobs.length', jobs.length, `at most ${LIMITS.enqueueJobsMax}`);
  }
  if (jobs.length === 1) return;
  const ofHeaders = headerBytes(jobs);
  const bytes = bytesBeyond(jobs, (job) => job?.payload, LIMITS.enqueueBytesMax - ofHeaders);
  if (bytes !== undefined) {
    throw new InvalidArgumentError(
      'The total size in bytes of payloads and headers',
      bytes + ofHeaders,
      `at most ${LIMITS.enqueueBytesMax}`,
    );
  }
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
  checkInteger(index, 'priority', shape.priority, 0, LIMITS.priorityMax);
  if (shape.maxAttempts !== null) checkInteger(index, 'maxAttempts', shape.maxAttempts, 1, LIMITS.maxAttemptsMax);
  return { ...shape, backoff: checkedBackoff(index, shape.backoff) };
}

/** @throws InvalidJobError */
export function checkPayload(payload: Payload, index: number): void {
  const problem = payloadProblem(payload);
  if (problem !== undefined) throw new InvalidJobError(index, 'payload', problem);
}

/**
 * Validates a job's start time. At most one of `delayMs` and `runAtMs` may be set.
 * @throws InvalidJobError
 */
export function checkStart(delayMs: number | undefined, runAtMs: number | undefined, index: number): void {
  if (delayMs !== undefined && runAtMs !== undefined) {
    throw new InvalidJobError(index, 'runAtMs', 'cannot be combined with delayMs');
  }
  if (delayMs !== undefined && !isWithin(delayMs, 0, LIMITS.delayMsMax)) {
    throw new InvalidJobError(
      index,
      'delayMs',
      `is ${describedValue(delayMs)}, but must be 0 to ${LIMITS.delayMsMax} milliseconds`,
    );
  }
  if (runAtMs !== undefined && !isWithin(runAtMs, 0, LIMITS.runAtMsMax)) {
    throw new InvalidJobError(
      index,
      'runAtMs',
      `is ${describedValue(runAtMs)}, but must be 0 to ${LIMITS.runAtMsMax} milliseconds`,
    );
  }
}

/**
 * Validates the deadline by which a job must start.
 * @throws InvalidJobError
 */
export function checkExpiry(expiresInMs: number, delayMs: number | undefined, index: number): void {
  checkedDuration(index, 'expiresInMs', expiresInMs);
  if (delayMs !== undefined && delayMs >= expiresInMs) {
    const problem = `is ${expiresInMs}, but must be greater than delayMs (${delayMs})`;
    throw new InvalidJobError(index, 'expiresInMs', problem);
  }
}

/**
 * Validates the timeout and headers. Returns a defensive copy, or `undefined` if the job has neither.
 * @throws InvalidJobError
 */
export function checkedExtras(job: Pick<NewJob, 'timeoutMs' | 'headers'>, index: number): JobExtras | undefined {
  if (job.timeoutMs === undefined && job.headers === undefined) return undefined;
  const timeoutMs = job.timeoutMs === undefined ? undefined : checkedTimeout(job.timeoutMs, index);
  const headers = job.headers === undefined ? undefined : checkedHeaders(job.headers, index);
  if (headers === undefined) return timeoutMs === undefined ? undefined : { timeoutMs };
  return timeoutMs === undefined ? { headers } : { timeoutMs, headers };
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
    const problem = `is ${describedValue(onConflict)}, but must be one of ${CONFLICTS.join(', ')}`;
    throw new InvalidJobError(index, 'dedupe.onConflict', problem);
  }
  const unused = onConflict === 'debounce' ? 'forMs' : 'delayMsMax';
  if (dedupe[unused] !== undefined) {
    throw new InvalidJobError(index, `dedupe.${unused}`, `cannot be combined with onConflict "${onConflict}"`);
  }
  const checked = { key, onConflict, forMs: forMs === undefined ? 0 : checkedDuration(index, 'dedupe.forMs', forMs) };
  if (delayMsMax === undefined) return checked;
  return { ...checked, delayMsMax: checkedDuration(index, 'dedupe.delayMsMax', delayMsMax) };
}

/** Validates `group` and `cost`. A store keeps a cost of 1 like an absent one. @throws InvalidJobError */
export function checkGroupAndCost(
  { group, cost }: { readonly group?: string | undefined; readonly cost?: number | undefined },
  index: number,
): void {
  if (group !== undefined) checkName(index, 'group', group, LIMITS.groupBytesMax);
  if (cost !== undefined) checkInteger(index, 'cost', cost, 1, LIMITS.limitAmountMax);
}

function checkedDuration(index: number, field: string, ms: number): number {
  if (isWithin(ms, 1, LIMITS.delayMsMax)) return Math.ceil(ms);
  const problem = `is ${describedValue(ms)}, but must be 1 to ${LIMITS.delayMsMax} milliseconds`;
  throw new InvalidJobError(index, field, problem);
}

function checkedTimeout(timeoutMs: number, index: number): number {
  if (isWithin(timeoutMs, 1, LIMITS.timeoutMsMax)) return Math.ceil(timeoutMs);
  const problem = `is ${describedValue(timeoutMs)}, but must be 1 to ${LIMITS.timeoutMsMax} milliseconds`;
  throw new InvalidJobError(index, 'timeoutMs', problem);
}

/** Requires the job, or one of its fields, to be an object. @throws InvalidJobError */
export function checkJobObject(value: unknown, index: number, field = 'job'): void {
  if (typeof value === 'object' && value !== null) return;
  throw new InvalidJobError(index, field, `is ${describedValue(value)}, but must be an object`);
}

function checkedHeaders(headers: JobHeaders, index: number): JobHeaders | undefined {
  if (typeof headers !== 'object' || headers === null || Array.isArray(headers)) {
    throw new InvalidJobError(
      index,
      'headers',
      `is ${describedValue(headers)}, but must be an object with string values`,
    );
  }
  const entries = Object.entries(headers);
  let bytes = 0;
  for (const [name, value] of entries) {
    checkName(index, 'headers: a name', name, LIMITS.headerNameBytesMax);
    const field = `headers.${name}`;
    if (typeof value !== 'string')
      throw new InvalidJobError(index, field, `is ${describedValue(value)}, but must be a string`);
    const problem = textProblem(value, LIMITS.headersBytesMax);
    if (problem !== undefined) throw new InvalidJobError(index, field, problem);
    bytes += Buffer.byteLength(name) + Buffer.byteLength(value);
  }
  if (bytes > LIMITS.headersBytesMax) {
    throw new InvalidJobError(index, 'headers', `total ${bytes} bytes, but the limit is ${LIMITS.headersBytesMax}`);
  }
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function isWithin(value: number, min: number, max: number): boolean {
  return typeof value === 'number' && value >= min && value <= max;
}

function checkedBackoff(index: number, backoff: BackoffOptions): Backoff {
  checkJobObject(backoff, index, 'backoff');
  checkKnown(index, 'backoff', backoff, BACKOFF_NAMES);
  const given: Partial<Backoff> = backoff;
  const { kind, jitter = DEFAULT_BACKOFF.jitter, name } = given;
  if (kind === undefined || !BACKOFF_KINDS.includes(kind)) {
    throw new InvalidJobError(
      index,
      'backoff.kind',
      `is ${describedValue(kind)}, but must be ${BACKOFF_KINDS.join(' or ')}`,
    );
  }
  if (!JITTERS.includes(jitter)) {
    throw new InvalidJobError(
      index,
      'backoff.jitter',
      `is ${describedValue(jitter)}, but must be ${JITTERS.join(' or ')}`,
    );
  }
  if (kind === 'fixed' && jitter === 'decorrelated') {
    throw new InvalidJobError(index, 'backoff.jitter', 'is "decorrelated", which cannot be used with a fixed backoff');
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
    throw new InvalidJobError(index, `${field}.${name}`, `is unknown (expected one of ${known.join(', ')})`);
  }
}

function checkName(index: number, field: string, name: string, bytesMax: number): void {
  if (typeof name !== 'string')
    throw new InvalidJobError(index, field, `is ${describedValue(name)}, but must be a string`);
  if (name === '') throw new InvalidJobError(index, field, 'is empty');
  const problem = textProblem(name, bytesMax);
  if (problem !== undefined) throw new InvalidJobError(index, field, problem);
}

function checkInteger(index: number, field: string, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max) {
    throw new InvalidJobError(
      index,
      field,
      `is ${describedValue(value)}, but must be an integer from ${min} to ${max}`,
    );
  }
}
