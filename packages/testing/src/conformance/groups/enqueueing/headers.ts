import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';

const HEADERS = { traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', empty: '', ключ: 'значение' };

export const headerRules: TestGroup = {
  async 'are returned by claim and job'(fixture) {
    const job = await fixture.leased({ headers: HEADERS, timeoutMs: 30_000.5 });
    expect(job).toMatchObject({ timeoutMs: 30_001 });
    expect(job.headers).toEqual(HEADERS);
    expect(await fixture.job(job.id)).toMatchObject({ headers: HEADERS, timeoutMs: 30_001 });
  },

  async 'are omitted for a job that has none'(fixture) {
    const job = await fixture.leased({ headers: {} });
    for (const shown of [job, await fixture.job(job.id)]) {
      expect(shown).not.toHaveProperty('headers');
      expect(shown).not.toHaveProperty('timeoutMs');
    }
  },

  async 'are kept separately for each job of a call'(fixture) {
    await fixture.enqueue({ headers: { a: '1' } }, {}, { timeoutMs: 5 }, { headers: { a: '2' }, timeoutMs: 6 });
    const jobs = await fixture.claim();
    expect(jobs.map(({ headers, timeoutMs }) => [headers?.a, timeoutMs])).toEqual([
      ['1', undefined],
      [undefined, undefined],
      [undefined, 5],
      ['2', 6],
    ]);
  },

  async 'preserve any header name, up to the size limit'(fixture) {
    const name = 'n'.repeat(STORE_LIMITS.headerNameBytesMax);
    const long = { [name]: 'v'.repeat(STORE_LIMITS.headersBytesMax - name.length) };
    const odd = Object.fromEntries([
      ['__proto__', 'a'],
      ['constructor', 'b'],
      ['A', 'c'],
      ['a', 'd'],
    ]);
    for (const headers of [long, odd]) {
      const { headers: kept = {} } = await fixture.leased({ headers });
      expect(Object.entries(kept)).toEqual(Object.entries(headers));
    }
  },

  async 'are returned again for later attempts'(fixture) {
    const first = await fixture.leased({ headers: HEADERS, timeoutMs: 7 });
    await fixture.release(first);
    expect(await fixture.claimOne()).toMatchObject({ id: first.id, headers: HEADERS, timeoutMs: 7 });
  },

  async 'are copied to a clone'(fixture) {
    const id = await fixture.add({ headers: HEADERS, timeoutMs: 7 });
    const cloned = await fixture.store.clone(id, { actor: 'olga' });
    expect(await fixture.job(cloned?.id ?? '')).toMatchObject({ headers: HEADERS, timeoutMs: 7 });
  },

  async 'survive a crash'(fixture) {
    const id = await fixture.add({ headers: HEADERS, timeoutMs: 7 });
    await fixture.reopen('killed');
    expect(await fixture.claimOne()).toMatchObject({ id, headers: HEADERS, timeoutMs: 7 });
  },
};
