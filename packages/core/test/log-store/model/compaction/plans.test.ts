import { describe, expect, it } from 'vitest';
import type { JobAction } from '../../../../src/log-store/engine/engine-calls.js';
import { EngineHarness, SHAPE } from '../engine-harness.js';
import { compact, YEAR_MS } from './staged-store.js';

const TRANSFER: JobAction = { kind: 'transfer', queue: SHAPE.queue };
const REPRIORITISE: JobAction = { kind: 'reprioritise', priority: 7 };
const OTHER = { ...SHAPE, queue: 'other' };

/** Compacts until all current segments are deleted. */
function moveAll(harness: EngineHarness): void {
  const last = harness.engine.storage().segments.at(-1)!.number;
  for (let round = 0; round < 30; round++) {
    harness.act('remove', harness.ids(...harness.enqueue({ shape: OTHER, payload: `"${'n'.repeat(1000)}"` })));
  }
  compact(harness);
  expect(harness.engine.storage().segments[0]!.number).toBeGreaterThan(last);
}

describe.each([
  ['ready', { expiresInMs: YEAR_MS }],
  ['ready', {}],
  ['scheduled', { delayMs: YEAR_MS }],
] as const)('a plan for %s jobs with %o', (state, options) => {
  it.each([
    ['moved', [moveAll]],
    ['moved twice', [moveAll, moveAll]],
    ['replayed from their MOVE records', [moveAll, (harness: EngineHarness) => harness.reopen('closed')]],
  ])('excludes only the job that was transferred after it, when they are %s', (_, steps) => {
    const harness = new EngineHarness({ segmentBytes: 2000 });
    const elsewhere = { ...options, shape: OTHER };
    const ids = harness.enqueue(options, elsewhere, options, elsewhere, options);
    harness.act(TRANSFER, harness.ids(ids[1]!));
    harness.act(REPRIORITISE, harness.ids(ids[2]!));
    harness.clock.stall(1);
    const all = { state, queue: SHAPE.queue };
    const { asOf } = harness.engine.plan({ planned: { all }, jobsMax: 100 });
    // These changes happen in the same millisecond as the plan.
    harness.act(TRANSFER, harness.ids(ids[3]!));
    harness.act(REPRIORITISE, harness.ids(ids[3]!, ids[4]!));
    for (const step of steps) step(harness);

    harness.act('remove', { all, asOf, limit: 100 });
    expect(ids.map((id) => harness.state(id))).toEqual([undefined, undefined, undefined, state, undefined]);
  });
});

describe('a plan and the wall clock', () => {
  it.each(['scheduled', 'leased'] as const)('includes a %s job moved before the clock was set back', (state) => {
    const harness = new EngineHarness({ segmentBytes: 2000 });
    harness.enqueue(state === 'scheduled' ? { delayMs: YEAR_MS } : {});
    harness.claim({ leaseMs: 3_600_000 });
    moveAll(harness);
    harness.clock.setWall(-3_600_000);

    const planned = { all: { state, enqueuedFromMs: 0 } };
    expect(harness.engine.plan({ planned, jobsMax: 100 }).states).toEqual({ [state]: 1 });
  });

  it('includes the job that was ready, and not one that became due, after the clock was set back', async () => {
    const harness = new EngineHarness();
    const [ready] = harness.enqueue({});
    harness.clock.setWall(-60_000);
    const [due] = harness.enqueue({ delayMs: 1000 });
    const all = { state: 'ready' } as const;
    const { asOf } = harness.engine.plan({ planned: { all }, jobsMax: 100 });
    await harness.clock.advance(1000);

    harness.act('remove', { all, asOf, limit: 100 });
    expect([harness.state(ready!), harness.state(due!)]).toEqual([undefined, 'ready']);
  });

  it('excludes a moved job that left its state and returned in the millisecond of the plan', () => {
    const harness = new EngineHarness({ segmentBytes: 2000 });
    const [id] = harness.enqueue({});
    harness.clock.stall(1);
    const all = { state: 'ready', queue: SHAPE.queue } as const;
    const { asOf } = harness.engine.plan({ planned: { all }, jobsMax: 100 });
    harness.release(...harness.claim().map(({ id, token }) => ({ id, token })));
    moveAll(harness);
    harness.reopen('closed');

    harness.act('remove', { all, asOf, limit: 100 });
    expect(harness.state(id!)).toBe('ready');
  });
});
