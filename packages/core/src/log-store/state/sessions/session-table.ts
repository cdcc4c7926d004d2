import { NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import type { JobTable } from '../jobs/job-table.js';
import { DETACHED } from '../jobs/lease-table.js';
import { type HeldLease, NO_CALL, type ReceiptFields, receiptBodyBytes } from '../records/receipt-record.js';

/** A receipt whose response the process has not confirmed yet. */
export interface Receipt extends ReceiptFields {
  readonly location: number;
}

/** Approximate memory of a receipt beyond the size of its record. */
const RECEIPT_OVERHEAD_BYTES = 256;

/** The unconfirmed receipts of one process. */
export class Session {
  readonly name: string;
  /** By call number. Oldest first, except that a replay may read a receipt that compaction moved after newer ones. */
  readonly #receipts = new Map<number, Receipt>();
  #bytes = 0;
  #nextNumber = 1;

  constructor(name: string) {
    this.name = name;
  }

  /** Approximate memory of the receipts. */
  get bytes(): number {
    return this.#bytes;
  }

  get nextNumber(): number {
    return this.#nextNumber;
  }

  /** The lowest number that a replay must keep. */
  get keepFrom(): number {
    for (const { number } of this.#receipts.values()) return number;
    return this.#nextNumber;
  }

  receipts(): Receipt[] {
    return [...this.#receipts.values()];
  }

  receiptOf(call: number): Receipt | undefined {
    return this.#receipts.get(call);
  }

  /** Adds a receipt. One that is already known keeps its position, and only gets the new location. */
  keep(receipt: Receipt): void {
    const isKnown = this.#receipts.get(receipt.call)?.number === receipt.number;
    if (!isKnown) {
      this.forget(receipt.call);
      this.#bytes += bytesOf(receipt);
    }
    this.#receipts.set(receipt.call, receipt);
    this.#nextNumber = Math.max(this.#nextNumber, receipt.number + 1);
  }

  forget(call: number): void {
    const receipt = this.#receipts.get(call);
    if (receipt === undefined) return;
    this.#receipts.delete(call);
    this.#bytes -= bytesOf(receipt);
  }

  forgetBelow(keepFrom: number): void {
    for (const { call, number } of this.#receipts.values()) {
      if (number >= keepFrom) return;
      this.forget(call);
    }
  }

  /** Restores the order of the receipts after a replay. */
  sort(): void {
    const receipts = this.receipts().sort((one, other) => one.number - other.number);
    this.#receipts.clear();
    for (const receipt of receipts) this.#receipts.set(receipt.call, receipt);
  }
}

/**
 * The processes that share the log, other than its owner. A session's leases are those whose `holder` is its name.
 * The engine calls `apply` with each RECEIPT that it writes, and replay with each that it reads.
 */
export class SessionTable {
  readonly #table: JobTable;
  readonly #sessions = new Map<string, Session>();

  /** @param names The sessions that are alive. Replay ignores the receipts of all others. */
  constructor(table: JobTable, names: readonly string[] = []) {
    this.#table = table;
    for (const name of names) this.open(name);
  }

  get size(): number {
    return this.#sessions.size;
  }

  all(): Session[] {
    return [...this.#sessions.values()];
  }

  get(name: string): Session | undefined {
    return this.#sessions.get(name);
  }

  open(name: string): Session {
    const session = this.#sessions.get(name) ?? new Session(name);
    this.#sessions.set(name, session);
    return session;
  }

  close(name: string): void {
    this.#sessions.delete(name);
  }

  apply(session: Session, receipt: Receipt): void {
    if (receipt.call !== NO_CALL) session.keep(receipt);
    for (const lease of receipt.leases) this.#give(lease, session.name);
  }

  /** The lease may have ended, or its job may have been deleted, before a rewritten receipt is replayed. */
  #give({ id, token }: HeldLease, holder: string): void {
    const { ids, columns, leases } = this.#table;
    const slot = ids.find(id);
    if (slot === NONE || columns.state[slot] !== STATE.leased) return;
    const lease = columns.position[slot]!;
    if (leases.token[lease] === token && leases.holder[lease] !== DETACHED) leases.holder[lease] = holder;
  }
}

function bytesOf(receipt: ReceiptFields): number {
  return RECEIPT_OVERHEAD_BYTES + receiptBodyBytes(receipt);
}
