import type { QueueSummary } from '@holdfast/contract';
import { unpackQueues } from '../../protocol/queue-columns.js';
import type { StoreCalls } from '../../protocol/store-messages.js';

/** Queues listed per call. This blocks the engine for a few milliseconds. */
const QUEUES_PER_CALL = 1000;

export type AskForQueues = <Name extends 'queues' | 'namedQueues'>(
  name: Name,
  args: StoreCalls[Name]['args'],
) => Promise<StoreCalls[Name]['result']>;

/** Lists all queues, sorted by name. */
export async function allQueues(request: AskForQueues): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  for (;;) {
    const part = await request('queues', { after: queues.at(-1)?.name ?? '', limit: QUEUES_PER_CALL });
    for (const queue of unpackQueues(part)) queues.push(queue);
    if (part.queues.length < QUEUES_PER_CALL) return queues;
  }
}

/** Lists the named queues that exist, in the given order. */
export async function namedQueues(request: AskForQueues, names: readonly string[]): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  let from = 0;
  do {
    // Make the call even with no names, so that a closed store rejects it.
    const part = await request('namedQueues', { names: names.slice(from, from + QUEUES_PER_CALL) });
    for (const queue of unpackQueues(part)) queues.push(queue);
    from += QUEUES_PER_CALL;
  } while (from < names.length);
  return queues;
}
