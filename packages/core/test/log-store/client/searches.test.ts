import { expect, it } from 'vitest';
import { ClientHarness } from './client-harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const SEARCH = { state: 'dead', errorText: 'refused' } as const;
const PAGE = { limit: 10 };

it('sends one search slice at a time across all searches, without delaying other calls', async () => {
  const harness = new ClientHarness();
  const store = await harness.open();
  const searches = Array.from({ length: 20 }, () => [store.browse(SEARCH, PAGE), store.plan!({ all: SEARCH })]);
  await Promise.all([store.browse({ state: 'dead' }, PAGE), store.plan!({ ids: ['abcde-1'] }), store.enqueue([JOB])]);
  expect(harness.engine.calls.length).toBeLessThan(7);
  await Promise.all(searches.flat());
  expect(harness.engine.calls).toHaveLength(43);
});

it('settles every queued search when the store closes', async () => {
  const harness = new ClientHarness();
  const store = await harness.open();
  const searches = Promise.allSettled([1, 2, 3].map(() => store.browse(SEARCH, PAGE)));
  await store.close();
  const rejection = { reason: { code: 'STORE_CLOSED' } };
  expect(await searches).toMatchObject([{ status: 'fulfilled' }, rejection, rejection]);
});
