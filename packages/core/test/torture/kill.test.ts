import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { kill } from './scenarios/kill.js';
import { shortRun } from './short-run.js';

const seed = chooseSeed();
const ROUNDS = Number(process.env.HOLDFAST_RUNS ?? 25);

it(`keeps its guarantees when processes are killed (seed ${seed}, ${ROUNDS} rounds)`, {
  timeout: 300_000,
}, async () => {
  const { stats, problems } = await shortRun(kill, seed, ROUNDS);
  expect(problems).toEqual([]);
  // Check that most processes were killed while busy, with leased jobs and pending calls.
  expect(stats.unclean).toBeGreaterThan(ROUNDS / 2);
  expect(stats.acked).toBeGreaterThan(ROUNDS);
});
