import { ProtocolError } from './protocol-error.js';

const LENGTH_BYTES = 4;
const NO_BYTES = Buffer.alloc(0);

/** Splits the bytes from a socket into the frames that `ValueWriter.writeFrame` wrote. */
export class FrameSplitter {
  #buffer: Buffer = NO_BYTES;
  #start = 0;
  #end = 0;

  get isEmpty(): boolean {
    return this.#start === this.#end;
  }

  /** The splitter may keep `chunk`, but never modifies it. */
  push(chunk: Buffer): void {
    const pending = this.#end - this.#start;
    if (pending === 0) {
      this.#replace(chunk, chunk.length);
      return;
    }
    // Memory grows with the bytes that have arrived, never with the length that a frame announces.
    if (this.#end + chunk.length > this.#buffer.length) {
      const grown = Buffer.allocUnsafe(2 * (pending + chunk.length));
      this.#buffer.copy(grown, 0, this.#start, this.#end);
      this.#replace(grown, pending);
    }
    this.#end += chunk.copy(this.#buffer, this.#end);
  }

  /**
   * Returns the contents of the next frame, or `undefined` if it has not arrived in full.
   * @throws ProtocolError as soon as a frame announces more than `bytesMax`
   */
  next(bytesMax: number): Buffer | undefined {
    if (this.#end - this.#start < LENGTH_BYTES) return undefined;
    const bytes = this.#buffer.readUInt32LE(this.#start);
    if (bytes > bytesMax) throw new ProtocolError(`a message has ${bytes} bytes, but the limit is ${bytesMax}`);
    const end = this.#start + LENGTH_BYTES + bytes;
    if (end > this.#end) return undefined;
    const frame = this.#buffer.subarray(end - bytes, end);
    if (end === this.#end) this.#replace(NO_BYTES, 0);
    else this.#start = end;
    return frame;
  }

  #replace(buffer: Buffer, end: number): void {
    this.#buffer = buffer;
    this.#start = 0;
    this.#end = end;
  }
}
