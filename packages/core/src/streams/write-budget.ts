import { InvalidArgumentError } from '@holdfast/contract';
import { STREAM_LIMITS } from './stream-records.js';

/** Bounds the memory of values that wait to be stored. It allows twice what a stream can hold. */
export class WriteBudget {
  #length = 2 * STREAM_LIMITS.jobBytesMax;
  #values = 2 * STREAM_LIMITS.valuesMax;
  #isExceeded = false;

  get isExceeded(): boolean {
    return this.#isExceeded;
  }

  /** Counts a value of this length. Returns whether it is within the budget. */
  take(length: number): boolean {
    this.#length -= length;
    this.#isExceeded = --this.#values < 0 || this.#length < 0;
    return !this.#isExceeded;
  }
}

export function limitError(): InvalidArgumentError {
  const { valuesMax, jobBytesMax } = STREAM_LIMITS;
  return new InvalidArgumentError(
    'stream',
    `The job's stream has reached its limit of ${valuesMax} values or ${jobBytesMax} bytes, so further values are ` +
      'left out. Store large output elsewhere, and stream a reference.',
  );
}
