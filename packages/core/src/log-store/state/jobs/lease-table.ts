import { outlivesProcess } from '@holdfast/contract/internal';
import { invariant } from '../../../runtime/invariant.js';
import { grownBytes, grownDoubles, grownWords } from '../collections/column-growth.js';
import type { NoteFields } from '../records/note-record.js';
import { NONE } from './job-columns.js';
import { LeaseOrder } from './lease-order.js';

const FIRST_CAPACITY = 256;

/** The `holder` of a lease of the process that owns the log. After a replay, also of a process that has ended. */
export const OWNER = '';
/** The `holder` of a lease that continues when its process ends. */
export const DETACHED = ' ';

/** The initial values of a lease. `deadlineMs` is monotonic time, or Infinity during replay. */
export interface LeaseStart {
  readonly worker: string;
  readonly atMs: number;
  readonly leaseMs: number;
  readonly deadlineMs: number;
}

/** A summary of the NOTE records written under a lease. */
export interface LeaseNotes {
  /** Location of the job's last history record before these notes. */
  readonly previous: number;
  /** Location of the last note that has log lines, or 0. */
  readonly linesAt: number;
  /** The number of log lines reported so far, including dropped ones. */
  readonly told: number;
  /** JSON, or empty if no progress was reported. */
  readonly progress: string;
}

/**
 * The active leases, ordered by deadline. `deadlineMs` is monotonic time. `leasedAtMs` is wall-clock time, for display
 * only. A replayed lease has a deadline of Infinity until the engine ends or renews it.
 */
export class LeaseTable {
  /** The job's slot. In a free row, the next free row. */
  job: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** 0 in a free row. */
  token: Float64Array = new Float64Array(FIRST_CAPACITY);
  deadlineMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  leasedAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  leaseMs: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  extensions: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** 1 while an ack for the lease is being written. See `mark`. */
  #marked: Uint8Array = new Uint8Array(FIRST_CAPACITY);
  readonly worker: string[] = [];
  /** The session of the process that holds the lease, `OWNER` or `DETACHED`. */
  readonly holder: string[] = [];
  /** A map, because few leases have notes. */
  readonly #notes = new Map<number, LeaseNotes>();
  readonly #order = new LeaseOrder(this, FIRST_CAPACITY);
  #size = 0;
  #used = 0;
  #firstFree = NONE;

  get size(): number {
    return this.#size;
  }

  /** The lease that ends first. Requires `size > 0`. */
  get top(): number {
    return this.#order.first;
  }

  /** In no particular order. Do not modify the table while iterating. */
  all(): Iterable<number> {
    return this.#order.all();
  }

  /** The leases of one holder, in the order in which they were granted. */
  heldBy(holder: string): number[] {
    const held: number[] = [];
    for (const lease of this.all()) if (this.holder[lease] === holder) held.push(lease);
    return held.sort((one, other) => this.token[one]! - this.token[other]!);
  }

  /** Monotonic time at which the next lease ends, or Infinity. */
  get nextDeadlineMs(): number {
    return this.size === 0 ? Number.POSITIVE_INFINITY : this.deadlineMs[this.top]!;
  }

  open(job: number, token: number, worker: string, leasedAtMs: number, leaseMs: number, deadlineMs: number): number {
    const lease = this.#allocate();
    this.job[lease] = job;
    this.token[lease] = token;
    this.worker[lease] = worker;
    this.holder[lease] = outlivesProcess(worker) ? DETACHED : OWNER;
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

  /** Changes the deadline without counting an extension. */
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

  /** Call when compaction has moved the job. The MOVE includes all notes so far, so later notes link to it. */
  moved(lease: number, location: number): void {
    const notes = this.notes(lease);
    if (notes !== undefined) this.#notes.set(lease, { ...notes, previous: location, linesAt: 0 });
  }

  /** Marks a lease that is about to be closed. @returns false if it was already marked */
  mark(lease: number): boolean {
    if (this.#marked[lease] === 1) return false;
    this.#marked[lease] = 1;
    return true;
  }

  close(lease: number): void {
    invariant(this.token[lease] !== 0, 'only an active lease is closed');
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
