import { readEnqueue } from './enqueue-record.js';
import { BodyReader, BodyWriter, bodyOf, bytesOf, newBody, type RecordBody } from './record-body.js';

/*
 * CORRECTION  groupPosition u64 (0 without a group), the body of an ENQUEUE with the id of a leased job; or only id u64
 */
const U64_BYTES = 8;

export interface CorrectionFields {
  readonly id: number;
  /** The whole body, as a view into the record. Without it, the job's previous correction is withdrawn. */
  readonly body: Uint8Array | undefined;
}

export interface Correction {
  readonly groupPosition: number | undefined;
  /** The ENQUEUE body. */
  readonly enqueue: Uint8Array;
}

export function encodeCorrection({ groupPosition = 0, enqueue }: Correction): Uint8Array {
  return newBody(U64_BYTES + enqueue.length, (body) => new BodyWriter(body).u64(groupPosition).bytes(enqueue));
}

/** The body of a CORRECTION that withdraws the job's previous one. */
export function withdrawalBody(id: number): Uint8Array {
  return newBody(U64_BYTES, (body) => new BodyWriter(body).u64(id));
}

/** @throws RecordError */
export function decodeCorrection(record: RecordBody): CorrectionFields {
  if (record.bodyBytes <= U64_BYTES) return { id: new BodyReader(record).u64(), body: undefined };
  const body = bytesOf(record);
  return { id: readEnqueue(bodyOf(readCorrection(body).enqueue)).id, body };
}

/** @param body not that of a withdrawal */
export function readCorrection(body: Uint8Array): Correction {
  return { groupPosition: new BodyReader(bodyOf(body)).u64() || undefined, enqueue: body.subarray(U64_BYTES) };
}
