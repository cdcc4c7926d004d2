import { BodyReader, BodyWriter, type RecordBody, RecordError } from './record-body.js';

/*
 * RECEIPT  session str8 · call u64 · number u64 · keepFrom u64 · count u32 · count × (id u64 · token u64) · result
 */
const HEAD_BYTES = 1 + 8 + 8 + 8 + 4;
const LEASE_BYTES = 8 + 8;

/** The `call` of a record that only lists leases. Real calls are numbered from 1. */
export const NO_CALL = 0;

export interface HeldLease {
  readonly id: number;
  readonly token: number;
}

/** Proof that a call of a connected process was applied, in case its response is lost. */
export interface ReceiptFields {
  readonly session: string;
  readonly call: number;
  /** Counts the session's receipts in the order in which their calls were applied. */
  readonly number: number;
  /** The process has received the responses of all receipts with a lower number. */
  readonly keepFrom: number;
  /** The leases that the call gave to the session. */
  readonly leases: readonly HeldLease[];
  /** The encoded response. The log does not interpret it. */
  readonly result: Uint8Array;
}

export function receiptBodyBytes({ session, leases, result }: ReceiptFields): number {
  return HEAD_BYTES + Buffer.byteLength(session) + leases.length * LEASE_BYTES + result.length;
}

export function encodeReceipt(body: RecordBody, fields: ReceiptFields): void {
  const { session, leases } = fields;
  const writer = new BodyWriter(body).u8(Buffer.byteLength(session)).text(session);
  writer.u64(fields.call).u64(fields.number).u64(fields.keepFrom).u32(leases.length);
  for (const { id, token } of leases) writer.u64(id).u64(token);
  writer.bytes(fields.result);
}

/** Reads only the session, which is enough to skip the receipts of processes that have ended. */
export function receiptSession(body: RecordBody): string {
  return new BodyReader(body).str8();
}

/** @throws RecordError */
export function decodeReceipt(body: RecordBody): ReceiptFields {
  const reader = new BodyReader(body);
  const head = { session: reader.str8(), call: reader.u64(), number: reader.u64(), keepFrom: reader.u64() };
  const count = reader.u32();
  if (count * LEASE_BYTES > reader.left) throw new RecordError(`lists more leases (${count}) than it contains`);
  const leases = Array.from({ length: count }, () => ({ id: reader.u64(), token: reader.u64() }));
  // A copy, because `slice` returns a view if the record is in a Buffer.
  return { ...head, leases, result: new Uint8Array(reader.bytes(reader.left)) };
}
