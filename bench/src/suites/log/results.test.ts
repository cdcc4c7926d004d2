import { expect, it } from 'vitest';
import type { BenchCase } from './bench-case.js';
import { summarise } from './results.js';
import { own, times } from './targets.js';

const benchCase: BenchCase = {
  name: 'some',
  title: 'some case',
  peers: ['holdfast', 'sqlite'],
  jobs: 1,
  targets: [
    { title: 'twice as fast', atLeast: 2, figure: times('jobsPerSecond', 'sqlite') },
    { title: 'soon', atMost: 1, figure: own('p50Ms') },
    { title: 'beside others', atMost: 2, figure: own('p50Ms', 'otherP50Ms') },
  ],
  run: () => Promise.reject(new Error('not run here')),
};

it('checks a target against the median of the per-round ratios', () => {
  const { targets, peers } = summarise(benchCase, 7, [
    // A slow round, which would distort a ratio of medians.
    { holdfast: { jobsPerSecond: 30, p50Ms: 5, otherP50Ms: 4 }, sqlite: { jobsPerSecond: 10 } },
    { holdfast: { jobsPerSecond: 300, p50Ms: 0.5, otherP50Ms: 0.1 }, sqlite: { jobsPerSecond: 200 } },
    { holdfast: { jobsPerSecond: 310, p50Ms: 0.75, otherP50Ms: 0.25 }, sqlite: { jobsPerSecond: 100 } },
  ]);
  expect(targets[0]).toMatchObject({ figure: { median: 3, min: 1.5, max: 3.1 }, reached: true });
  expect(targets[1]).toMatchObject({ figure: { median: 0.75 }, reached: true });
  expect(targets[2]).toMatchObject({ figure: { median: 3 }, reached: false });
  expect(peers.sqlite).toEqual({ jobsPerSecond: { median: 100, min: 10, max: 200 } });
});

it('does not check a target when a peer is missing', () => {
  const { targets } = summarise(benchCase, 7, [{ holdfast: { jobsPerSecond: 30, p50Ms: 0.5 } }]);
  expect(targets[0]).toEqual({ title: 'twice as fast', atLeast: 2 });
  expect(targets[1]).toMatchObject({ reached: true });
});
