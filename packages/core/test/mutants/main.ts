import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, resolve } from 'node:path';
import { MUTANTS } from './all-mutants.js';
import type { Mutant } from './mutant.js';
import { MutantRunner } from './mutant-runner.js';
import { cleanProblem, survival } from './verdict.js';

const ROOT = resolve(import.meta.dirname, '../../../..');

/** The seed that CI uses, so that random tests catch the same mutants every time. */
const SEED = '20261129';

interface Outcome {
  readonly mutant: Mutant;
  readonly seconds: number;
  /** `undefined` if the mutant was caught. */
  readonly problem: string | undefined;
}

/** Returns the exit code: 0 if all mutants are caught, 1 if any is not, 2 for an unknown name. */
export async function main(names: readonly string[]): Promise<number> {
  const unknown = names.filter((name) => !MUTANTS.some((mutant) => mutant.name === name));
  if (unknown.length > 0) {
    console.error(`Unknown mutant ${unknown.join(', ')}. Choose from: ${MUTANTS.map(({ name }) => name).join(', ')}.`);
    return 2;
  }
  process.env.HOLDFAST_SEED ||= SEED;
  const chosen = MUTANTS.filter(({ name }) => names.length === 0 || names.includes(name));
  const outcomes = await runAll(chosen);
  report(outcomes);
  return outcomes.every(({ problem }) => problem === undefined) ? 0 : 1;
}

/** Runs test files in parallel, and the mutants of each file in sequence. */
async function runAll(mutants: readonly Mutant[]): Promise<Outcome[]> {
  console.log(row(mutants, ['mutant', 'seconds', 'mistake', 'caught by']));
  const files = byCatchingFile(mutants);
  const outcomes: Outcome[] = [];
  const lane = async (): Promise<void> => {
    // One Vitest instance per lane, so that each source file is transformed once.
    const runner = await MutantRunner.open(ROOT, [...new Set(mutants.map(({ caughtBy }) => caughtBy.file))]);
    try {
      for (let next = files.shift(); next !== undefined; next = files.shift())
        outcomes.push(...(await runFile(runner, next, (outcome) => console.log(rowOf(mutants, outcome)))));
    } finally {
      await runner.close();
    }
  };
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), files.length) }, lane));
  return outcomes;
}

/** Groups by test file, largest group first, so that the lanes finish at about the same time. */
function byCatchingFile(mutants: readonly Mutant[]): Mutant[][] {
  const files = new Map<string, Mutant[]>();
  for (const mutant of mutants) {
    const { file } = mutant.caughtBy;
    files.set(file, [...(files.get(file) ?? []), mutant]);
  }
  return [...files.values()].sort((one, other) => other.length - one.length);
}

/** Runs mutants that share a test file, after checking that their tests pass without them. */
async function runFile(
  runner: MutantRunner,
  mutants: readonly Mutant[],
  onOutcome: (outcome: Outcome) => void,
): Promise<Outcome[]> {
  const tests = [...new Map(mutants.map(({ caughtBy }) => [JSON.stringify(caughtBy), caughtBy])).values()];
  const clean = await runner.runClean(tests);
  const broken = new Map([...clean].map(([test, result]) => [JSON.stringify(test), cleanProblem(result, test)]));
  const outcomes: Outcome[] = [];
  for (const mutant of mutants) {
    const outcome = await runOne(runner, mutant, broken.get(JSON.stringify(mutant.caughtBy)));
    onOutcome(outcome);
    outcomes.push(outcome);
  }
  return outcomes;
}

async function runOne(runner: MutantRunner, mutant: Mutant, brokenTest: string | undefined): Promise<Outcome> {
  const startMs = performance.now();
  const problem = brokenTest ?? survival(await runner.run(mutant.caughtBy, mutant), mutant.caughtBy);
  return { mutant, seconds: secondsSince(startMs), problem };
}

function report(outcomes: readonly Outcome[]): void {
  const failed = outcomes.filter(({ problem }) => problem !== undefined);
  for (const { mutant, problem } of failed) console.log(`\n${mutant.name}: ${problem}`);
  console.log(`\n${outcomes.length - failed.length} of ${outcomes.length} mutants caught`);
  const file = process.env.TEST_RESULTS_FILE;
  if (file === undefined) return;
  mkdirSync(dirname(file), { recursive: true });
  const tests = outcomes.map(({ mutant, seconds, problem }) => ({
    name: `mutants › ${mutant.name}: ${problem ?? mutant.mistake}`,
    outcome: problem === undefined ? 'passed' : 'failed',
    seconds,
  }));
  const files = [...new Set(outcomes.map(({ mutant }) => mutant.caughtBy.file))].map((name) => ({
    name,
    seconds: outcomes.reduce((sum, { mutant, seconds }) => sum + (mutant.caughtBy.file === name ? seconds : 0), 0),
  }));
  writeFileSync(file, JSON.stringify({ tests, files }, null, 2));
}

function rowOf(mutants: readonly Mutant[], { mutant, seconds, problem }: Outcome): string {
  const { file, title } = mutant.caughtBy;
  const by = problem === undefined ? `${file} › ${title}` : `NOT CAUGHT by ${file} › ${title}`;
  return row(mutants, [mutant.name, seconds.toFixed(1), mutant.mistake, by]);
}

function row(mutants: readonly Mutant[], cells: readonly [string, string, string, string]): string {
  const nameWidth = Math.max(...mutants.map(({ name }) => name.length));
  const mistakeWidth = Math.max(...mutants.map(({ mistake }) => mistake.length));
  return `${cells[0].padEnd(nameWidth)}  ${cells[1].padStart(7)}  ${cells[2].padEnd(mistakeWidth)}  ${cells[3]}`;
}

function secondsSince(startMs: number): number {
  return (performance.now() - startMs) / 1000;
}
