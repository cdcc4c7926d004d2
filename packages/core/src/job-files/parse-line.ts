import { InvalidJobError, JOB_STATES, type JobState, type NewJob, type Payload } from '@holdfast/contract';
import {
  checkedDedupe,
  checkedNewJob,
  isInternalQueue,
  META_OPTION_NAMES,
  oneOf,
  typeOnly,
} from '@holdfast/contract/internal';
import { CUSTOM_PREFIX, type HeldKey, type JobLineFields } from './job-line.js';
import { invalidField, LineError } from './line-error.js';
import { withLineFacts } from './line-facts.js';

const PAYLOAD_FIELDS = ['payload', 'payloadText', 'payloadBase64'] as const;
/** The fields that are job options of the same name. */
const OPTION_FIELDS = ['priority', 'maxAttempts', 'backoff', 'timeoutMs', 'headers', 'group', 'cost'] as const;
const FIELDS: readonly string[] = [
  ...(['queue', 'name', ...PAYLOAD_FIELDS, ...OPTION_FIELDS, ...META_OPTION_NAMES] as const),
  ...(['runAt', 'expiresAt', 'dedupe', 'ordered', 'hasDependencies', 'hasSteps', 'codec', 'encoded'] as const),
  ...(['id', 'state', 'redacted', 'attempts', 'enqueuedAt', 'updatedAt', 'lastError', 'levels', 'meta'] as const),
] satisfies (keyof JobLineFields)[];

const ZONED_TIME = /^((?:\d{4}|\+\d{6})-\d\d-\d\d)[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d)$/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;

type Fields = Readonly<Record<string, unknown>>;

interface LineCodec {
  readonly format: 'json' | 'rich' | 'raw' | 'custom';
  readonly id?: string;
}

export interface ParsedLine {
  readonly job: NewJob;
  /** The queue that the line names, which differs from that of `job` if the import has chosen another. */
  readonly sourceQueue: string;
  /** The id and state at the time of the export. */
  readonly id: string | undefined;
  readonly state: JobState | undefined;
  readonly expiresAtMs: number | undefined;
  /** The expiry as a limit on retries, if the original had recorded it. A job keeps that limit after it has started. */
  readonly retryUntilMs: number | undefined;
  readonly hasDependencies: boolean;
  readonly hasSteps: boolean;
  /** Whether the payload is `plain` JSON, `encoded` by its queue's codec, or as it was `stored`: either of these. */
  readonly payloadForm: 'plain' | 'encoded' | 'stored';
  /** The codec of the original's queue, if the export has recorded it. */
  readonly codec: LineCodec | undefined;
  readonly dedupe: HeldKey | undefined;
  /** Absent if the line does not say, as in the exports of earlier releases. */
  readonly isOrdered: boolean | undefined;
}

/**
 * Reads one line and applies the checks that every store applies at enqueue.
 * @param queue Replaces the line's own queue.
 * @throws LineError
 */
export function parseLine(text: string, queue?: string): ParsedLine {
  const fields = withDedupeField(parseObject(text));
  if (fields.redacted !== undefined && fields.redacted !== false) {
    throw new LineError('Secrets in this job were redacted when it was exported. Export it with "holdfast export".');
  }
  const unknown = Object.keys(fields).find((field) => !FIELDS.includes(field));
  if (unknown !== undefined) throw new LineError(`Unknown field ${quoted(unknown)}. Use ${FIELDS.join(', ')}.`);
  const state = JOB_STATES.find((known) => known === fields.state);
  if (state === undefined && fields.state != null) throw invalidField('state', fields.state, oneOf(JOB_STATES));
  if (fields.id != null && typeof fields.id !== 'string') throw invalidField('id', fields.id, 'a string');
  const job = checkedJob({ ...fields, queue: queue ?? fields.queue }, payloadOf(fields));
  if (isInternalQueue(job.queue)) throw new LineError(`The queue ${quoted(job.queue)} is reserved for Holdfast.`);
  return {
    job,
    sourceQueue: typeof fields.queue === 'string' ? fields.queue : job.queue,
    id: fields.id ?? undefined,
    dedupe: heldKeyOf(fields),
    state,
    expiresAtMs: timeOf(fields, 'expiresAt'),
    retryUntilMs: retryUntilMsOf(job, fields),
    hasDependencies: flagOf(fields, 'hasDependencies') ?? wasHeldBack(fields),
    hasSteps: flagOf(fields, 'hasSteps') ?? false,
    isOrdered: flagOf(fields, 'ordered'),
    payloadForm: payloadFormOf(fields),
    codec: codecOf(fields),
  };
}

/** Earlier releases export only a key with `until: 'deleted'`, as `businessKey`. */
function withDedupeField({ businessKey, ...fields }: Fields): Fields {
  return businessKey == null ? fields : { dedupe: { key: businessKey, until: 'deleted' }, ...fields };
}

function flagOf(fields: Fields, field: keyof JobLineFields): boolean | undefined {
  const value = fields[field] ?? undefined;
  if (value === undefined || typeof value === 'boolean') return value;
  throw invalidField(field, value, 'a boolean');
}

function payloadFormOf(fields: Fields): ParsedLine['payloadForm'] {
  const { id, state, payload, codec } = fields;
  const isEncoded = flagOf(fields, 'encoded');
  if (isEncoded !== undefined) return isEncoded ? 'encoded' : 'plain';
  return codec === 'json' || (id == null && state == null && payload !== undefined) ? 'plain' : 'stored';
}

function codecOf({ codec }: Fields): LineCodec | undefined {
  if (codec == null) return undefined;
  if (codec === 'json' || codec === 'rich' || codec === 'raw' || codec === 'custom') return { format: codec };
  if (typeof codec === 'string' && codec.startsWith(CUSTOM_PREFIX))
    return { format: 'custom', id: codec.slice(CUSTOM_PREFIX.length) };
  throw invalidField('codec', codec, oneOf(['json', 'rich', 'raw', 'custom', `${CUSTOM_PREFIX}<id>`]));
}

function retryUntilMsOf(job: NewJob, fields: Fields): number | undefined {
  const expiresInMs = job.meta?.expiresInMs;
  if (expiresInMs === undefined) return undefined;
  if (fields.expiresAt != null) return timeOf(fields, 'expiresAt');
  const enqueuedAtMs = timeOf(fields, 'enqueuedAt');
  return enqueuedAtMs === undefined ? undefined : enqueuedAtMs + expiresInMs;
}

/** Recognizes dependants in the exports of earlier versions: dead without an attempt, or scheduled without a delay. */
function wasHeldBack({ state, attempts, enqueuedAt, runAt }: Fields): boolean {
  if (attempts !== 0 || enqueuedAt == null) return false;
  return state === 'dead' || (state === 'scheduled' && runAt === enqueuedAt);
}

function heldKeyOf({ dedupe }: Fields): HeldKey | undefined {
  if (dedupe == null) return undefined;
  const { key, until } = dedupe as HeldKey;
  reportingLine(() => checkedDedupe(dedupe as HeldKey, 0));
  const other = Object.keys(dedupe).find((name) => name !== 'key' && name !== 'until');
  if (other !== undefined) throw new LineError(`dedupe.${other} cannot be imported. Give only key and until.`);
  return { key, ...(until && { until }) };
}

function parseObject(text: string): Fields {
  if (!text.trimStart().startsWith('{')) {
    throw new LineError(
      'Expected a JSON object. An import reads JSON Lines, one job on each line, not CSV or an array.',
    );
  }
  try {
    const fields = JSON.parse(text) as Fields;
    rejectInexactNumbers(text);
    return fields;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // Node adds "(line 1 column 7)", which would contradict the line number in the file.
    throw new LineError(`Invalid JSON: ${error.message.replace(/ \(line \d+ column \d+\)/, '')}.`);
  }
}

/** `JSON.parse` would silently round a 64-bit id. */
function rejectInexactNumbers(json: string): void {
  for (const [token] of json.matchAll(STRING_OR_NUMBER)) {
    if (token.startsWith('"')) continue;
    const value = Number(token);
    if (Number.isFinite(value) && (!/^-?\d{16,}$/.test(token) || String(value) === token)) continue;
    throw new LineError(
      `The number ${token.slice(0, 40)} would lose digits. Write it as a string, or use payloadText.`,
    );
  }
}

function payloadOf(fields: Fields): Payload {
  const [field, second] = PAYLOAD_FIELDS.filter((name) => fields[name] !== undefined);
  if (field === undefined) throw new LineError('payload is missing.');
  if (second !== undefined) throw new LineError(`Give either ${field} or ${second}, not both.`);
  const value = fields[field];
  if (field === 'payload') return stringified(value);
  if (typeof value !== 'string') throw invalidField(field, typeOnly(value), 'a string');
  if (field === 'payloadText') return value;
  const bytes = Buffer.from(value, 'base64');
  if (bytes.toString('base64') !== value) throw new LineError('payloadBase64 is not valid padded base64.');
  return new Uint8Array(bytes);
}

function stringified(payload: unknown): string {
  try {
    return JSON.stringify(payload);
  } catch {
    throw new LineError('payload is nested too deeply. Use payloadText.');
  }
}

function checkedJob(fields: Fields, payload: Payload): NewJob {
  const missing = ['queue', 'name'].find((field) => fields[field] === undefined);
  if (missing !== undefined) throw new LineError(`${missing} is missing.`);
  const options = Object.fromEntries(
    OPTION_FIELDS.flatMap((field) => (field in fields ? [[field, fields[field]]] : [])),
  );
  const runAtMs = timeOf(fields, 'runAt');
  // The check below verifies the types.
  const { queue, name } = fields as Pick<NewJob, 'queue' | 'name'>;
  const job = withLineFacts({ queue, name, payload, ...options, ...(runAtMs !== undefined && { runAtMs }) }, fields);
  reportingLine(() => checkedNewJob(job));
  return job;
}

function reportingLine(check: () => void): void {
  try {
    check();
  } catch (error) {
    throw error instanceof InvalidJobError ? new LineError(`${error.field} ${error.problem}.`) : error;
  }
}

function timeOf(fields: Fields, field: 'runAt' | 'expiresAt' | 'enqueuedAt'): number | undefined {
  const value = fields[field];
  if (value == null) return undefined;
  const day = typeof value === 'string' ? ZONED_TIME.exec(value)?.[1] : undefined;
  const epochMs = day === undefined ? Number.NaN : Date.parse(String(value).replace(' ', 'T'));
  // `Date.parse` reads 30 February as a day in March.
  if (day !== undefined && !Number.isNaN(epochMs) && new Date(day).toISOString().startsWith(day)) return epochMs;
  throw invalidField(field, value, "a time with a zone, such as '2026-12-26T08:00:00Z'");
}

function quoted(text: string): string {
  return JSON.stringify(text.slice(0, 100));
}
