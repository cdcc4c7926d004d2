import { createHash, hash } from 'node:crypto';
import { InvalidArgumentError } from '../../errors.js';
import type { Backoff, NewJob } from '../../job.js';
import type { AckOptions, EnqueueOptions, PassedJob } from '../../job-store.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { sourceHeaders } from '../earlier-releases/meta-headers.js';
import { metaOptionsOf } from '../job-meta.js';
import { DEFAULT_COST } from '../limiting/limits-in-force.js';
import { checkText } from './calls.js';
import { checkedDedupe, checkedShape } from './jobs.js';

const FINGERPRINT_HEX = 32;
const NO_TERMS = '}';
const RECENT_NAMES_MAX = 1000;

/** What an omitted option is hashed as. Fingerprints are persisted, so these values must not follow the defaults. */
const OMITTED = {
  priority: 0,
  maxAttempts: 5,
  backoff: { kind: 'exponential', baseMs: 1000, maxMs: 3_600_000, jitter: 'full' },
} as const;

type BackoffFields = { readonly [Field in keyof Backoff]?: unknown };

interface GivenShape {
  readonly queue: string;
  readonly priority: number;
  readonly maxAttempts: number | null;
  readonly backoff: BackoffFields;
}

interface ShapeTerms {
  readonly shape: GivenShape;
  readonly text: string;
  readonly bytes: number;
}

/** The latest terms of each job name. Serializing them costs more than the hash. */
const recentTerms = new Map<string, ShapeTerms>();

/** Trace headers differ each time a call is retried, so they are not part of its fingerprint. */
const TRACE_HEADER =
  /^(traceparent|tracestate|baggage|b3|x-b3-.+|uber-trace-id|uberctx-.+|x-amzn-trace-id|sentry-trace)$/i;

/**
 * Rejects the `transaction` option. For stores that do not share a database with the application.
 * @throws InvalidArgumentError
 */
export function rejectTransaction(call: 'enqueue' | 'ack' | 'commit', options: AckOptions<unknown> | undefined): void {
  if (options?.transaction === undefined) return;
  throw new InvalidArgumentError(
    `${call}.transaction`,
    `${call}.transaction is set, but this store does not support transactions. ` +
      'Use postgresStore or mysqlStore on the same database, or write the job to an outbox table.',
  );
}

/** @throws InvalidArgumentError */
export function checkedRequestId(options: EnqueueOptions<unknown> | undefined): string | undefined {
  if (options === undefined) return undefined;
  if (typeof options !== 'object' || options === null) {
    throw new InvalidArgumentError('enqueue.options', options, 'an object such as { requestId }');
  }
  const { requestId } = options;
  if (requestId !== undefined) checkText('enqueue.requestId', requestId, LIMITS.requestIdBytesMax);
  return requestId;
}

/**
 * Hashes the validated jobs of an enqueue call to 16 bytes, in hexadecimal. Trace headers and levels are ignored.
 *
 * Fingerprints are persisted, so a new job option must not change the hash of jobs that do not use it.
 * @param asPassed See `StoreEnqueueOptions`.
 */
export function requestFingerprint(jobs: readonly NewJob[], asPassed: readonly PassedJob[] = jobs): string {
  const [first] = asPassed;
  // Fast path for one job with a string payload: creating and collecting a Hash object costs more than the hashing.
  if (jobs.length === 1 && typeof first?.payload === 'string') {
    return hash('sha256', headOf(jobs[0]!, first, 0) + first.payload).slice(0, FINGERPRINT_HEX);
  }
  const all = createHash('sha256');
  for (const [index, job] of jobs.entries()) {
    const passed = asPassed[index] ?? job;
    all.update(headOf(job, passed, index)).update(passed.payload);
  }
  return all.digest('hex').slice(0, FINGERPRINT_HEX);
}

/** The prefix that is hashed before a job's payload. */
function headOf(job: NewJob, passed: PassedJob, index: number): string {
  const { payload } = passed;
  const shape = shapeTermsOf(job, passed, index);
  const own = ownTermsOf(job, passed, index);
  const kind = typeof payload === 'string' ? 'text' : 'bytes';
  const termsBytes = shape.bytes + (own === NO_TERMS ? own.length : Buffer.byteLength(own));
  return `${termsBytes} ${Buffer.byteLength(payload)} ${kind} ${shape.text}${own}`;
}

/** The terms are one JSON object, whose key order is part of the hash. This is its start, which many jobs share. */
function shapeTermsOf({ queue, name }: NewJob, passed: PassedJob, index: number): ShapeTerms {
  const { maxAttempts = OMITTED.maxAttempts } = passed;
  const priority = passed.priority ?? OMITTED.priority;
  const shape = { queue, name, priority, maxAttempts, backoff: passed.backoff ?? OMITTED.backoff };
  const recent = recentTerms.get(name);
  if (recent !== undefined && isSameShape(recent.shape, shape)) return recent;
  const { kind, baseMs, maxMs, jitter, name: backoffName } = checkedShape(shape, index).backoff;
  // A fixed backoff's default jitter used to be 'full'.
  const hashedJitter = jitter === 'additive' ? 'full' : jitter;
  const backoff = [kind, baseMs, maxMs, hashedJitter, ...(backoffName === undefined ? [] : [backoffName])];
  const text = JSON.stringify({ ...shape, backoff }).slice(0, -1);
  const terms = { shape: { ...shape, backoff: backoffFields(shape.backoff) }, text, bytes: Buffer.byteLength(text) };
  if (recentTerms.size === RECENT_NAMES_MAX) recentTerms.clear();
  recentTerms.set(name, terms);
  return terms;
}

/** A copy, because the caller may change its object. */
function backoffFields({ kind, baseMs, maxMs, jitter, name }: BackoffFields): BackoffFields {
  return { kind, baseMs, maxMs, jitter, name };
}

function isSameShape(one: GivenShape, other: GivenShape): boolean {
  return (
    one.queue === other.queue &&
    one.priority === other.priority &&
    one.maxAttempts === other.maxAttempts &&
    one.backoff.kind === other.backoff.kind &&
    one.backoff.baseMs === other.backoff.baseMs &&
    one.backoff.maxMs === other.backoff.maxMs &&
    one.backoff.jitter === other.backoff.jitter &&
    one.backoff.name === other.backoff.name
  );
}

/** The rest of the terms, up to the closing brace. `JSON.stringify` omits undefined values. */
function ownTermsOf(job: NewJob, passed: PassedJob, index: number): string {
  const { timeoutMs } = passed;
  const options = metaOptionsOf(passed.meta);
  const { delayMs, runAtMs, expiresInMs, group, cost } = job;
  const headers = job.meta === undefined ? job.headers : { ...job.headers, ...sourceHeaders(job.meta) };
  const anyTerm = delayMs ?? runAtMs ?? expiresInMs ?? timeoutMs ?? options ?? headers ?? job.dedupe ?? group ?? cost;
  if (anyTerm === undefined) return NO_TERMS;
  const dedupe = job.dedupe === undefined ? undefined : checkedDedupe(job.dedupe, index);
  const asked = Object.entries(headers ?? {}).filter(([header]) => !TRACE_HEADER.test(header));
  const pairs = asked.sort(([one], [other]) => (one < other ? -1 : 1));
  const terms = JSON.stringify({
    delayMs,
    runAtMs,
    expiresInMs,
    timeoutMs,
    headers: pairs.length === 0 ? undefined : pairs,
    dedupe: dedupe === undefined ? undefined : [dedupe.key, dedupe.onConflict, dedupe.forMs],
    delayMsMax: dedupe?.delayMsMax,
    until: dedupe?.until,
    group,
    cost: cost === DEFAULT_COST ? undefined : cost,
    ...Object.fromEntries(Object.entries(options ?? {}).filter(([, value]) => value !== null)),
  });
  return terms === '{}' ? NO_TERMS : `,${terms.slice(1)}`;
}
