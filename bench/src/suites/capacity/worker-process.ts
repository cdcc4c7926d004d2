import type { PeerWorker } from '../../load/peer.js';
import type { QueueStorage } from '../peers/compared-queue.js';
import { ENTRANTS } from '../peers/entrants.js';
import { numberOf } from '../peers/tally.js';

export type WorkerRequest = 'start' | 'report' | 'stop';
/** Every reply lists the jobs handled since the previous one. */
export type Handled = [order: number, atMs: number][];

const CONCURRENCY = 100;

const [entrant, storage] = JSON.parse(process.argv[2]!) as [string, QueueStorage];
const queue = await ENTRANTS.find(({ name }) => name === entrant)!.open(storage);
const handled: Handled = [];
let worker: PeerWorker | undefined;

process.on('disconnect', () => process.exit(1));
process.on('message', async (request: WorkerRequest) => {
  if (request === 'start') {
    worker = queue.work(CONCURRENCY, async (order) => void handled.push([numberOf(order), Date.now()]));
  }
  if (request === 'stop') await worker?.close();
  process.send?.(handled.splice(0));
});
process.send?.([]);
