import { expect, it } from 'vitest';
import { chooseSeed } from '../../sim/seeded-random.js';
import { FullDiskRun } from './full-disk-run.js';

const seed = chooseSeed();
const LIVES = Number(process.env.HOLDFAST_RUNS ?? 30);
const STEPS = 200;

it(`lives, opens and gets its room back, whatever is done on a small disk (seed ${seed}, ${LIVES} stores)`, {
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
      throw new Error(`HOLDFAST_SEED=${seed + index} HOLDFAST_RUNS=1 shows it again`, { cause: error });
    }
    refusedCalls += life.refusedCalls;
    refusedOpens += life.refusedOpens;
  }
  if (LIVES > 10) expect(refusedCalls).toBeGreaterThan(LIVES);
  // The docs name the rare cases in which the copy of an open has no room. With reserves as small as these they come in one life of a hundred.
  expect(refusedOpens).toBeLessThanOrEqual(3 + LIVES / 30);
});

it('starts no jobs in the room that the leases take which have just expired', () => {
  const life = new FullDiskRun(10_285);
  life.live(STEPS);
  life.end();
});
