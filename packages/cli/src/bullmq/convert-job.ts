import { createHash } from 'node:crypto';
import { type BackoffOptions, InvalidJobError, type JobError, type JobHeaders, type NewJob } from '@holdfast/contract';
import { checkNewJobs, isInternalQueue, STORE_LIMITS, textProblem } from '@holdfast/contract/internal';
import { counted } from '../terminal/format.js';
import type { SourceJob } from './source-queue.js';

/** A number is a count of jobs to keep. */
type Removal = boolean | number | { readonly count?: number; readonly age?: number } | null;

/** The options of a BullMQ job that matter here. None of them is stored abbreviated. */
export interface SourceOptions {
  readonly jobId?: string | number;
  readonly removeOnComplete?: Removal;
  readonly removeOnFail?: Removal;
  readonly attempts?: number;
  readonly priority?: number;
  /** On the pending job of a scheduler or repeatable job. `count` includes that job. */
  readonly repeat?: {
    readonly key?: string;
    readonly startDate?: string | number;
    readonly offset?: number;
    readonly limit?: number;
    readonly count?: number;
  };
  readonly backoff?: number | { readonly type: string; readonly delay?: number; readonly jitter?: number };
}

export interface ConvertedJob {
  readonly source: SourceJob;
  readonly digest: string;
  readonly job: NewJob;
}

const DELAY_SCORE_PER_MS = 4096;

export function headersOf({ id, fields }: SourceJob): JobHeaders {
  return { 'bullmq-id': id, 'bullmq-timestamp': fields.timestamp ?? '' };
}

/** Identifies a job within its queue. The id alone does not: BullMQ reuses it after a removal or `obliterate`. */
export function digestOf(headers: JobHeaders = {}): string {
  const identity = `${headers['bullmq-timestamp']}:${headers['bullmq-id']}`;
  return createHash('sha256').update(identity).digest().toString('base64', 0, 12);
}

export function isFromScheduler({ id, fields }: SourceJob): boolean {
  return fields.rjk !== undefined || id.startsWith('repeat:');
}

/** The key of the scheduler or repeatable job that has added this job. Old versions have it only in the options. */
export function schedulerKeyOf({ fields }: SourceJob): string | undefined {
  return fields.rjk ?? parseJson<SourceOptions>(fields.opts ?? '{}')?.repeat?.key;
}

/** @returns a job that every store accepts, or the reason why it cannot be imported */
export function convertJob(queue: string, source: SourceJob): NewJob | string {
  const { state, fields, dataBytes } = source;
  if (isInternalQueue(queue)) return 'the name of its queue is reserved';
  if (state === 'waiting-children' || source.hasChildren || fields.parentKey) return 'it belongs to a flow';
  if (fields.defa && state !== 'failed') return `BullMQ was about to fail it: ${fields.defa}`;
  if (dataBytes > STORE_LIMITS.payloadBytesMax) return `its data has ${counted(dataBytes, 'byte')}, more than 1 MiB`;
  const data = fields.data || '{}';
  const options = parseJson<SourceOptions>(fields.opts || '{}');
  if (!options || parseJson(data) === undefined) return 'its data or options are not JSON';
  const attemptsLeft = (options.attempts ?? 1) - Number(fields.atm ?? fields.attemptsMade ?? 0);
  // BullMQ empties its lists before it takes a prioritized job, whatever priority their jobs once had.
  const hasPriority = state === 'prioritized' || state === 'delayed' || state === 'failed';
  const dedupe = dedupeOf(source, options);
  const job: NewJob = {
    queue,
    name: jobName(fields.name),
    payload: withoutTypedStrings(data),
    priority: hasPriority ? Number(fields.priority ?? options.priority ?? 0) : 0,
    ...retryOptions(attemptsLeft, options),
    headers: headersOf(source),
    ...(state === 'delayed' && { runAtMs: Math.floor(source.score / DELAY_SCORE_PER_MS) }),
    ...(dedupe && { dedupe }),
  };
  try {
    checkNewJobs([job]);
    return job;
  } catch (error) {
    if (!(error instanceof InvalidJobError)) throw error;
    return `${error.field} ${error.problem}`;
  }
}

function dedupeOf(source: SourceJob, { jobId, removeOnComplete, removeOnFail }: SourceOptions): NewJob['dedupe'] {
  const { id, deduplicationId: key } = source;
  if (jobId && !isFromScheduler(source)) {
    // BullMQ frees a custom id when it removes the job. If either ending removes it at once, a key that outlived the
    // job would drop later jobs that BullMQ accepts.
    return [removeOnComplete, removeOnFail].some(keepsNothing) ? { key: id } : { key: id, until: 'deleted' };
  }
  // No later job could be enqueued with an invalid key, so the job needs none.
  return key && !textProblem(key, STORE_LIMITS.dedupeKeyBytesMax) ? { key } : undefined;
}

function keepsNothing(removal: Removal | undefined): boolean {
  return typeof removal === 'object' ? removal?.count === 0 || removal?.age === 0 : removal === true || removal === 0;
}

export function jobName(name: string | undefined): string {
  return !name || name === '__default__' ? 'default' : name;
}

export function retryOptions(attempts: number, { backoff }: SourceOptions): Pick<NewJob, 'maxAttempts' | 'backoff'> {
  const maxAttempts = attempts > STORE_LIMITS.maxAttemptsMax ? null : Math.max(1, Math.ceil(attempts));
  return { maxAttempts, backoff: convertBackoff(backoff || 0) };
}

function convertBackoff(backoff: NonNullable<SourceOptions['backoff']>): BackoffOptions {
  if (typeof backoff === 'number') return convertBackoff({ type: 'fixed', delay: backoff });
  const { type, delay = 0, jitter = 0 } = backoff;
  if (type !== 'fixed' && type !== 'exponential') return { kind: 'named', name: type };
  // BullMQ has no upper limit.
  const limit = type === 'exponential' && { maxMs: STORE_LIMITS.backoffMsMax };
  // Its jitter is the fraction that it may take off the delay. A full one would retry earlier than a partial one can.
  const partial = jitter > 0 ? 'additive' : 'none';
  return { kind: type, baseMs: Math.round(delay), ...limit, jitter: jitter >= 1 ? 'full' : partial };
}

export function errorOf({ fields }: SourceJob): JobError {
  const stacks = parseJson(fields.stacktrace ?? '[]');
  const stack: unknown = Array.isArray(stacks) ? stacks.at(-1) : undefined;
  const message = fields.failedReason ?? '';
  if (typeof stack !== 'string') return { class: 'Error', message, origin: 'handler' };
  return { class: /^\w{1,100}(?=[:\n]| \[)/.exec(stack)?.[0] ?? 'Error', message, stack, origin: 'handler' };
}

/**
 * The default codec takes a needless escape as the mark of a type, and producers in other languages may write one.
 * Encoding the value again instead would round large integers.
 */
function withoutTypedStrings(json: string): string {
  return json.replace(/\\\\|\\u00(?!22|5c)([2-7][\da-f])/g, (sequence, code?: string) =>
    code === undefined ? sequence : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

export function parseJson<Value>(text: string): Value | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
