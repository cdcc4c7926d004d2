import { STORE_LIMITS } from '@holdfast/contract/rules';
import { expect } from 'vitest';
import type { TestGroup } from '../../rules.js';

const HEADERS = { traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', empty: '', ключ: 'значение' };

export const headerRules: TestGroup = {
  async 'are returned by claim and job'(bench) {
    const job = await bench.leased({ headers: HEADERS, timeoutMs: 30_000.5 });
    expect(job).toMatchObject({ timeoutMs: 30_001 });
    expect(job.headers).toEqual(HEADERS);
    expect(await bench.job(job.id)).toMatchObject({ headers: HEADERS, timeoutMs: 30_001 });
  },

  async 'are omitted for a job that has none'(bench) {
    const job = await bench.leased({ headers: {} });
    for (const shown of [job, await bench.job(job.id)]) {
      expect(shown).not.toHaveProperty('headers');
      expect(shown).not.toHaveProperty('timeoutMs');
    }
  },

  async 'are kept separately for each job of a call'(bench) {
    await bench.enqueue({ headers: { a: '1' } }, {}, { timeoutMs: 5 }, { headers: { a: '2' }, timeoutMs: 6 });
    const jobs = await bench.claim();
    expect(jobs.map(({ headers, timeoutMs }) => [headers?.a, timeoutMs])).toEqual([
      ['1', undefined],
      [undefined, undefined],
      [undefined, 5],
      ['2', 6],
    ]);
  },

  async 'preserve any header name, up to the size limit'(bench) {
    const name = 'n'.repeat(STORE_LIMITS.headerNameBytesMax);
    const long = { [name]: 'v'.repeat(STORE_LIMITS.headersBytesMax - name.length) };
    const odd = Object.fromEntries([
      ['__proto__', 'a'],
      ['constructor', 'b'],
      ['A', 'c'],
      ['a', 'd'],
    ]);
    for (const headers of [long, odd]) {
      const { headers: kept = {} } = await bench.leased({ headers });
      expect(Object.entries(kept)).toEqual(Object.entries(headers));
    }
  },

  async 'are returned again for later attempts'(bench) {
    const first = await bench.leased({ headers: HEADERS, timeoutMs: 7 });
    await bench.release(first);
    expect(await bench.claimOne()).toMatchObject({ id: first.id, headers: HEADERS, timeoutMs: 7 });
  },

  async 'are copied to a clone'(bench) {
    const id = await bench.add({ headers: HEADERS, timeoutMs: 7 });
    const cloned = await bench.store.clone(id, { actor: 'olga' });
    expect(await bench.job(cloned?.id ?? '')).toMatchObject({ headers: HEADERS, timeoutMs: 7 });
  },

  async 'survive a crash'(bench) {
    const id = await bench.add({ headers: HEADERS, timeoutMs: 7 });
    await bench.reopen('killed');
    expect(await bench.claimOne()).toMatchObject({ id, headers: HEADERS, timeoutMs: 7 });
  },
};
