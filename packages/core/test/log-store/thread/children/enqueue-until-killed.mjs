// Leases one job and never settles it, then enqueues 100 jobs at a time and prints each confirmed ID.
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2] ?? '' });
const [poison] = await store.enqueue([{ queue: 'poison', name: 'eat', payload: '' }]);
await store.claim({ queues: ['poison'], limit: 1, leaseMs: 60_000, worker: 'victim' });
console.log(poison?.id);

for (;;) {
  const calls = Array.from({ length: 100 }, () =>
    store.enqueue([{ queue: 'mail', name: 'send', payload: '{"to":1}' }]),
  );
  for (const [job] of await Promise.all(calls)) process.stdout.write(`${job?.id}\n`);
}
