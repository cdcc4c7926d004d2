/**
 * An error's steps and codes come from the application, like its stack. A `redact` function that hides or cleans stacks
 * may not know these fields, so they are shown only if it leaves them in a stack.
 */
import type { JobError } from '@holdfast/contract';

export function hasQuotedDetails(error: JobError | undefined): boolean {
  return error !== undefined && (error.steps ?? error.code ?? error.status) !== undefined;
}

/** The error that is passed to `redact` to find out what it hides. */
export function withDetailsInStack(error: JobError): JobError {
  const { stack = '', steps = [], code = [], status = [] } = error;
  return { ...error, stack: [stack, steps, code, status, ''].flat().join('\n') };
}

/** @param redacted What `redact` has made of `withDetailsInStack`. */
export function withoutHiddenDetails(error: JobError, redacted: JobError | undefined): JobError {
  const { steps = [], code, status, ...rest } = error;
  const isShown = (value: string | number) => `${redacted?.stack}\n`.includes(`\n${value}\n`);
  return {
    ...rest,
    ...(steps.some(isShown) && { steps: steps.filter(isShown) }),
    ...(code !== undefined && isShown(code) && { code }),
    ...(status !== undefined && isShown(status) && { status }),
  };
}
