import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Rig, RigOutcome } from './scenario.js';

/** Runs a scenario as part of `npm test`. On failure, keeps its files and prints their location. */
export async function shortRun(rig: Pick<Rig, 'name' | 'run'>, seed: number, rounds: number): Promise<RigOutcome> {
  const scratch = mkdtempSync(join(tmpdir(), `holdfast-${rig.name}-`));
  const outcome = await rig.run({ rounds, seed, scratch, fileSystems: [], say: () => {} });
  if (outcome.problems.length === 0) rmSync(scratch, { recursive: true, force: true });
  else console.log(`The journal and the store are in ${scratch}. Set HOLDFAST_SEED=${seed} to repeat the same calls.`);
  return outcome;
}
