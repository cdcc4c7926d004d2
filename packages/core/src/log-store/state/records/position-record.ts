import { BodyReader, BodyWriter, type RecordBody } from './record-body.js';

/*
 * POSITION  id u64 · groupPosition u64
 */
export const POSITION_BODY_BYTES = 16;

export interface PositionFields {
  readonly id: number;
  readonly groupPosition: number;
}

/** The record is written with the flag SKIPPABLE. */
export function encodePosition(body: RecordBody, { id, groupPosition }: PositionFields): void {
  new BodyWriter(body).u64(id).u64(groupPosition);
}

/** @throws RecordError */
export function decodePosition(body: RecordBody): PositionFields {
  const reader = new BodyReader(body);
  const fields = { id: reader.u64(), groupPosition: reader.u64() };
  reader.end();
  return fields;
}
