import type { CatchingTest } from './mutant.js';

type Needs = Pick<CatchingTest, 'database'>;

/** The outcome of the tests that match one title. */
export interface RunResult {
  readonly passed: number;
  readonly problems: readonly Problem[];
}

export interface Problem {
  /** The error's class name. */
  readonly kind: string;
  /** The first line of the error's message. */
  readonly message: string;
}

/** The problem kind for a test file that fails to load. */
export const NOT_LOADED = 'NotLoaded';

/** These errors mean that the mutant crashed the code, not that a test detected it. */
const CRASHES = [NOT_LOADED, 'SyntaxError', 'ReferenceError', 'TypeError', 'RangeError'];

/** Returns why a test is unusable as a baseline, or `undefined` if it exists and passes. */
export function cleanProblem({ passed, problems }: RunResult, needs: Needs = {}): string | undefined {
  const [first] = problems;
  if (first !== undefined) return `fails without a mutant: ${first.kind}: ${first.message}`;
  return passed === 0 ? whyNotRun(needs) : undefined;
}

/** Returns why a mutant does not count as caught, or `undefined` if it does. */
export function survival({ passed, problems }: RunResult, needs: Needs = {}): string | undefined {
  const [first] = problems;
  if (first === undefined) return passed === 0 ? whyNotRun(needs) : 'survived';
  if (/timed out|worker .*(exited|error)/i.test(first.message)) return `hung instead of being caught: ${first.message}`;
  // A lost connection or invalid SQL fails a test too, so with a database, only a failed assertion counts.
  const hasCrashed = needs.database === undefined ? CRASHES.includes(first.kind) : first.kind !== 'AssertionError';
  return hasCrashed ? `crashed instead of being caught: ${first.kind}: ${first.message}` : undefined;
}

function whyNotRun({ database }: Needs): string {
  if (database === undefined) return 'there is no such test';
  return `its test did not run. It needs a ${database} server, as described in CONTRIBUTING.md.`;
}
