import type { RetentionOptions } from '@holdfast/contract';
import { describe, it } from 'vitest';
import { FIXTURE_RETENTION, Fixture } from './fixture.js';
import { groups } from './groups/index.js';
import type { OpenedStore } from './opened-store.js';
import { type Skip, skippedTests } from './skips.js';

export interface JobStoreExercise {
  /** The name of the store in the test report. */
  readonly name: string;
  /** Opens a new, empty store for each test, configured with `options.retention`. */
  open(options: { readonly retention: RetentionOptions }): Promise<OpenedStore>;
  /** The tests that do not apply to the store, with the reasons. */
  readonly skip?: readonly Skip[];
  /**
   * The time limit of each test, which is passed to Vitest.
   * @defaultValue 20 s
   */
  readonly timeoutMs?: number;
}

const TIMEOUT_MS_DEFAULT = 20_000;

/**
 * Registers the JobStore conformance suite as Vitest tests for a store. See docs/reference/writing-a-store.md.
 *
 * The suite checks that nothing happens early: 1 ms before each deadline on a virtual clock, and 250 ms before it in
 * real time. If a busy machine delays a failing check beyond the deadline, the test is reported as skipped.
 * @throws Error if a skip has no reason or names an unknown test
 */
export function exerciseJobStore(exercise: JobStoreExercise): void {
  const names = Object.entries(groups).flatMap(([group, rules]) =>
    Object.keys(rules).map((test) => `${group}: ${test}`),
  );
  const skipped = skippedTests(exercise.skip ?? [], names);
  describe(exercise.name, () => {
    for (const [group, rules] of Object.entries(groups)) {
      describe(group, () => {
        for (const [test, run] of Object.entries(rules)) {
          it(test, { timeout: exercise.timeoutMs ?? TIMEOUT_MS_DEFAULT }, async (context) => {
            const skip = (reason: string): never => context.skip(reason);
            const reason = skipped.get(`${group}: ${test}`);
            if (reason !== undefined) skip(reason);
            await onStore(exercise, skip, run);
          });
        }
      });
    }
  });
}

async function onStore(
  exercise: JobStoreExercise,
  skip: (reason: string) => never,
  run: (fixture: Fixture) => Promise<void>,
): Promise<void> {
  const opened = await exercise.open({ retention: FIXTURE_RETENTION });
  try {
    await run(new Fixture(opened, skip));
  } finally {
    await opened.close();
  }
}
