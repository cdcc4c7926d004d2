import { InvalidArgumentError, type NewJob, RequestMismatchError } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { JOB, type TestGroup, untyped } from '../../fixture.js';

const JOBS = [
  { ...JOB, payload: 'a' },
  { ...JOB, payload: 'b', delayMs: 60_000 },
];

export const requestRules: TestGroup = {
  async 'a repeated request stores nothing and returns the original result'({ store }) {
    const first = await store.enqueue(JOBS, { requestId: 'one' });
    expect(first.map(({ state }) => state)).toEqual(['ready', 'scheduled']);
    expect(await store.enqueue(structuredClone(JOBS), { requestId: 'one' })).toEqual(first);
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(2);
  },

  async 'a request compares asPassed in place of the payload and the defaults'({ store }) {
    const send = (payload: string, passed: string) =>
      store.enqueue([{ ...JOB, payload, priority: payload.length }], {
        requestId: 'one',
        asPassed: [{ payload: passed }],
      });
    expect(await send('a', 'same')).toEqual(await send('bb', 'same'));
    await expect(send('a', 'other')).rejects.toThrow(RequestMismatchError);
  },

  async 'a request compares the options and the source in meta, but not the levels'({ store }) {
    const meta = { retryForMs: 5000, sqsDeduplicationId: 'a' };
    const send = (changes: Partial<NewJob>) => store.enqueue([{ ...JOB, meta, ...changes }], { requestId: 'one' });
    const first = await send({});
    expect(await send({ levels: 0, meta: { ...meta, levels: { retryForMs: 'queue' } } })).toEqual(first);
    for (const change of [{ retryForMs: 6000 }, { retryForMs: null }, { sqsDeduplicationId: 'b' }]) {
      await expect(send({ meta: { ...meta, ...change } })).rejects.toThrow(RequestMismatchError);
    }
  },

  async 'concurrent repeats return the same result'(fixture) {
    const { store } = fixture;
    const again = () => store.enqueue(JOBS, { requestId: 'one' });
    const [plain, first, ...others] = await Promise.all([fixture.enqueue({}), again(), again(), again()]);
    for (const other of others) expect(other).toEqual(first);
    expect(first).not.toContainEqual(plain[0]);
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(3);
  },

  async 'a repeat returns the original result even after the jobs are completed or removed'(fixture) {
    const first = await fixture.store.enqueue([JOB], { requestId: 'one' });
    await fixture.ack(await fixture.claimOne());
    expect(await fixture.store.enqueue([JOB], { requestId: 'one' })).toEqual(first);
    await fixture.store.remove({ ids: first.map(({ id }) => id) }, { actor: 'olga' });
    expect(await fixture.store.enqueue([JOB], { requestId: 'one' })).toEqual(first);
    expect((await fixture.store.browse({}, { limit: 10 })).rows).toEqual([]);
  },

  async 'reusing an id for different jobs is rejected and stores nothing'({ store }) {
    const first = await store.enqueue(JOBS, { requestId: 'one' });
    for (const others of [[JOBS[0]], [...JOBS, JOB], [{ ...JOBS[0], payload: 'c' }, JOBS[1]], JOBS.toReversed()]) {
      const rejected = store.enqueue(untyped(others), { requestId: 'one' });
      await expect(rejected).rejects.toThrow(RequestMismatchError);
      await expect(rejected).rejects.toMatchObject({
        code: 'REQUEST_MISMATCH',
        outcome: 'rejected',
        requestId: 'one',
      });
    }
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(2);
    expect(await store.enqueue(JOBS, { requestId: 'one' })).toEqual(first);
  },

  async 'reusing an id creates no queue, and does not fail other calls for that queue'({ store }) {
    const queueNames = async () => (await store.queues()).map(({ name }) => name).sort();
    const jobs = [{ ...JOB, queue: 'unused' }];
    await store.enqueue([{ ...JOB, queue: 'first' }], { requestId: 'one' });
    await expect(store.enqueue(jobs, { requestId: 'one' })).rejects.toThrow(RequestMismatchError);
    expect(await queueNames()).toEqual(['first']);

    const results = await Promise.allSettled(['one', 'two'].map((requestId) => store.enqueue(jobs, { requestId })));
    expect(results).toMatchObject([{ reason: { code: 'REQUEST_MISMATCH' } }, { value: [{ outcome: 'created' }] }]);
    expect(await queueNames()).toEqual(['first', 'unused']);
  },

  async 'concurrent calls succeed, repeat or fail independently'({ store }) {
    const known = await store.enqueue(JOBS, { requestId: 'known' });
    const keyed = [{ ...JOB, dedupe: { key: 'key' } }];
    const [plain, mismatch, repeat, invalid, fresh, freshAgain, created, duplicate] = await Promise.allSettled([
      store.enqueue([JOB]),
      store.enqueue([JOB], { requestId: 'known' }),
      store.enqueue(JOBS, { requestId: 'known' }),
      store.enqueue([JOB, { ...JOB, priority: -1 }], { requestId: 'invalid' }),
      store.enqueue(JOBS, { requestId: 'frëš' }),
      store.enqueue(JOBS, { requestId: 'frëš' }),
      store.enqueue(keyed, { requestId: 'keyed' }),
      store.enqueue(keyed, { requestId: 'keyed too' }),
    ]);
    expect(plain).toMatchObject({ value: [{ state: 'ready', outcome: 'created' }] });
    expect(mismatch).toMatchObject({ reason: { code: 'REQUEST_MISMATCH', requestId: 'known' } });
    expect(repeat).toMatchObject({ value: known });
    expect(invalid).toMatchObject({ reason: { outcome: 'rejected' } });
    expect(fresh).toMatchObject({ value: [{ state: 'ready' }, { state: 'scheduled' }] });
    expect(freshAgain).toEqual(fresh);
    expect(created).toMatchObject({ value: await store.enqueue(keyed, { requestId: 'keyed' }) });
    expect(duplicate).toMatchObject({ value: await store.enqueue(keyed, { requestId: 'keyed too' }) });
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(6);
  },

  async 'ids are compared exactly'({ store }) {
    for (const requestId of ['one', 'One', 'one ', 'one\0', 'öne', 'o\u0308ne']) {
      await store.enqueue([JOB], { requestId });
    }
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(6);
  },

  async 'calls without an id are never repeats'({ store }) {
    await store.enqueue([JOB]);
    await store.enqueue([JOB], {});
    await store.enqueue([JOB]);
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(3);
  },

  async 'an invalid id is rejected'({ store }) {
    const long = 'i'.repeat(STORE_LIMITS.requestIdBytesMax);
    expect(await store.enqueue([JOB], { requestId: long })).toHaveLength(1);
    for (const requestId of ['', `${long}i`, '\ud800', 7, null]) {
      const rejected = store.enqueue([JOB], { requestId: untyped(requestId) });
      await expect(rejected).rejects.toThrow(InvalidArgumentError);
      await expect(rejected).rejects.toMatchObject({ argument: 'enqueue.requestId' });
    }
    expect((await store.browse({}, { limit: 10 })).rows).toHaveLength(1);
  },

  async 'a rejected call does not use up its id'({ store }) {
    await expect(store.enqueue([untyped({ ...JOB, priority: -1 })], { requestId: 'one' })).rejects.toThrow();
    expect(await store.enqueue([JOB], { requestId: 'one' })).toHaveLength(1);
  },

  async 'an id can be reused after a day'(fixture) {
    const [first] = await fixture.store.enqueue([JOB], { requestId: 'one' });
    await fixture.setWall(STORE_LIMITS.requestKeptMs - 1);
    expect(await fixture.store.enqueue([JOB], { requestId: 'one' })).toEqual([first]);
    await fixture.setWall(1);
    const [second] = await fixture.store.enqueue([{ ...JOB, payload: 'new' }], { requestId: 'one' });
    expect(second).not.toEqual(first);
    expect(await fixture.store.enqueue([{ ...JOB, payload: 'new' }], { requestId: 'one' })).toEqual([second]);
  },

  async 'a repeat is recognized after a crash or a clean restart'(fixture) {
    const first = await fixture.store.enqueue(JOBS, { requestId: 'one' });
    await fixture.reopen('killed');
    expect(await fixture.store.enqueue(JOBS, { requestId: 'one' })).toEqual(first);
    await fixture.reopen('closed');
    expect(await fixture.store.enqueue(JOBS, { requestId: 'one' })).toEqual(first);
    await expect(fixture.store.enqueue([JOB], { requestId: 'one' })).rejects.toThrow(RequestMismatchError);
    expect((await fixture.store.browse({}, { limit: 10 })).rows).toHaveLength(2);
  },
};
