import type { JobStore, NewJob } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { holdfast, jsonLines, scratchDirectory } from './harness/cli.js';
import { using } from './harness/using-store.js';
import { DATABASES, move } from './move/move-harness.js';

const CLAIM = { queues: ['q'], limit: 10, leaseMs: 60_000, worker: 'w' };

function job(key: string, onConflict: 'runOnceMore' | 'debounce' = 'runOnceMore'): NewJob {
  return { queue: 'q', name: 'n', payload: key, dedupe: { key, onConflict } };
}

/** A log with four marked jobs, of which one has a follower and one is dead. */
async function sampleLog(): Promise<string> {
  const directory = scratchDirectory();
  await using(openLogStore({ directory }), async (store) => {
    await store.enqueue([job('followed'), job('working'), job('waiting'), job('dead', 'debounce')]);
    for (const { id, token, payload } of await store.claim(CLAIM)) {
      const state = payload === 'waiting' ? 'waiting' : 'working';
      await store.commit({ writes: [{ namespace: 'steps', key: id, value: '' }], mark: { id, token, state } });
      await store.release([{ id, token, delayMs: 3_600_000 }]);
    }
    const dead = (await store.keyHolder('q', 'dead'))!;
    const errors = { [dead]: { class: 'Error', message: 'down' } };
    await store.endJobs({ ids: [dead] }, { state: 'dead', errors }, { actor: 'olga' });
    await store.enqueue([job('followed')]);
  });
  return directory;
}

async function expectSampleWorks(store: JobStore): Promise<void> {
  const results = await store.enqueue([job('followed'), job('working', 'debounce'), job('waiting')]);
  expect(results.map(({ outcome }) => outcome)).toEqual(['duplicate', 'created', 'created']);
  expect(await store.claim(CLAIM)).toEqual([]);
  const follower = (await store.job(results[0]!.id))!;
  await store.cancel({ ids: [follower.follows!] }, { actor: 'olga' });
  expect(await store.claim({ ...CLAIM, waitMs: 10_000 })).toMatchObject([{ id: follower.id }]);
  await store.redrive({ all: { state: 'dead' } }, { actor: 'olga' });
  expect(await store.enqueue([job('dead', 'debounce')])).toMatchObject([{ outcome: 'created', state: 'scheduled' }]);
}

it('verify accepts marks, dump prints them, and repair keeps them', async () => {
  const [directory, target] = [await sampleLog(), scratchDirectory()];
  expect(await holdfast(['repair', directory, '--to', target])).toMatchObject({ code: 0, err: '' });
  for (const log of [directory, target]) {
    expect(await holdfast(['verify', log])).toMatchObject({ code: 0, err: '' });
    const marks = jsonLines((await holdfast(['dump', log])).out).filter(({ name }) => name === 'MARK');
    expect(marks).toMatchObject(
      ['working', 'working', 'waiting', 'working'].map((mark) => ({ mark, skippable: true })),
    );
  }
  await using(openLogStore({ directory: target }), expectSampleWorks);
});

it.for(DATABASES)('a move to $kind and back keeps marks and followers', async (database, context) => {
  const schema = database.schemaFor(context);
  const back = scratchDirectory();
  expect(await move([await sampleLog(), schema.url, '--schema', schema.name])).toMatchObject({ code: 0, err: '' });
  expect(await move([schema.url, back, '--schema', schema.name])).toMatchObject({ code: 0, err: '' });
  await using(openLogStore({ directory: back }), expectSampleWorks);
  expect(await holdfast(['unseal', schema.url, '--schema', schema.name])).toMatchObject({ code: 0 });
  await using(schema.open(), expectSampleWorks);
});

it('retry finishes a superseded half-done job only by its id', async () => {
  const directory = await sampleLog();
  const id = await using(openLogStore({ directory }), async (store) => {
    await store.enqueue([job('dead', 'debounce')]);
    await store.ack((await store.claim(CLAIM)).map(({ id, token }) => ({ id, token })));
    return (await store.browse({ state: 'dead' }, { limit: 1 })).rows[0]!.id;
  });
  expect((await holdfast(['retry', directory, 'queue:q'])).out).toContain('Retried 0 jobs.');
  expect((await holdfast(['retry', directory, id])).out).toContain('Retried 1 job.');
});
