import type { Payload } from '@holdfast/contract';
import type { JobExtras, KeyFields } from './enqueue-options.js';
import {
  type CloneOrigin,
  optionsBytes,
  type RecordOptions,
  readCloneOrigin,
  readDedupe,
  readExpiry,
  readExtras,
  readTableOptions,
  type TableOptions,
  writeOptions,
} from './enqueue-options.js';
import { asBuffer, BodyWriter, type RecordBody, RecordError, readU64, writeU64 } from './record-body.js';

/*
 * ENQUEUE
 *   0 id u64 · 8 enqueuedAtMs u64 · 16 runAtMs u64
 *  24 priority u32 · 28 maxAttempts u32 · 32 backoffKind u8 · 33 jitter u8 · 34 payloadEncoding u8 · 35 levels u8
 *  36 backoffBaseMs u32 · 40 backoffMaxMs u32 · 44 optionsBytes u16
 *  46 queue str8 · name str8 · (backoffName str8) · options · payload
 *
 * The bytes from offset 24 up to the options are the job's shape. ShapeTable encodes them once as a template, which is
 * copied into each record. Replay compares these bytes instead of decoding them.
 */
export const PRIORITY_AT = 24;
export const SHAPE_AT = 24;
export const BACKOFF_KIND_AT = 32;
/** Only records with this backoff kind have a `backoffName`. */
export const BACKOFF_NAMED = 2;
export const ENCODING_AT = 34;
export const LEVELS_AT = 35;
export const OPTIONS_BYTES_AT = 44;
export const NAMES_AT = 46;

export const PAYLOAD_TEXT = 0;
export const PAYLOAD_BYTES = 1;

export interface EnqueueFields extends TableOptions {
  id: number;
  enqueuedAtMs: number;
  runAtMs: number;
  priority: number;
  payloadBytes: number;
  /** 0: the job never expires. */
  expiresAtMs: number;
}

/** An object to decode into or encode from. It has every property, so that reusing it never changes its layout. */
export function emptyEnqueueFields(): EnqueueFields {
  return {
    id: 0,
    enqueuedAtMs: 0,
    runAtMs: 0,
    priority: 0,
    payloadBytes: 0,
    expiresAtMs: 0,
    dedupe: undefined,
    group: undefined,
    cost: undefined,
    suspended: undefined,
    debounce: undefined,
    hasNoticeTag: undefined,
    isFlowMember: undefined,
  };
}

/** Overwrites all of the `TableOptions` in `fields`. */
export function setTableOptions(fields: EnqueueFields, options: TableOptions | undefined): void {
  fields.dedupe = options?.dedupe;
  fields.group = options?.group;
  fields.cost = options?.cost;
  fields.suspended = options?.suspended;
  fields.debounce = options?.debounce;
  fields.hasNoticeTag = options?.hasNoticeTag;
  fields.isFlowMember = options?.isFlowMember;
}

export function enqueueBodyBytes(template: Uint8Array, payloadBytes: number, options?: RecordOptions): number {
  return SHAPE_AT + template.length + (options === undefined ? 0 : optionsBytes(options)) + payloadBytes;
}

export function payloadLength(payload: Payload): number {
  return typeof payload === 'string' ? Buffer.byteLength(payload, 'utf8') : payload.length;
}

/** Writes everything but the payload. Options come from `options`, not `fields`. @returns the offset for the payload */
export function encodeEnqueueHead(
  body: RecordBody,
  fields: EnqueueFields,
  template: Uint8Array,
  options: RecordOptions | undefined,
  encoding: number,
): number {
  const { view, buffer, offset } = body;
  writeIdAndTimes(body, fields);
  buffer.set(template, offset + SHAPE_AT);
  view.setUint32(offset + PRIORITY_AT, fields.priority, true);
  view.setUint8(offset + ENCODING_AT, encoding);
  const optionsAt = offset + SHAPE_AT + template.length;
  if (options === undefined) return optionsAt;
  const writer = new BodyWriter(body, optionsAt);
  writeOptions(writer, options);
  view.setUint16(offset + OPTIONS_BYTES_AT, writer.at - optionsAt, true);
  return writer.at;
}

/** Overwrites the id and the times of an encoded job. */
export function writeIdAndTimes({ view, offset }: RecordBody, { id, enqueuedAtMs, runAtMs }: EnqueueFields): void {
  writeU64(view, offset, id);
  writeU64(view, offset + 8, enqueuedAtMs);
  writeU64(view, offset + 16, runAtMs);
}

export function encodeEnqueue(
  body: RecordBody,
  fields: EnqueueFields,
  template: Uint8Array,
  payload: Payload,
  options?: RecordOptions,
): void {
  const encoding = typeof payload === 'string' ? PAYLOAD_TEXT : PAYLOAD_BYTES;
  const payloadAt = encodeEnqueueHead(body, fields, template, options, encoding);
  if (typeof payload === 'string') asBuffer(body.buffer).write(payload, payloadAt, fields.payloadBytes, 'utf8');
  else body.buffer.set(payload, payloadAt);
}

/** Whether a record body and a shape template name the same queue. A template starts at `SHAPE_AT` of a body. */
function isOfQueue(body: Uint8Array, template: Uint8Array): boolean {
  const at = NAMES_AT - SHAPE_AT;
  const end = at + 1 + template[at]!;
  for (let index = at; index < end; index++) if (body[SHAPE_AT + index] !== template[index]) return false;
  return true;
}

/**
 * Returns the ENQUEUE body with its queue replaced by that of `template`. The rest of their shapes must be equal.
 * @throws RecordError
 */
export function bodyWithShape(body: Uint8Array, template: Uint8Array): Uint8Array {
  if (isOfQueue(body, template)) return body;
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
  const optionsAt = namesEnd({ buffer: body, view, offset: 0, bodyBytes: body.length });
  const optionsWillBeAt = SHAPE_AT + template.length;
  const made = new Uint8Array(optionsWillBeAt + body.length - optionsAt);
  made.set(body.subarray(0, SHAPE_AT));
  made.set(template, SHAPE_AT);
  // Restore the per-job fields, which are zero in a template.
  made.set(body.subarray(PRIORITY_AT, PRIORITY_AT + 4), PRIORITY_AT);
  made[ENCODING_AT] = body[ENCODING_AT]!;
  made.set(body.subarray(OPTIONS_BYTES_AT, OPTIONS_BYTES_AT + 2), OPTIONS_BYTES_AT);
  made.set(body.subarray(optionsAt), optionsWillBeAt);
  return made;
}

/** The buffer offset just after the names, where the options start. @throws RecordError */
export function namesEnd(body: RecordBody): number {
  const end = body.offset + body.bodyBytes;
  const optionsAt = behindNames(body.buffer, body.offset, end);
  if (optionsAt > end) throw new RecordError('is shorter than its fields');
  return optionsAt;
}

/** Like `namesEnd`, but does not throw: the result exceeds `end` if the names do not fit. */
export function behindNames(buffer: Uint8Array, offset: number, end: number): number {
  let at = offset + NAMES_AT;
  at += at < end ? 1 + buffer[at]! : 1;
  at += at < end ? 1 + buffer[at]! : 1;
  if (buffer[offset + BACKOFF_KIND_AT] === BACKOFF_NAMED) at += at < end ? 1 + buffer[at]! : 1;
  return at;
}

/** Decodes everything but the shape into `fields`. @throws RecordError */
export function decodeEnqueue(body: RecordBody, optionsAt: number, fields: EnqueueFields): void {
  const { view, offset } = body;
  fields.id = readU64(view, offset);
  fields.enqueuedAtMs = readU64(view, offset + 8);
  fields.runAtMs = readU64(view, offset + 16);
  fields.priority = view.getUint32(offset + PRIORITY_AT, true);
  const payloadAt = optionsAt + view.getUint16(offset + OPTIONS_BYTES_AT, true);
  fields.payloadBytes = offset + body.bodyBytes - payloadAt;
  fields.expiresAtMs = 0;
  setTableOptions(fields, undefined);
  if (payloadAt > optionsAt) decodeOptions(body, optionsAt, payloadAt, fields);
}

function decodeOptions(body: RecordBody, from: number, to: number, fields: EnqueueFields): void {
  if (fields.payloadBytes < 0) throw new RecordError('is shorter than its options');
  fields.expiresAtMs = readExpiry(body, from, to);
  readTableOptions(body, from, to, fields);
}

/** Returns the payload as a string, or as a copy of its bytes. @throws RecordError */
export function decodePayload(body: RecordBody): Payload {
  const from = optionsEnd(body, namesEnd(body));
  const to = body.offset + body.bodyBytes;
  const encoding = body.buffer[body.offset + ENCODING_AT];
  if (encoding === PAYLOAD_TEXT) return asBuffer(body.buffer).toString('utf8', from, to);
  if (encoding === PAYLOAD_BYTES) return new Uint8Array(body.buffer.subarray(from, to));
  throw new RecordError(`has an unknown payload encoding ${encoding}`);
}

/** The job's timeout, headers, meta and notice tag, if it has any. @throws RecordError */
export function decodeExtras(body: RecordBody): JobExtras | undefined {
  if (body.view.getUint16(body.offset + OPTIONS_BYTES_AT, true) === 0) return undefined;
  const optionsAt = namesEnd(body);
  return readExtras(body, optionsAt, optionsEnd(body, optionsAt), body.buffer[body.offset + LEVELS_AT]!);
}

/** The job's dedupe key, if it has one. @throws RecordError */
export function decodeDedupe(body: RecordBody): KeyFields | undefined {
  const optionsAt = namesEnd(body);
  return readDedupe(body, optionsAt, optionsEnd(body, optionsAt));
}

/** Returns `undefined` unless the job is a clone. @throws RecordError */
export function decodeCloneOrigin(body: RecordBody): CloneOrigin | undefined {
  const optionsAt = namesEnd(body);
  return readCloneOrigin(body, optionsAt, optionsEnd(body, optionsAt));
}

function optionsEnd(body: RecordBody, optionsAt: number): number {
  const end = optionsAt + body.view.getUint16(body.offset + OPTIONS_BYTES_AT, true);
  if (end > body.offset + body.bodyBytes) throw new RecordError('is shorter than its options');
  // Called only to reject unknown options.
  if (end > optionsAt) readExpiry(body, optionsAt, end);
  return end;
}

/** Like `decodeEnqueue`, but allocates the result. Not for hot paths. @throws RecordError */
export function readEnqueue(body: RecordBody): EnqueueFields {
  const fields = emptyEnqueueFields();
  decodeEnqueue(body, namesEnd(body), fields);
  return fields;
}

/** The bytes that encode the job's shape, without copying them. @throws RecordError */
export function templateOf(body: RecordBody): Uint8Array {
  return body.buffer.subarray(body.offset + SHAPE_AT, namesEnd(body));
}
