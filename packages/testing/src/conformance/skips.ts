/** Tests that do not apply to a store, and the reason. */
export interface Skip {
  /** Shown in the test report. It cannot be empty. */
  readonly reason: string;
  /** Full names: `<group>: <test>`. */
  readonly tests: readonly string[];
}

/**
 * Returns the skip reasons by test name.
 * @throws Error if a skip has no reason, names an unknown test or repeats another
 */
export function skippedTests(skips: readonly Skip[], existing: readonly string[]): ReadonlyMap<string, string> {
  const reasons = new Map<string, string>();
  for (const { reason, tests } of skips) {
    if (reason.trim() === '') throw new Error(`A skip needs a reason: ${tests.join(', ')}.`);
    for (const test of tests) {
      if (!existing.includes(test))
        throw new Error(
          `Cannot skip the unknown test "${test}". Use the name from the test report, as "<group>: <test>".`,
        );
      if (reasons.has(test)) throw new Error(`The test "${test}" is skipped twice.`);
      reasons.set(test, reason);
    }
  }
  return reasons;
}
