// Enqueues numbered jobs among garbage until it is killed, and reports each to its parent.
import { setTimeout } from 'node:timers/promises';
import { openLogStore } from '@holdfast/core';

const [directory, to, name] = process.argv.slice(2);
const retention = { completed: { count: 0 } };
const store = await openLogStore({
  directory,
  shared: true,
  segmentBytes: 65_536,
  retention,
  backup: { to, intervalMs: 20 },
});
process.on('disconnect', () => process.exit());
for (let number = 0; ; number++) {
  await store.enqueue([{ queue: 'garbage', name, payload: 'x'.repeat(9000) }]);
  const leases = await store.claim({ queues: ['garbage'], limit: 9, leaseMs: 60_000, worker: name });
  await store.ack(leases);
  const [{ id }] = await store.enqueue([{ queue: name, name: `${number}`, payload: '' }]);
  process.send({ id, token: leases[0]?.token ?? '', atMs: Date.now(), copiedAtMs: store.health().backup.copiedAtMs });
  await setTimeout(20);
}
