import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

it('counts the spawned jobs whose parent has moved on, and skips them if asked', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  const queue = new Queue('orders', { store, defaults: { maxAttempts: 1 } });
  const order = (_, { step }) => step.spawn('pack', [queue.draft('pack', 1)]);
  const worker = startWorker({
    store,
    queue: 'orders',
    handlers: { order, pack: () => expect.fail('No carrier') },
  });
  try {
    await Promise.all([queue.enqueue('order', 1), queue.enqueue('pack', 2)]);
    await expect.poll(() => queue.counts()).toMatchObject({ completed: 1, dead: 2 });
  } finally {
    await worker.close();
    await store.close();
  }

  const retry = async (...flags: string[]) => (await holdfast(['retry', directory, 'dead', ...flags])).out;
  expect(await retry('--dry-run')).toContain('2 jobs.\nThis includes 1 spawned job whose parent has moved on. Use');
  expect(await retry('--skip-unneeded-children')).toBe(
    'Retried 1 job.\nSkipped 1 spawned job whose parent has moved on.\n',
  );
  expect(JSON.parse(await retry('--json'))).toMatchObject({ done: 1, unneededChildren: 1 });
});
