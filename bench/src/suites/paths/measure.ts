import { runScript } from '../../runner/child.js';
import { progress } from '../../runner/suite.js';
import { runOnce } from '../peers/run-once.js';
import type { Prepared } from '../peers/with-entrants.js';
import { findDriver } from './embedded/sqlite-driver.js';
import { type Round, type Run, runName } from './rate.js';

const RUN_CASE = new URL('./embedded/run-case.js', import.meta.url);

export interface Measured {
  readonly rounds: Round[];
  readonly versions: string[];
  /** Why each failed run failed, by run name. */
  readonly failures: Record<string, string>;
}

interface Plan extends Prepared {
  readonly runs: readonly Run[];
  readonly rounds: number;
  readonly directory: string;
  onRound(measured: Measured): void;
}

/** Reverses the order in every other round. A failed run is not repeated, so a slow one costs its time limit once. */
export async function measureRuns(plan: Plan): Promise<Measured> {
  const measured: Measured = { rounds: [], versions: [], failures: {} };
  for (let number = 1; number <= plan.rounds; number++) {
    const round: Round = {};
    for (const run of number % 2 === 1 ? plan.runs : plan.runs.toReversed()) {
      const name = runName(run);
      if (name in measured.failures) continue;
      progress(`round ${number} of ${plan.rounds}: ${name}`);
      try {
        const { figures, version } = await measureRun(run, plan);
        round[name] = figures;
        measured.versions.push(...(version?.split(', ') ?? []).filter((part) => !measured.versions.includes(part)));
      } catch (error) {
        measured.failures[name] = (error as Error).message.split('\n')[0]!;
        progress(`  failed: ${measured.failures[name]}`);
      }
    }
    measured.rounds.push(round);
    plan.onRound(measured);
  }
  return measured;
}

interface RunFigures {
  readonly figures: Round[string];
  readonly version?: string | undefined;
}

async function measureRun(run: Run, { entrants, missing, shared, directory }: Plan): Promise<RunFigures> {
  if ('entrant' in run) {
    const { entrant, workload } = run;
    if (!entrants.includes(entrant)) throw new Error(missing.find(({ title }) => title === entrant.title)?.reason);
    return runOnce({ ...shared, entrant, workload: workload.name });
  }
  const { benchCase, peer } = run;
  const version = peer === 'sqlite' ? findDriver()?.name : undefined;
  if (peer === 'sqlite' && version === undefined) throw new Error('No SQLite driver is available.');
  const jobs = Math.max(1, Math.round(benchCase.jobs * shared.scale));
  const args = [benchCase.name, peer, jobs, directory];
  return { figures: { jobsPerSecond: runScript(RUN_CASE, args, { secondsMax: shared.secondsMax }) }, version };
}
