import { expect } from 'vitest';
import { databaseTests } from './harness/test-database.js';

const BULKS = 4;
const JOBS = 1000;
const SAMPLED = [0, 1, JOBS / 2, JOBS - 1];
const it = databaseTests({ sweepMs: 60_000 });

// Concurrent calls can interleave their job numbers, so the ids cannot be derived from the first one.
it('returns the right ids for concurrent bulk enqueues', async (harness) => {
  const store = await harness.open();
  const payload = (bulk: number, job: number) => JSON.stringify({ bulk, job, text: 'a"b\\c é' });
  const bulks = await Promise.all(
    Array.from({ length: BULKS }, (_, bulk) =>
      store.enqueue(
        Array.from({ length: JOBS }, (_, job) => ({ queue: 'mail', name: 'send', payload: payload(bulk, job) })),
      ),
    ),
  );
  expect(new Set(bulks.flat().map(({ id }) => id)).size).toBe(BULKS * JOBS);
  for (const [bulk, results] of bulks.entries()) {
    for (const job of SAMPLED) {
      const { id, state } = results[job]!;
      expect(state).toBe('ready');
      expect(await store.job(id)).toMatchObject({
        payload: payload(bulk, job),
        payloadBytes: Buffer.byteLength(payload(bulk, job)),
      });
    }
  }
});

it('returns the right ids if job numbers are not consecutive', async (harness) => {
  const store = await harness.open();
  await harness.query(`alter sequence ${harness.schema}.job_number increment by 2`);
  const payloads = ['first', 'second', 'third'];
  const results = await store.enqueue(payloads.map((payload) => ({ queue: 'mail', name: 'send', payload })));
  const jobs = await Promise.all(results.map(({ id }) => store.job(id)));
  expect(jobs.map((job) => job?.payload)).toEqual(payloads);
});

it('stores a bulk in which only some payloads need escaping', async (harness) => {
  const store = await harness.open();
  const texts = ['plain', 'a\0b', '\u0001', ''];
  const results = await store.enqueue(texts.map((payload) => ({ queue: 'mail', name: 'send', payload })));
  for (const [index, { id }] of results.entries()) {
    const payload = texts[index]!;
    expect(await store.job(id)).toMatchObject({ payload, payloadBytes: Buffer.byteLength(payload) });
  }
});
