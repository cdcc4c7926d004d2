import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { BenchCase, Round } from './bench-case.js';
import { type CaseResult, summarise } from './results.js';

export interface RoundsPlan {
  readonly cases: readonly BenchCase[];
  readonly rounds: number;
  jobsOf(benchCase: BenchCase): number;
  run(benchCase: BenchCase, jobs: number, round: number): Round;
  /** Called after each round with the results so far, so that an interrupted run keeps them. */
  ended(round: number, cases: readonly CaseResult[]): void;
}

/** Interleaves the cases, so that machine noise affects all of them alike. */
export function runRounds({ cases, rounds, jobsOf, run, ended }: RoundsPlan): void {
  const runs = new Map<BenchCase, Round[]>(cases.map((benchCase) => [benchCase, []]));
  for (let round = 1; round <= rounds; round++) {
    for (const benchCase of cases) runs.get(benchCase)!.push(run(benchCase, jobsOf(benchCase), round));
    ended(
      round,
      cases.map((benchCase) => summarise(benchCase, jobsOf(benchCase), runs.get(benchCase)!)),
    );
  }
}

/** Replaces the file atomically. */
export function writeResults(file: string, results: object): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.tmp`, `${JSON.stringify(results, null, 2)}\n`);
  renameSync(`${file}.tmp`, file);
}
