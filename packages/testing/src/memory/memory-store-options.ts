import type { Clock, Random, RetentionOptions } from '@holdfast/contract';
import { checkStoreOptions, optionsOf, readOptions } from '@holdfast/contract/internal';

export interface MemoryStoreOptions {
  /** The source of time, usually a `VirtualClock`. */
  readonly clock: Clock;
  /** The source of randomness, usually a `SeededRandom`. */
  readonly random: Random;
  /**
   * How many finished jobs to keep, and for how long. See docs/reference/options.md#retention.
   * @defaultValue The built-in bounds
   */
  readonly retention?: RetentionOptions;
  /**
   * Ignores the `transaction` option of a call instead of rejecting it. The call then takes effect at once, even if the
   * transaction rolls back.
   *
   * Set it to test an application that uses an SQL store.
   * @defaultValue `false`
   */
  readonly ignoresTransactions?: boolean;
}

export function readMemoryOptions(options: MemoryStoreOptions): MemoryStoreOptions {
  checkStoreOptions('memoryStore', options, '{ clock: new VirtualClock(), random: new SeededRandom(1) }');
  return readOptions(optionsOf('memoryStore'), options, {
    clock: 'other',
    random: 'other',
    retention: 'other',
    ignoresTransactions: 'flag',
  });
}
