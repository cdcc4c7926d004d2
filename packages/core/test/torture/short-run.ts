import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Scenario, ScenarioOutcome } from './scenario.js';

/** Runs a scenario as a test. On failure, keeps its files and prints their location. */
export async function shortRun(
  scenario: Pick<Scenario, 'name' | 'run'>,
  seed: number,
  rounds: number,
): Promise<ScenarioOutcome> {
  const scratch = mkdtempSync(join(tmpdir(), `holdfast-${scenario.name}-`));
  const outcome = await scenario.run({ rounds, seed, scratch, fileSystems: [], print: () => {} });
  if (outcome.problems.length === 0) rmSync(scratch, { recursive: true, force: true });
  else console.log(`The journal and the store are in ${scratch}. Set HOLDFAST_SEED=${seed} to repeat the same calls.`);
  return outcome;
}
