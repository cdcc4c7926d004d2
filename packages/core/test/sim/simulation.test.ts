import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { INVARIANTS } from './checks/invariants.js';
import { DEPTH } from './crash-states.js';
import { Simulation, seedOfRun } from './simulation.js';

const STATES = Number(process.env.HOLDFAST_STATES ?? 20_000);
const seed = chooseSeed();

// The timeout is long because this test runs at low priority alongside all the others.
it(`keeps every invariant in ${STATES} crash states (seed ${seed})`, { timeout: 4_800_000 }, () => {
  const simulation = new Simulation(seed, DEPTH);
  while (simulation.states.states < STATES) simulation.runOnce();
  console.log(simulation.summary());
  const { states, runs, checks } = simulation;
  // Check that the faults were frequent enough. A short simulation may fall below these thresholds by chance.
  if (STATES < 20_000) return;
  expect(states.duringOpen).toBeGreaterThan(STATES / 50);
  expect(states.rejected).toBeGreaterThan(STATES / 1000);
  expect(states.continued).toBeGreaterThan(STATES / 5000);
  expect(runs.movedJobs).toBeGreaterThan(STATES / 1000);
  expect([...checks.counts.keys()].sort()).toEqual(INVARIANTS.toSorted());
});

it('is deterministic for a given seed', { timeout: 1_800_000 }, () => {
  const none = { powerCuts: 0, twice: 0, sweep: 0, corrupt: 0, live: 0 };
  const [first, second, other] = [seed, seed, seed + 1].map((runSeed) => {
    const simulation = new Simulation(runSeed, none);
    const transcript = simulation.runOnce();
    return `${transcript} ${simulation.summary()}`;
  });
  expect(second).toBe(first);
  expect(other).not.toBe(first);
});

it('merges the statistics and violations of two simulations', { timeout: 1_800_000 }, () => {
  const none = { powerCuts: 0, twice: 0, sweep: 0, corrupt: 0, live: 0 };
  const [one, sum] = [new Simulation(seed, none), new Simulation(seed, none)];
  one.runOnce();
  one.violations.set('fencing', 1);
  sum.add(structuredClone(one));
  expect(sum.summary()).toBe(one.summary());
  sum.add(structuredClone(one));
  const doubled = [2 * one.states.states, 2 * one.checks.counts.get('committed prefix')!, 2];
  expect([sum.states.states, sum.checks.counts.get('committed prefix'), sum.violations.get('fencing')]).toEqual(
    doubled,
  );
});

it('shares no run seeds with simulations that have nearby seeds', () => {
  const seeds = Array.from({ length: 100 }, (_, index) => seed + index);
  const runs = seeds.flatMap((one) => Array.from({ length: 5000 }, (_, run) => seedOfRun(one, run)));
  expect(new Set(runs).size).toBe(runs.length);
  expect(seedOfRun(seed, 0)).toBe(seed >>> 0);
});
