import { SKIPPABLE } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  encodeReceipt,
  type HeldLease,
  NO_CALL,
  type ReceiptFields,
  receiptBodyBytes,
} from '../../state/records/receipt-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Session, SessionTable } from '../../state/sessions/session-table.js';
import type { Commits } from '../commit/commits.js';

export interface ReceiptParts {
  readonly table: JobTable;
  readonly sessions: SessionTable;
  readonly commits: Commits;
}

const WORD = 2 ** 32;
const NO_RESULT = new Uint8Array(0);
/** Limits the size of a record that lists leases, and the length of a compaction step. */
const LEASES_PER_RECORD = 10_000;
const RECEIPTS_PER_CHUNK = 500;

/** Writes RECEIPT records, from which the next owner of the log learns the leases and results of other processes. */
export class Receipts {
  readonly #parts: ReceiptParts;

  constructor(parts: ReceiptParts) {
    this.#parts = parts;
  }

  /** Appends to the frame that has the call's own records, so that a crash keeps both or neither. */
  write(session: Session, call: number, result: Uint8Array, leases: readonly HeldLease[]): void {
    const { name, nextNumber: number, keepFrom } = session;
    this.#append(session, { session: name, call, number, keepFrom, leases, result });
  }

  /**
   * Writes again what a replay would lose with this segment: its unconfirmed receipts, and the holders of all leases,
   * which the MOVE records of its jobs do not contain. Yields between chunks.
   */
  *rewrite(segmentNumber: number): Generator<void, void> {
    for (const session of this.#parts.sessions.all()) {
      yield* this.#rewriteReceipts(session, segmentNumber);
      yield* this.#listLeases(session);
    }
  }

  *#rewriteReceipts(session: Session, segmentNumber: number): Generator<void, void> {
    let written = 0;
    for (const receipt of session.receipts()) {
      const isCurrent = session.receiptOf(receipt.call) === receipt;
      if (!isCurrent || Math.floor(receipt.location / WORD) > segmentNumber) continue;
      this.#appendAlone(session, receipt);
      if (++written % RECEIPTS_PER_CHUNK === 0) yield;
    }
  }

  *#listLeases(session: Session): Generator<void, void> {
    const { leases, columns } = this.#parts.table;
    const held = leases
      .heldBy(session.name)
      .map((lease) => ({ id: columns.id[leases.job[lease]!]!, token: leases.token[lease]! }));
    const head = { session: session.name, call: NO_CALL, number: 0, keepFrom: 0, result: NO_RESULT };
    for (let from = 0; from < held.length; from += LEASES_PER_RECORD) {
      if (from > 0) yield;
      this.#appendAlone(session, { ...head, leases: held.slice(from, from + LEASES_PER_RECORD) });
    }
  }

  #appendAlone(session: Session, fields: ReceiptFields): void {
    // The session may have ended between two chunks.
    if (this.#parts.sessions.get(session.name) !== session) return;
    this.#parts.commits.ensureFits(receiptBodyBytes(fields));
    this.#append(session, fields);
  }

  #append(owner: Session, fields: ReceiptFields): void {
    const record = this.#parts.commits.reserve(RECORD.receipt, receiptBodyBytes(fields), SKIPPABLE);
    encodeReceipt(record, fields);
    const { session, call, number, keepFrom, leases, result } = fields;
    this.#parts.sessions.apply(owner, { session, call, number, keepFrom, leases, result, location: record.location });
  }
}
