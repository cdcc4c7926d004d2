import { FlowProducer, type Job, Worker } from 'bullmq';
import { makeOrder } from '../../load/order.js';
import { uniqueName } from '../../runner/temporary-store.js';
import { CONCURRENCY } from './plan.js';
import { TreeRun } from './tree-run.js';

export async function bullmqTreesMs(port: number, trees: number, leaves: number): Promise<number> {
  const options = { connection: { host: '127.0.0.1', port }, prefix: uniqueName() };
  const run = new TreeRun(trees, leaves);
  const producer = new FlowProducer(options);
  const onRoot = async (job: Job) => run.onRoot(Object.values(await job.getChildrenValues()));
  const workers = [
    new Worker('leaves', async () => 1, { ...options, concurrency: CONCURRENCY }),
    new Worker('roots', onRoot, { ...options, concurrency: CONCURRENCY }),
  ];
  const leaf = (_: unknown, number: number) => ({ queueName: 'leaves', name: 'leaf', data: makeOrder(number) });
  const root = { queueName: 'roots', name: 'root', data: makeOrder(0) };
  try {
    await Promise.all([producer, ...workers].map((client) => client.waitUntilReady()));
    return await run.time(() => producer.add({ ...root, children: Array.from({ length: leaves }, leaf) }));
  } finally {
    await Promise.all([producer, ...workers].map((client) => client.close()));
  }
}
