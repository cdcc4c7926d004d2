// Usage: `node --watch work-in-watch-mode.mjs <directory>`. Runs jobs with every kind of thread and child process that
// a store and a worker start, and prints what happened.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { openLogStore, Queue, startWorker } from '@holdfast/core';

const [directory, to] = ['log', 'backup'].map((name) => join(process.argv[2], name));
const file = new URL('../../../isolation/handlers/all.mjs', import.meta.url);
const problems = [];
process.on('warning', ({ message }) => problems.push(message));
mkdirSync(to);

const store = await openLogStore({ directory, backup: { to } });
const results = [];
for (const isolation of ['thread', 'process']) {
  const queue = new Queue(isolation, { store });
  const worker = startWorker({ store, queue: queue.name, isolation, file });
  worker.on('error', ({ error }) => problems.push(error.message));
  for (const number of [1, 2, 3]) {
    const { id } = await queue.enqueue('double', number);
    results.push([await queue.waitFor(id), (await queue.job(id)).attempts]);
    // Lets the sync thread take over.
    await setTimeout(30);
  }
  await worker.close();
}
await store.close();
console.log(JSON.stringify({ results, problems }));
