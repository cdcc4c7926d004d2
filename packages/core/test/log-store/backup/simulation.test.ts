import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { BackupRun } from './backup-run.js';

const RUNS = Number(process.env.HOLDFAST_RUNS ?? 1);
const seed = chooseSeed();

const title = `restores every point of the last three days, and prunes the rest (HOLDFAST_SEED=${seed})`;

it(title, { timeout: RUNS * 120_000 }, async () => {
  for (let index = 0; index < RUNS; index++) {
    const run = new BackupRun(seed + index);
    await run.run(6).catch((error: Error) => {
      error.message += ` (reproduce with HOLDFAST_SEED=${seed + index} HOLDFAST_RUNS=1)`;
      throw error;
    });
    const { written, objects } = run.backup;
    const counts = { ...run.counts, prunedObjects: written.size - objects.size };
    console.log(`Backup simulation, seed ${seed + index}: ${JSON.stringify(counts)}`);
    // Without these, the run would prove nothing about pruning.
    expect(counts.compactedSegments).toBeGreaterThan(0);
    expect(counts.prunedObjects).toBeGreaterThan(0);
  }
});

it(`writes the same bytes at the same times for a given seed (HOLDFAST_SEED=${seed})`, async () => {
  async function transcriptOf(runSeed: number): Promise<string> {
    const run = new BackupRun(runSeed);
    await run.run(0.25);
    return run.backup.transcript.digest('hex');
  }
  const first = await transcriptOf(seed);
  expect(await transcriptOf(seed)).toBe(first);
  expect(await transcriptOf(seed + 1)).not.toBe(first);
});
