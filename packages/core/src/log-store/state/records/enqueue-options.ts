import type { JobHeaders } from '@holdfast/contract';
import {
  type JobExtras as EnqueuedExtras,
  isFlowMemberTag,
  metaText,
  readJobFacts,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import type { Writable } from '../../../runtime/writable.js';
import type { ActionBytes } from './action-records.js';
import {
  asBuffer,
  BodyReader,
  BodyWriter,
  isExactU64,
  parseObject,
  type RecordBody,
  RecordError,
  readU64,
} from './record-body.js';

/** The options that stay on disk, and are read together with the payload. */
export interface JobExtras extends EnqueuedExtras {
  readonly noticeTag?: string;
}

/** The dedupe option of a job. */
export interface KeyFields {
  readonly key: string;
  /** The key is held for at least this long after the enqueue. 0: only while the job is unfinished. */
  readonly forMs: number;
  readonly until?: (typeof KEY_ENDS)[number];
}

/** Like KeyFields, with the key as UTF-8 bytes between two buffer offsets. */
export interface WrittenKey extends Pick<KeyFields, 'forMs'> {
  readonly buffer: Uint8Array;
  readonly from: number;
  readonly to: number;
}

/*
 * Options of an ENQUEUE record: tag u8 · length u16 · value
 *   1    dedupe: forMs u64 · key (the rest)
 *   3    headers: as many as fit of name str8 · value str16
 *   4    expiresAtMs u64
 *   5    timeoutMs u32
 *   6    group key (the whole value)
 *   7    cost u32
 *   8    suspended (no value)
 *   9    debounce: sinceMs u64 · isCapped u8
 *   10   notice tag (the whole value)
 *   11   end of the dedupe key, after option 1: u8 (0 the job's deletion, 1 the end of forMs)
 *   129  clonedFrom: id u64 · actor str8 · reason str16
 *   130  meta: JSON (the whole value)
 */
const OPTION = {
  dedupe: 1,
  headers: 3,
  expiresAt: 4,
  timeout: 5,
  group: 6,
  cost: 7,
  suspended: 8,
  debounce: 9,
  noticeTag: 10,
  keyEnd: 11,
  clonedFrom: 129,
  meta: 130,
} as const;
const KEY_ENDS = ['deleted', 'windowEnd'] as const;
const KNOWN_TAGS: ReadonlySet<number> = new Set(Object.values(OPTION));
const HEAD_BYTES = 3;
const DEBOUNCE_BYTES = 9;
export const SUSPENDED_OPTION_BYTES = HEAD_BYTES;
/** Readers may skip unknown options from this tag up, and must reject unknown options below it. */
const SKIPPABLE_TAG = 128;

/** The job that a clone was made from, and who made it and why. */
export interface CloneOrigin {
  readonly id: number;
  readonly actor: string;
  readonly reason: string;
}

/** The option of a job that was enqueued with `onConflict: 'debounce'`. */
interface DebounceFields {
  /** The time of the first of the calls that the job stands for. */
  readonly sinceMs: number;
  /** The start time was limited by `delayMsMax`. It is then also the job's rank, even if it is in the past. */
  readonly isCapped: boolean;
}

/** The options that the job table keeps in memory, except for the expiry. */
export interface TableOptions {
  dedupe?: KeyFields | undefined;
  group?: string | undefined;
  /** Absent if it is the default. */
  cost?: number | undefined;
  /** The job starts out suspended. */
  suspended?: true | undefined;
  debounce?: DebounceFields | undefined;
  /** The tag itself is among the job's extras. */
  hasNoticeTag?: true | undefined;
  /** See `isFlowMemberTag`. */
  isFlowMember?: boolean | undefined;
}

/** Optional fields, stored between the names and the payload of an ENQUEUE. */
export interface RecordOptions extends Readonly<TableOptions> {
  /** 0 or absent: the job never expires. */
  readonly expiresAtMs?: number | undefined;
  readonly extras?: JobExtras | undefined;
  /** Stored instead of the headers in `extras`. See `headersForPrevious`. */
  readonly storedHeaders?: JobHeaders | undefined;
  /** The output of `encodeCloneOrigin`. */
  readonly cloneOrigin?: Uint8Array | undefined;
}

/** How many bytes `writeOptions` writes. */
export function optionsBytes(options: RecordOptions): number {
  const { expiresAtMs = 0, extras, dedupe, group, cost, suspended, debounce, cloneOrigin } = options;
  const headers = options.storedHeaders ?? extras?.headers;
  let bytes = cloneOrigin?.length ?? 0;
  if (expiresAtMs !== 0) bytes += HEAD_BYTES + 8;
  if (extras?.timeoutMs !== undefined) bytes += HEAD_BYTES + 4;
  if (headers !== undefined) bytes += HEAD_BYTES + headersBytes(headers);
  if (extras?.meta !== undefined) bytes += HEAD_BYTES + Buffer.byteLength(metaText(extras.meta));
  if (extras?.noticeTag !== undefined) bytes += HEAD_BYTES + extras.noticeTag.length;
  if (dedupe !== undefined) bytes += HEAD_BYTES + 8 + Buffer.byteLength(dedupe.key);
  if (dedupe?.until !== undefined) bytes += HEAD_BYTES + 1;
  if (group !== undefined) bytes += HEAD_BYTES + Buffer.byteLength(group);
  if (cost !== undefined) bytes += HEAD_BYTES + 4;
  if (suspended) bytes += SUSPENDED_OPTION_BYTES;
  if (debounce !== undefined) bytes += HEAD_BYTES + DEBOUNCE_BYTES;
  return bytes;
}

export function writeOptions(writer: BodyWriter, options: RecordOptions): void {
  const { expiresAtMs = 0, extras, dedupe, group, cost, suspended, debounce, cloneOrigin } = options;
  const headers = options.storedHeaders ?? extras?.headers;
  if (expiresAtMs !== 0) writer.u8(OPTION.expiresAt).u16(8).u64(expiresAtMs);
  if (extras?.timeoutMs !== undefined) writer.u8(OPTION.timeout).u16(4).u32(extras.timeoutMs);
  if (headers !== undefined) writeHeaders(writer, headers);
  if (extras?.meta !== undefined) writeMeta(writer, metaText(extras.meta));
  if (extras?.noticeTag !== undefined) writer.u8(OPTION.noticeTag).u16(extras.noticeTag.length).text(extras.noticeTag);
  if (dedupe !== undefined) writeDedupe(writer, dedupe);
  if (group !== undefined) writer.u8(OPTION.group).u16(Buffer.byteLength(group)).text(group);
  if (cost !== undefined) writer.u8(OPTION.cost).u16(4).u32(cost);
  if (suspended) writer.u8(OPTION.suspended).u16(0);
  if (debounce !== undefined) writeDebounce(writer, debounce);
  if (cloneOrigin !== undefined) writer.bytes(cloneOrigin);
}

export function encodeCloneOrigin(id: number, action: ActionBytes): Uint8Array {
  const valueBytes = 8 + 1 + action.actor.length + 2 + action.reason.length;
  const buffer = new Uint8Array(HEAD_BYTES + valueBytes);
  const body = { buffer, view: new DataView(buffer.buffer), offset: 0, bodyBytes: buffer.length };
  new BodyWriter(body).u8(OPTION.clonedFrom).u16(valueBytes).u64(id).str8(action.actor).str16(action.reason);
  return buffer;
}

/** Validates the options between two buffer offsets. @returns the expiry time, or 0 @throws RecordError */
export function readExpiry(body: RecordBody, from: number, to: number): number {
  let expiresAtMs = 0;
  walk(body.view, from, to, (tag, at, bytes) => {
    if (tag === OPTION.expiresAt) {
      if (bytes !== 8 || expiresAtMs !== 0) throw new RecordError('has an invalid or duplicate expiry option');
      expiresAtMs = readU64(body.view, at);
    } else if (tag < SKIPPABLE_TAG && !KNOWN_TAGS.has(tag)) {
      throw new RecordError(`has the unknown option ${tag}`);
    }
  });
  return expiresAtMs;
}

/** Buffer offsets of the option values that the job table keeps in memory. 0 means absent. */
export interface KeptOptions {
  dedupeAt: number;
  expiryAt: number;
}

/**
 * Fills `found`.
 * @returns false if any option between the two offsets is truncated, invalid or of another kind, such as a group
 */
export function findKeptOptions(view: DataView, from: number, to: number, found: KeptOptions): boolean {
  found.dedupeAt = 0;
  found.expiryAt = 0;
  let at = from;
  while (at + HEAD_BYTES <= to) {
    const tag = view.getUint8(at);
    const valueAt = at + HEAD_BYTES;
    const bytes = view.getUint16(at + 1, true);
    at = valueAt + bytes;
    if (tag === OPTION.headers || tag === OPTION.timeout || tag === OPTION.meta) continue;
    if (at > to || bytes < 8 || !isExactU64(view, valueAt)) return false;
    if (tag === OPTION.dedupe) found.dedupeAt = valueAt;
    else if (tag === OPTION.expiresAt && bytes === 8 && found.expiryAt === 0) found.expiryAt = valueAt;
    else return false;
  }
  return at === to;
}

/** The dedupe key whose option value starts at `at`. The option must not be truncated. @throws RecordError */
export function writtenKeyAt({ buffer, view }: RecordBody, at: number): WrittenKey {
  const bytes = view.getUint16(at - 2, true);
  if (bytes < 8) throw new RecordError('is shorter than its fields');
  return { forMs: readU64(view, at), buffer, from: at + 8, to: at + bytes };
}

/** @throws RecordError */
export function readDedupe(body: RecordBody, from: number, to: number): KeyFields | undefined {
  let dedupe: KeyFields | undefined;
  walk(body.view, from, to, (tag, at) => {
    if (tag === OPTION.dedupe) dedupe = dedupeAt(body, at);
  });
  return dedupe;
}

/** Sets the fields of `found` for which there is an option. @throws RecordError */
export function readTableOptions(body: RecordBody, from: number, to: number, found: TableOptions): void {
  walk(body.view, from, to, (tag, at, bytes) => {
    if (tag === OPTION.dedupe) found.dedupe = dedupeAt(body, at);
    else if (tag === OPTION.keyEnd) found.dedupe = withKeyEnd(found.dedupe, body, at, bytes);
    else if (tag === OPTION.group) found.group = groupAt(body, at, bytes);
    else if (tag === OPTION.cost) found.cost = costAt(body, at, bytes);
    else if (tag === OPTION.suspended) found.suspended = true;
    else if (tag === OPTION.debounce) found.debounce = debounceAt(body, at, bytes);
    else if (tag === OPTION.noticeTag) {
      found.hasNoticeTag = checkedTagLength(bytes);
      found.isFlowMember = isFlowMemberTag(asBuffer(body.buffer).toString('latin1', at, at + bytes));
    }
  });
}

function withKeyEnd(dedupe: KeyFields | undefined, { view }: RecordBody, at: number, bytes: number): KeyFields {
  const until = bytes === 1 ? KEY_ENDS[view.getUint8(at)] : undefined;
  if (dedupe === undefined || until === undefined) throw new RecordError('has an invalid end of its dedupe key');
  return { ...dedupe, until };
}

function groupAt({ buffer }: RecordBody, at: number, bytes: number): string {
  if (bytes === 0 || bytes > STORE_LIMITS.groupBytesMax) throw new RecordError('has an invalid group option');
  return asBuffer(buffer).toString('utf8', at, at + bytes);
}

function checkedTagLength(bytes: number): true {
  if (bytes === 0 || bytes > STORE_LIMITS.noticeTagBytesMax) throw new RecordError('has an invalid notice tag option');
  return true;
}

function costAt({ view }: RecordBody, at: number, bytes: number): number {
  const cost = bytes === 4 ? view.getUint32(at, true) : 0;
  if (cost === 0) throw new RecordError('has an invalid cost option');
  return cost;
}

function debounceAt({ view }: RecordBody, at: number, bytes: number): DebounceFields {
  if (bytes !== DEBOUNCE_BYTES) throw new RecordError('has an invalid debounce option');
  return { sinceMs: readU64(view, at), isCapped: view.getUint8(at + 8) !== 0 };
}

function dedupeAt(body: RecordBody, at: number): KeyFields {
  const { forMs, buffer, from, to } = writtenKeyAt(body, at);
  return { forMs, key: asBuffer(buffer).toString('utf8', from, to) };
}

/** @returns `undefined` if the job has no timeout, headers, meta or notice tag @throws RecordError */
export function readExtras(body: RecordBody, from: number, to: number, levels: number): JobExtras | undefined {
  let extras: Writable<JobExtras> | undefined;
  walk(body.view, from, to, (tag, offset, bodyBytes) => {
    if (tag !== OPTION.timeout && tag !== OPTION.headers && tag !== OPTION.meta && tag !== OPTION.noticeTag) return;
    extras ??= {};
    const reader = new BodyReader({ buffer: body.buffer, view: body.view, offset, bodyBytes });
    if (tag === OPTION.timeout) extras.timeoutMs = reader.u32();
    else if (tag === OPTION.headers) extras.headers = readHeaders(reader);
    else if (tag === OPTION.meta) extras.meta = parseObject(reader.text(bodyBytes));
    else extras.noticeTag = reader.text(bodyBytes);
    reader.end();
  });
  if (extras?.headers === undefined) return extras;
  const { headers, meta, ...others } = extras;
  const facts = readJobFacts(levels, headers, meta);
  return facts.headers === headers ? extras : { ...others, ...facts };
}

/** @throws RecordError */
export function readCloneOrigin(body: RecordBody, from: number, to: number): CloneOrigin | undefined {
  let origin: CloneOrigin | undefined;
  walk(body.view, from, to, (tag, offset, bodyBytes) => {
    if (tag !== OPTION.clonedFrom) return;
    const reader = new BodyReader({ buffer: body.buffer, view: body.view, offset, bodyBytes });
    origin = { id: reader.u64(), actor: reader.str8(), reason: reader.str16() };
    reader.end();
  });
  return origin;
}

function writeDedupe(writer: BodyWriter, { key, forMs, until }: KeyFields): void {
  const valueBytes = 8 + Buffer.byteLength(key);
  writer.u8(OPTION.dedupe).u16(valueBytes).u64(forMs).text(key);
  if (until !== undefined) writer.u8(OPTION.keyEnd).u16(1).u8(KEY_ENDS.indexOf(until));
}

function writeDebounce(writer: BodyWriter, { sinceMs, isCapped }: DebounceFields): void {
  writer.u8(OPTION.debounce).u16(DEBOUNCE_BYTES).u64(sinceMs).u8(Number(isCapped));
}

function writeMeta(writer: BodyWriter, json: string): void {
  writer.u8(OPTION.meta).u16(Buffer.byteLength(json)).text(json);
}

function headersBytes(headers: JobHeaders): number {
  let bytes = 0;
  for (const name of Object.keys(headers)) bytes += 1 + Buffer.byteLength(name) + 2 + Buffer.byteLength(headers[name]!);
  return bytes;
}

function writeHeaders(writer: BodyWriter, headers: JobHeaders): void {
  writer.u8(OPTION.headers).u16(headersBytes(headers));
  for (const name of Object.keys(headers)) {
    const value = headers[name]!;
    writer.u8(Buffer.byteLength(name)).text(name).u16(Buffer.byteLength(value)).text(value);
  }
}

function readHeaders(reader: BodyReader): JobHeaders {
  const pairs: [string, string][] = [];
  while (reader.left > 0) pairs.push([reader.str8(), reader.str16()]);
  return Object.fromEntries(pairs);
}

function walk(view: DataView, from: number, to: number, visit: (tag: number, at: number, bytes: number) => void): void {
  let at = from;
  while (at < to) {
    if (at + HEAD_BYTES > to) throw new RecordError('has a truncated option');
    const bytes = view.getUint16(at + 1, true);
    if (at + HEAD_BYTES + bytes > to) throw new RecordError('has a truncated option');
    visit(view.getUint8(at), at + HEAD_BYTES, bytes);
    at += HEAD_BYTES + bytes;
  }
}
