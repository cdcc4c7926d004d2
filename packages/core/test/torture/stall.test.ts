import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { holdThroughStalls } from './scenarios/stall.js';
import { shortRun } from './short-run.js';

const seed = chooseSeed();

it(`does not run a job twice when its process is stopped or blocked (seed ${seed})`, { timeout: 300_000 }, async () => {
  const { problems } = await shortRun({ name: 'stall', run: holdThroughStalls }, seed, 3);
  expect(problems).toEqual([]);
});
