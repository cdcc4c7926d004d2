import type { JobFilter, JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { openLogView } from '@holdfast/core/internal/log-tools';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../thread/scratch-directory.js';

/** More jobs than one slice scans. */
const NEWER_JOBS = 60_000;
const BATCH = 10_000;
const NEWER = { queue: 'mail', name: 'send', payload: '{"to":"ada"}' };
const OLD = { queue: 'webhooks', name: 'deliver', payload: '{"order":"o-1"}' };

async function idsOfPages(store: JobStore, filter: JobFilter, limit: number): Promise<string[][]> {
  const pages = [await store.browse(filter, { limit })];
  for (let cursor = pages[0]?.next; cursor !== undefined; cursor = pages.at(-1)?.next) {
    pages.push(await store.browse(filter, { limit, cursor }));
  }
  return pages.map(({ rows }) => rows.map(({ id }) => id));
}

it('lists and finds jobs behind many newer ones, in a store and in a view of its log', async () => {
  const directory = scratchDirectory();
  const owner = await openLogStore({ directory });
  onTestFinished(() => owner.close());
  const old = await owner.enqueue([OLD, OLD, OLD]);
  for (let done = 0; done < NEWER_JOBS; done += BATCH) await owner.enqueue(new Array(BATCH).fill(NEWER));
  const recent = await owner.enqueue([OLD, { ...OLD, queue: 'recent', name: 'other', payload: '{}' }]);
  const ids = [...old, ...recent.slice(0, 1)].map(({ id }) => id).reverse();
  const view = await openLogView({ directory, because: 'Opened by a test.' });
  onTestFinished(() => view.close());

  for (const store of [owner, view]) {
    for (const filter of [{ queue: 'webhooks' }, { name: 'deliver' }, { state: 'ready', queue: 'webhooks' }] as const) {
      expect(await idsOfPages(store, filter, 2)).toEqual([ids.slice(0, 2), ids.slice(2)]);
      expect((await store.plan?.({ all: filter }))?.samples).toEqual(ids);
    }
    expect(await idsOfPages(store, { queue: 'recent' }, 1)).toEqual([[recent[1]!.id]]);
    expect(await idsOfPages(store, { id: old[0]!.id }, 50)).toEqual([[old[0]!.id]]);
    expect((await idsOfPages(store, { text: 'O-1' }, 50)).flat()).toEqual(ids);
  }
});

it('fills a page whose payloads exceed what one slice reads', async () => {
  const store = await openLogStore({ directory: scratchDirectory() });
  onTestFinished(() => store.close());
  const payloads = [...'abcde'].map((letter) => letter.repeat(400_000));
  await store.enqueue(payloads.map((payload) => ({ ...OLD, payload })));
  const { rows, next } = await store.browse({}, { limit: 5, withPayload: true });
  expect(rows.map(({ payload }) => payloads.indexOf(payload as string))).toEqual([4, 3, 2, 1, 0]);
  expect(next).toBeUndefined();
});
