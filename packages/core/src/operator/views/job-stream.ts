import type { JobDetail, JobResponse, JobStore, Payload } from '@holdfast/contract';
import type { CodecProfile } from '../../codecs/codec-profile.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import { payloadText } from '../../codecs/payload-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { encodeWithin } from '../../codecs/size-limit.js';
import { readOr } from '../../errors/error-cause.js';
import { readRules } from '../../queue-settings/rules/rule-table.js';
import { readLatestValues } from '../../streams/storage/read-stream.js';
import type { Redaction, StreamRedaction } from '../redaction/redaction.js';

const SHOWN_BYTES_MAX = 16 * 1024;
/** This much earlier text is redacted too but never shown, because what identifies a secret comes before it. */
const CONTEXT_BYTES = 8 * 1024;
/** A short value is stored in several times the space of its text, so the first read may not be enough. */
const READ_BYTES = [64 * 1024, 256 * 1024, 1024 * 1024] as const;
/** A longer value would take too long to redact at every refresh, and its end would be all that is shown. */
const VALUE_LENGTH_MAX = 256 * 1024;

type ShownStream = NonNullable<JobResponse['stream']>;

/** Text to join with its neighbours, or a value that gets a line of its own. */
type Part = string | { readonly line: string };

/** The end of a job's stream as redacted text, or `undefined` if it has none. It never hides the job by failing. */
export async function shownStream(
  store: JobStore,
  redaction: Redaction,
  job: JobDetail,
): Promise<ShownStream | undefined> {
  try {
    const rules = redaction.stream(job);
    if (rules !== undefined) return await readText(store, job, rules);
    const latest = await readLatestValues(store, job, 0);
    return latest && { count: latest.count, ...(latest.incomplete && { incomplete: true }) };
  } catch (error) {
    // Only a damaged entry proves that the job has a stream. The parser's message quotes its values.
    return error instanceof SyntaxError ? { count: 0, text: '', incomplete: true } : undefined;
  }
}

async function readText(store: JobStore, job: JobDetail, rules: StreamRedaction): Promise<ShownStream | undefined> {
  for (const bytesMax of READ_BYTES) {
    const latest = await readLatestValues(store, job, bytesMax);
    if (latest === undefined) break;
    const { count, values, incomplete } = latest;
    const { profile } = await readRules(store, job.queue);
    const mayContinue = job.state !== 'completed' && job.state !== 'dead' && job.state !== 'cancelled';
    const { parts, notice = '', isShortened } = limitedParts(values, profile?.format);
    const text = Buffer.from(notice + joined(parts, rules, mayContinue));
    const isWhole = values.length >= count && !isShortened;
    const needsContext = !isWhole && notice === '';
    if (needsContext && text.length < CONTEXT_BYTES + SHOWN_BYTES_MAX && bytesMax !== READ_BYTES.at(-1)) continue;
    let start = Math.max(text.length - SHOWN_BYTES_MAX, needsContext ? Math.min(CONTEXT_BYTES, text.length >> 1) : 0);
    // Skips the rest of a character that the limit divides.
    while (((text[start] ?? 0) & 0xc0) === 0x80) start++;
    return {
      count,
      text: text.toString('utf8', start),
      ...((start > 0 || !isWhole) && { truncated: true }),
      ...(incomplete && { incomplete }),
    };
  }
  return undefined;
}

/** Starts at the last value that is too long. If that is a text, its end stays. Otherwise a notice takes its place. */
function limitedParts(
  values: readonly Payload[],
  format: CodecProfile['format'] | undefined,
): { parts: Part[]; notice?: string; isShortened: boolean } {
  const index = values.findLastIndex(({ length }) => length > VALUE_LENGTH_MAX);
  const long = values[index];
  if (long === undefined) return { parts: partsOf(values, format), isShortened: false };
  const mayBeText = format === 'raw' || long[0] === '"';
  const [first, ...rest] = mayBeText ? partsOf(values.slice(index), format) : [];
  if (typeof first === 'string') return { parts: [first.slice(-VALUE_LENGTH_MAX), ...rest], isShortened: true };
  const notice = `(A value of ${Buffer.byteLength(long).toLocaleString('en-US')} bytes is not shown.)\n`;
  return { parts: partsOf(values.slice(index + 1), format), notice, isShortened: index > 0 };
}

/** A custom codec is not applied to its values, as to its payloads, so that the dashboard never decrypts anything. */
function partsOf(values: readonly Payload[], format: CodecProfile['format'] = 'json'): Part[] {
  if (format === 'json') return values.map(jsonPart);
  if (format === 'rich') return values.map(richPart);
  if (format === 'custom') return values.map((value) => (typeof value === 'string' ? jsonPart : storedPart)(value));
  // One decoder reads all chunks, because a character can span two of them.
  const utf8 = new TextDecoder();
  return values.map((value) => (typeof value === 'string' ? value : utf8.decode(value, { stream: true })));
}

function jsonPart(stored: Payload): Part {
  try {
    const value = defaultCodec.decode(stored);
    // Rewriting the JSON removes the escapes that mark dates, BigInts and bytes.
    return textOf(value) ?? { line: JSON.stringify(JSON.parse(payloadText(stored))) };
  } catch {
    return storedPart(stored);
  }
}

/** A string, or the text in a chunk that `streamChat` has streamed. */
function textOf(value: unknown): string | undefined {
  const { type, id, delta } = Object(value);
  const text: unknown = type === 'text-delta' && id !== undefined ? delta : value;
  return typeof text === 'string' ? text : undefined;
}

/** A value that JSON cannot hold, such as a Map, is shown as stored. */
function richPart(stored: Payload): Part {
  // The limit is needed because repeated references can multiply exponentially.
  const json = readOr(undefined, () =>
    encodeWithin(defaultCodec, richCodec.decode(stored), 'value', 2 * stored.length),
  );
  return typeof json === 'string' ? jsonPart(json) : storedPart(stored);
}

function storedPart(stored: Payload): Part {
  return { line: typeof stored === 'string' ? stored : Buffer.from(stored).toString('base64') };
}

function joined(parts: readonly Part[], rules: StreamRedaction, mayContinue: boolean): string {
  const lines = parts.flatMap((part) => (typeof part === 'string' ? [] : part.line));
  const shownLines = rules.values(lines, mayContinue).reverse();
  let shown = '';
  let strings = '';
  for (const part of parts) {
    if (typeof part === 'string') {
      strings += part;
      continue;
    }
    const lineEnd = strings === '' || strings.endsWith('\n') ? '' : '\n';
    shown += `${rules.text(strings)}${lineEnd}${shownLines.pop()}\n`;
    strings = '';
  }
  return shown + rules.text(mayContinue ? rules.unfinished(strings) : strings);
}
