import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { type LogStore, openLogStore, Queue, startWorker } from '@holdfast/core';
import { crc32c } from '@holdfast/core/log';
import { drainAll, enqueueInBulk, enqueueInFlight } from '../../../load/measure.js';
import type { Order } from '../../../load/order.js';
import { median } from '../../../runner/statistics.js';
import type { BenchCase } from '../bench-case.js';
import { own } from '../targets.js';

const CHUNK_BYTES = 512 * 1024;
const OPENS = 3;
const QUEUES = ['mail', 'orders', 'thumbnails'];
const NAMES = ['place', 'send-receipt', 'refund', 'archive'];

/** Reopens a log in which half the jobs are completed. The baseline only reads the files and computes their CRC. */
export const recovery: BenchCase = {
  name: 'recovery',
  title: 'open a log of many jobs',
  peers: ['holdfast'],
  jobs: 500_000,
  targets: [
    {
      title: 'recovery / bare read + CRC',
      atLeast: 1 / 3,
      figure: own('megabytesPerSecond', 'bareMegabytesPerSecond'),
    },
  ],
  async run({ open, directory, jobs }) {
    const peer = await open();
    await enqueueInBulk(peer, jobs);
    await drainAll(peer, jobs / 2, 100);
    await peer.close();
    return measureOpens(join(directory, 'log'));
  },
};

/** Reopens a log so large that thread startup is negligible, with a warm and with a cold page cache. */
export const recoveryOfBacklog: BenchCase = {
  name: 'recovery-backlog',
  title: 'open a log of millions of waiting jobs',
  peers: ['holdfast'],
  jobs: 5_000_000,
  targets: [
    {
      title: 'recovery of a backlog / bare read + CRC',
      atLeast: 1 / 3,
      figure: own('megabytesPerSecond', 'bareMegabytesPerSecond'),
    },
    {
      title: 'recovery of a backlog / bare read + CRC, cold cache',
      atLeast: 1 / 3,
      figure: own('coldMegabytesPerSecond', 'coldBareMegabytesPerSecond'),
    },
  ],
  async run({ open, directory, jobs }) {
    const peer = await open();
    await enqueueInBulk(peer, jobs);
    await peer.close();
    const log = join(directory, 'log');
    const cached = await measureOpens(log);
    if (!dropFromCache(log)) return cached;
    const cold = await measureOpens(log, dropFromCache);
    return {
      ...cached,
      coldMegabytesPerSecond: cold.megabytesPerSecond,
      coldBareMegabytesPerSecond: cold.bareMegabytesPerSecond,
    };
  },
};

type Fill = (store: LogStore, jobs: number) => Promise<void>;
type OptionsOf = (order: Order) => Parameters<Queue['enqueue']>[2];

/** Recovery time depends on the number and kind of records, whereas the baseline depends only on bytes. */
export const RECOVERY_BY_KIND: readonly BenchCase[] = [
  recoveryOf('mixed', 'waiting jobs with twelve queue and name pairs', 2_000_000, mixed()),
  recoveryOf(
    'keys',
    'jobs with dedupe keys',
    500_000,
    mixed(({ orderId }) => ({ dedupe: { key: orderId } })),
  ),
  recoveryOf(
    'request-ids',
    'calls with request ids',
    200_000,
    mixed(({ orderId }) => ({ requestId: orderId })),
  ),
  recoveryOf('dead', 'dead jobs that have logged a line', 100_000, failAll),
];

function recoveryOf(name: string, what: string, size: number, fill: Fill): BenchCase {
  const figure = own('megabytesPerSecond', 'bareMegabytesPerSecond');
  return {
    name: `recovery-${name}`,
    title: `open a log of ${what}`,
    peers: ['holdfast'],
    jobs: size,
    targets: [{ title: `recovery (${name}) / bare read + CRC`, atLeast: 1 / 3, figure }],
    async run({ directory, jobs }) {
      const log = join(directory, 'log');
      const store = await openLogStore({ directory: log });
      await fill(store, jobs);
      await store.close();
      return measureOpens(log);
    },
  };
}

/** Rotates queues and names, so that consecutive jobs never share a template. */
function mixed(optionsOf?: OptionsOf): Fill {
  return (store, jobs) => {
    const queues = QUEUES.map((name) => new Queue<Record<string, Order>>(name, { store }));
    let number = 0;
    const enqueue = (order: Order) =>
      queues[++number % queues.length]!.enqueue(NAMES[number % NAMES.length]!, order, optionsOf?.(order));
    return enqueueInFlight({ enqueue }, jobs);
  };
}

/** Fails every job with the same kind of error but a distinct message. */
async function failAll(store: LogStore, jobs: number): Promise<void> {
  const queue = new Queue('mail', { store });
  await enqueueInFlight({ enqueue: (order) => queue.enqueue('send', order, { maxAttempts: 1 }) }, jobs);
  let failed = 0;
  const worker = startWorker({
    store,
    queue: queue.name,
    concurrency: 100,
    handler(_, { log }) {
      log('connecting');
      throw new Error(`connect ECONNREFUSED 127.0.0.1:25 for mail ${++failed}`);
    },
  });
  while (failed < jobs) await pause(20);
  await worker.close();
}

async function measureOpens(log: string, beforeEach?: (log: string) => void) {
  const speeds: number[] = [];
  const bareSpeeds: number[] = [];
  const emptySpeeds: number[] = [];
  for (let turn = 0; turn < OPENS; turn++) {
    beforeEach?.(log);
    const bare = timed(() => readAndSum(log));
    bareSpeeds.push(bare.result / bare.microseconds);
    beforeEach?.(log);
    speeds.push(bare.result / (await openMicroseconds(log)));
    emptySpeeds.push(bare.result / (await openMicroseconds(`${log}-empty`)));
  }
  return {
    megabytesPerSecond: median(speeds),
    bareMegabytesPerSecond: median(bareSpeeds),
    emptyMegabytesPerSecond: median(emptySpeeds),
  };
}

async function openMicroseconds(directory: string): Promise<number> {
  const startMs = performance.now();
  const store = await openLogStore({ directory });
  const microseconds = (performance.now() - startMs) * 1000;
  await store.close();
  return microseconds;
}

/** Evicts the log from the page cache. Needs GNU `dd` but no privileges. Returns whether it succeeded. */
function dropFromCache(log: string): boolean {
  return readdirSync(log).every(
    (name) => spawnSync('dd', [`if=${join(log, name)}`, 'iflag=nocache', 'count=0']).status === 0,
  );
}

function timed<Result>(work: () => Result): { readonly result: Result; readonly microseconds: number } {
  const startMs = performance.now();
  const result = work();
  return { result, microseconds: (performance.now() - startMs) * 1000 };
}

/** Returns the number of bytes read. */
function readAndSum(log: string): number {
  const chunk = new Uint8Array(CHUNK_BYTES);
  let bytes = 0;
  for (const name of readdirSync(log).filter((entry) => entry.endsWith('.segment'))) {
    const file = openSync(join(log, name), 'r');
    for (let read = readSync(file, chunk); read > 0; read = readSync(file, chunk)) {
      crc32c(chunk, 0, read);
      bytes += read;
    }
    closeSync(file);
  }
  return bytes;
}
