import { exerciseEarlierRows } from '@holdfast/store-tests/suites';
import { expect } from 'vitest';
import { databaseTests } from './harness/test-database.js';

const it = databaseTests();

exerciseEarlierRows(it);

it('retention indexes the keys of jobs that died under an earlier release', async (harness) => {
  const store = await harness.open({ retention: { completed: { count: 0 } } });
  const job = { queue: 'mail', name: 'send', payload: '{}' };
  const keyed = { ...job, dedupe: { key: 'order' } };
  const claim = () => store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' });
  await store.enqueue([job, keyed]);
  const error = { class: 'Error', message: 'Down' };
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail((await claim()).map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  await harness.control('update hf.death set dedupe_key = null');
  await store.enqueue([keyed]);
  await store.ack(await claim());
  await store.sweepNow();
  const rows = await harness.control('select dedupe_key from hf.death order by number');
  expect(rows).toEqual([{ dedupe_key: '' }, { dedupe_key: 'order' }]);
});
