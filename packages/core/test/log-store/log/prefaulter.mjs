// Usage: `node prefaulter.mjs <segment>…`. Sends memory to the prefetch thread and prints "resident" once half of it
// is. It runs in its own process because garbage collection from other tests would mask the growth.
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const built = (/** @type {string} */ file) => new URL(`../../../dist/log-store/log/${file}`, import.meta.url);
const { SEGMENT_HEADER_BYTES } = await import(built('format/segment-header.js').href);
const { BlockRing, ringMemory } = await import(built('prefetch/block-ring.js').href);
const { Prefetch } = await import(built('prefetch/prefetch.js').href);
const { startThread } = await import(built('../../runtime/threads.js').href);

const WAIT_MS = 30_000;
const memory = ringMemory({ blocks: 4, blockBytes: 512 });
const workerData = { memory, files: process.argv.slice(2), framesAt: SEGMENT_HEADER_BYTES };
const { port } = startThread(fileURLToPath(built('prefetch-thread.js')), workerData, {});
const ring = new BlockRing(memory);
const prefetch = new Prefetch(ring, WAIT_MS, (/** @type {unknown} */ views) => port.postMessage(views));

ring.oldest(WAIT_MS);
const column = new Uint8Array(new SharedArrayBuffer(2 ** 28, { maxByteLength: 2 ** 29 }), 0, 2 ** 28);
const wantedBytes = process.memoryUsage.rss() + column.length / 2;
prefetch.prefault([column]);
// The thread checks for messages only before a read, and may already be blocked on a full ring.
for (let freed = 0; freed < 2 && ring.oldest(WAIT_MS) !== undefined; freed++) ring.free();

const endMs = performance.now() + WAIT_MS;
while (process.memoryUsage.rss() <= wantedBytes && performance.now() < endMs) await setTimeout(10);
console.log(process.memoryUsage.rss() > wantedBytes ? 'resident' : 'only reserved');
ring.stop();
