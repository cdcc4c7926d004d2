import { StoreFailedError } from '@holdfast/contract';
import { SegmentNumbersError } from '../format/segment-numbers.js';

/**
 * Latches a log's first failure. Nothing is written after it, because the state on disk is unknown until recovery runs.
 */
export class Poison {
  readonly #directory: string;
  #failure: StoreFailedError | undefined;

  constructor(directory: string) {
    this.#directory = directory;
  }

  get failure(): StoreFailedError | undefined {
    return this.#failure;
  }

  /**
   * Runs an operation and poisons the log if it throws.
   * @param doing completes the message "The log could not …"
   */
  guard(doing: string, operation: () => void): void {
    try {
      operation();
    } catch (error) {
      throw this.failed(doing, error);
    }
  }

  failed(doing: string, cause: unknown): StoreFailedError {
    const reason = cause instanceof Error ? cause.message : String(cause);
    // A SegmentNumbersError already says what to do.
    const nextStep =
      cause instanceof SegmentNumbersError ? '' : '. The store must be reopened; if the error recurs, check the disk.';
    const detail = `The log in ${this.#directory} could not ${doing}: ${reason}${nextStep}`;
    this.#failure ??= new StoreFailedError('unknown', detail, { cause });
    return this.#failure;
  }

  /** Poisons the log because its owner has abandoned it. */
  giveUp(): void {
    this.#failure ??= new StoreFailedError('unknown', 'The log was abandoned without being closed.');
  }
}
