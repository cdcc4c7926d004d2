import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { setLimits } from '../../../../test/log-store/model/limit-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';

const GROUPS = { kind: 'groups', queue: 'mail' } as const;

const idsOf = (jobs: readonly { id: number }[] | undefined) => jobs?.map(({ id }) => id);

describe('a limiter', () => {
  it('wakes a waiting claim of another queue when a lease ends', () => {
    const harness = new EngineHarness();
    setLimits(harness, { kind: 'limiter', limiter: 'crm' }, { declared: { concurrency: 1, perGroup: true } });
    for (const queue of ['mail', 'sms'])
      setLimits(harness, { kind: 'queue', queue }, { declared: { limiters: ['crm'] } });
    const [, second] = harness.enqueue({ group: 'a' }, { group: 'a', shape: { ...SHAPE, queue: 'sms' } });
    const leases = harness.claim();
    const { result } = harness.startClaim({ queues: ['sms'], waitMs: 1000 });
    harness.settle();
    expect(result.called).toBe(0);
    harness.ack(...leases);
    expect(idsOf(result.value)).toEqual([second]);
  });

  it('keeps the place of a queue that a claim with other names finds empty', () => {
    const harness = new EngineHarness();
    setLimits(harness, { kind: 'limiter', limiter: 'crm' }, { declared: { concurrency: 1 } });
    for (const queue of ['mail', 'sms'])
      setLimits(harness, { kind: 'queue', queue }, { declared: { limiters: ['crm'] } });
    const sms = { shape: { ...SHAPE, queue: 'sms' } };
    const [, , mail] = harness.enqueue(sms, sms, {});
    const leases = harness.claim({ queues: ['sms'], limit: 1 });
    expect([harness.claim({ names: ['send'] }), harness.claim({ names: ['other'] })]).toEqual([[], []]);
    harness.ack(...leases);
    expect(harness.claim({ queues: ['sms'] })).toEqual([]);
    expect(idsOf(harness.claim({ names: ['send'] }))).toEqual([mail]);
  });
});

it('counts grouped jobs in the age of the backlog and in the jobs ahead', () => {
  const harness = new EngineHarness();
  setLimits(harness, GROUPS, { declared: { concurrency: 1 } });
  const enqueuedAtMs = harness.clock.now();
  harness.enqueue({ group: 'a' }, { group: 'a' }, { group: 'a' });
  harness.claim();
  harness.advance(500);
  const [last] = harness.enqueue({});
  expect(harness.engine.queues()[0]!.oldestReadyAtMs).toBe(enqueuedAtMs);
  expect(harness.job(last!)!.ahead).toEqual({ value: 2, relation: 'exact' });
});

describe('an ordered group', () => {
  it.each(['replay', 'compaction'])('keeps a redriven job at its new position through %s', (through) => {
    const harness = new EngineHarness({ segmentBytes: 50_000 });
    setLimits(harness, GROUPS, { declared: { ordered: true, onDead: 'continue' } });
    const [first, second] = harness.enqueue({ group: 'a' }, { group: 'a' });
    harness.fail(harness.claim(), 'dead');
    harness.act('redrive', harness.ids(first!));
    if (through === 'compaction') retireSegments(harness);
    harness.reopen();
    const [third] = harness.enqueue({ group: 'a' });
    for (const id of [second, first, third]) {
      const leases = harness.claim();
      expect(idsOf(leases)).toEqual([id]);
      harness.ack(...leases);
    }
  });

  it.each(['replay', 'compaction'])('keeps its dead head through %s, while newer dead jobs are deleted', (through) => {
    const harness = new EngineHarness({ segmentBytes: 50_000, retention: { dead: { count: 1 } } });
    const states = () => ids.map((id) => harness.state(id));
    const restart = () => {
      if (through === 'compaction') retireSegments(harness);
      harness.reopen();
    };
    setLimits(harness, GROUPS, { declared: { ordered: true } });
    const ids = harness.enqueue({ group: 'a' }, { group: 'b' }, {}, {});
    for (const lease of harness.claim()) harness.fail(lease, 'dead');
    restart();
    expect(states()).toEqual(['dead', 'dead', undefined, 'dead']);
    harness.act('remove', harness.ids(ids[3]!));
    setLimits(harness, GROUPS, null);
    expect(states()).toEqual([undefined, 'dead', undefined, undefined]);
    restart();
    expect(states()).toEqual([undefined, 'dead', undefined, undefined]);
  });
});
