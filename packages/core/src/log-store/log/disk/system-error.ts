import { constants } from 'node:os';

/** Returns the `code` of a system error, such as ENOENT, or an empty string for any other value. */
export function codeOf(error: unknown): string {
  return typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';
}

/** Whether the error means that the device has no space left or the user's quota is exceeded. */
export function isDiskFull(error: unknown): boolean {
  if (['ENOSPC', 'EDQUOT'].includes(codeOf(error))) return true;
  // libuv has no name for EDQUOT, so Node reports it as UNKNOWN, with the negated errno.
  return typeof error === 'object' && error !== null && 'errno' in error && error.errno === -constants.errno.EDQUOT;
}

/** Returns `undefined` if the call fails because its path does not exist. */
export function unlessMissing<Result>(call: () => Result): Result | undefined {
  try {
    return call();
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(error))) return undefined;
    throw error;
  }
}
