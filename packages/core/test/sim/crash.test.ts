import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { LogRun } from './log-run.js';
import { SimDisk } from './sim-disk.js';
import type { Fault } from './sim-file-system.js';

const RUNS = 1000;
const PROCESSES = 6;
const STEPS = 60;
const FAULTS: readonly Fault[] = ['end', 'end', 'end', 'EIO', 'ENOSPC'];

interface Tally {
  readonly ends: Record<string, number>;
  opens: number;
  torn: number;
  rotations: number;
}

/** Repeatedly crashes one log, during both normal operation and recovery. */
function runWithCrashes(seed: number, tally: Tally): void {
  const random = new SeededRandom(seed);
  const run = new LogRun(new SimDisk(), random, random.pick([600, 2000, 6000]));
  for (let process = 0; process < PROCESSES; process++) {
    const plan = random.chance(0.9) ? { atStep: random.below(STEPS), fault: random.pick(FAULTS) } : undefined;
    // With few turns, the fault often hits the open.
    const { end } = run.runProcess(random.pick([0, 3, 30]), plan);
    tally.ends[end] = (tally.ends[end] ?? 0) + 1;
  }
  expectSameTwice(run);
  tally.opens += run.opens;
  tally.torn += run.torn;
  tally.rotations += run.rotations;
}

/** Checks that an open finds every guaranteed record, and that the next open finds the same after a power failure. */
function expectSameTwice(run: LogRun): void {
  expect(run.runProcess(0).recovery).toBeDefined();
  const { values } = run;
  run.powerLost();
  expect(run.runProcess(0).recovery).toBeDefined();
  expect(run.values).toEqual(values);
}

it('loses no durable record and never mistakes a crash for corruption', () => {
  const seed = chooseSeed();
  const tally: Tally = { ends: {}, opens: 0, torn: 0, rotations: 0 };
  for (let index = 0; index < RUNS; index++) {
    const runSeed = (seed + index) >>> 0;
    try {
      runWithCrashes(runSeed, tally);
    } catch (error) {
      throw new Error(`seed ${runSeed} failed; replay it with HOLDFAST_SEED=${runSeed}`, {
        cause: error,
      });
    }
  }
  console.log(`crash test, seed ${seed}: ${JSON.stringify(tally)}`);
  const { crash = 0, kill = 0, failure = 0 } = tally.ends;
  expect(crash + kill + failure).toBeGreaterThan(3000);
  expect(tally.torn).toBeGreaterThan(100);
  expect(tally.rotations).toBeGreaterThan(100);
});

it('recovers from a crash at any step of recovery', () => {
  const seed = chooseSeed();
  let interrupted = 0;
  for (let index = 0; index < 60; index++) {
    const runSeed = (seed + index) >>> 0;
    try {
      interrupted += interruptEachStep(runSeed);
    } catch (error) {
      throw new Error(`seed ${runSeed} failed; replay it with HOLDFAST_SEED=${runSeed}`, {
        cause: error,
      });
    }
  }
  console.log(`interrupted recoveries, seed ${seed}: ${interrupted}`);
  expect(interrupted).toBeGreaterThan(500);
});

/** Rebuilds the same log repeatedly, crashing its recovery one step later each time. Returns the number of crashes. */
function interruptEachStep(seed: number): number {
  for (let step = 0; ; step++) {
    const random = new SeededRandom(seed);
    const run = new LogRun(new SimDisk(), random, random.pick([600, 2000, 6000]));
    run.runProcess(30);
    run.runProcess(10, { atStep: 10 + random.below(20), fault: 'end' });
    const { steps } = run.runProcess(0, { atStep: step, fault: 'end' });
    // The planned step was past the end of the open, so every step has been covered.
    if (steps <= step) return step;
    expectSameTwice(run);
  }
}
