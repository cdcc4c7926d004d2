import type { QueueSummary } from '@holdfast/contract';
import { unpackQueues } from '../../protocol/queue-columns.js';
import type { StoreCalls } from '../../protocol/store-messages.js';

/** Queues listed per call. This blocks the engine for a few milliseconds. */
const QUEUES_PER_ASK = 1000;

export type AskForQueues = <Name extends 'queues' | 'namedQueues'>(
  name: Name,
  args: StoreCalls[Name]['args'],
) => Promise<StoreCalls[Name]['answer']>;

/** Lists all queues, sorted by name. */
export async function allQueues(ask: AskForQueues): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  for (;;) {
    const part = await ask('queues', { after: queues.at(-1)?.name ?? '', limit: QUEUES_PER_ASK });
    for (const queue of unpackQueues(part)) queues.push(queue);
    if (part.queues.length < QUEUES_PER_ASK) return queues;
  }
}

/** Lists the named queues that exist, in the given order. */
export async function namedQueues(ask: AskForQueues, names: readonly string[]): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  let from = 0;
  do {
    // Make the call even with no names, so that a closed store rejects it.
    const part = await ask('namedQueues', { names: names.slice(from, from + QUEUES_PER_ASK) });
    for (const queue of unpackQueues(part)) queues.push(queue);
    from += QUEUES_PER_ASK;
  } while (from < names.length);
  return queues;
}
