import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { compete } from './scenarios/open-competition.js';
import { race } from './scenarios/openers.js';
import { shortRun } from './short-run.js';

const seed = chooseSeed();

it(`grants the store to exactly one of many racing processes or threads (seed ${seed})`, {
  timeout: 300_000,
}, async () => {
  const { stats, problems } = await shortRun({ name: 'openers', run: (settings) => race(settings, 6) }, seed, 5);
  expect(problems).toEqual([]);
  expect(stats).toMatchObject({ rounds: 5, rejected: 25 });
});

it('never has two owners while processes open, close and are killed', { timeout: 300_000 }, async () => {
  // A run lasts a fixed time, in which a busy machine starts fewer processes.
  for (let owners = 0; owners <= 3;) {
    const { stats, problems } = await shortRun({ name: 'openers', run: (settings) => compete(settings, 4) }, seed, 6);
    expect(problems).toEqual([]);
    owners = stats.owners;
  }
});
