import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LogStoreOptions, openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { EXIT } from '../src/exit-code.js';
import { holdfast, scratchDirectory } from './harness/cli.js';

async function application(options: Partial<LogStoreOptions> = {}) {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared: true, ...options });
  onTestFinished(() => store.close());
  const markers = () => {
    const files = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isFile());
    const text = files.map(({ name }) => readFileSync(join(directory, name), 'latin1')).join();
    return [...new Set(text.match(/(?<=<marker )[\w ]+(?=>)/g))].sort();
  };
  return { directory, store, markers };
}

it.each(['running', 'stopped'])(
  'erases a removed job with its steps and messages from a %s application',
  async (state) => {
    const { directory, store, markers } = await application();
    const queue = new Queue('mail', { store });
    const worker = startWorker({
      store,
      queue: 'mail',
      async handler({ name }, { step }) {
        // The results are large enough to be moved to a page.
        for (const key of ['a', 'b', 'c']) await step.run(key, () => `<marker ${name} step>`.padEnd(3000));
        await step.sleep('wait', '1d');
      },
    });
    const ids: string[] = [];
    for (const name of ['gone', 'kept']) ids.push((await queue.enqueue(name, `<marker ${name} payload>`)).id);
    await expect.poll(() => queue.counts()).toMatchObject({ scheduled: 2 });
    await worker.close();
    await queue.send(ids[0]!, 'note', '<marker gone message>');
    await queue.remove([ids[0]!]);
    expect(markers()).toHaveLength(5);
    if (state === 'stopped') await store.close();
    expect((await holdfast(['compact', directory])).code).toBe(EXIT.ok);
    expect(markers()).toEqual(['kept payload', 'kept step']);
  },
);

it.each([
  { count: 2, saveRetention: true, kept: 2 },
  { count: 1100, saveRetention: true, kept: 1100 },
  { count: 1100, saveRetention: false, kept: 1200 },
])('applies only the saved retention of a stopped application: %o', async ({ count, saveRetention, kept }) => {
  const { directory, store, markers } = await application({ retention: { completed: { count } }, saveRetention });
  await store.enqueue(
    Array.from({ length: 1200 }, (_, job) => ({ queue: 'q', name: 'n', payload: `<marker ${job}>` })),
  );
  for (const limit of [600, 600])
    await store.ack(await store.claim({ queues: ['q'], limit, leaseMs: 60_000, worker: 'w' }));
  await store.close();
  const { out } = await holdfast(['compact', directory, '--json']);
  expect(JSON.parse(out)).toEqual({ skippedFiles: [], isRetentionKnown: saveRetention });
  expect(markers()).toHaveLength(kept);
});

it('lists the files that recovery has set aside', async () => {
  const { directory } = await application();
  const file = join(directory, 'quarantine', 'tail');
  mkdirSync(join(directory, 'quarantine'));
  writeFileSync(file, 'torn');
  expect(await holdfast(['compact', directory])).toMatchObject({ code: 1, out: expect.stringContaining(file) });
});

it('rejects a log that is not shared, and creates none', async () => {
  const { directory } = await application({ shared: false });
  const err = expect.stringContaining('eraseDeletedData()');
  expect(await holdfast(['compact', directory])).toMatchObject({ code: EXIT.rejected, err });
  expect((await holdfast(['compact', join(directory, 'typo')])).code).toBe(EXIT.unreadable);
  expect(existsSync(join(directory, 'typo'))).toBe(false);
});
