// One of the processes that use a queue together. Its argument is a `MemberQueue` as JSON.
import { openLogStore } from '@holdfast/core';
import { enqueueInBulk, enqueueInFlight } from '../../load/measure.js';
import { makeOrder } from '../../load/order.js';
import type { PeerWorker } from '../../load/peer.js';
import type { ComparedQueue } from '../../peers/compared-queue.js';
import { overStore } from '../../peers/queues/holdfast.js';
import { type MemberCommand, type MemberQueue, type MemberReply, monotonicMs } from './member.js';

const CONCURRENCY = 100;

const queue = await open(JSON.parse(process.argv[2] ?? '') as MemberQueue);
let worker: PeerWorker | undefined;
let handled = 0;

process.on('message', async (command: MemberCommand) => {
  const count = (await run(command)) ?? 0;
  process.send?.({ count, atMs: monotonicMs() } satisfies MemberReply);
});
process.on('disconnect', () => process.exit());
process.send?.({ count: 0, atMs: monotonicMs() } satisfies MemberReply);

async function open(target: MemberQueue): Promise<Omit<ComparedQueue, 'version'>> {
  const store = await openLogStore({ directory: target.directory, shared: target.kind === 'shared' });
  return { ...overStore(store), close: () => store.close() };
}

async function run(command: MemberCommand): Promise<number | undefined> {
  switch (command.name) {
    case 'fill':
      await enqueueInBulk(queue, command.jobs);
      return;
    case 'enqueue':
      await enqueueInFlight(queue, command.jobs, command.inFlight);
      return;
    case 'enqueueOne':
      await queue.enqueue(makeOrder(0));
      return;
    case 'startWorker':
      handled = 0;
      worker = queue.work(CONCURRENCY, async () => void handled++);
      return;
    case 'countHandled':
      return handled;
    case 'closeWorker':
      await worker?.close();
      return handled;
    case 'countUnfinished':
      return (await queue.counts()).unfinished;
  }
}
