import { invariant } from '../../invariant.js';
import { grownBytes, grownDoubles, grownWords } from '../collections/column-growth.js';
import type { NoteFields } from '../records/note-record.js';
import { NONE } from './job-columns.js';
import { LeaseOrder } from './lease-order.js';

const FIRST_CAPACITY = 256;

/** A lease as it begins. `deadlineMs` is monotonic; a replay gives Infinity. */
export interface LeaseStart {
  readonly worker: string;
  readonly atMs: number;
  readonly leaseMs: number;
  readonly deadlineMs: number;
}

/** What was noted under a lease. */
export interface LeaseNotes {
  /** Location of the job's history record before all these notes. */
  readonly previous: number;
  /** Location of the last note with lines; 0 if none has any. */
  readonly linesAt: number;
  /** Lines so far, also those that are not kept. */
  readonly told: number;
  /** JSON; empty if none was told. */
  readonly progress: string;
}

/**
 * The live leases, those that end first at the head. `deadlineMs` is monotonic time; `leasedAtMs` is wall-clock time and only for
 * showing. A lease that a replay found has no deadline (Infinity): its process has ended.
 */
export class LeaseTable {
  /** Slot of the job; in a free row, the next free one. */
  job: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** 0 in a free row. */
  token: Float64Array = new Float64Array(FIRST_CAPACITY);
  deadlineMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  leasedAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  leaseMs: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  extensions: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** 1 where an ack of the lease is being written: see `mark`. */
  #marked: Uint8Array = new Uint8Array(FIRST_CAPACITY);
  readonly worker: string[] = [];
  /** Of the few leases that have any. */
  readonly #notes = new Map<number, LeaseNotes>();
  readonly #order = new LeaseOrder(this, FIRST_CAPACITY);
  #size = 0;
  #used = 0;
  #firstFree = NONE;

  get size(): number {
    return this.#size;
  }

  /** The lease that ends first. Only with `size > 0`. */
  get top(): number {
    return this.#order.first;
  }

  /** In no order; none may begin, change or end meanwhile. */
  all(): Iterable<number> {
    return this.#order.all();
  }

  /** Monotonic time at which the next lease ends; Infinity without any. */
  get nextDeadlineMs(): number {
    return this.size === 0 ? Number.POSITIVE_INFINITY : this.deadlineMs[this.top]!;
  }

  open(job: number, token: number, worker: string, leasedAtMs: number, leaseMs: number, deadlineMs: number): number {
    const lease = this.#allocate();
    this.job[lease] = job;
    this.token[lease] = token;
    this.worker[lease] = worker;
    this.leasedAtMs[lease] = leasedAtMs;
    this.leaseMs[lease] = leaseMs;
    this.deadlineMs[lease] = deadlineMs;
    this.extensions[lease] = 0;
    this.#marked[lease] = 0;
    this.#order.add(lease);
    this.#size++;
    return lease;
  }

  extend(lease: number, leaseMs: number, deadlineMs: number): void {
    this.leaseMs[lease] = leaseMs;
    this.extensions[lease]!++;
    this.endAt(lease, deadlineMs);
  }

  /** The lease, as it is, ends then. */
  endAt(lease: number, deadlineMs: number): void {
    this.#order.remove(lease);
    this.deadlineMs[lease] = deadlineMs;
    this.#order.add(lease);
  }

  notes(lease: number): LeaseNotes | undefined {
    return this.#notes.size === 0 ? undefined : this.#notes.get(lease);
  }

  note(lease: number, { previous, earlier, told, progress, lines }: NoteFields, location: number): void {
    this.#notes.set(lease, { previous, linesAt: lines.length > 0 ? location : earlier, told, progress });
  }

  /** The job was written anew, with all that was noted so far: what comes stands behind that. */
  moved(lease: number, location: number): void {
    const notes = this.notes(lease);
    if (notes !== undefined) this.#notes.set(lease, { ...notes, previous: location, linesAt: 0 });
  }

  /** Marks a lease that is about to be closed. @returns false if it was marked before */
  mark(lease: number): boolean {
    if (this.#marked[lease] === 1) return false;
    this.#marked[lease] = 1;
    return true;
  }

  close(lease: number): void {
    invariant(this.token[lease] !== 0, 'a closed lease is live');
    this.#order.remove(lease);
    this.#size--;
    this.token[lease] = 0;
    this.worker[lease] = '';
    if (this.#notes.size > 0) this.#notes.delete(lease);
    this.job[lease] = this.#firstFree;
    this.#firstFree = lease;
  }

  #allocate(): number {
    if (this.#firstFree !== NONE) {
      const lease = this.#firstFree;
      this.#firstFree = this.job[lease]!;
      return lease;
    }
    if (this.#used === this.job.length) this.#growColumns();
    return this.#used++;
  }

  #growColumns(): void {
    const capacity = this.job.length * 2;
    this.job = grownWords(this.job, capacity);
    this.token = grownDoubles(this.token, capacity);
    this.deadlineMs = grownDoubles(this.deadlineMs, capacity);
    this.leasedAtMs = grownDoubles(this.leasedAtMs, capacity);
    this.leaseMs = grownWords(this.leaseMs, capacity);
    this.extensions = grownWords(this.extensions, capacity);
    this.#order.grow(capacity);
    this.#marked = grownBytes(this.#marked, capacity);
  }
}
