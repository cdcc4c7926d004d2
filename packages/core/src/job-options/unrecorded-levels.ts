import { isDeepStrictEqual } from 'node:util';
import type { JobDefaults } from './job-options.js';

/** What release 0.5.0 and earlier ones stored for an option that nobody had set. */
const BUILT_IN = {
  maxAttempts: [5, 20],
  backoff: [{ kind: 'exponential', baseMs: 1000, maxMs: 3_600_000, jitter: 'full' }],
  timeoutMs: [],
} as const;

/**
 * Only for a job that release 0.5.0 or an earlier one stored without the level of an option. As in those releases, a
 * value that equals a default counts as that default.
 * @param root The `defaults` of the worker's `forRoot`, in the form in which they are stored.
 */
export function assumedLevel(
  option: keyof typeof BUILT_IN,
  value: unknown,
  root: JobDefaults,
): 'call' | 'application' | 'builtIn' {
  if (isDeepStrictEqual(value, root[option])) return 'application';
  return BUILT_IN[option].some((builtIn) => isDeepStrictEqual(value, builtIn)) ? 'builtIn' : 'call';
}
