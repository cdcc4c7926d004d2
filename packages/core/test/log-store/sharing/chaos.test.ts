import { openLogStore } from '@holdfast/core';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it, onTestFinished } from 'vitest';
import { Child } from '../../torture/machine/child-process.js';
import { cleanUp } from '../../torture/machine/cleanup.js';
import { shortRun } from '../../torture/short-run.js';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { sharing } from './chaos/scenario.js';

const seed = chooseSeed();
/** Seven rounds include every kind of fault. */
const ROUNDS = Number(process.env.HOLDFAST_RUNS ?? 7);

it(`keeps its guarantees while processes are killed, stopped and closed (seed ${seed}, ${ROUNDS} rounds)`, {
  timeout: 300_000,
}, async () => {
  onTestFinished(cleanUp);
  const { stats, problems } = await shortRun(sharing, seed, ROUNDS);
  expect(problems).toEqual([]);
  // Check that the faults hit running jobs, and that compaction ran.
  expect(stats.leasesKept).toBeGreaterThan(ROUNDS / 4);
  expect(stats.leasesKilled).toBeGreaterThan(ROUNDS / 4);
  expect(stats.segmentsRetired).toBeGreaterThan(0);
});

it('dead-letters a job that kills each owner in turn', async () => {
  const directory = scratchDirectory();
  onTestFinished(cleanUp);
  const before = await openLogStore({ directory });
  const backoff = { kind: 'fixed', baseMs: 0 } as const;
  const [job] = await before.enqueue([{ queue: 'poison', name: 'eat', payload: '1', maxAttempts: 3, backoff }]);
  await before.close();

  const program = new URL('chaos/poisoned-owner.mjs', import.meta.url);
  const children = Array.from({ length: 4 }, () => new Child(program, [directory, job!.id]));
  await Promise.all(children.map((child) => child.waitForLine('open')));
  for (const child of children) child.send('start');
  const ends = await Promise.all(children.map(async ({ ended, lines }) => `${(await ended).code}: ${lines.at(-1)}`));
  expect(ends.toSorted()).toEqual(['0: dead', 'SIGKILL: attempt 1', 'SIGKILL: attempt 2', 'SIGKILL: attempt 3']);

  const after = await openLogStore({ directory });
  onTestFinished(() => after.close());
  const attemptLog = [1, 2, 3].map((attempt) => ({ attempt, outcome: 'processEnded' }));
  expect(await after.job(job!.id)).toMatchObject({ state: 'dead', attemptLog });
});
