import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { processEnvironment } from './process-environment.js';

beforeEach(() => {
  for (const name of ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT', 'NODE_ENV', 'CI']) vi.stubEnv(name, undefined);
});

afterEach(() => {
  vi.unstubAllEnvs();
});

it.each([
  ...['development', 'dev', 'local', 'test', 'Development '].map((NODE_ENV) => [{ NODE_ENV }, 'local'] as const),
  [{ NODE_ENV: 'production', VITEST: 'true' }, 'local'],
  [{ NODE_ENV: 'ci', JEST_WORKER_ID: '1' }, 'local'],
  [{ NODE_TEST_CONTEXT: 'child-v8' }, 'local'],
  [{ NODE_ENV: '', CI: 'true' }, 'local'],
  [{ NODE_ENV: 'staging' }, 'deployed'],
  [{ NODE_ENV: 'production', CI: 'true' }, 'deployed'],
])('a process with %j is %s', (environment, kind) => {
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  expect(processEnvironment().kind).toBe(kind);
});

it.for([
  ['local', 'as a job of a shell', 'set -m; $COMMAND; exit'],
  ['unknown', 'as the first process of a terminal', 'exec $COMMAND'],
  ['unknown', 'by a script in a terminal', '$COMMAND; exit'],
  ['unknown', 'without a terminal', "exec setsid --wait bash -c 'set -m; $COMMAND; exit'"],
])('without NODE_ENV, a process is %s if it starts %s', ([kind, , script], context) => {
  const hasScript = process.platform === 'linux' && spawnSync('script', ['--version']).status === 0;
  context.skip(!hasScript, 'it needs Linux and the program script, which provides a terminal');
  const entry = new URL('../../dist/internal.js', import.meta.url);
  const env = {
    ...process.env,
    CI: 'false',
    SHELL: '/bin/bash',
    PATH: `${dirname(process.execPath)}:${process.env.PATH}`,
    CODE: `import('${entry}').then((contract) => console.log('kind:', contract.processEnvironment().kind))`,
    COMMAND: 'node --eval eval(process.env.CODE)',
  };
  const { stdout } = spawnSync('script', ['-qec', script, '/dev/null'], { env, encoding: 'utf8' });
  expect(stdout).toContain(`kind: ${kind}`);
});
