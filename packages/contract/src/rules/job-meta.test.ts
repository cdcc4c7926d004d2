import { expect, it } from 'vitest';
import { META_OPTIONS, metaOfClone, withoutMeta } from './job-meta.js';

it("gives a clone everything but the expiry and the schedule's id, including keys of later releases", () => {
  const kept = { retryForMs: null, codec: 'rich', schedule: { key: 'daily', tickAtMs: 1 }, later: [1] } as const;
  const dropped = { expiresInMs: 9000, scheduleId: 'abc' };
  expect(metaOfClone({ ...kept, ...dropped })).toStrictEqual(kept);
  expect(metaOfClone(dropped)).toBeUndefined();
});

it('shows an application the options in the meta, and no other fact', () => {
  const facts = { levels: 1, runMeta: { progressAttempt: 2 } };
  const job = { id: 'a-1', ...facts, meta: { retryForMs: null, scheduleId: 'abc' } };
  expect(withoutMeta(job)).toStrictEqual({ id: 'a-1', retryForMs: null });
  expect(withoutMeta({ id: 'a-1', ...facts })).toStrictEqual({ id: 'a-1' });
});

it('accepts a retryForMs that is null or leaves time for a retry', () => {
  for (const ms of [null, 2000]) expect(META_OPTIONS.retryForMs(ms)).toBeUndefined();
  for (const ms of [1999, '2000', Number.NaN, Number.POSITIVE_INFINITY])
    expect(META_OPTIONS.retryForMs(ms)).toContain('must be null or a number of milliseconds from 2000');
});
