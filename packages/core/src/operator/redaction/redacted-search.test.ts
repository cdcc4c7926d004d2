import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { withRedactedSearch } from './redacted-search.js';
import { Redaction } from './redaction.js';

it('checks the hits in large payloads without holding a page of them', async () => {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  const job = (fields) => ({
    queue: 'mail',
    name: 'send',
    payload: JSON.stringify({ ...fields, html: 'a'.repeat(70_000) }),
  });
  const [{ id }] = await store.enqueue([job({ to: 'kiosk' }), job({ password: 'kiosk' })]);
  const browse = vi.spyOn(store, 'browse');
  const { rows } = await withRedactedSearch(store, new Redaction({})).browse({ text: 'kiosk' }, { limit: 10 });
  expect(rows).toMatchObject([{ id }]);
  const pages = await Promise.all(browse.mock.results.map(({ value }) => value));
  expect(pages.flatMap((page) => page.rows.map(({ payload }) => payload))).toEqual([undefined, undefined]);
});
