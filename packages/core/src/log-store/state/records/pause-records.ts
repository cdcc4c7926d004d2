import type { ActionBytes } from './action-records.js';
import { BodyReader, BodyWriter, type RecordBody } from './record-body.js';

/*
 * PAUSE   atMs u64 · sinceMs u64 · untilMs u64 (0: until a RESUME) · queue str8 · actor str8 · reason str16
 * RESUME  atMs u64 · queue str8 · actor str8 · reason str16
 */

/** A queue's pause, as stored in a PAUSE record. Times are wall-clock. */
export interface Pause {
  readonly sinceMs: number;
  /** 0: paused until a RESUME. */
  readonly untilMs: number;
  readonly actor: string;
  readonly reason: string;
  /** Location and size of the record. */
  readonly location: number;
  readonly recordBytes: number;
}

export interface PauseFields {
  readonly atMs: number;
  readonly sinceMs: number;
  readonly untilMs: number;
}

export function pauseBodyBytes(queue: Uint8Array, action: ActionBytes): number {
  return 8 + 8 + resumeBodyBytes(queue, action);
}

export function resumeBodyBytes(queue: Uint8Array, action: ActionBytes): number {
  return 8 + 1 + queue.length + 1 + action.actor.length + 2 + action.reason.length;
}

export function encodePause(body: RecordBody, fields: PauseFields, queue: Uint8Array, action: ActionBytes): void {
  const writer = new BodyWriter(body).u64(fields.atMs).u64(fields.sinceMs).u64(fields.untilMs);
  writer.str8(queue).str8(action.actor).str16(action.reason);
}

export function encodeResume(body: RecordBody, atMs: number, queue: Uint8Array, action: ActionBytes): void {
  new BodyWriter(body).u64(atMs).str8(queue).str8(action.actor).str16(action.reason);
}

/** @throws RecordError */
export function decodePause(body: RecordBody) {
  const reader = new BodyReader(body);
  const times = { atMs: reader.u64(), sinceMs: reader.u64(), untilMs: reader.u64() };
  const fields = { ...times, queue: reader.str8(), actor: reader.str8(), reason: reader.str16() };
  reader.end();
  return fields;
}

/** @throws RecordError */
export function decodeResume(body: RecordBody) {
  const reader = new BodyReader(body);
  const fields = { atMs: reader.u64(), queue: reader.str8(), actor: reader.str8(), reason: reader.str16() };
  reader.end();
  return fields;
}
