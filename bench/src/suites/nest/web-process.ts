import { enqueuePaced, type Pace } from '../../load/measure.js';
import type { QueueStorage } from '../../peers/compared-queue.js';
import { NEST_ENTRANTS } from './entrants.js';

/* A second process of the application, which only enqueues: its worker is never started. */

export type EnqueueTimesMs = readonly number[];

const [entrant, storage] = JSON.parse(process.argv[2]!) as [string, QueueStorage];
const queue = await NEST_ENTRANTS.find(({ name }) => name === entrant)!.open(storage);

process.on('disconnect', () => process.exit(1));
process.on('message', async (pace: Pace) => process.send?.((await enqueuePaced(queue, pace)) satisfies EnqueueTimesMs));
process.send?.([]);
