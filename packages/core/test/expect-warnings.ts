import { expect, onTestFinished, vi } from 'vitest';

/**
 * Intercepts the process warnings of the current test, which fails unless it emits exactly one for each text, in this
 * order. It is not for concurrent tests.
 */
export function expectWarnings(...texts: string[]): void {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => {
    const warnings = emitWarning.mock.calls.map(([warning]) => String(warning));
    emitWarning.mockRestore();
    expect(warnings).toEqual(texts.map((text) => expect.stringContaining(text)));
  });
}
