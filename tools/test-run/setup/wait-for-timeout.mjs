// Vitest has a setting for the default timeout of `expect.poll`, but none for that of `vi.waitFor`.
import { afterAll, vi } from 'vitest';
import { WAIT_TIMEOUT_MS } from '../vitest-defaults.mjs';

const { waitFor } = vi;

vi.waitFor = (callback, options) =>
  waitFor(callback, typeof options === 'number' ? options : { timeout: WAIT_TIMEOUT_MS, ...options });

// The worker runs this file again for its next test file.
afterAll(() => {
  vi.waitFor = waitFor;
});
