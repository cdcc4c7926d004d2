/**
 * Release 0.5.0 and earlier ones kept the facts of `JobMeta` in headers. Request fingerprints and the hashes of
 * imported jobs include those headers, so these names and values must never change.
 */
import type { JobHeaders } from '../../job.js';
import type { JobMeta, PresetOption } from '../../job-meta.js';
import { isOwnLevel } from '../option-levels.js';

export const META_HEADERS = {
  options: 'holdfast-options',
  retryForMs: 'holdfast-retry-for',
  schedule: 'holdfast-schedule',
  scheduleId: 'holdfast-schedule-id',
  sqsTypes: 'holdfast-sqs-types',
  sqsTraceHeader: 'holdfast-sqs-trace',
  sqsDeduplicationId: 'holdfast-sqs-deduplication-id',
  beanstalkTtrSeconds: 'holdfast-beanstalk-ttr',
} as const;

/** An application cannot use these names, because they would be read as facts. */
export const RESERVED_HEADERS: ReadonlySet<string> = new Set(Object.values(META_HEADERS));

/** The options that the options header lists if they are the job's own. */
export const LISTED_OPTIONS = ['maxAttempts', 'backoff', 'timeoutMs'] as const satisfies readonly PresetOption[];

/** The headers that say which schedule or gateway created a job. */
export function sourceHeaders(meta: JobMeta): JobHeaders {
  const { schedule } = meta;
  return definedHeaders({
    [META_HEADERS.schedule]: schedule && `${schedule.tickAtMs} ${schedule.key}`,
    [META_HEADERS.scheduleId]: meta.scheduleId,
    [META_HEADERS.sqsTypes]: meta.sqsTypes,
    [META_HEADERS.sqsTraceHeader]: meta.sqsTraceHeader,
    [META_HEADERS.sqsDeduplicationId]: meta.sqsDeduplicationId,
    [META_HEADERS.beanstalkTtrSeconds]: meta.beanstalkTtrSeconds,
  });
}

/** All headers that stand for the meta. @param ownOptions Listed in addition to those in `meta.levels`. */
export function metaHeaders(meta: JobMeta, ownOptions: readonly PresetOption[] = []): JobHeaders {
  const items = [
    ...LISTED_OPTIONS.filter((option) => ownOptions.includes(option) || isOwnLevel(meta.levels?.[option])),
    ...(meta.codec === 'rich' ? ['richCodec'] : []),
    ...(meta.expiresInMs === undefined ? [] : [`expiresInMs=${meta.expiresInMs}`]),
  ];
  return {
    ...definedHeaders({
      [META_HEADERS.options]: items.join() || undefined,
      [META_HEADERS.retryForMs]: meta.retryForMs,
    }),
    ...sourceHeaders(meta),
  };
}

function definedHeaders(values: Record<string, string | number | null | undefined>): JobHeaders {
  const defined = Object.entries(values).filter(([, value]) => value !== undefined);
  return Object.fromEntries(defined.map(([name, value]) => [name, String(value)]));
}
