// Leases the jobs of the queue `video` for one second, prints "leased", and waits to be killed.
import { once } from 'node:events';
import { hostname } from 'node:os';
import { openLogStore } from '@holdfast/core';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';

const [place, , schema] = process.argv.slice(2);
const openDatabase = place.startsWith('postgres') ? openPostgresStore : openMysqlStore;
const store = await (schema === undefined
  ? openLogStore({ directory: place, diskReserveBytes: 0, shared: true })
  : openDatabase({ connectionString: place, schema, acceptDataLoss: true }));
await store.claim({ queues: ['video'], limit: 10, leaseMs: 1000, worker: `${hostname()}:${process.pid}/video` });
console.log('leased');
await once(process.stdin.resume(), 'end');
