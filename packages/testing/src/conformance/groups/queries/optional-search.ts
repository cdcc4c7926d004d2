import type { JobFilter, JobRow, NewJob, PageRequest } from '@holdfast/contract';
import { readPages } from '@holdfast/contract/internal';
import { byDueTime } from '@holdfast/contract/internal/filter';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, present } from '../../fixture.js';
import { found } from './search.js';

const BY = { actor: 'olga' };

async function addMany(fixture: Fixture, count: number, job: Partial<NewJob> = {}): Promise<string[]> {
  return (await fixture.enqueue(...Array.from({ length: count }, () => job))).map(({ id }) => id);
}

/** In a store that numbers its jobs from 1, `short` is both the id of a job and the beginning of the `longer` ids. */
async function nestedIds(fixture: Fixture): Promise<{ complete: string; short: string; longer: string[] }> {
  const ids = await addMany(fixture, 100);
  const last = present(ids.at(-1));
  const short = last.slice(0, -1);
  const longer = ids.filter((id) => id !== short && id.startsWith(short));
  return { complete: ids.includes(short) ? short : last, short, longer };
}

/** Tests of the optional browsing capabilities. Each is skipped unless the store declares its capability. */
export const optionalSearchRules: TestGroup = {
  async 'returns a full first page of old jobs, whatever scanMax is'(fixture) {
    const old = await addMany(fixture, 3, { queue: 'print', name: 'label' });
    await addMany(fixture, 100);
    const firstPage = async (filter: JobFilter) =>
      (await fixture.store.browse(filter, { limit: 2, scanMax: 5 })).rows.map(({ id }) => id);
    for (const filter of [{ queue: 'print' }, { name: 'label' }, { state: 'ready', queue: 'print' }] as const) {
      expect(await firstPage(filter)).toEqual([old[2], old[1]]);
    }
    expect(await firstPage({ id: present(old[0]) })).toEqual([old[0]]);
  },

  async 'matches the id of an existing job exactly, and any other id as a prefix'(fixture) {
    const { complete, short, longer } = await nestedIds(fixture);
    expect(await found(fixture, { id: complete })).toEqual([complete]);
    expect(await found(fixture, { id: complete, state: 'ready', queue: 'mail', name: 'send' })).toEqual([complete]);
    expect(await found(fixture, { id: complete, state: 'dead' })).toEqual([]);
    await fixture.store.remove({ ids: [short] }, BY);
    expect(await found(fixture, { id: short })).toEqual(longer);
  },

  async 'does not widen a selection by id when its job is deleted'(fixture) {
    const all = { state: 'ready', id: (await nestedIds(fixture)).complete } as const;
    const { asOf, matched } = await fixture.store.plan({ all });
    expect(matched).toEqual({ value: 1, relation: 'exact' });
    expect(await fixture.store.remove({ all, asOf, limit: 100 }, BY)).toMatchObject({ done: 1 });
    expect(await fixture.store.remove({ all, asOf, limit: 100 }, BY)).toMatchObject({ done: 0 });
  },

  async 'finds text in the name, the payload and the last error'(fixture) {
    const failed = await fixture.leased();
    await fixture.fail(failed, 'dead', { class: 'HookError', message: 'rejected\nno Receipt' });
    const named = await fixture.add({ name: 'send-receipt' });
    const carrying = await fixture.add({ payload: '{"kind":"RECEIPT"}' });
    await fixture.add({ payload: new TextEncoder().encode('receipt') });
    expect(await found(fixture, { text: 'receipt' })).toEqual([failed.id, named, carrying]);
    expect(await found(fixture, { text: 'receipt', state: 'ready', name: 'send' })).toEqual([carrying]);
    expect(await found(fixture, { text: 'hookerror' })).toEqual([failed.id]);
    expect(await found(fixture, { errorText: 'HookError: rejected' })).toEqual([failed.id]);
    expect(await found(fixture, { text: '%' })).toEqual([]);
  },

  async 'finds text despite JSON escapes and decomposed accents'(fixture) {
    const escaped = await fixture.add({ payload: String.raw`{"order":"471\u0031"}` });
    const composed = await fixture.add({ payload: '{"to":"Ren\u00e9e"}' });
    const decomposed = await fixture.add({ payload: '{"to":"Rene\u0301e"}' });
    expect(await found(fixture, { text: '4711' })).toEqual([escaped]);
    for (const value of ['Ren\u00e9e', 'Rene\u0301e']) {
      expect(await found(fixture, { text: value.toUpperCase() })).toEqual([composed, decomposed]);
      expect(await found(fixture, { payload: { path: 'to', value } })).toEqual([composed, decomposed]);
    }
  },

  async 'plans and acts on exactly the jobs that a text search finds'(fixture) {
    const wanted = await fixture.add({ payload: '"order-7"' });
    const other = await fixture.add();
    const all = { state: 'ready', text: 'order-7' } as const;
    const { asOf, samples } = await fixture.store.plan({ all });
    expect(samples).toEqual([wanted]);
    await fixture.store.cancel({ all, asOf, limit: 10 }, BY);
    expect([await fixture.state(wanted), await fixture.state(other)]).toEqual(['cancelled', 'ready']);
  },

  async 'estimates how many jobs an unfinished search examines'(fixture) {
    await addMany(fixture, 12);
    await addMany(fixture, 3, { queue: 'print' });
    await addMany(fixture, 2, { delayMs: 60_000 });
    const filter = { queue: 'mail', state: 'ready', attemptsMin: 1 } as const;
    const { scan } = await fixture.store.browse(filter, { limit: 5, scanMax: 4 });
    if (scan?.candidates === undefined) return fixture.skip('does not estimate the size of a search');
    expect(scan).toEqual({ scanned: 4, exhausted: false, candidates: 12 });
  },

  async 'lists payloads on request only'(fixture) {
    const payloads = ['{"to":"née"}', '', Uint8Array.of(0, 255)];
    await fixture.enqueue(...payloads.map((payload) => ({ payload })));
    for (const filter of [{}, { attemptsMin: 0 }]) {
      const { rows } = await fixture.store.browse(filter, { limit: 5, withPayload: true });
      expect(rows.map(({ payload }) => payload)).toEqual(payloads.toReversed());
    }
    const { rows } = await fixture.store.browse({ payload: { path: 'to', value: 'née' } }, { limit: 5 });
    expect(rows[0]).not.toHaveProperty('payload');
  },

  async 'leaves out the payloads above payloadBytesMax'(fixture) {
    await fixture.enqueue({ payload: '"é"' }, { payload: '"né"' }, { payload: new Uint8Array(5) });
    for (const filter of [{}, { attemptsMin: 0 }]) {
      const { rows } = await fixture.store.browse(filter, { limit: 5, withPayload: true, payloadBytesMax: 4 });
      expect(rows.map(({ payload }) => payload)).toEqual([undefined, undefined, '"é"']);
    }
  },

  async 'lists every wanted example, and only jobs that match the filter'(fixture) {
    const { store } = fixture;
    const jobs = await fixture.enqueue({}, {}, {}, {}, { delayMs: 60_000 });
    const { queue, enqueuedAtMs } = (await store.job(jobs[4]!.id))!;
    await store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: 'one' });
    const examples = { dueByMs: Math.ceil(enqueuedAtMs) + 60_000, exceptGroups: ['other'] };
    const list = async (filter: JobFilter): Promise<number[]> => {
      const found: number[] = [];
      const read = (page: PageRequest) => store.browse({ queue, ...filter }, { ...page, limit: 2, examples });
      for await (const { rows } of readPages(read))
        found.push(...rows.map((row) => jobs.findIndex(({ id }) => id === row.id)));
      return found;
    };
    expect(await list({ state: 'ready', enqueuedBeforeMs: examples.dueByMs })).toEqual([3, 2, 1]);
    expect(await list({ state: 'ready', enqueuedBeforeMs: 1 })).toEqual([]);
    expect(await list({ state: 'ready', errorClass: 'None' })).toEqual([]);
    expect(await list({ state: 'scheduled', attemptsMin: 0 })).toEqual([4]);
    expect(await list({ state: 'scheduled', attemptsMin: 1 })).toEqual([]);
    expect(await list({ state: 'leased', attemptsMin: 1 })).toEqual([0]);
  },

  async 'leaves out only the scheduled jobs that the hints allow'(fixture) {
    const retrying = await fixture.leased();
    await fixture.fail(retrying, 60_000);
    const delayed = await fixture.enqueue(...[5, 3, 4, 6].map((minutes) => ({ delayMs: minutes * 60_000 })));
    const [third, first, second] = delayed.map(({ id }) => id);
    const list = async (filter: JobFilter, hints: Partial<PageRequest>): Promise<string[]> => {
      const rows: JobRow[] = [];
      const read = (page: PageRequest) =>
        fixture.store.browse({ state: 'scheduled', ...filter }, { ...page, limit: 2, ...hints });
      for await (const page of readPages(read)) rows.push(...page.rows);
      // The rows of a store that ignores both hints.
      const wanted = rows.length === 5 && hints.unattempted ? rows.filter(({ attempts }) => attempts === 0) : rows;
      return wanted.sort((one, other) => one.runAtMs - other.runAtMs).map(({ id }) => id);
    };
    expect(await list({}, { unattempted: true })).toEqual([first, second, third, delayed[3]!.id]);
    for (const scanMax of [3, 100]) {
      expect((await list({}, { dueFirst: true, scanMax })).slice(0, 2)).toEqual([retrying.id, first]);
      expect((await list({}, { dueFirst: true, unattempted: true, scanMax })).slice(0, 2)).toEqual([first, second]);
      expect(await list({ attemptsMin: 1 }, { dueFirst: true, scanMax })).toEqual([retrying.id]);
    }
  },

  async 'prefers the older jobs among those that are due together'(fixture) {
    const jobs = await fixture.enqueue(...Array(40).fill({ runAtMs: Date.UTC(2090, 0) }));
    const rows: JobRow[] = [];
    const read = (page: PageRequest) =>
      fixture.store.browse({ state: 'scheduled' }, { ...page, limit: 3, dueFirst: true });
    for await (const page of readPages(read)) rows.push(...page.rows);
    expect(
      rows
        .sort(byDueTime)
        .slice(0, 3)
        .map(({ id }) => id),
    ).toEqual(jobs.slice(0, 3).map(({ id }) => id));
  },

  async 'reads several jobs as it reads each one'(fixture) {
    const { store } = fixture;
    if (store.jobDetails === undefined) return fixture.skip('does not support jobDetails');
    const keyed = { dedupe: { key: 'k', until: 'deleted' as const } };
    const jobs = await fixture.enqueue(
      {},
      {},
      keyed,
      { queue: 'print', delayMs: 60_000, payload: Uint8Array.of(0) },
      {},
    );
    const ids = jobs.map(({ id }) => id);
    const [first, second] = await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' });
    await store.note([{ ...present(first), progress: '1' }]);
    await store.ack([{ ...present(first), result: '"sent"' }]);
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    await store.fail([{ ...present(second), error: { class: 'Error', message: 'no' }, then: 'dead' }]);
    await store.cancel({ ids: ids.slice(3, 4) }, BY);
    await store.remove({ ids: ids.slice(4) }, BY);
    const wanted = [...ids.toReversed(), 'unknown', ...ids];
    expect(await store.jobDetails(wanted)).toEqual(await Promise.all(wanted.map((id) => store.job(id))));
    expect(await store.jobDetails(['unknown'])).toEqual([undefined]);
    expect(await store.jobDetails([])).toEqual([]);
  },
};
