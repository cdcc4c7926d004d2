import type { JobFilter, NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, present } from '../../fixture.js';
import type { TestGroup } from '../../rules.js';
import { found } from './search.js';

const BY = { actor: 'olga' };

async function addMany(bench: Fixture, count: number, job: Partial<NewJob> = {}): Promise<string[]> {
  return (await bench.enqueue(...Array.from({ length: count }, () => job))).map(({ id }) => id);
}

/** In a store that numbers its jobs from 1, `short` is both the id of a job and the beginning of the `longer` ids. */
async function nestedIds(bench: Fixture): Promise<{ whole: string; short: string; longer: string[] }> {
  const ids = await addMany(bench, 100);
  const last = present(ids.at(-1));
  const short = last.slice(0, -1);
  const longer = ids.filter((id) => id !== short && id.startsWith(short));
  return { whole: ids.includes(short) ? short : last, short, longer };
}

/** Tests of the optional browsing capabilities. Each is skipped unless the store declares its capability. */
export const optionalSearchRules: TestGroup = {
  async 'returns a full first page of old jobs, whatever scanMax is'(bench) {
    bench.needs('fillsPages');
    const old = await addMany(bench, 3, { queue: 'print', name: 'label' });
    await addMany(bench, 100);
    const firstPage = async (filter: JobFilter) =>
      (await bench.store.browse(filter, { limit: 2, scanMax: 5 })).rows.map(({ id }) => id);
    for (const filter of [{ queue: 'print' }, { name: 'label' }, { state: 'ready', queue: 'print' }] as const) {
      expect(await firstPage(filter)).toEqual([old[2], old[1]]);
    }
    expect(await firstPage({ id: present(old[0]) })).toEqual([old[0]]);
  },

  async 'matches the id of an existing job exactly, and any other id as a prefix'(bench) {
    bench.needs('fillsPages');
    const { whole, short, longer } = await nestedIds(bench);
    expect(await found(bench, { id: whole })).toEqual([whole]);
    expect(await found(bench, { id: whole, state: 'ready', queue: 'mail', name: 'send' })).toEqual([whole]);
    expect(await found(bench, { id: whole, state: 'dead' })).toEqual([]);
    await bench.store.remove({ ids: [short] }, BY);
    expect(await found(bench, { id: short })).toEqual(longer);
  },

  async 'does not widen a selection by id when its job is deleted'(bench) {
    bench.needs('fillsPages');
    const plan = bench.store.plan?.bind(bench.store) ?? bench.skip('does not support plan');
    const all = { state: 'ready', id: (await nestedIds(bench)).whole } as const;
    const { asOf, matched } = await plan({ all });
    expect(matched).toEqual({ value: 1, relation: 'exact' });
    expect(await bench.store.remove({ all, asOf, limit: 100 }, BY)).toMatchObject({ done: 1 });
    expect(await bench.store.remove({ all, asOf, limit: 100 }, BY)).toMatchObject({ done: 0 });
  },

  async 'finds text in the name, the payload and the last error'(bench) {
    bench.needs('searchesText');
    const failed = await bench.leased();
    await bench.fail(failed, 'dead', { class: 'HookError', message: 'rejected\nno Receipt' });
    const named = await bench.add({ name: 'send-receipt' });
    const carrying = await bench.add({ payload: '{"kind":"RECEIPT"}' });
    await bench.add({ payload: new TextEncoder().encode('receipt') });
    expect(await found(bench, { text: 'receipt' })).toEqual([failed.id, named, carrying]);
    expect(await found(bench, { text: 'receipt', state: 'ready', name: 'send' })).toEqual([carrying]);
    expect(await found(bench, { text: 'hookerror' })).toEqual([failed.id]);
    expect(await found(bench, { errorText: 'HookError: rejected' })).toEqual([failed.id]);
    expect(await found(bench, { text: '%' })).toEqual([]);
  },

  async 'finds text despite JSON escapes and decomposed accents'(bench) {
    bench.needs('searchesText');
    const escaped = await bench.add({ payload: String.raw`{"order":"471\u0031"}` });
    const composed = await bench.add({ payload: '{"to":"Ren\u00e9e"}' });
    const decomposed = await bench.add({ payload: '{"to":"Rene\u0301e"}' });
    expect(await found(bench, { text: '4711' })).toEqual([escaped]);
    for (const value of ['Ren\u00e9e', 'Rene\u0301e']) {
      expect(await found(bench, { text: value.toUpperCase() })).toEqual([composed, decomposed]);
      expect(await found(bench, { payload: { path: 'to', value } })).toEqual([composed, decomposed]);
    }
  },

  async 'plans and acts on exactly the jobs that a text search finds'(bench) {
    bench.needs('searchesText');
    const plan = bench.store.plan?.bind(bench.store) ?? bench.skip('does not support plan');
    const wanted = await bench.add({ payload: '"order-7"' });
    const other = await bench.add();
    const all = { state: 'ready', text: 'order-7' } as const;
    const { asOf, samples } = await plan({ all });
    expect(samples).toEqual([wanted]);
    await bench.store.cancel({ all, asOf, limit: 10 }, BY);
    expect([await bench.state(wanted), await bench.state(other)]).toEqual(['cancelled', 'ready']);
  },

  async 'estimates how many jobs an unfinished search examines'(bench) {
    await addMany(bench, 12);
    await addMany(bench, 3, { queue: 'print' });
    await addMany(bench, 2, { delayMs: 60_000 });
    const filter = { queue: 'mail', state: 'ready', attemptsMin: 1 } as const;
    const { scan } = await bench.store.browse(filter, { limit: 5, scanMax: 4 });
    if (scan?.candidates === undefined) return bench.skip('does not estimate the size of a search');
    expect(scan).toEqual({ scanned: 4, exhausted: false, candidates: 12 });
  },

  async 'lists payloads on request only'(bench) {
    bench.needs('listsPayloads');
    const payloads = ['{"to":"née"}', '', Uint8Array.of(0, 255)];
    await bench.enqueue(...payloads.map((payload) => ({ payload })));
    for (const filter of [{}, { attemptsMin: 0 }]) {
      const { rows } = await bench.store.browse(filter, { limit: 5, withPayload: true });
      expect(rows.map(({ payload }) => payload)).toEqual(payloads.toReversed());
    }
    const { rows } = await bench.store.browse({ payload: { path: 'to', value: 'née' } }, { limit: 5 });
    expect(rows[0]).not.toHaveProperty('payload');
  },
};
