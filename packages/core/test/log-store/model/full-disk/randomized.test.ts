import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { FullDiskRun } from './full-disk-run.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 15);
const STEPS = 200;

it(`survives, reopens and reclaims its space under random use of a small disk (seed ${seed}, ${RUNS} stores)`, {
  timeout: 300_000,
}, () => {
  let rejectedCalls = 0;
  let rejectedOpens = 0;
  for (let index = 0; index < RUNS; index++) {
    const run = new FullDiskRun(seed + index);
    try {
      run.run(STEPS);
      run.end();
    } catch (error) {
      throw new Error(`Reproduce with HOLDFAST_SEED=${seed + index} HOLDFAST_RUNS=1`, { cause: error });
    }
    rejectedCalls += run.rejectedCalls;
    rejectedOpens += run.rejectedOpens;
  }
  if (RUNS > 10) expect(rejectedCalls).toBeGreaterThan(RUNS);
  // In rare, documented cases an open has no space for its copy. With reserves this small, that is about 1 run in 100.
  expect(rejectedOpens).toBeLessThanOrEqual(3 + RUNS / 30);
});

it('does not start jobs in the space needed by leases that have just expired', () => {
  const run = new FullDiskRun(10_285);
  run.run(STEPS);
  run.end();
});
