import type { JobMark } from '@holdfast/contract';
import { BodyReader, BodyWriter, type RecordBody, RecordError } from './record-body.js';

/*
 * MARK  id u64 · mark u8
 */
export const MARK_BODY_BYTES = 9;

export type Mark = JobMark['state'];

/** Indexed by the number that MARK and MOVE store. */
export const MARKS: readonly (Mark | undefined)[] = [undefined, 'working', 'waiting'];

export interface MarkFields {
  readonly id: number;
  readonly mark: Mark;
}

/** The record is written with the flag SKIPPABLE. */
export function encodeMark(body: RecordBody, { id, mark }: MarkFields): void {
  new BodyWriter(body).u64(id).u8(MARKS.indexOf(mark));
}

/** @throws RecordError */
export function decodeMark(body: RecordBody): MarkFields {
  const reader = new BodyReader(body);
  const id = reader.u64();
  const number = reader.u8();
  reader.end();
  const mark = MARKS[number];
  if (mark === undefined) throw new RecordError(`gives job ${id} the unknown mark ${number}`);
  return { id, mark };
}
