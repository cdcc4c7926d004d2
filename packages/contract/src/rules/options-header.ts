import type { JobHeaders } from '../job.js';

/**
 * The header that lists the options that a job's call or queue has set. A worker cannot tell them by their values from
 * the defaults of an application, which its own settings override.
 *
 * For example, suppose that `forRoot` has `defaults: { timeoutMs: 20_000 }` and a processor has `timeoutMs: 5000`. A
 * job without a timeout of its own must get 5 seconds, and one that was enqueued with `timeoutMs: 20_000` must get 20.
 * Both are stored with the same `timeoutMs`, so the second one gets this header. It does the same for `maxAttempts` and
 * `backoff` if the `steps` option of `forRoot` sets them. `NewJob.timeoutMs` lists the cases in which the header is
 * missing.
 */
export const OPTIONS_HEADER = 'holdfast-options';

export const RECORDED_OPTIONS = ['maxAttempts', 'backoff', 'timeoutMs', 'richCodec'] as const;
export const OPTIONS_HEADER_LENGTH_MAX = RECORDED_OPTIONS.join().length;

type WithHeaders = { readonly headers?: JobHeaders | undefined };

/** Returns false for every option of a job that was stored without the header. */
export function isExplicit({ headers }: WithHeaders, option: (typeof RECORDED_OPTIONS)[number]): boolean {
  return headers?.[OPTIONS_HEADER]?.includes(option) ?? false;
}

/** Returns the headers that the application sees. */
export function visibleHeaders({ headers }: WithHeaders): JobHeaders | undefined {
  if (headers?.[OPTIONS_HEADER] === undefined) return headers;
  if (Object.keys(headers).length === 1) return undefined;
  const { [OPTIONS_HEADER]: _, ...visible } = headers;
  return visible;
}

export function withVisibleHeaders<Job extends WithHeaders>(job: Job): Job {
  const headers = visibleHeaders(job);
  if (headers === job.headers) return job;
  const { headers: _, ...rest } = job;
  return (headers === undefined ? rest : { ...rest, headers }) as Job;
}
