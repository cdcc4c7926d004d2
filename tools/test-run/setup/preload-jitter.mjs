// Seeds the stores' jitter in this process, and in the threads and processes that its tests start.
import { createRequire } from 'node:module';
import { beforeEach } from 'vitest';

const require = createRequire(import.meta.url);

// The engine's thread inherits no command-line options, but it does read NODE_OPTIONS.
const preload = `--require ${JSON.stringify(require.resolve('./seeded-jitter.cjs'))}`;
const { NODE_OPTIONS = '' } = process.env;
if (!NODE_OPTIONS.includes(preload)) process.env.NODE_OPTIONS = `${NODE_OPTIONS} ${preload}`.trim();

// A test gets the same jitter whether it runs alone or after others.
beforeEach(require('./seeded-jitter.cjs').restartJitter);
