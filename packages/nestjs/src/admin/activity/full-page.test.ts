import type { JobFilter, PageRequest } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import { fullPage } from './full-page.js';

it('fills a page from a store that returns short and empty ones', async () => {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const jobs = await store.enqueue([...'1101100'].map((wanted) => ({ queue: 'q', name: 'n', payload: `[${wanted}]` })));
  const oneJobAtATime = {
    browse: (filter: JobFilter, page: PageRequest) => store.browse({ ...filter, text: '[1]' }, { ...page, scanMax: 1 }),
  };
  const first = await fullPage(oneJobAtATime, { queue: 'q' }, 3);
  expect(first.rows).toMatchObject([4, 3, 1].map((index) => ({ id: jobs[index]?.id })));
  const last = await fullPage(oneJobAtATime, { queue: 'q' }, 3, first.next);
  expect(last.rows).toMatchObject([{ id: jobs[0]?.id }]);
  expect(last.next).toBeUndefined();
});
