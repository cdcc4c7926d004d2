import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { flipByte, holdfast, scratchDirectory, segmentsOf } from '../harness/cli.js';
import { jobsOf } from '../harness/job-log.js';

const OPTIONS = { retention: { dead: { count: 1 } }, segmentBytes: 64 * 1024 };
const BY = { actor: 'olga' };

async function enqueue(store: LogStore, name: string): Promise<string> {
  const [job] = await store.enqueue([{ queue: 'q', name, payload: '' }]);
  return job!.id;
}

async function letDie(store: LogStore, name: string): Promise<void> {
  const [job] = await store.claim({ queues: ['q'], names: [name], limit: 1, leaseMs: 60_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...job!, error: { class: 'Error', message: 'in vain' }, then: 'dead' }]);
}

/** Two dead jobs, of which the retained one was enqueued many segments before the deleted one. */
async function storeWithForgottenJob() {
  const directory = join(scratchDirectory(), 'log');
  const store = await openLogStore({ directory, ...OPTIONS });
  const kept = await enqueue(store, 'kept');
  for (let round = 0; round < 20; round++) {
    await store.enqueue([{ queue: 'noise', name: 'n', payload: 'x'.repeat(70_000) }]);
  }
  const forgotten = await enqueue(store, 'forgotten');
  await letDie(store, 'forgotten');
  await letDie(store, 'kept');
  await expect.poll(() => store.job(forgotten), { timeout: 10_000 }).toBeUndefined();
  return { directory, store, kept, forgotten, target: join(scratchDirectory(), 'new') };
}

it('reports no loss in a dry run when a job was redriven after another was deleted', async () => {
  const { directory, store, kept, target } = await storeWithForgottenJob();
  await store.redrive({ ids: [kept] }, BY);
  await store.close();

  const { out } = await holdfast(['repair', directory, '--to', target, '--dry-run', '--json']);
  expect(JSON.parse(out)).toMatchObject({ nothingLost: true, jobsLost: [] });
});

it('keeps a job whose redrive is lost and that ran again after retention had passed its first death', async () => {
  const directory = join(scratchDirectory(), 'log');
  const store = await openLogStore({ directory, ...OPTIONS });
  const redriven = await enqueue(store, 'redriven');
  await letDie(store, 'redriven');
  await store.redrive({ ids: [redriven] }, { actor: 'lost with its record' });
  const forgotten = await enqueue(store, 'forgotten');
  await letDie(store, 'forgotten');
  const kept = await enqueue(store, 'kept');
  await letDie(store, 'kept');
  await expect.poll(() => store.job(forgotten), { timeout: 10_000 }).toBeUndefined();
  await store.ack(await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' }));
  await store.close();
  const file = segmentsOf(directory).at(-1);
  flipByte(file!, readFileSync(file!).indexOf('lost with its record'));

  const target = join(scratchDirectory(), 'new');
  expect(await holdfast(['repair', directory, '--to', target])).toMatchObject({ code: 1 });
  expect(Object.fromEntries(await jobsOf(target))).toEqual({ [redriven]: 'completed', [kept]: 'dead' });
});

it('does not revive a deleted dead job, which would evict one that compaction moved', async () => {
  const { directory, store, kept, forgotten, target } = await storeWithForgottenJob();
  await store.remove({ all: { state: 'ready' } }, BY);
  const freedBytes = async () => (await store.storage()).compaction?.freedBytes;
  await expect.poll(freedBytes, { timeout: 10_000 }).toBeGreaterThan(OPTIONS.segmentBytes);
  await store.close();

  expect(await holdfast(['repair', directory, '--to', target])).toMatchObject({ code: 0 });
  const copy = await openLogStore({ directory: target, ...OPTIONS });
  const states = { kept: (await copy.job(kept))?.state, forgotten: (await copy.job(forgotten))?.state };
  await copy.close();
  expect(states).toEqual({ kept: 'dead', forgotten: undefined });
});
