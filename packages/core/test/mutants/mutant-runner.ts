import { join } from 'node:path';
import { createVitest, escapeTestName, type TestCase, type TestModule, type Vitest } from 'vitest/node';
import { constantImports } from '../constant-imports.js';
import type { CatchingTest, Mutant } from './mutant.js';
import { mutantPlugin, sqlStoreSource } from './mutant-plugin.js';
import { NOT_LOADED, type Problem, type RunResult } from './verdict.js';

/** Stops a mutant that loops forever from exhausting the machine's memory. */
const HEAP_MIB_MAX = 1024;
/** Generous, because a timeout does not count as catching the mutant. */
const TEST_MS_MAX = 600_000;

/** Runs individual tests, with or without a mutant. */
export class MutantRunner {
  readonly #root: string;
  readonly #vitest: Vitest;
  readonly #applyMutant: (mutant: Mutant | undefined) => void;

  private constructor(root: string, vitest: Vitest, applyMutant: (mutant: Mutant | undefined) => void) {
    this.#root = root;
    this.#vitest = vitest;
    this.#applyMutant = applyMutant;
  }

  static async open(root: string, files: readonly string[]): Promise<MutantRunner> {
    let mutated: Mutant | undefined;
    const vitest = await createVitest(
      {
        root,
        config: false,
        watch: false,
        // A mutant changes no file, so the cache would return the original.
        fsModuleCache: false,
        include: [...files],
        setupFiles: join(import.meta.dirname, 'runner-setup.ts'),
        server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
        testTimeout: TEST_MS_MAX,
        hookTimeout: TEST_MS_MAX,
        execArgv: [`--max-old-space-size=${HEAP_MIB_MAX}`, '--no-warnings'],
        // Failures are expected here, so Vitest's own output is suppressed.
        reporters: [{}],
        silent: true,
        maxWorkers: 1,
      },
      { plugins: [mutantPlugin(() => mutated), sqlStoreSource(), constantImports()] },
    );
    await vitest.standalone();
    return new MutantRunner(root, vitest, (mutant) => {
      mutated = mutant;
    });
  }

  /** Runs the tests without a mutant, loading each file once. */
  async runClean(tests: readonly CatchingTest[]): Promise<Map<CatchingTest, RunResult>> {
    const resultFor = await this.#runInTime(tests);
    return new Map(tests.map((test) => [test, resultFor(test)]));
  }

  async run(test: CatchingTest, mutant: Mutant): Promise<RunResult> {
    const file = join(this.#root, mutant.file);
    this.#applyMutant(mutant);
    this.#vitest.invalidateFile(file);
    try {
      return (await this.#runInTime([test]))(test);
    } finally {
      this.#applyMutant(undefined);
      this.#vitest.invalidateFile(file);
    }
  }

  async close(): Promise<void> {
    await this.#vitest.close();
  }

  /**
   * Vitest's timeouts cover neither the loading of a file nor a synchronous loop, so this kills a run that takes too
   * long.
   * @returns a function that gives the result of each test
   */
  async #runInTime(tests: readonly CatchingTest[]): Promise<(test: CatchingTest) => RunResult> {
    let isKilled = false;
    const timer = setTimeout(() => {
      isKilled = true;
      // The first request waits for the worker, and the second kills it.
      void Promise.allSettled([1, 2].map(() => this.#vitest.cancelCurrentRun('keyboard-input')));
    }, TEST_MS_MAX);
    const modules = await this.#run(tests).finally(() => clearTimeout(timer));
    const killed = { passed: 0, problems: [{ kind: 'Error', message: `the run timed out after ${TEST_MS_MAX} ms` }] };
    return (test) => (isKilled ? killed : resultOf(test, modules.get(test.file)));
  }

  async #run(tests: readonly CatchingTest[]): Promise<ReadonlyMap<string, TestModule>> {
    const project = this.#vitest.getRootProject();
    const files = [...new Set(tests.map(({ file }) => file))];
    const specifications = files.map((file) => {
      const patterns = tests.filter((test) => test.file === file).map((test) => namePattern(test).source);
      return project.createSpecification(join(this.#root, file), { testNamePattern: new RegExp(patterns.join('|')) });
    });
    // The result also contains the modules of earlier runs.
    const { testModules } = await this.#vitest.runTestSpecifications(specifications);
    return new Map(
      files.flatMap((file) => {
        const found = testModules.find(({ moduleId }) => moduleId === join(this.#root, file));
        return found === undefined ? [] : [[file, found]];
      }),
    );
  }
}

/** Vitest matches the names of suites and test, joined by spaces. */
function namePattern({ within = '', title }: CatchingTest): RegExp {
  return new RegExp(`${escapeTestName(within, false)}.*${escapeTestName(title, false)}`);
}

function resultOf(test: CatchingTest, module: TestModule | undefined): RunResult {
  if (module === undefined) return { passed: 0, problems: [{ kind: 'Error', message: 'the test file is missing' }] };
  const pattern = namePattern(test);
  const tests = [...module.children.allTests()].filter(({ fullName }) => pattern.test(fullName.replaceAll(' > ', ' ')));
  return {
    passed: tests.filter((one) => one.result().state === 'passed').length,
    problems: [
      ...tests.flatMap(problemsOf),
      ...module.errors().map(({ message }) => problemOf({ name: NOT_LOADED, message })),
    ],
  };
}

function problemsOf(test: TestCase): Problem[] {
  return (test.result().errors ?? []).map(problemOf);
}

function problemOf({ name = 'Error', message }: { readonly name?: string; readonly message: string }): Problem {
  return { kind: name, message: message.split('\n', 1)[0] ?? '' };
}
