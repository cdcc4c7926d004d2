import { inspect } from 'node:util';
import { jobName, parseJson, retryOptions, type SourceOptions } from './convert-job.js';

type Fields = Readonly<Record<string, string | undefined>>;

const ONE_LINE = { depth: null, breakLength: Infinity, compact: true, maxArrayLength: null, maxStringLength: null };

/**
 * The `@Scheduled` that replaces a BullMQ job scheduler or repeatable job.
 * @param pending The fields of its next job. Only that job has the data and options of a repeatable job.
 */
export function scheduledDecorator(key: string, hash: Fields, pending: Fields = {}): string {
  // Only a job scheduler counts its iterations in its hash.
  const isRepeatable = hash.ic === undefined;
  const own = Object.keys(hash).length > 0 ? hash : fieldsInKey(key);
  const fields = isRepeatable ? { ...fieldsInJob(pending), ...own } : own;
  const options = parseJson<SourceOptions>(fields.opts ?? '{}') ?? {};
  const { maxAttempts, backoff } = retryOptions(options.attempts ?? 1, options);
  const everyMs = Number(fields.every);
  const settings = {
    key,
    name: jobName(fields.name),
    ...(fields.pattern
      ? { cron: fields.pattern, zone: fields.tz || Intl.DateTimeFormat().resolvedOptions().timeZone }
      : { everyMs, offsetMs: Number(fields.offset) % everyMs || undefined }),
    startAtMs: Number(fields.startDate) || undefined,
    endAtMs: Number(fields.endDate) || undefined,
    // `ic` counts the pending job, which is not imported.
    runsMax: fields.limit && Math.max(1, Number(fields.limit) - Number(fields.ic ?? 1) + 1),
    payload: parseJson(fields.data ?? '{}'),
    priority: options.priority,
    maxAttempts,
    backoff: maxAttempts === 1 ? undefined : backoff,
  };
  const stated = Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
  const notes = [
    fields.pattern && !fields.tz && "Check the zone: BullMQ used the worker's.",
    isRepeatable && fields.data === undefined && 'Check the payload and options: its pending job could not be read.',
  ].filter(Boolean);
  return `@Scheduled(${inspect(stated, ONE_LINE)})${notes.length === 0 ? '' : ` // ${notes.join(' ')}`}`;
}

/** What a job scheduler would have in its hash. */
function fieldsInJob({ data, opts }: Fields): Fields {
  const { startDate, offset, limit, count } = parseJson<SourceOptions>(opts ?? '{}')?.repeat ?? {};
  const numbers = { startDate: startDate && new Date(startDate).getTime(), offset, limit, ic: count };
  return {
    data,
    opts,
    ...Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, value?.toString()])),
  };
}

/** Older repeatable jobs have no hash, and the key `name:jobId:endDate:tz:timing`. */
function fieldsInKey(key: string): Fields {
  const [name, , endDate, tz, timing = tz ?? ''] = key.split(':');
  return { name, endDate, tz, [/^\d+$/.test(timing) ? 'every' : 'pattern']: timing };
}
