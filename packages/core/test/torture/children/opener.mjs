// Opens one store repeatedly. Reads one command per line and replies with lines of JSON:
//   open <at>        opens at this monotonic time and, if that succeeds, enqueues a job
//   again            tries to open the store while this process already owns it
//   threads <count>  opens from several threads at once, then closes
//   close            closes the store
//   count            opens, counts the jobs and closes
//   compete <until>  opens, enqueues and closes in a loop until this time, reporting each period of ownership
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { openLogStore } from '@holdfast/core';
import { monotonicMs } from './journal.mjs';

const directory = process.argv[2] ?? '';
const JOB = { queue: 'opened', name: 'count', payload: '{}' };

/** @type {import('@holdfast/core').LogStore | undefined} */
let store;

/** @returns {Promise<{ result: string, holderPid?: number | undefined }>} */
async function open() {
  try {
    store = await openLogStore({ directory });
    return { result: 'open' };
  } catch (error) {
    return toRejection(error);
  }
}

/** @param {unknown} error */
function toRejection(error) {
  const { code, message, holderPid } = /** @type {{ code?: string, message: string, holderPid?: number }} */ (error);
  return { result: code ?? message, holderPid };
}

/** @param {unknown} result */
function print(result) {
  process.stdout.write(`${JSON.stringify(result)}\n`);
}

async function openOnce() {
  const opened = await open();
  if (store === undefined) return opened;
  await store.enqueue([JOB]);
  return { ...opened, jobs: 1 };
}

async function openTwice() {
  try {
    await openLogStore({ directory });
    return { result: 'open' };
  } catch (error) {
    return toRejection(error);
  }
}

/** @param {number} count */
async function openInThreads(count) {
  const results = await Promise.all(
    Array.from({ length: count }, () => {
      const worker = new Worker(new URL('./open-in-thread.mjs', import.meta.url), { workerData: directory });
      return new Promise((resolve) => worker.once('message', (result) => resolve({ worker, result })));
    }),
  );
  for (const { worker } of results) worker.postMessage('close');
  await Promise.all(results.map(({ worker }) => new Promise((resolve) => worker.once('exit', resolve))));
  return { results: results.map(({ result }) => result) };
}

async function close() {
  await store?.close();
  store = undefined;
  return {};
}

async function countJobs() {
  await open();
  const [queue] = (await store?.queues()) ?? [];
  await close();
  return { jobs: queue?.counts.ready };
}

/** @param {number} untilMs */
async function compete(untilMs) {
  const unexpected = [];
  while (monotonicMs() < untilMs) {
    const { result } = await open();
    if (store === undefined) {
      if (result !== 'STORE_LOCKED') unexpected.push(result);
      await pause(Math.random() * 10);
      continue;
    }
    print({ owner: 'from', atMs: monotonicMs() });
    await store.enqueue([JOB]);
    print({ owner: 'stored', atMs: monotonicMs() });
    await pause(Math.random() * 20);
    print({ owner: 'to', atMs: monotonicMs() });
    await close();
  }
  return { unexpected };
}

/** @param {number} atMs */
async function waitUntil(atMs) {
  await pause(Math.max(0, atMs - monotonicMs() - 3));
  while (monotonicMs() < atMs);
}

print({ ready: process.pid });
for await (const line of createInterface({ input: process.stdin })) {
  const [order, argument] = line.split(' ');
  const given = Number(argument);
  if (order === 'open') {
    await waitUntil(given);
    print({ order, ...(await openOnce()) });
  } else if (order === 'again') print({ order, ...(await openTwice()) });
  else if (order === 'threads') print({ order, ...(await openInThreads(given)) });
  else if (order === 'count') print({ order, ...(await countJobs()) });
  else if (order === 'close') print({ order, ...(await close()) });
  else if (order === 'compete') print({ order, ...(await compete(given)) });
}
