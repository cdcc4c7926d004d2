import { BodyReader, BodyWriter, type RecordBody, RecordError } from './record-body.js';

/*
 * ENTRY  version u64 (0: deleted) · hasDueTime u8 · dueAtMs u64 · namespace str8 · key str16 ·
 *        count u16 · count × (id u64) · value
 */
const HEAD_BYTES = 8 + 1 + 8 + 1 + 2 + 2;
const JOB_ID_BYTES = 8;

/** The version in a record that deletes its entry. Such a record has no due time, jobs or value. */
export const DELETED = 0;

/** The fields of an ENTRY that the engine keeps in memory. */
export interface EntryHead {
  readonly namespace: string;
  readonly key: string;
  /** Epoch × 2^32 + a counter, or `DELETED`. A tool may use any positive number below the next epoch's. */
  readonly version: number;
  readonly dueAtMs: number | undefined;
}

/** The complete state of one entry. The record makes all earlier ones for its namespace and key obsolete. */
export interface EntryFields extends EntryHead {
  readonly jobIds: readonly number[];
  readonly value: string;
}

export function entryBodyBytes(entry: Pick<EntryFields, 'namespace' | 'key' | 'value'>, jobCount: number): number {
  const textBytes = Buffer.byteLength(entry.namespace) + Buffer.byteLength(entry.key) + Buffer.byteLength(entry.value);
  return HEAD_BYTES + textBytes + jobCount * JOB_ID_BYTES;
}

/** The log must have `LOG_FEATURE.entries` before it gets the record, unless that is skippable. */
export function encodeEntry(body: RecordBody, { namespace, key, version, dueAtMs, jobIds, value }: EntryFields): void {
  const writer = new BodyWriter(body).u64(version);
  writer.u8(dueAtMs === undefined ? 0 : 1).u64(dueAtMs ?? 0);
  writer.u8(Buffer.byteLength(namespace)).text(namespace).u16(Buffer.byteLength(key)).text(key).u16(jobIds.length);
  for (const id of jobIds) writer.u64(id);
  writer.text(value);
}

/** Validates the whole record, but does not decode its jobs and value. @throws RecordError */
export function decodeEntryHead(body: RecordBody): EntryHead {
  const reader = new BodyReader(body);
  const head = readHead(reader);
  for (let count = reader.u16(); count > 0; count--) reader.u64();
  return head;
}

/** @throws RecordError */
export function decodeEntry(body: RecordBody): EntryFields {
  const reader = new BodyReader(body);
  const { namespace, key, version, dueAtMs } = readHead(reader);
  const jobIds: number[] = [];
  for (let count = reader.u16(); count > 0; count--) jobIds.push(reader.u64());
  return { namespace, key, version, dueAtMs, jobIds, value: reader.text(reader.left) };
}

function readHead(reader: BodyReader): EntryHead {
  const version = reader.u64();
  const hasDueTime = reader.u8() !== 0;
  const dueAtMs = reader.u64();
  const namespace = reader.str8();
  const key = reader.str16();
  if (namespace === '' || key === '') throw new RecordError('has an entry without a namespace or key');
  return { namespace, key, version, dueAtMs: hasDueTime ? dueAtMs : undefined };
}
