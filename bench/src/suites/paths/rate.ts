import type { Entrant } from '../peers/entrant.js';
import type { Workload } from '../peers/workload.js';
import type { BenchCase, PeerName } from './embedded/cases.js';

/** One run of an embedded queue, or of a workload of the `peers` suite. */
export type Run =
  | { readonly benchCase: BenchCase; readonly peer: PeerName }
  | { readonly workload: Workload; readonly entrant: Entrant };

/** The figures of one round, by run name. A run that failed or was skipped is absent. */
export type Round = Record<string, { readonly jobsPerSecond?: number }>;

export function runName(run: Run): string {
  return 'benchCase' in run ? `${run.benchCase.name} on ${run.peer}` : `${run.workload.name} on ${run.entrant.name}`;
}

export function rateIn(round: Round, run: Run): number | undefined {
  return round[runName(run)]?.jobsPerSecond;
}
