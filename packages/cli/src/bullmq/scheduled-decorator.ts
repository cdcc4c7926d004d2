import { inspect } from 'node:util';
import { jobName, parseJson, retryOptions, type SourceOptions } from './convert-job.js';

type Fields = Readonly<Record<string, string | undefined>>;

const ONE_LINE = { depth: null, breakLength: Infinity, compact: true, maxArrayLength: null, maxStringLength: null };

/** The `@Scheduled` that replaces a BullMQ job scheduler or repeatable job. */
export function scheduledDecorator(key: string, hash: Fields): string {
  const fields = Object.keys(hash).length > 0 ? hash : fieldsInKey(key);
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
  const note = fields.pattern && !fields.tz ? " // Check the zone: BullMQ used the worker's." : '';
  return `@Scheduled(${inspect(stated, ONE_LINE)})${note}`;
}

/** Older repeatable jobs have no hash, and the key `name:jobId:endDate:tz:timing`. */
function fieldsInKey(key: string): Fields {
  const [name, , endDate, tz, timing = tz ?? ''] = key.split(':');
  return { name, endDate, tz, [/^\d+$/.test(timing) ? 'every' : 'pattern']: timing };
}
