import { constants } from 'node:os';
import { codeOf } from '../error-code.js';

/** No space is left on the device, or the user's quota is used up. */
export function isDiskFull(error: unknown): boolean {
  if (['ENOSPC', 'EDQUOT'].includes(codeOf(error))) return true;
  // libuv has no name for EDQUOT, so Node reports it as UNKNOWN, with the negated errno.
  return typeof error === 'object' && error !== null && 'errno' in error && error.errno === -constants.errno.EDQUOT;
}
