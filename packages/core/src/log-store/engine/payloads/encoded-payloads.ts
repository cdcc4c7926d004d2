import { PAYLOAD_BYTES } from '../../state/records/enqueue-record.js';
import type { RecordBody } from '../../state/records/record-body.js';
import type { PayloadColumn } from '../engine-calls.js';

const INITIAL_BYTES = 64 * 1024;
const INITIAL_LENGTH = 1024;
/** A buffer that grew beyond this for one large call is not reused. */
const KEPT_BYTES_MAX = 4 * 1024 * 1024;

/**
 * The payloads of one call, encoded back to back as their records will store them. ASCII text is encoded in one pass,
 * because an encoder call per string costs more than copying its bytes. Valid until the next `encode`.
 */
export class EncodedPayloads {
  #bytes: Buffer = Buffer.allocUnsafeSlow(INITIAL_BYTES);
  /** The memory behind `#bytes`. Creating a view from it is faster than `subarray`. */
  #memory = this.#bytes.buffer;
  /** Payload `i` spans `starts[i]` to `starts[i + 1]`. */
  starts = new Uint32Array(INITIAL_LENGTH);

  /** Whether all string payloads are ASCII. */
  isAscii = true;
  #count = 0;

  encode(column: PayloadColumn): void {
    const { text, lengths, kinds, bytes } = column;
    if (lengths.length >= this.starts.length) this.starts = new Uint32Array(2 * lengths.length);
    const textBytes = Buffer.byteLength(text);
    this.#count = lengths.length;
    this.isAscii = textBytes === text.length;
    this.#reserve(textBytes + (bytes?.length ?? 0));
    if (kinds === undefined && this.isAscii) this.#encodeAscii(text, lengths);
    else this.#encodeEach(column);
  }

  bytesOf(index: number): number {
    return this.starts[index + 1]! - this.starts[index]!;
  }

  /** Returns a view of all payloads. */
  all(): Uint8Array {
    return this.#bytes.subarray(0, this.starts[this.#count]!);
  }

  /** Copies one payload into its record at offset `at`. */
  copy(index: number, { buffer }: RecordBody, at: number): void {
    buffer.set(new Uint8Array(this.#memory, this.starts[index]!, this.bytesOf(index)), at);
  }

  #encodeAscii(text: string, lengths: Uint32Array): void {
    this.#bytes.write(text, 0, 'latin1');
    const { starts } = this;
    let at = 0;
    for (let index = 0; index < lengths.length; index++) {
      starts[index] = at;
      at += lengths[index]!;
    }
    starts[lengths.length] = at;
  }

  #encodeEach({ text, lengths, kinds, bytes }: PayloadColumn): void {
    let unit = 0;
    let byte = 0;
    let at = 0;
    for (let index = 0; index < lengths.length; index++) {
      const length = lengths[index]!;
      this.starts[index] = at;
      if (kinds?.[index] === PAYLOAD_BYTES) {
        if (bytes !== undefined) this.#bytes.set(bytes.subarray(byte, byte + length), at);
        byte += length;
        at += length;
      } else {
        at += this.#bytes.write(text.slice(unit, unit + length), at, 'utf8');
        unit += length;
      }
    }
    this.starts[lengths.length] = at;
  }

  #reserve(bytes: number): void {
    const has = this.#bytes.length;
    if (bytes <= has && has <= KEPT_BYTES_MAX) return;
    this.#bytes = Buffer.allocUnsafeSlow(Math.max(INITIAL_BYTES, bytes));
    this.#memory = this.#bytes.buffer;
  }
}
