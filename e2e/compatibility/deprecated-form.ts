import { expect, onTestFinished, vi } from 'vitest';

/** Intercepts the process warnings of a test whose workers for this queue omit the `steps` option. */
export function expectDeprecatedForm(queue: string): void {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => {
    const warnings = emitWarning.mock.calls.map(([warning]) => warning);
    emitWarning.mockRestore();
    expect(warnings).toContainEqual(expect.stringContaining(`"${queue}" uses steps without the steps option`));
  });
}

/**
 * An upgraded application may or may not have added the `steps` option. A stored job can be resumed only once, so each
 * age stands for one of the two.
 */
export const AGES_AND_FORMS = [
  ['old', false],
  ['new', true],
] as const;
