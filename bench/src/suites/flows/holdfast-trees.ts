import type { JobStore } from '@holdfast/contract';
import { Flows, Queue, startWorker } from '@holdfast/core';
import { makeOrder } from '../../load/order.js';
import { CONCURRENCY } from './plan.js';
import { TreeRun } from './tree-run.js';

/** Returns a function that enqueues one tree. */
function treeProducer(store: JobStore, leaves: number): () => Promise<unknown> {
  const flows = new Flows({ store });
  const [leafQueue, rootQueue] = [new Queue('leaves', { store }), new Queue('roots', { store })];
  const after = Array.from({ length: leaves }, (_, number) => `leaf-${number}`);
  return () =>
    flows.enqueue({
      ...Object.fromEntries(after.map((key, number) => [key, leafQueue.draft('leaf', makeOrder(number))])),
      root: rootQueue.draft('root', makeOrder(0), { after }),
    });
}

export async function holdfastTreesMs(store: JobStore, trees: number, leaves: number): Promise<number> {
  const run = new TreeRun(trees, leaves);
  const workers = [
    startWorker({ store, queue: 'leaves', concurrency: CONCURRENCY, handler: () => 1 }),
    startWorker({
      store,
      queue: 'roots',
      concurrency: CONCURRENCY,
      async handler(_job, context) {
        const outcomes = Object.values(await context.dependencies());
        run.onRoot(outcomes.map((outcome) => outcome.state === 'completed' && outcome.result));
      },
    }),
  ];
  try {
    return await run.time(treeProducer(store, leaves));
  } finally {
    await Promise.all(workers.map((worker) => worker.close()));
  }
}
