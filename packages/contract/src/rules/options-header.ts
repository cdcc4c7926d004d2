/** The headers in which a job carries facts for its worker, so that stores need no fields for them. */
import type { JobHeaders } from '../job.js';
import { mustBe } from '../messages.js';
import type { RetryForOption } from '../retry-limits.js';
import { STORE_LIMITS } from './bounds.js';

/**
 * The header that lists the options that a job's call or queue has set. A worker cannot tell them by their values from
 * the defaults of an application, which its own settings override.
 * See packages/core/src/queue-settings/rules/README.md.
 *
 * Stores forget a job's expiry at its first start, so the list can also have the item `expiresInMs=<number>`.
 */
export const OPTIONS_HEADER = 'holdfast-options';

/** Has a job's `retryForMs`. */
export const RETRY_FOR_HEADER = 'holdfast-retry-for';

/** A shorter time would leave none for a retry. */
export const RETRY_FOR_MS_MIN = 2000;

export const RECORDED_OPTIONS = ['maxAttempts', 'backoff', 'timeoutMs', 'richCodec'] as const;
export const OPTIONS_HEADER_LENGTH_MAX = [...RECORDED_OPTIONS, expiryItem(Number.MAX_SAFE_INTEGER)].join().length;

const EXPIRY_ITEM = /expiresInMs=(\d+)/;

type WithHeaders = { readonly headers?: JobHeaders | undefined };

/** Returns false for every option of a job that was stored without the header. */
export function isExplicit({ headers }: WithHeaders, option: (typeof RECORDED_OPTIONS)[number]): boolean {
  return headers?.[OPTIONS_HEADER]?.includes(option) ?? false;
}

export function expiryItem(expiresInMs: number): string {
  return `expiresInMs=${expiresInMs}`;
}

/** Returns the `expiresInMs` that the job was enqueued with, if it may limit the job's retries. */
export function recordedExpiresInMs({ headers }: WithHeaders): number | undefined {
  const options = headers?.[OPTIONS_HEADER];
  return options === undefined ? undefined : Number(EXPIRY_ITEM.exec(options)?.[1]) || undefined;
}

/** Returns `null` for a job that has turned the limit off, and `undefined` for one that does not have the option. */
export function retryForMsOf({ headers }: WithHeaders): number | null | undefined {
  const value = headers?.[RETRY_FOR_HEADER];
  return value === undefined ? undefined : Number(value) || null;
}

/** Returns what is wrong with a value of `retryForMs`, or `undefined` if it is valid. */
export function retryForProblem(ms: unknown): string | undefined {
  const isValid = ms === null || (typeof ms === 'number' && ms >= RETRY_FOR_MS_MIN && ms <= STORE_LIMITS.delayMsMax);
  if (isValid) return undefined;
  return mustBe(`null or a number of milliseconds from ${RETRY_FOR_MS_MIN} to ${STORE_LIMITS.delayMsMax}`, ms);
}

/** Returns the headers that the application sees. */
export function visibleHeaders({ headers }: WithHeaders): JobHeaders | undefined {
  return withoutHeader(withoutHeader(headers, OPTIONS_HEADER), RETRY_FOR_HEADER);
}

/** Returns a job as the application sees it: with its own headers, and with `retryForMs` as an option. */
export function withVisibleHeaders<Job extends WithHeaders>(job: Job): Job & RetryForOption {
  return withRetryForOption(withoutOptionsHeader(job));
}

/** Turns the header of `retryForMs` back into the option. Returns the same object if it does not have the header. */
export function withRetryForOption<Job extends WithHeaders>(job: Job): Job & RetryForOption {
  const retryForMs = retryForMsOf(job);
  if (retryForMs === undefined) return job;
  return { ...withHeaders(job, withoutHeader(job.headers, RETRY_FOR_HEADER)), retryForMs };
}

/** Returns the same object if it does not have the header. */
export function withoutOptionsHeader<Job extends WithHeaders>(job: Job): Job {
  return job.headers === undefined ? job : withHeaders(job, withoutHeader(job.headers, OPTIONS_HEADER));
}

function withoutHeader(headers: JobHeaders | undefined, name: string): JobHeaders | undefined {
  if (headers?.[name] === undefined) return headers;
  if (Object.keys(headers).length === 1) return undefined;
  const { [name]: _, ...others } = headers;
  return others;
}

function withHeaders<Job extends WithHeaders>(job: Job, headers: JobHeaders | undefined): Job {
  if (headers === job.headers) return job;
  const { headers: _, ...rest } = job;
  return (headers === undefined ? rest : { ...rest, headers }) as Job;
}
