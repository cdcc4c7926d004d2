import { BodyReader, BodyWriter, type RecordBody } from './record-body.js';

/* EXTEND  id u64 · token u64 · leaseMs u32 */

export const EXTEND_BODY_BYTES = 20;

export interface ExtendFields {
  readonly id: number;
  readonly token: number;
  /** Counted from the start of the lease. */
  readonly leaseMs: number;
}

/** The record is written with the flag SKIPPABLE. */
export function encodeExtend(body: RecordBody, { id, token, leaseMs }: ExtendFields): void {
  new BodyWriter(body).u64(id).u64(token).u32(leaseMs);
}

/** @throws RecordError */
export function decodeExtend(body: RecordBody): ExtendFields {
  const reader = new BodyReader(body);
  const fields = { id: reader.u64(), token: reader.u64(), leaseMs: reader.u32() };
  reader.end();
  return fields;
}
