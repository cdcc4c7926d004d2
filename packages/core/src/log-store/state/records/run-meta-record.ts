import type { RunMeta } from '@holdfast/contract';
import { BodyReader, BodyWriter, parseObject, type RecordBody } from './record-body.js';

/*
 * RUN_META  id u64 · JSON (the rest)
 */
export interface RunMetaFields {
  readonly id: number;
  /** `{}` removes the job's previous one. */
  readonly runMeta: RunMeta;
}

export function runMetaBodyBytes(runMeta: RunMeta): number {
  return 8 + Buffer.byteLength(JSON.stringify(runMeta));
}

/** The record is written with the flag SKIPPABLE. */
export function encodeRunMeta(body: RecordBody, { id, runMeta }: RunMetaFields): void {
  new BodyWriter(body).u64(id).text(JSON.stringify(runMeta));
}

/** @throws RecordError */
export function decodeRunMeta(body: RecordBody): RunMetaFields {
  const reader = new BodyReader(body);
  return { id: reader.u64(), runMeta: parseObject(reader.text(reader.left)) };
}
