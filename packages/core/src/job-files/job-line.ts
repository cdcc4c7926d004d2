import type {
  BackoffOptions,
  Dedupe,
  JobDetail,
  JobHeaders,
  JobMeta,
  JobRow,
  JobState,
  MetaOptions,
  OptionLevels,
  Payload,
} from '@holdfast/contract';
import { levelsOf, META_OPTIONS, metaOptionsOf } from '@holdfast/contract/internal';

/** Precedes the id of a custom codec in a line's `codec`. */
export const CUSTOM_PREFIX = 'custom:';

export type HeldKey = Pick<Dedupe, 'key' | 'until'>;

/** One line of a JSON Lines export. Times are ISO 8601 in UTC. Exactly one of the payload fields is present. */
export interface JobLineFields extends MetaOptions {
  readonly id: string;
  /** The payload or headers differ from the stored ones. An import rejects such a line. */
  readonly redacted?: true;
  /** The job depends on others in a flow or batch. An import skips such a line, because the copy would not wait. */
  readonly hasDependencies?: boolean;
  /** The job has recorded steps or unread messages. An import skips such a line. */
  readonly hasSteps?: boolean;
  readonly queue: string;
  readonly name: string;
  readonly state: JobState;
  readonly priority: number;
  readonly attempts: number;
  readonly maxAttempts: number | null;
  /** Absent if neither the job nor its queue sets one. */
  readonly backoff?: BackoffOptions;
  readonly enqueuedAt: string;
  readonly runAt: string;
  readonly updatedAt: string;
  readonly expiresAt?: string;
  readonly timeoutMs?: number;
  readonly headers?: JobHeaders;
  readonly group?: string;
  readonly cost?: number;
  /** For a job with a group: whether it has a place in that group's order. */
  readonly ordered?: boolean;
  /** The dedupe key that the job holds. */
  readonly dedupe?: HeldKey;
  /** Where each option was set. A level is absent if an earlier release stored the job without it. */
  readonly levels: OptionLevels;
  /** What the job's meta has besides its options and their levels. */
  readonly meta?: Omit<JobMeta, keyof MetaOptions | 'levels'>;
  readonly lastError?: JobRow['lastError'];
  /** The codec of the job's queue: `json`, `rich`, `raw`, `custom`, or `custom:` and its id. */
  readonly codec?: string;
  /** The payload is the output of a custom codec. Set only if it is JSON, which could be taken for a plain payload. */
  readonly encoded?: boolean;
  /** The payload as a JSON value. Set only if `JSON.stringify` of it equals the stored text. */
  readonly payload?: unknown;
  /** Any other text, such as JSON with the escapes that mark a Date or a BigInt. */
  readonly payloadText?: string;
  readonly payloadBase64?: string;
}

/** Describes a job so that its payload survives any JSON tool byte for byte. */
export function exportedJob(job: JobDetail, isRedacted = false, isDependant = false): JobLineFields {
  const { id, queue, name, state, priority, attempts, expiresAtMs, timeoutMs, headers, lastError } = job;
  // A worker's limit does not belong with the job's levels.
  const { enqueued: maxAttempts = job.maxAttempts } = job.runMeta?.attemptLimit ?? {};
  const { levels, ...meta } = job.meta ?? {};
  const facts = Object.entries(meta).filter(([key]) => !Object.hasOwn(META_OPTIONS, key));
  return {
    id,
    ...(isRedacted && { redacted: true }),
    // A follower has `false`, which distinguishes it from a suspended dependant in a file without this field.
    ...((isDependant || job.suspended) && { hasDependencies: job.noticeTag !== undefined }),
    ...{ queue, name, state, priority, attempts, maxAttempts },
    ...metaOptionsOf(meta),
    ...(job.backoff && { backoff: job.backoff }),
    enqueuedAt: isoTime(job.enqueuedAtMs),
    runAt: isoTime(job.runAtMs),
    updatedAt: isoTime(job.updatedAtMs),
    ...(expiresAtMs !== undefined && { expiresAt: isoTime(expiresAtMs) }),
    ...(timeoutMs !== undefined && { timeoutMs }),
    ...(headers && { headers }),
    ...(job.group !== undefined && { group: job.group }),
    ...(job.cost !== undefined && { cost: job.cost }),
    levels: { ...levelsOf(job), ...levels },
    ...(facts.length > 0 && { meta: Object.fromEntries(facts) }),
    ...(lastError && { lastError }),
    ...payloadField(job.payload),
  };
}

export function isoTime(epochMs: number): string {
  return new Date(epochMs).toISOString();
}

function payloadField(stored: Payload): Pick<JobLineFields, 'payload' | 'payloadText' | 'payloadBase64'> {
  if (typeof stored !== 'string') return { payloadBase64: Buffer.from(stored).toString('base64') };
  try {
    const payload: unknown = JSON.parse(stored);
    if (JSON.stringify(payload) === stored) return { payload };
  } catch {
    // Not JSON, or nested too deeply to write again.
  }
  return { payloadText: stored };
}
