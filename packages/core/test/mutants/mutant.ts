/** A deliberate bug, applied to an in-memory copy of the source while one test runs. */
export interface Mutant {
  readonly name: string;
  readonly mistake: string;
  /** Relative to the repository root. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly text: string;
  readonly replacement: string;
  readonly caughtBy: CatchingTest;
}

/** The test that must fail. For a title that is completed at run time, give its fixed beginning. */
export interface CatchingTest {
  readonly file: string;
  readonly title: string;
  /** The suite's name, if several suites have a test with this title. */
  readonly within?: string;
  /** The file that has the title, if the test belongs to a shared suite. */
  readonly definedIn?: string;
  /** The server that the test needs. */
  readonly database?: 'PostgreSQL' | 'MySQL';
}

/** @throws Error unless the mutant's text occurs exactly once in the source */
export function applyMutant(source: string, { name, file, text, replacement }: Mutant): string {
  const parts = source.split(text);
  if (parts.length === 2) return parts.join(replacement);
  const found = `its text occurs ${parts.length - 1} times in ${file}, not once`;
  throw new Error(`Cannot apply mutant ${name}: ${found}. Update it in packages/core/test/mutants.`);
}
