import type { LogLine } from '@holdfast/contract';
import { BodyReader, BodyWriter, type JobEntry, type RecordBody } from './record-body.js';

/*
 * NOTE     atMs u64 · id u64 · token u64 · previous u64 · earlier u64 · told u32 · progress str16 ·
 *          count u16 · count × (atMs u64 · text str16)
 *
 * `previous` skips the other notes of the same attempt. `earlier` links back through those that have log lines.
 */
const HEAD_BYTES = 5 * 8 + 4 + 2 + 2;
const PREVIOUS_AT = 24;
const LINE_HEAD_BYTES = 8 + 2;

export interface NoteFields {
  readonly atMs: number;
  readonly id: number;
  readonly token: number;
  /** Location of the job's last history record before this attempt's notes. */
  readonly previous: number;
  /** Location of this attempt's previous note with log lines, or 0. */
  readonly earlier: number;
  /** The number of log lines reported in this attempt so far, including dropped ones. */
  readonly told: number;
  /** JSON, or empty if no progress was reported. */
  readonly progress: string;
  readonly lines: readonly LogLine[];
}

export function noteBodyBytes({ progress, lines }: NoteFields): number {
  let bytes = HEAD_BYTES + Buffer.byteLength(progress);
  for (const { text } of lines) bytes += LINE_HEAD_BYTES + Buffer.byteLength(text);
  return bytes;
}

export function encodeNote(body: RecordBody, fields: NoteFields): void {
  const { progress, lines } = fields;
  const writer = new BodyWriter(body)
    .u64(fields.atMs)
    .u64(fields.id)
    .u64(fields.token)
    .u64(fields.previous)
    .u64(fields.earlier)
    .u32(fields.told)
    .u16(Buffer.byteLength(progress))
    .text(progress)
    .u16(lines.length);
  for (const { atMs, text } of lines) writer.u64(atMs).u16(Buffer.byteLength(text)).text(text);
}

/** @throws RecordError */
export function decodeNote(body: RecordBody): NoteFields {
  const reader = new BodyReader(body);
  const note = {
    atMs: reader.u64(),
    id: reader.u64(),
    token: reader.u64(),
    previous: reader.u64(),
    earlier: reader.u64(),
    told: reader.u32(),
    progress: reader.str16(),
    lines: readLines(reader),
  };
  reader.end();
  return note;
}

/** @throws RecordError */
export function notedJob(body: RecordBody): JobEntry {
  const { id, token } = decodeNote(body);
  return { id, effect: 'updates', token, previousAt: body.offset + PREVIOUS_AT };
}

function readLines(reader: BodyReader): LogLine[] {
  const lines: LogLine[] = [];
  for (let left = reader.u16(); left > 0; left--) lines.push({ atMs: reader.u64(), text: reader.str16() });
  return lines;
}
