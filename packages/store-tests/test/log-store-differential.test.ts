import process from 'node:process';
import { chooseSeed } from '@holdfast/testing/internal';
import { describe, expect, it } from 'vitest';
import { compareWithMemoryStore } from '../src/differential/compare-stores.js';
import { openCompactingSubject, openLogSubject } from './log-subject.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? (process.env.HOLDFAST_TEST_FULL ? 100 : 30));
const OPTIONS = { timeout: 300_000 };
const LOG_STORE = {
  seed,
  virtualTimers: true,
  // The memory store has no files and no commits.
  ignoredFields: ['record', 'commits', 'bytesWritten'],
} as const;

describe.each([
  { limits: false, mix: 'without limits' },
  { limits: true, mix: 'with limits' },
])('$mix', ({ limits }) => {
  const runs = limits ? Math.ceil(RUNS / 2) : RUNS;
  it(`the log store behaves like the memory store (HOLDFAST_SEED=${seed}, ${runs} runs)`, OPTIONS, async () => {
    const restarts = { closed: 0.5, killed: 0.5 };
    const test = { ...LOG_STORE, limits, runs, restarts, shrinks: true };
    const applied = await compareWithMemoryStore({ ...test, steps: [6, 46], open: openLogSubject });
    expect(applied).toBeGreaterThan(runs);
  });

  // Each restore raises the job numbers by 2^30, so this also covers numbers beyond 32 bits.
  const compactedRuns = Math.ceil(runs / 25);
  it(
    `compaction and restores preserve that behaviour (HOLDFAST_SEED=${seed}, ${compactedRuns} runs)`,
    OPTIONS,
    async () => {
      const freed = { bytes: 0 };
      await compareWithMemoryStore({
        ...LOG_STORE,
        limits,
        runs: compactedRuns,
        steps: [110, 165],
        restarts: { closed: 0.5, killed: 3.5, restored: 3 },
        compacts: true,
        open: (environment) => openCompactingSubject(environment, freed),
      });
      expect(freed.bytes).toBeGreaterThan(0);
    },
  );
});
