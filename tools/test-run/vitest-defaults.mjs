import { join } from 'node:path';

/** For `expect.poll`, `vi.waitFor` and `vi.waitUntil`. Vitest's one second is too short on a busy machine. */
export const WAIT_TIMEOUT_MS = 10_000;

/** For tests that need no registry. Node parses extra certificates at every start, which slows each child process. */
export const LOOPBACK_ENV = { NODE_EXTRA_CA_CERTS: '' };

/** The settings that all Vitest projects share. */
export const TEST_DEFAULTS = {
  // Modules load once per worker, so a test must restore any timers, environment variables and globals that it changes.
  isolate: false,
  // Only the plugin in module-cache.mjs knows when an entry is out of date, and it turns the cache on.
  fsModuleCache: false,
  // Node loads the built packages itself, as it does in an application. That is also faster than Vite's transform.
  server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
  setupFiles: [
    'cpu-time.mjs',
    'preload-jitter.mjs',
    'quiet-workers.mjs',
    'reset-last-stat.mjs',
    'unexpected-warnings.mjs',
    'wait-for-timeout.mjs',
  ].map((file) => join(import.meta.dirname, 'setup', file)),
  expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
  // The summary of a run shows only the first line of each failure, which must therefore include the values.
  chaiConfig: { truncateThreshold: 400 },
  // These only end a test that hangs. On a slow and busy machine, a healthy database test can take a minute.
  testTimeout: 120_000,
  hookTimeout: 120_000,
};
