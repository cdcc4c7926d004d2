/**
 * Reads the jobs and errors of release 0.5.0 and earlier ones, which kept their facts in headers and in the last lines
 * of a stack. Whatever decodes stored data calls this, so that no other code sees those forms.
 */
import type { JobHeaders, NewJob } from '../../job.js';
import type { EndReason, ErrorDetails, ErrorOrigin, JobError } from '../../job-error.js';
import type { JobMeta } from '../../job-meta.js';
import { isErrorCode } from '../error-codes.js';
import { ERROR_STEPS_MAX } from '../error-steps.js';
import { UNRECORDED_LEVELS } from '../option-levels.js';
import { LISTED_OPTIONS, META_HEADERS, RESERVED_HEADERS } from './meta-headers.js';

const EXPIRY_ITEM = /expiresInMs=(\d+)/;
const TICK = /^(\d{1,16}) (.+)$/s;

/** The default that the edition of 0.5.0 stored with each job. */
const EDITION_ATTEMPTS = 20;

const CODES_LINE = /^error codes: (?:status (\d{3})(?:, |$))?(?:code (\S+))?$/;
const STEP_LINE = /^in the step ("(?:[^"\\\p{Cc}]|\\["\\bfnrt]|\\u[\da-f]{4}|[\x7f-\x9f])*")$/u;
const CHUNK_LINE = /^thrown for a whole chunk of (\d+) jobs$/;
const LIMIT_LINE = /^not retried, because (.+) \((?:retryForMs|maxAttemptsWhenLate|maxCrashes)\)$/;
const SINCE_LINE = /^failing since (\d{4}-[\d-]+T[\d:.]+Z)$/;
const CRASHES_REASON = /^(\d+) crashes in a row interrupted it$/;
const REASONS: ReadonlyMap<string, EndReason> = new Map([
  ['its time for retries would have been exceeded', 'retryForMs'],
  ['a retry would have started after its expiry', 'expiry'],
  ['its schedule would have lost a tick', 'nextTick'],
]);
const ORIGINS: ReadonlyMap<string, ErrorOrigin> = new Map([
  ['LeaseExpired', 'leaseExpired'],
  ['ProcessEnded', 'processEnded'],
  ['JobTimeoutError', 'timeout'],
]);

export interface HeadersAndMeta {
  readonly headers?: JobHeaders;
  readonly meta?: JobMeta;
}

/**
 * Returns the application's headers and the meta of a stored job. Reserved headers are read only if the job has neither
 * levels nor meta. Otherwise they were written for the previous release.
 */
export function readJobFacts(levels: number, stored: JobHeaders | undefined, storedMeta?: JobMeta): HeadersAndMeta {
  const isEarlier = stored !== undefined && storedMeta === undefined && levels === UNRECORDED_LEVELS;
  const headers = stored && withoutReserved(stored);
  const meta = isEarlier && headers !== stored ? metaOf(stored) : storedMeta;
  if (meta === undefined) return headers === undefined ? {} : { headers };
  return headers === undefined ? { meta } : { headers, meta };
}

/** Like `readJobFacts`, for the job of a schedule that has no levels. */
export function readEarlierScheduledJob(
  job: Pick<NewJob, 'headers' | 'maxAttempts' | 'expiresInMs'>,
): HeadersAndMeta & { readonly levels: number } {
  const facts = { ...readJobFacts(UNRECORDED_LEVELS, job.headers), levels: UNRECORDED_LEVELS };
  const { expiresInMs, maxAttempts } = job;
  if (expiresInMs === undefined || facts.meta?.expiresInMs !== undefined) return facts;
  // An application that recorded no expiry had no limits on retries, and stored a `maxAttempts` only if it chose one.
  const own = maxAttempts === EDITION_ATTEMPTS && { levels: { ...facts.meta?.levels, maxAttempts: 'call' as const } };
  return { ...facts, meta: { ...facts.meta, ...own, expiresInMs } };
}

function withoutReserved(headers: JobHeaders): JobHeaders | undefined {
  if (!Object.keys(headers).some((name) => RESERVED_HEADERS.has(name))) return headers;
  const own = Object.entries(headers).filter(([name]) => !RESERVED_HEADERS.has(name));
  return own.length === 0 ? undefined : Object.fromEntries(own);
}

function metaOf(headers: JobHeaders): JobMeta | undefined {
  const options = headers[META_HEADERS.options] ?? '';
  const retryFor = headers[META_HEADERS.retryForMs];
  const [, tick, key] = TICK.exec(headers[META_HEADERS.schedule] ?? '') ?? [];
  // The header did not tell a call from a queue.
  const levels = LISTED_OPTIONS.filter((option) => options.includes(option)).map((option) => [option, 'call']);
  const meta = defined<JobMeta>({
    retryForMs: retryFor === undefined ? undefined : Number(retryFor) || null,
    levels: levels.length === 0 ? undefined : Object.fromEntries(levels),
    expiresInMs: Number(EXPIRY_ITEM.exec(options)?.[1]) || undefined,
    codec: options.includes('richCodec') ? 'rich' : undefined,
    schedule: key === undefined ? undefined : { key, tickAtMs: Number(tick) },
    scheduleId: headers[META_HEADERS.scheduleId],
    sqsTypes: headers[META_HEADERS.sqsTypes],
    sqsTraceHeader: headers[META_HEADERS.sqsTraceHeader],
    sqsDeduplicationId: headers[META_HEADERS.sqsDeduplicationId],
    beanstalkTtrSeconds: Number(headers[META_HEADERS.beanstalkTtrSeconds]) || undefined,
  });
  return Object.keys(meta).length === 0 ? undefined : meta;
}

/**
 * Returns an error with its details as fields. Call it for an error that a store kept without details, and for any
 * error in an entry, where one with an `origin` is returned unchanged.
 */
export function readEarlierError(error: JobError): JobError {
  if (error.origin !== undefined) return error;
  const lines = error.stack?.split('\n') ?? [];
  // The last cause may have closing lines of its own. The line about retries precedes those too.
  const closing = lines.splice(Math.max(1, lines.findLastIndex((line) => !isClosingLine(line)) + 1));
  const valuesOf = (pattern: RegExp): string[] => closing.flatMap((line) => pattern.exec(line)?.[1] ?? []);
  const [, status, code] = CODES_LINE.exec(closing.at(-1) ?? '') ?? [];
  const steps = [...new Set(valuesOf(STEP_LINE))].slice(0, ERROR_STEPS_MAX).map((step): string => JSON.parse(step));
  const [chunkSize] = valuesOf(CHUNK_LINE);
  const note = lines.length > 1 ? lines.at(-1)! : '';
  const reason = LIMIT_LINE.exec(note)?.[1];
  const since = SINCE_LINE.exec(note)?.[1] ?? '';
  if (reason !== undefined || since !== '') lines.pop();
  const { stack: _, ...rest } = error;
  return {
    ...rest,
    ...defined<Omit<JobError, 'class' | 'message'>>({
      stack: lines.join('\n') || undefined,
      origin: ORIGINS.get(error.class),
      code: code !== undefined && isErrorCode(code) ? code : undefined,
      status: Number(status) || undefined,
      steps: steps.length === 0 ? undefined : steps,
      chunkSize: Number(chunkSize) || undefined,
      failingSinceMs: Date.parse(since) || undefined,
    }),
    ...(reason !== undefined && readEarlierLimit(reason)),
  };
}

function isClosingLine(line: string): boolean {
  return CODES_LINE.test(line) || STEP_LINE.test(line) || CHUNK_LINE.test(line);
}

/** Reads the `reason` of a stored `RetryLimit`. */
export function readEarlierLimit(reason: string): Pick<ErrorDetails, 'endedBy' | 'crashes'> {
  const crashes = CRASHES_REASON.exec(reason)?.[1];
  return crashes === undefined
    ? defined({ endedBy: REASONS.get(reason) })
    : { endedBy: 'maxCrashes', crashes: Number(crashes) };
}

function defined<Fields extends object>(fields: { [Name in keyof Fields]?: Fields[Name] | undefined }): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Fields;
}
