import type { QueueSummary } from '@holdfast/contract';
import { unpackQueues } from '../../protocol/queue-columns.js';
import { QUEUES_PER_CALL } from '../../protocol/store-calls.js';
import type { EngineConnection } from '../engine-connection.js';

/** Lists all queues, sorted by name. */
export async function allQueues(engine: EngineConnection): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  for (;;) {
    const part = await engine.call('queues', queues.at(-1)?.name ?? '', QUEUES_PER_CALL);
    for (const queue of unpackQueues(part)) queues.push(queue);
    if (part.queues.length < QUEUES_PER_CALL) return queues;
  }
}

/** Lists the named queues that exist, in the given order. */
export async function namedQueues(engine: EngineConnection, names: readonly string[]): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  let from = 0;
  do {
    // Make the call even with no names, so that a closed store rejects it.
    const part = await engine.call('namedQueues', names.slice(from, from + QUEUES_PER_CALL));
    for (const queue of unpackQueues(part)) queues.push(queue);
    from += QUEUES_PER_CALL;
  } while (from < names.length);
  return queues;
}
