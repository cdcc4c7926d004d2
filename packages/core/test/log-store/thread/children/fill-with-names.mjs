// Enqueues jobs that each have a name of their own, reopens the log, and prints the number of ready jobs.
import { openLogStore } from '@holdfast/core';

const [directory, count] = process.argv.slice(2);
const options = { directory, diskReserveBytes: 0 };
const store = await openLogStore(options);
store.onWarning(() => console.log('warned'));
for (let from = 0; from < Number(count); from += 1000) {
  const names = Array.from({ length: 1000 }, (_, index) => `order-${from + index}`);
  await store.enqueue(names.map((name) => ({ queue: 'receipts', name, payload: '{}' })));
}
await store.close();
const reopened = await openLogStore(options);
console.log((await reopened.queues())[0].counts.ready);
await reopened.close();
