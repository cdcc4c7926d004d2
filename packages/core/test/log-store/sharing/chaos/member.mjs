// One of the processes that share a directory. It produces, consumes and reads events until it is killed or closed.
// Each line of input is `<number> <command>`, and the response is `<number> <result as JSON>`.
//   node member.mjs <directory> <journal> <name> <seed>
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { openLogStore } from '@holdfast/core';
import { SeededRandom } from '@holdfast/testing';
import { Consumer } from './consumer.mjs';
import { Producer } from './producer.mjs';
import { Recorder } from './recorder.mjs';

const [directory = '', journal = '', name = '', seed] = process.argv.slice(2);
const random = new SeededRandom(Number(seed));
const recorder = new Recorder(name, journal);
const store = await openLogStore({
  directory,
  shared: true,
  segmentBytes: 64 * 1024,
  diskReserveBytes: 0,
  retention: { completed: { count: 20 }, queues: { awaited: { completed: { count: 1_000_000 } } } },
});

const stream = new EventEmitter();
const producer = new Producer(store, recorder, new SeededRandom(random.below(2 ** 32)));
const consumer = new Consumer(store, recorder, new SeededRandom(random.below(2 ** 32)));
const producing = producer.run();
const running = Promise.all([producing, consumer.run(), readEvents()]);

/** @type {Record<string, () => Promise<unknown>>} */
const commands = {
  /** Responds only when the calls in flight have ended, and both jobs and events are arriving. */
  async check() {
    await Promise.all([recorder.callsEnded(), consumer.finishKeptJob(), once(stream, 'completed')]);
    const { sharing, segments } = await store.storage();
    const owner = sharing?.processes.find(({ role }) => role === 'owner');
    return { ownerPid: owner?.pid, firstSegment: segments[0]?.number };
  },
  async stopProducing() {
    producer.isStopped = true;
    consumer.keepsOneJob = false;
    await Promise.all([producing, consumer.finishKeptJob()]);
  },
  async drain() {
    while ((await producer.backlog()) > 0) await pause(20);
  },
  /** Closes the store under load, with calls in flight and jobs running. */
  async close() {
    producer.isStopped = true;
    recorder.isClosing = true;
    await store.close();
    await running;
    process.stdin.destroy();
  },
};

createInterface({ input: process.stdin })
  .on('line', async (line) => {
    const [number, command = ''] = line.split(' ');
    console.log(`${number} ${JSON.stringify((await commands[command]?.()) ?? null)}`);
  })
  // The test has ended without stopping this process.
  .on('close', () => recorder.isClosing || process.exit(1));

async function readEvents() {
  const completed = new Set();
  let cursor = '';
  for await (const event of store.events?.() ?? []) {
    if (event.cursor <= cursor) recorder.problem(`the ${event.kind} event ${event.cursor} came after ${cursor}`);
    cursor = event.cursor;
    if (event.kind !== 'completed') continue;
    if (completed.has(event.id)) recorder.problem(`job ${event.id} was reported as completed twice`);
    completed.add(event.id);
    stream.emit('completed');
  }
  if (!recorder.isClosing) recorder.problem('the event stream ended while the store was open');
}
