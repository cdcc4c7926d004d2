import type { RecordPlace } from '../records/forgotten-record.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';

/**
 * The corrections of leased jobs (see `JobStore.enqueue`), as record bodies. As with `RunMetas`, a record always
 * follows the job's home record, and compaction writes it again when it moves the job.
 */
export class Corrections {
  /** The size of all their records. */
  bytes = 0;
  readonly #bySlot = new Map<number, RecordPlace & { readonly body: Uint8Array }>();
  readonly #live: SegmentBytes;

  constructor(live: SegmentBytes) {
    this.#live = live;
  }

  at(slot: number): Uint8Array | undefined {
    return this.bytes === 0 ? undefined : this.#bySlot.get(slot)?.body;
  }

  /** Copies `body`. */
  set(slot: number, body: Uint8Array, { location, recordBytes }: RecordPlace): void {
    this.clear(slot);
    this.#bySlot.set(slot, { body: new Uint8Array(body), location, recordBytes });
    this.#live.add(location, recordBytes);
    this.bytes += recordBytes;
  }

  clear(slot: number): void {
    const kept = this.bytes === 0 ? undefined : this.#bySlot.get(slot);
    if (kept === undefined) return;
    this.#bySlot.delete(slot);
    this.#live.remove(kept.location, kept.recordBytes);
    this.bytes -= kept.recordBytes;
  }
}
