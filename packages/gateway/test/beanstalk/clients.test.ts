import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openStore, STORE_KINDS, serve } from '../harness.js';

const MODULES = join(import.meta.dirname, '../../node_modules');
const MOCHA = [join(MODULES, 'mocha/bin/mocha.js'), '--no-config', '--exit', '--timeout=20000', '--reporter=dot'];

const KINDS = process.env.HOLDFAST_TEST_FULL ? STORE_KINDS : ['log'];

it.concurrent.for(KINDS)("fivebeans' own client tests pass on %s", { timeout: 60_000 }, async (kind, context) => {
  const { beanstalkPort, errors } = await serve(context, { store: await openStore(context, kind) });
  const args = [...MOCHA, '--require', join(import.meta.dirname, 'fivebeans-setup.cjs'), 'test/test-client.js'];
  const env = { NODE_PATH: MODULES, GATEWAY_PORT: String(beanstalkPort) };
  const options = { cwd: join(MODULES, 'fivebeans'), env, signal: context.signal };
  const output = await new Promise((resolve) => {
    execFile(process.execPath, args, options, (error, stdout) => resolve(`${stdout}${error ?? ''}`));
  });
  expect(output).toMatch(/ 29 passing \(\w+\)\s*$/);
  expect(errors).toEqual([]);
});
