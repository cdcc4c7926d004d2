import type { JobStore } from '@holdfast/contract';
import { checkQueueName } from '@holdfast/core/internal/operator';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';

export interface QueueWord {
  readonly queue: string;
  /** Accepts a new queue whose name is a near miss of an existing one. */
  readonly newQueue: boolean;
}

/** @throws CommandError if the queue does not exist, or OperatorError if its name is reserved or misspelled */
export async function requireQueue(store: JobStore, queue: string): Promise<void> {
  if (!(await checkQueueName(store, { queue })).isNew) return;
  throw new CommandError(EXIT.usage, `There is no queue "${queue}".`, 'List the queues with: holdfast stats <store>');
}
