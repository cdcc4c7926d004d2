import type { JobError, JobHeaders, Payload } from '@holdfast/contract';
import type { SeededRandom } from '@holdfast/testing';
import { LIMITS } from '../../../src/log-store/bounds.js';

const KIB = 1024;
/** Sizes at which a length needs another byte, a buffer ends, or a different code path is taken. */
const EDGES = [0, 256, 384, ...[1, 4, 8, 16, 64, 128, 256, 512].map((count) => count * KIB)];
/** Frame and record headers count towards some of these sizes. */
const HEADS_BYTES = 200;
const LETTERS = ['a', 'b', 'é', '€', '😀'];

/** Generates content with sizes at and around limits and buffer boundaries. */
export class EdgeSizes {
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  size(max: number, min = 0): number {
    const random = this.#random;
    const edge = random.chance(0.2) ? max : random.pick([...EDGES.filter((one) => one < max), max]);
    const apart = random.chance(0.3) ? -random.below(HEADS_BYTES) : random.below(7) - 3;
    return Math.max(min, Math.min(max, edge + apart));
  }

  /** Returns a string of exactly `bytes` UTF-8 bytes. */
  text(bytes: number): string {
    const word = `${this.#random.below(2 ** 32).toString(36)}${this.#random.pick(LETTERS)}`;
    const wordBytes = Buffer.byteLength(word);
    return '-'.repeat(bytes % wordBytes) + word.repeat(Math.floor(bytes / wordBytes));
  }

  payload(bytes: number): Payload {
    return this.#random.chance(0.5) ? this.text(bytes) : new Uint8Array(Buffer.alloc(bytes, this.#random.bytes(31)));
  }

  textUpTo(bytesMax: number): string {
    return this.text(this.size(bytesMax, 1));
  }

  /** One large header, or very many small ones. */
  headers(): JobHeaders {
    const bytes = this.size(LIMITS.headersBytesMax, 3);
    const nameBytes = this.size(Math.min(bytes, LIMITS.headerNameBytesMax), 1);
    if (this.#random.chance(0.8)) return { [this.text(nameBytes)]: this.text(bytes - nameBytes) };
    return Object.fromEntries(Array.from({ length: Math.floor(bytes / 3) }, (_, index) => [index.toString(36), '']));
  }

  error(): JobError {
    return {
      class: this.textUpTo(LIMITS.errorClassBytesMax),
      message: this.textUpTo(LIMITS.errorMessageBytesMax),
      stack: this.textUpTo(LIMITS.errorStackBytesMax),
    };
  }
}
