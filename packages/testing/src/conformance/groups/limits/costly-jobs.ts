import type { ClaimRequest, NewJob, Rate } from '@holdfast/contract';
import { expect } from 'vitest';
import type { Fixture, TestGroup } from '../../fixture.js';
import { BY, HOUR_MS, type LimitFixture, limitTests } from './limit-fixture.js';

const HOURLY = { max: 3, perMs: HOUR_MS };
const BRISK = { max: 3, perMs: 200 };
const CHEAP = { names: ['cheap'], limit: 1 };
const COSTLY = { names: ['costly'], limit: 1 };

/** Leaves two units of the rate free, and a claim turned down for the job `big1`, which needs three. */
async function reserve(limits: LimitFixture, priority: number, job: Partial<NewJob> = {}): Promise<void> {
  await limits.add('j1 j2 j3', { name: 'cheap', priority: 1, ...job });
  await limits.add('big1 big2', { name: 'costly', cost: 3, priority, ...job });
  expect([await limits.claim(CHEAP), await limits.claim(COSTLY)]).toEqual(['j1', '']);
}

/** Makes the claims wait in this order, and returns their jobs in the order in which they started. */
async function race(limits: LimitFixture, fixture: Fixture, ...claims: Partial<ClaimRequest>[]): Promise<string[]> {
  const started: string[] = [];
  const waits: Promise<unknown>[] = [];
  for (const claim of claims) {
    waits.push(limits.claim({ ...claim, waitMs: 10_000 }).then((label) => started.push(label)));
    await fixture.time.settle();
  }
  await fixture.eventually(async () => expect(started).toHaveLength(claims.length));
  await Promise.all(waits);
  return started;
}

async function expectPlaceKept(
  limits: LimitFixture,
  fixture: Fixture,
  limit: (rate: Rate) => Promise<void>,
  job?: Partial<NewJob>,
): Promise<void> {
  await limit(HOURLY);
  await reserve(limits, 0, job);
  expect(await limits.claim(CHEAP)).toBe('');
  await limit(BRISK);
  expect(await race(limits, fixture, CHEAP, COSTLY)).toEqual(['big1', 'j2']);
}

export const costlyJobRules: TestGroup = limitTests({
  "keeps its place in a queue's rate against claims for other names": (limits, fixture) =>
    expectPlaceKept(limits, fixture, (rate) => limits.limitQueue({ rate })),

  "keeps its place in a limiter's rate": (limits, fixture) =>
    expectPlaceKept(limits, fixture, (rate) => limits.share({ rate })),

  "keeps its place in a group's rate": (limits, fixture) =>
    expectPlaceKept(limits, fixture, (rate) => limits.limitGroups({ rate }), { group: 'g' }),

  async 'does not hold up a job of a better priority'(limits) {
    await limits.limitQueue({ rate: HOURLY });
    await reserve(limits, 2);
    expect(await limits.claim(CHEAP)).toBe('j2');
  },

  async 'reserves only its own cost'(limits) {
    await limits.limitQueue({ rate: HOURLY });
    await reserve(limits, 0);
    await limits.limitQueue({ rate: { ...HOURLY, max: 5 } });
    expect(await limits.claim({ ...CHEAP, limit: 2 })).toBe('j2');
  },

  async 'gives up its place when it is cancelled'(limits, fixture) {
    await limits.limitQueue({ rate: HOURLY });
    await reserve(limits, 0);
    const stop = new AbortController();
    const waiting = limits.claim({ ...COSTLY, waitMs: 50_000, signal: stop.signal });
    expect(await limits.next(CHEAP, () => fixture.store.cancel(limits.select('big1 big2'), BY))).toBe('j2');
    stop.abort();
    expect(await waiting).toBe('');
  },

  async 'loses its place when its worker has stopped claiming'(limits) {
    await limits.limitQueue({ rate: HOURLY });
    await reserve(limits, 0);
    expect(await limits.claim(CHEAP)).toBe('');
    expect(await limits.next(CHEAP)).toBe('j2');
  },

  async 'takes turns with the cheap jobs of its priority'(limits, fixture) {
    await limits.limitQueue({ rate: HOURLY });
    await reserve(limits, 1);
    expect(await limits.claim(CHEAP)).toBe('');
    await limits.limitQueue({ rate: BRISK });
    expect(await limits.next(COSTLY)).toBe('big1');
    expect(await race(limits, fixture, COSTLY, CHEAP)).toEqual(['j2', 'big2']);
  },
});
