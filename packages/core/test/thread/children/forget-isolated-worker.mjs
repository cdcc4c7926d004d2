// Leaves its worker open. With its one slot taken no claim waits, so only the job that runs holds the process.
import { openLogStore, Queue, startWorker } from '@holdfast/core';

const [directory = '', kind] = process.argv.slice(2);
const isolation = kind === 'thread' ? 'thread' : 'process';
const store = await openLogStore({ directory });
await new Queue('work', { store }).enqueue('double', 21);
const file = new URL('../../isolation/handlers/all.mjs', import.meta.url);
const worker = startWorker({ store, queue: 'work', isolation, file, concurrency: 1, leaseMs: 1000 });
worker.on('error', () => {});
await new Promise((resolve) => worker.on('completed', resolve));
await store.close();
console.log('completed');
