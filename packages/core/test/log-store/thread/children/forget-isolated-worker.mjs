// Never closes its worker. The only slot is busy and no claim is waiting, so only the running job keeps the process
// alive.
import { openLogStore, Queue, startWorker } from '@holdfast/core';

const [directory = '', kind] = process.argv.slice(2);
const isolation = kind === 'thread' ? 'thread' : 'process';
const store = await openLogStore({ directory });
await new Queue('work', { store }).enqueue('double', 21);
const file = new URL('../../../isolation/handlers/all.mjs', import.meta.url);
const worker = startWorker({ store, queue: 'work', isolation, file, concurrency: 1, leaseMs: 1000 });
worker.on('error', () => {});
await new Promise((resolve) => worker.on('completed', resolve));
await store.close();
console.log('completed');
