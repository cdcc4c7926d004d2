import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

it('skips and counts stale jobs, unless it is asked to include them', async () => {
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
  const stale = '1 stale job: 1 no longer needed by the parent job.\n';
  const advice = 'Use --include-stale to retry it too.\n';
  expect(await retry('--dry-run')).toBe(`Would retry 1 job.\nWould skip ${stale}${advice}`);
  expect(await retry()).toBe(`Retried 1 job.\nSkipped ${stale}${advice}`);
  expect(JSON.parse(await retry('--json'))).toMatchObject({ done: 0, skipped: { unneeded: 1 } });
  expect(await retry('--include-stale')).toBe(`Retried 1 job.\nThis includes ${stale}`);
});
