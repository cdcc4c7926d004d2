import type { Clock, Random, RetentionOptions } from '@holdfast/contract';
import { readOptions } from '@holdfast/contract/internal';

export interface MemoryStoreOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** How many finished jobs to retain, and for how long. */
  readonly retention?: RetentionOptions;
  /**
   * Ignores the `transaction` option instead of rejecting it, for testing applications that use a SQL store. Calls take
   * effect immediately, even if the transaction rolls back. Default false.
   */
  readonly ignoresTransactions?: boolean;
}

export function readMemoryOptions(options: MemoryStoreOptions): MemoryStoreOptions {
  return readOptions('memoryStore', options, {
    clock: 'other',
    random: 'other',
    retention: 'other',
    ignoresTransactions: 'flag',
  });
}
