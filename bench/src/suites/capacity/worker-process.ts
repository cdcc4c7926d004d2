import { monotonicMs } from '../../load/measure.js';
import type { PeerWorker } from '../../load/peer.js';
import type { QueueStorage } from '../../peers/compared-queue.js';
import { numberOf } from '../../peers/tally.js';

export type WorkerRequest = 'start' | 'report' | 'stop';
/** Every reply lists the jobs handled since the previous one. */
export type Handled = [order: number, atMs: number][];

const CONCURRENCY = 100;
/** Loading every library in every process would take longer than the measurement. */
const LOADERS = {
  'holdfast-postgres': async () => (await import('../../peers/queues/holdfast.js')).holdfastPostgres,
  'pg-boss': async () => (await import('../../peers/queues/pg-boss.js')).pgBoss,
  'graphile-worker': async () => (await import('../../peers/queues/graphile-worker.js')).graphileWorker,
  'graphile-worker-defaults': async () =>
    (await import('../../peers/queues/graphile-worker.js')).graphileWorkerDefaults,
};

const [entrant, storage] = JSON.parse(process.argv[2]!) as [keyof typeof LOADERS, QueueStorage];
const queue = await (await LOADERS[entrant]()).open(storage);
const handled: Handled = [];
let worker: PeerWorker | undefined;

process.on('disconnect', () => process.exit(1));
process.on('message', async (request: WorkerRequest) => {
  if (request === 'start') {
    worker = queue.work(CONCURRENCY, async (order) => void handled.push([numberOf(order), monotonicMs()]));
  }
  if (request === 'stop') await worker?.close();
  process.send?.(handled.splice(0));
});
process.send?.([]);
