import type { LeaseRef, SettleResult } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { FAILURE, type Fixture, present, refOf } from '../../fixture.js';

type Settle = (fixture: Fixture, refs: readonly LeaseRef[]) => Promise<SettleResult[]>;

/** Each call that takes a lease, with arguments whose effect is easy to detect. */
const settleCalls: Readonly<Record<string, Settle>> = {
  ack: ({ store }, refs) => store.ack(refs),
  // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
  fail: ({ store }, refs) => store.fail(refs.map((ref) => ({ ...ref, error: FAILURE, then: 'dead' as const }))),
  release: ({ store }, refs) => store.release(refs),
  extend: ({ store }, refs) => store.extend(refs.map((ref) => ({ ...ref, leaseMs: 60_000 }))),
};

const UNKNOWN = ['unknown', '', '1', 'zzzzz-1', "'; drop table jobs; --", '\u0000', 'é'.repeat(300)];

/** Ways to end a lease. Each makes its token stale. */
const endings: Readonly<Record<string, (fixture: Fixture, ref: LeaseRef) => Promise<unknown>>> = {
  // A long delay keeps the job from becoming ready during the test.
  fail: (fixture, ref) => fixture.fail(ref, 60_000),
  death: (fixture, ref) => fixture.fail(ref, 'dead'),
  release: (fixture, ref) => fixture.release(ref),
  'release with a delay': (fixture, ref) => fixture.release(ref, 60_000),
  'release and a new lease': async (fixture, ref) => {
    await fixture.release(ref);
    await fixture.claimOne();
  },
};

async function settleWith(fixture: Fixture, call: string, refs: readonly LeaseRef[]): Promise<SettleResult[]> {
  return present(settleCalls[call])(fixture, refs);
}

export const settlingRules: TestGroup = {
  async 'returns missing for any unknown id'(fixture) {
    for (const call of Object.keys(settleCalls)) {
      const results = await settleWith(
        fixture,
        call,
        UNKNOWN.map((id) => ({ id, token: 'token' })),
      );
      expect(results, call).toEqual(UNKNOWN.map(() => 'missing'));
    }
  },

  async 'returns stale and changes nothing for a wrong token'(fixture) {
    const { id, token } = await fixture.leased({}, { leaseMs: 60_000 });
    const before = (await fixture.job(id)).attemptLog;
    for (const call of Object.keys(settleCalls)) {
      for (const wrong of ['', 'x', `${token}0`, token.slice(1), token.toUpperCase().replaceAll('0', 'O'), '\u0000']) {
        if (wrong === token) continue;
        expect(await settleWith(fixture, call, [{ id, token: wrong }]), `${call} ${wrong}`).toEqual(['stale']);
      }
    }
    expect(await fixture.job(id)).toMatchObject({ state: 'leased', attempts: 1, attemptLog: before });
    expect((await fixture.store.leases(1))[0]).toMatchObject({ token, extensions: 0, leaseMs: 60_000 });
    expect(await fixture.ack({ id, token })).toBe('ok');
  },

  async 'returns stale for a lease that has ended'(fixture) {
    for (const [how, end] of Object.entries(endings)) {
      const ref = refOf(await fixture.leased());
      await end(fixture, ref);
      const { state, attempts, updatedAtMs } = await fixture.job(ref.id);
      for (const call of Object.keys(settleCalls)) {
        expect(await settleWith(fixture, call, [ref]), `${call} after ${how}`).toEqual(['stale']);
      }
      expect(await fixture.job(ref.id), how).toMatchObject({ state, attempts, updatedAtMs });
      for (const job of [...(await fixture.store.leases(10)), ...(await fixture.claim())]) await fixture.ack(job);
    }
  },

  async 'returns stale for a completed job, except to a repeat of its ack'(fixture) {
    const ref = refOf(await fixture.leased());
    await fixture.ack(ref);
    for (const call of ['fail', 'release', 'extend'])
      expect(await settleWith(fixture, call, [ref]), call).toEqual(['stale']);
    expect(await fixture.ack({ ...ref, token: 'another' })).toBe('stale');
    expect(await fixture.state(ref.id)).toBe('completed');
  },

  async 'returns ok for a repeated ack and keeps the first result'(fixture) {
    const ref = refOf(await fixture.leased());
    expect(await fixture.ack(ref, 'first')).toBe('ok');
    const { updatedAtMs } = await fixture.job(ref.id);
    await fixture.time.advance(fixture.time.graceMs);
    expect(await fixture.ack(ref, 'second')).toBe('ok');
    expect(await fixture.ack(ref)).toBe('ok');
    expect(await fixture.job(ref.id)).toMatchObject({ state: 'completed', result: 'first', updatedAtMs });
    expect((await fixture.store.metrics()).totals.completed).toBe(1);
  },

  async 'returns ok for both copies of an ack in one call, and completes the job once'(fixture) {
    const ref = refOf(await fixture.leased());
    expect(
      await fixture.store.ack([
        { ...ref, result: 'a' },
        { ...ref, result: 'b' },
      ]),
    ).toEqual(['ok', 'ok']);
    expect(await fixture.job(ref.id)).toMatchObject({ state: 'completed', result: 'a' });
    expect((await fixture.store.queues())[0]?.counts).toMatchObject({ completed: 1, leased: 0 });
  },

  async 'applies only the first of two failures or releases of one lease in a call'(fixture) {
    for (const call of ['fail', 'release']) {
      const ref = refOf(await fixture.leased());
      expect(await settleWith(fixture, call, [ref, ref]), call).toEqual(['ok', 'stale']);
      for (const job of await fixture.claim()) await fixture.ack(job);
    }
  },

  async 'returns one result per item, in input order'(fixture) {
    for (const call of Object.keys(settleCalls)) {
      await fixture.enqueue({}, {}, {});
      const [one, two, three] = (await fixture.claim()).map(refOf);
      const lost = { id: present(two).id, token: 'x' };
      const refs = [present(one), { id: 'unknown', token: 'x' }, lost, present(three)];
      expect(await settleWith(fixture, call, refs), call).toEqual(['ok', 'missing', 'stale', 'ok']);
      expect(await fixture.state(present(two).id)).toBe('leased');
      for (const { id, token } of await fixture.store.leases(10)) await fixture.ack({ id, token });
      for (const job of await fixture.claim()) await fixture.ack(job);
    }
  },

  async 'accepts an empty list'(fixture) {
    for (const call of Object.keys(settleCalls)) expect(await settleWith(fixture, call, []), call).toEqual([]);
  },

  async 'stores a string, binary or absent result unchanged'(fixture) {
    await fixture.enqueue({}, {}, {});
    const [one, two, three] = (await fixture.claim()).map(refOf);
    const bytes = Uint8Array.of(0, 255, 128);
    await fixture.store.ack([
      { ...present(one), result: '{"a":1}' },
      { ...present(two), result: bytes },
      present(three),
    ]);
    bytes.fill(7);
    expect((await fixture.job(present(one).id)).result).toBe('{"a":1}');
    expect([...((await fixture.job(present(two).id)).result ?? [])]).toEqual([0, 255, 128]);
    expect(await fixture.job(present(three).id)).not.toHaveProperty('result');
  },

  async 'distinguishes a lost result from an empty or absent one'(fixture) {
    await fixture.enqueue({}, {}, {}, {});
    const refs = (await fixture.claim()).map(refOf);
    const [empty, lost, none, alone] = refs;
    const items = [{ ...present(empty), result: '' }, { ...present(lost), resultLost: true } as const, present(none)];
    expect(await fixture.store.ack(items)).toEqual(['ok', 'ok', 'ok']);
    expect(await fixture.store.ack([{ ...present(alone), resultLost: true }])).toEqual(['ok']);
    const jobs = await Promise.all(refs.map(({ id }) => fixture.job(id)));
    expect(jobs.map(({ state, result, resultLost }) => [state, result, resultLost])).toEqual([
      ['completed', '', undefined],
      ['completed', undefined, true],
      ['completed', undefined, undefined],
      ['completed', undefined, true],
    ]);
  },

  async 'records the worker and end time of a completed attempt'(fixture) {
    const job = await fixture.leased({}, { worker: 'worker-7' });
    await fixture.time.advance(100);
    await fixture.ack(job);
    const { attemptLog, updatedAtMs } = await fixture.job(job.id);
    expect(attemptLog).toMatchObject([
      { attempt: 1, worker: 'worker-7', outcome: 'completed', endedAtMs: updatedAtMs },
    ]);
    expect(attemptLog[0]?.endedAtMs).toBeGreaterThan(attemptLog[0]?.startedAtMs ?? Number.NaN);
    expect(await fixture.claim()).toEqual([]);
  },
};
