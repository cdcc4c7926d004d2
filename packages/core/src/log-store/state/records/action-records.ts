import { cutBytes } from '@holdfast/contract/internal';
import {
  BodyReader,
  BodyWriter,
  itemOf,
  type JobEntry,
  newBody,
  type RecordBody,
  RecordError,
  readU64,
} from './record-body.js';

/*
 * CANCEL, RUN_NOW  atMs u64 · actor str8 · reason str16 · count u32 · count × (id u64 · previous u64)
 * REPRIORITISE     atMs u64 · priority u32 · actor str8 · reason str16 · count u32 · count × (id u64 · previous u64)
 * RESCHEDULE       atMs u64 · runAtMs u64 · actor str8 · reason str16 · count u32 · count × (id u64 · previous u64)
 * TRANSFER         atMs u64 · from str8 · to str8 · actor str8 · reason str16 ·
 *                  count u32 · count × (id u64 · previous u64)
 * REMOVE           atMs u64 · actor str8 · reason str16 · count u32 · count × (id u64)
 * EXPIRE           atMs u64 · count u32 · count × (id u64 · previous u64)
 *
 * These kinds share one layout with optional fields. See ActionParts.
 */
const ACTOR_BYTES_MAX = 255;
const REASON_BYTES_MAX = 8 * 1024;
const ID_BYTES = 8;

/** The optional fields that a kind of action record has. */
export interface ActionParts {
  readonly runAt?: boolean;
  readonly priority: boolean;
  /** Source and target queue. */
  readonly queues: boolean;
  /** Actor and reason. */
  readonly actor: boolean;
  readonly previous: boolean;
}

export const ACTION_PARTS = {
  cancel: { priority: false, queues: false, actor: true, previous: true },
  runNow: { priority: false, queues: false, actor: true, previous: true },
  reschedule: { runAt: true, priority: false, queues: false, actor: true, previous: true },
  reprioritise: { priority: true, queues: false, actor: true, previous: true },
  transfer: { priority: false, queues: true, actor: true, previous: true },
  remove: { priority: false, queues: false, actor: true, previous: false },
  expire: { priority: false, queues: false, actor: false, previous: true },
} as const satisfies Record<string, ActionParts>;

/** Actor and reason, encoded as stored. */
export interface ActionBytes {
  readonly actor: Uint8Array;
  readonly reason: Uint8Array;
}

/** The queue names of a TRANSFER, encoded as stored. */
export interface QueueBytes {
  readonly from: Uint8Array;
  readonly to: Uint8Array;
}

export const NO_ACTOR: ActionBytes = { actor: new Uint8Array(0), reason: new Uint8Array(0) };
const NO_QUEUES: QueueBytes = { from: new Uint8Array(0), to: new Uint8Array(0) };

export function actionBytes(actor: string, reason: string | undefined): ActionBytes {
  return { actor: cutBytes(actor, ACTOR_BYTES_MAX), reason: cutBytes(reason ?? '', REASON_BYTES_MAX) };
}

export function queueBytes(from: string, to: string): QueueBytes {
  return { from: Buffer.from(from, 'utf8'), to: Buffer.from(to, 'utf8') };
}

export function actionBodyBytes(parts: ActionParts, action: ActionBytes, count: number, queues = NO_QUEUES): number {
  const names = parts.queues ? 1 + queues.from.length + 1 + queues.to.length : 0;
  const texts = parts.actor ? 1 + action.actor.length + 2 + action.reason.length : 0;
  const numbers = (parts.runAt ? 8 : 0) + (parts.priority ? 4 : 0);
  return 8 + numbers + names + texts + 4 + count * (parts.previous ? 2 * ID_BYTES : ID_BYTES);
}

/** Writes everything but the items. Call `encodeActionItem` once per job afterwards. */
export function encodeActionHead(
  body: RecordBody,
  parts: ActionParts,
  fields: Pick<ActionHead, 'atMs' | 'runAtMs' | 'priority' | 'count'>,
  action: ActionBytes,
  queues = NO_QUEUES,
): BodyWriter {
  const writer = new BodyWriter(body).u64(fields.atMs);
  if (parts.runAt) writer.u64(fields.runAtMs ?? 0);
  if (parts.priority) writer.u32(fields.priority);
  if (parts.queues) writer.str8(queues.from).str8(queues.to);
  if (parts.actor) writer.str8(action.actor).str16(action.reason);
  return writer.u32(fields.count);
}

export function encodeActionItem(writer: BodyWriter, parts: ActionParts, id: number, previous: number): void {
  writer.u64(id);
  if (parts.previous) writer.u64(previous);
}

export interface ActionHead {
  readonly atMs: number;
  /** Only in a RESCHEDULE. */
  readonly runAtMs?: number | undefined;
  /** 0 if the kind has no priority. */
  readonly priority: number;
  /** Source and target queue. Empty except in a TRANSFER. */
  readonly from: string;
  readonly to: string;
  /** Empty if the kind has no actor. */
  readonly actor: string;
  readonly reason: string;
  readonly count: number;
}

export interface ActionItem {
  readonly id: number;
  /** 0 if the kind has no history link. */
  readonly previous: number;
}

/** Reads everything but the items. Call `decodeActionItem` once per job afterwards. @throws RecordError */
export function decodeActionHead(reader: BodyReader, parts: ActionParts): ActionHead {
  const head = {
    atMs: reader.u64(),
    runAtMs: parts.runAt ? reader.u64() : undefined,
    priority: parts.priority ? reader.u32() : 0,
    from: parts.queues ? reader.str8() : '',
    to: parts.queues ? reader.str8() : '',
    actor: parts.actor ? reader.str8() : '',
    reason: parts.actor ? reader.str16() : '',
    count: reader.u32(),
  };
  if (reader.left !== head.count * (parts.previous ? 2 * ID_BYTES : ID_BYTES)) {
    throw new RecordError(`has a length that does not match its count of ${head.count} jobs`);
  }
  return head;
}

export function decodeActionItem(reader: BodyReader, parts: ActionParts): ActionItem {
  return { id: reader.u64(), previous: parts.previous ? reader.u64() : 0 };
}

/** Decodes the head and one job's item, without allocating the other items. @throws RecordError */
export function decodeActionOf(body: RecordBody, parts: ActionParts, id: number): ActionHead & ActionItem {
  const reader = new BodyReader(body);
  const head = decodeActionHead(reader, parts);
  const end = body.offset + body.bodyBytes;
  const at = itemOf(id, body.view, end - reader.left, end, parts.previous ? 2 * ID_BYTES : ID_BYTES);
  return { id, previous: parts.previous ? readU64(body.view, at + ID_BYTES) : 0, ...head };
}

/** Decodes the head and all items. @throws RecordError */
export function decodeAction(
  body: RecordBody,
  parts: ActionParts,
): ActionHead & { readonly items: readonly ActionItem[] } {
  const reader = new BodyReader(body);
  const head = decodeActionHead(reader, parts);
  return { ...head, items: Array.from({ length: head.count }, () => decodeActionItem(reader, parts)) };
}

/** @throws RecordError */
export function* actionJobs(body: RecordBody, parts: ActionParts): Generator<JobEntry> {
  const reader = new BodyReader(body);
  const end = body.offset + body.bodyBytes;
  for (let left = decodeActionHead(reader, parts).count; left > 0; left--) {
    const previousAt = parts.previous ? end - reader.left + ID_BYTES : undefined;
    yield { id: decodeActionItem(reader, parts).id, effect: 'updates', token: 0, previousAt };
  }
}

/** Encodes an action on one job, without a history link. */
export function encodeSingleAction(parts: ActionParts, id: number, head: Omit<ActionHead, 'count'>): Uint8Array {
  const action = actionBytes(head.actor, head.reason);
  const queues = queueBytes(head.from, head.to);
  return newBody(actionBodyBytes(parts, action, 1, queues), (body) => {
    encodeActionItem(encodeActionHead(body, parts, { ...head, count: 1 }, action, queues), parts, id, 0);
  });
}
