// Opens a store, enqueues jobs, leases one and prints "ready". Closes it when standard input ends.
// With the argument "shared", other processes can join.
import { once } from 'node:events';
import { openLogStore } from '@holdfast/core';

const [directory = '', mode] = process.argv.slice(2);
const store = await openLogStore({ directory, diskReserveBytes: 0, shared: mode === 'shared' });
// A job that a kill interrupts must not become ready in the middle of a command.
const backoff = { kind: 'fixed', baseMs: 3_600_000, maxMs: 3_600_000, jitter: 'none' };
const job = { queue: 'mail', name: 'send', payload: '{"to":"ada"}', backoff };
await store.enqueue([job, job, job]);
await store.claim({ queues: ['mail'], limit: 1, leaseMs: 3_600_000, worker: 'owner' });
console.log('ready');
await once(process.stdin.resume(), 'end');
await store.close();
