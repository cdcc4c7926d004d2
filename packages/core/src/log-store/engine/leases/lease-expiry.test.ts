import { PRESENCES } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { commit, put } from '../../../../test/log-store/model/entry-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';
import { parseToken } from '../../identity.js';
import { EXPIRE_SLICE_LEASES } from './lease-expiry.js';

describe('leases', () => {
  it('expire on a timer, and are reported with worker and lateness', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    harness.claim({ leaseMs: 1000, worker: 'w9' });
    harness.advance(999);
    expect(harness.state(id!)).toBe('leased');
    harness.clock.stall(41);
    harness.advance(0);
    expect(harness.job(id!)).toMatchObject({ state: 'scheduled', lastError: { class: 'LeaseExpired' } });
    expect(harness.job(id!)!.lastError!.message).toMatch(/w9.* 1000 ms .* 40 ms after/);
    const [expiry] = harness.engine.leaseExpiries();
    expect(expiry).toMatchObject({ id: harness.text(id!), worker: 'w9', attempt: 1, lateMs: 40 });
    expect(expiry?.then).toBe('scheduled');
    expect(harness.engine.metrics().totals).toMatchObject({ leaseExpiries: 1, failed: 1 });
  });

  it('do not expire while the application is unresponsive, which is pinged once a second', () => {
    const harness = new EngineHarness({ alive: false });
    const [id] = harness.enqueue({});
    const [job] = harness.claim({ leaseMs: 1000 });
    harness.advance(1000);
    expect(harness.leasesDue).toBe(1);
    harness.advance(5500);
    expect(harness.leasesDue).toBe(6);
    expect(harness.extend({ ...job!, leaseMs: 4000 })).toEqual(['ok']);
    harness.engine.expireLeases();
    harness.settle();
    expect(harness.state(id!)).toBe('leased');
    harness.advance(3999);
    expect(harness.leasesDue).toBe(6);
    harness.advance(1);
    expect(harness.leasesDue).toBe(7);
  });

  it('do not expire if they became overdue after the ping, since an extension may follow the pong', () => {
    const harness = new EngineHarness({ alive: false });
    const [first, second, third] = harness.enqueue({}, {}, {});
    harness.claim({ limit: 1, leaseMs: 1000 });
    const held = harness.claim({ limit: 2, leaseMs: 2500 });
    harness.advance(1000);
    harness.clock.stall(1700);
    harness.engine.expireLeases();
    expect(harness.extend({ ...held[0]!, leaseMs: 1000 })).toEqual(['ok']);
    harness.settle();
    expect([first, second, third].map((id) => harness.state(id!))).toEqual(['scheduled', 'leased', 'leased']);
    harness.advance(0);
    harness.engine.expireLeases();
    harness.settle();
    expect([first, second, third].map((id) => harness.state(id!))).toEqual(['scheduled', 'leased', 'scheduled']);
  });

  it('expire in batches when many are overdue, and can be extended in between', () => {
    const harness = new EngineHarness({ alive: false });
    const count = 2 * EXPIRE_SLICE_LEASES + 10;
    harness.enqueue(...Array.from({ length: count }, () => ({})));
    const held = [0, 1].flatMap(() => harness.claim({ limit: count / 2, leaseMs: 1000 }));
    harness.advance(1000);
    harness.engine.expireLeases();
    const leased = () => harness.engine.queues()[0]!.counts.leased;
    expect(leased()).toBe(count - EXPIRE_SLICE_LEASES);
    expect(harness.extend({ ...held.at(-1)!, leaseMs: 4000 })).toEqual(['ok']);
    for (let turn = 0; turn < 10 && leased() > 1; turn++) harness.advance(0);
    expect(harness.engine.leases(10)).toMatchObject([{ id: harness.text(held.at(-1)!.id) }]);
    expect(harness.engine.metrics().totals.leaseExpiries).toBe(count - 1);
    expect(harness.leasesDue).toBe(1);
    harness.advance(4000);
    expect(harness.leasesDue).toBe(2);
  });

  it('follow their last extension regardless of the wall clock', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    const [job] = harness.claim({ leaseMs: 1000 });
    harness.clock.setWall(86_400_000);
    harness.advance(600);
    harness.extend({ ...job!, leaseMs: 1000 });
    harness.advance(900);
    expect(harness.engine.leases(10)).toMatchObject([
      { id: harness.text(id!), extensions: 1, remainingMs: 100, leaseMs: 1000 },
    ]);
    expect(parseToken(harness.engine.leases(1)[0]!.token)).toBe(job!.token);
    harness.advance(100);
    expect(harness.engine.leases(10)).toEqual([]);
  });

  it('count as failed attempts after a kill, until the job is dead', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ shape: { ...SHAPE, maxAttempts: 3 } });
    for (let attempt = 1; attempt <= 3; attempt++) {
      const [job] = harness.claim();
      expect(job).toMatchObject({ id, attempt });
      harness.reopen('killed');
      const { leasesEnded, kind } = harness.engine.storage().recovery;
      expect(kind).toBe('unclean');
      expect(leasesEnded).toEqual(attempt === 3 ? { retried: 0, dead: 1 } : { retried: 1, dead: 0 });
      const { segments, durableSeq } = harness.engine.storage();
      expect(segments.at(-1)!.lastSeq).toBe(durableSeq);
      expect(harness.ack(job!)).toEqual(['stale']);
      harness.advance(1000);
    }
    expect(harness.job(id!)).toMatchObject({ state: 'dead', attempts: 3, lastError: { class: 'ProcessEnded' } });
    expect(harness.claim()).toEqual([]);
    harness.reopen('crashed');
    expect(harness.state(id!)).toBe('dead');
    expect(harness.engine.storage().interruptedLeases?.map(({ attempt }) => attempt)).toEqual([1, 2, 3]);
  });

  it.each([
    ['the latest presence', (nowMs: number) => JSON.stringify({ seenAtMs: nowMs }), 20_000],
    ['their claim if a presence is damaged', () => '{', 0],
  ])('are dated by %s after a kill', (_title, presence, aliveMs) => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const claimedAtMs = harness.clock.now();
    harness.claim({ leaseMs: 60_000 });
    harness.advance(20_000);
    const { namespace, prefix } = PRESENCES;
    commit(harness, { writes: [put(`${prefix}a`, presence(harness.clock.now()), { namespace })] });
    harness.advance(9000);
    harness.reopen('killed');
    const times = { lastSeenAtMs: claimedAtMs + aliveMs, atMs: harness.clock.now() };
    expect(harness.engine.storage().interruptedLeases).toMatchObject([times]);
  });
});

it.each([
  ['in memory', () => {}],
  ['after a replay', (harness) => harness.reopen()],
  ['after a compaction and a replay', (harness) => [retireSegments(harness), harness.reopen()]],
])('a claim reports the crashes since the last failure or redrive %s', (_, between) => {
  const harness = new EngineHarness({ segmentBytes: 2000 });
  const backoff = { kind: 'fixed', baseMs: 0, maxMs: 0, jitter: 'none' };
  harness.enqueue({ shape: { ...SHAPE, maxAttempts: 6, backoff } });
  const endings = {
    crash: () => harness.advance(1000),
    failure: (job) => harness.fail(job, 'backoff'),
    release: ({ id, token }) => harness.release({ id, token, delayMs: 0 }),
    redrive: (job) => [harness.fail(job, 'dead'), harness.act('redrive', harness.ids(job.id))],
  };
  const crashes = ['crash', 'failure', 'crash', 'release', 'crash', 'redrive', 'crash', 'release'].map((ending) => {
    const [job] = harness.claim({ leaseMs: 1000 });
    endings[ending](job);
    between(harness);
    return job.crashes;
  });
  expect(crashes).toEqual([0, 1, 0, 1, 1, 2, 0, 1]);
});
