// Vitest has a setting for the default timeout of `expect.poll`, but none for those of `vi.waitFor` and `vi.waitUntil`.
import { afterAll, vi } from 'vitest';
import { WAIT_TIMEOUT_MS } from '../vitest-defaults.mjs';

const { waitFor, waitUntil } = vi;

/** @param {Parameters<typeof waitFor>[1]} options */
const withDefault = (options) => (typeof options === 'number' ? options : { timeout: WAIT_TIMEOUT_MS, ...options });

vi.waitFor = (callback, options) => waitFor(callback, withDefault(options));
vi.waitUntil = (callback, options) => waitUntil(callback, withDefault(options));

// The worker runs this file again for its next test file.
afterAll(() => {
  Object.assign(vi, { waitFor, waitUntil });
});
