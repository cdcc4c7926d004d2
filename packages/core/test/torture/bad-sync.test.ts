import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { findProgram } from './machine/command.js';
import { failInjected } from './scenarios/bad-sync.js';
import { shortRun } from './short-run.js';

const seed = chooseSeed();

it(`trusts no later sync after one has failed (seed ${seed})`, { timeout: 300_000 }, async (context) => {
  context.skip(process.platform !== 'linux', 'needs LD_PRELOAD, which is Linux-only');
  context.skip(findProgram('cc') === undefined, 'needs a C compiler for the failing fdatasync');
  const { stats, problems } = await shortRun({ name: 'badsync', run: failInjected }, seed, 6);
  expect(problems).toEqual([]);
  expect(Number(stats.failed) + Number(stats.atOpen)).toBeGreaterThan(0);
});
