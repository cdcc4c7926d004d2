import { expect, it } from 'vitest';
import { chooseSeed } from '../../sim/seeded-random.js';
import { FullDiskRun } from './full-disk-run.js';

const seed = chooseSeed();
const LIVES = Number(process.env.HOLDFAST_RUNS ?? 30);
const STEPS = 200;

it(`survives, reopens and reclaims its space under random use of a small disk (seed ${seed}, ${LIVES} stores)`, {
  timeout: 300_000,
}, () => {
  let refusedCalls = 0;
  let refusedOpens = 0;
  for (let index = 0; index < LIVES; index++) {
    const life = new FullDiskRun(seed + index);
    try {
      life.live(STEPS);
      life.end();
    } catch (error) {
      throw new Error(`Reproduce with HOLDFAST_SEED=${seed + index} HOLDFAST_RUNS=1`, { cause: error });
    }
    refusedCalls += life.refusedCalls;
    refusedOpens += life.refusedOpens;
  }
  if (LIVES > 10) expect(refusedCalls).toBeGreaterThan(LIVES);
  // In rare, documented cases an open has no space for its copy. With reserves this small, that is about 1 run in 100.
  expect(refusedOpens).toBeLessThanOrEqual(3 + LIVES / 30);
});

it('does not start jobs in the space needed by leases that have just expired', () => {
  const life = new FullDiskRun(10_285);
  life.live(STEPS);
  life.end();
});
