import type { Payload } from '@holdfast/contract';
import type { PayloadCodec } from './payload-codec.js';

/** Stands in for a value whose encoding was abandoned because it is far too large. */
export const OVERSIZED = Symbol('oversized');

/** Encoding continues up to this multiple of a limit, so that the error for a near miss can state the exact size. */
export const OVERSIZE_FACTOR = 2;

/**
 * Counts the bytes of an encoding in progress. Encoders may count fewer bytes than they write but never more, so a
 * value that fits is never rejected.
 */
export class SizeBudget {
  readonly bytesMax: number;
  #leftBytes: number;

  constructor(bytesMax = Number.POSITIVE_INFINITY) {
    this.bytesMax = bytesMax;
    this.#leftBytes = bytesMax;
  }

  get isExceeded(): boolean {
    return this.#leftBytes < 0;
  }

  /** Returns false if the budget is exceeded. */
  trySpend(bytes: number): boolean {
    this.#leftBytes -= bytes;
    return this.#leftBytes >= 0;
  }

  /** @throws RangeError if the budget is exceeded */
  spend(bytes: number): void {
    if (!this.trySpend(bytes)) throw new RangeError(`The encoded value exceeds ${this.bytesMax} bytes.`);
  }

  reset(): void {
    this.#leftBytes = this.bytesMax;
  }
}

type BudgetedEncoder = (value: unknown, path: string, budget: SizeBudget) => string;

/** Runs an encoder, and returns `OVERSIZED` if it stopped for exceeding `OVERSIZE_FACTOR` times `bytesMax`. */
export function withSizeLimit(
  encoder: BudgetedEncoder,
  value: unknown,
  path: string,
  bytesMax: number,
): string | typeof OVERSIZED {
  const budget = new SizeBudget(OVERSIZE_FACTOR * bytesMax);
  try {
    return encoder(value, path, budget);
  } catch (error) {
    if (budget.isExceeded) return OVERSIZED;
    throw error;
  }
}

/**
 * The budget is not an argument of `PayloadCodec.encode`, because a custom codec that compresses the output of a
 * built-in one would pass it on and reject values that fit.
 */
const budgetedEncoders = new WeakMap<PayloadCodec['encode'], BudgetedEncoder>();

/** Returns an `encode` method that has no size limit unless `encodeWithin` calls it. */
export function limitable(encoder: BudgetedEncoder): PayloadCodec['encode'] {
  const encode = (value: unknown, path: string): string => encoder(value, path, new SizeBudget());
  budgetedEncoders.set(encode, encoder);
  return encode;
}

/**
 * Encodes a value. With a built-in codec the work is proportional to `bytesMax`, however large the value is. The caller
 * must still check the size of the result.
 */
export function encodeWithin(
  codec: PayloadCodec,
  value: unknown,
  path: string,
  bytesMax: number,
): Payload | typeof OVERSIZED {
  const encoder = budgetedEncoders.get(codec.encode);
  if (encoder === undefined) return codec.encode(value, path);
  return withSizeLimit(encoder, value, path, bytesMax);
}
