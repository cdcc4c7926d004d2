import type { JobStore, QueueSummary } from '@holdfast/contract';
import { nearMiss } from '@holdfast/contract/filter';
import { isInternalQueue } from '@holdfast/contract/rules';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import type { QueueWord } from './job-command-line.js';

/** The store's queues, excluding internal ones. */
export async function applicationQueues(store: JobStore): Promise<QueueSummary[]> {
  return (await store.queues()).filter(({ name }) => !isInternalQueue(name));
}

/**
 * Checks the queue that a command is about to write to.
 * @returns whether the queue is new
 * @throws CommandError for a reserved name, or a near miss of an existing one
 */
export async function checkQueue(store: JobStore, { queue, newQueue }: QueueWord): Promise<boolean> {
  rejectInternalQueue(queue);
  const names = (await applicationQueues(store)).map(({ name }) => name);
  if (names.includes(queue)) return false;
  const similar = newQueue ? undefined : nearMiss(queue, names);
  if (similar === undefined) return true;
  const nextStep = 'Nothing was changed. To create a queue with this name, use pause or enqueue with --new-queue.';
  throw new CommandError(EXIT.usage, `There is no queue "${queue}". Did you mean "${similar}"?`, nextStep);
}

/** @throws CommandError if the queue does not exist */
export async function requireQueue(store: JobStore, queue: string): Promise<void> {
  if (!(await checkQueue(store, { queue, newQueue: false }))) return;
  throw new CommandError(EXIT.usage, `There is no queue "${queue}".`, 'List the queues with: holdfast stats <store>');
}

export function rejectInternalQueue(queue: string): void {
  if (!isInternalQueue(queue)) return;
  throw new CommandError(EXIT.usage, `The queue "${queue}" is reserved for Holdfast.`, 'Nothing was changed.');
}
