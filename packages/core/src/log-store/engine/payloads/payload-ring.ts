import { invariant } from '../../../runtime/invariant.js';
import type { JobExtras } from '../../state/records/enqueue-options.js';
import { PAYLOAD_BYTES, PAYLOAD_TEXT } from '../../state/records/enqueue-record.js';

/** The buffer and the index start small, because most stores are, and reach their limits before anything is evicted. */
const INITIAL_BYTES = 64 * 1024;
const INITIAL_IDS = 1024;
/** Maximum number of jobs in the index. */
const IDS_MAX = 2 ** 17;
/** Replaces `PAYLOAD_TEXT` for pure ASCII, which decodes fastest. */
const ASCII = 2;
const KINDS = 4;
/** A call that is larger than this fraction of the buffer is not cached, because it would evict too much. */
const CALL_FRACTION_MAX = 1 / 4;

/**
 * A ring buffer with the payloads of the newest jobs. Caching one costs a copy and creates no garbage. Positions keep
 * growing across laps, so a payload more than one lap behind the end has been overwritten.
 */
export class PayloadRing {
  readonly #bytesMax: number;
  #bytes: Buffer;
  /** Job ids, each at index `id % length`; 0 marks a free entry. */
  #ids = new Float64Array(INITIAL_IDS);
  /** For each entry, `position * KINDS + kind`. */
  #places = new Float64Array(INITIAL_IDS);
  /** Allocated when the first job with extras arrives. */
  #extras: (JobExtras | undefined)[] | undefined;
  #end = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
    this.#bytes = newBuffer(Math.min(INITIAL_BYTES, bytesMax));
  }

  /**
   * Copies the payloads of one call into a contiguous range. Returns its position, or `undefined` if it is too large.
   */
  take(payloads: Uint8Array): number | undefined {
    const bytes = payloads.length;
    if (bytes > this.#bytesMax * CALL_FRACTION_MAX) return undefined;
    this.#growFor(bytes);
    const size = this.#bytes.length;
    const left = size - (this.#end % size);
    const place = bytes <= left ? this.#end : this.#end + left;
    this.#end = place + bytes;
    this.#bytes.set(payloads, place % size);
    return place;
  }

  /**
   * Indexes the payload at position `place` under a job id.
   * @param encoding The payload encoding of the job's record.
   */
  note(id: number, place: number, encoding: number, isAscii: boolean, extras: JobExtras | undefined): void {
    while (this.#isTaken(id) && this.#ids.length < IDS_MAX) this.#grow();
    const at = this.#indexOf(id);
    this.#ids[at] = id;
    this.#places[at] = place * KINDS + (isAscii && encoding === PAYLOAD_TEXT ? ASCII : encoding);
    if (extras !== undefined) this.#extras ??= new Array<JobExtras | undefined>(this.#ids.length).fill(undefined);
    if (this.#extras !== undefined) this.#extras[at] = extras;
  }

  forget(id: number): void {
    const at = this.#indexOf(id);
    if (this.#ids[at] === id) this.#ids[at] = 0;
  }

  /** Returns `undefined` if the payload is not cached. */
  payload(id: number, payloadBytes: number): string | Uint8Array | undefined {
    const at = this.#indexOf(id);
    if (this.#ids[at] !== id) return undefined;
    const place = Math.floor(this.#places[at]! / KINDS);
    if (this.#end - place > this.#bytes.length) return undefined;
    const start = place - Math.floor(place / this.#bytes.length) * this.#bytes.length;
    const end = start + payloadBytes;
    invariant(end <= this.#bytes.length, 'a cached payload is contiguous');
    const kind = this.#places[at]! - place * KINDS;
    if (kind === PAYLOAD_BYTES) return new Uint8Array(this.#bytes.subarray(start, end));
    return this.#bytes.toString(kind === ASCII ? 'latin1' : 'utf8', start, end);
  }

  /** Valid only if `payload` found the job. */
  extras(id: number): JobExtras | undefined {
    return this.#extras?.[this.#indexOf(id)];
  }

  /** The length is a power of two. */
  #indexOf(id: number): number {
    return id & (this.#ids.length - 1);
  }

  /** Whether another job occupies this id's index entry. */
  #isTaken(id: number): boolean {
    const there = this.#ids[this.#indexOf(id)]!;
    return there !== 0 && there !== id;
  }

  #grow(): void {
    const old = { ids: this.#ids, places: this.#places, extras: this.#extras };
    const length = old.ids.length * 2;
    this.#ids = new Float64Array(length);
    this.#places = new Float64Array(length);
    this.#extras = old.extras && new Array<JobExtras | undefined>(length).fill(undefined);
    for (let before = 0; before < old.ids.length; before++) {
      const at = this.#indexOf(old.ids[before]!);
      this.#ids[at] = old.ids[before]!;
      this.#places[at] = old.places[before]!;
      if (this.#extras !== undefined) this.#extras[at] = old.extras?.[before];
    }
  }

  /** The buffer does not wrap before it reaches its maximum size, so positions stay valid when it grows. */
  #growFor(bytes: number): void {
    let size = this.#bytes.length;
    if (size === this.#bytesMax) return;
    while (size < this.#bytesMax && this.#end + bytes > size) size = Math.min(2 * size, this.#bytesMax);
    if (size === this.#bytes.length) return;
    const wider = newBuffer(size);
    wider.set(this.#bytes.subarray(0, this.#end));
    this.#bytes = wider;
  }
}

/** Bypasses Node's buffer pool. */
function newBuffer(bytes: number): Buffer {
  return Buffer.from(new ArrayBuffer(bytes));
}
