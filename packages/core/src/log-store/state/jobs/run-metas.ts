import type { RunMeta } from '@holdfast/contract';
import type { RecordPlace } from '../records/forgotten-record.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';

/**
 * The `RunMeta` of the few jobs that have one. Its record always follows the job's home record, so compaction has moved
 * the job, and written that record again, before it retires the record's segment.
 */
export class RunMetas {
  readonly #bySlot = new Map<number, RecordPlace & { readonly runMeta: RunMeta }>();
  readonly #live: SegmentBytes;

  constructor(live: SegmentBytes) {
    this.#live = live;
  }

  at(slot: number): RunMeta | undefined {
    return this.#bySlot.size === 0 ? undefined : this.#bySlot.get(slot)?.runMeta;
  }

  set(slot: number, runMeta: RunMeta, { location, recordBytes }: RecordPlace): void {
    this.clear(slot);
    if (Object.keys(runMeta).length === 0) return;
    this.#bySlot.set(slot, { runMeta, location, recordBytes });
    this.#live.add(location, recordBytes);
  }

  clear(slot: number): void {
    const kept = this.#bySlot.size === 0 ? undefined : this.#bySlot.get(slot);
    if (kept === undefined) return;
    this.#bySlot.delete(slot);
    this.#live.remove(kept.location, kept.recordBytes);
  }
}
