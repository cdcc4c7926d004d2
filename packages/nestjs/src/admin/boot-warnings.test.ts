import 'reflect-metadata';
import { NestFactory } from '@nestjs/core';
import { expect, it } from 'vitest';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { HoldfastAdminModule, HoldfastModule, logStore } from '../index.js';

async function warningsAtBoot(create: 'create' | 'createApplicationContext', settings: object, options = {}) {
  const imports = [
    HoldfastModule.forRoot({ store: logStore({ directory: temporaryDirectory() }), ...options }),
    HoldfastAdminModule.forRoot({ path: '/admin', ...settings }),
  ];
  const warnings: string[] = [];
  const logger = { log() {}, error() {}, warn: (line) => void warnings.push(line) };
  const app = await NestFactory[create]({ module: class Root {}, imports }, { logger, abortOnError: false });
  await app.init();
  await app.close();
  return warnings.filter((line) => /dashboard|redactPaths/.test(line));
}

it('warns that the dashboard is closed only in a process with an HTTP server', async () => {
  expect(await warningsAtBoot('create', {})).toEqual([expect.stringContaining('/admin is closed')]);
  expect(await warningsAtBoot('createApplicationContext', {})).toEqual([]);
  expect(await warningsAtBoot('create', { allowLoopbackInDevelopment: true })).toEqual([]);
});

it('warns once of each path that it cannot understand, and names its option', async () => {
  const alerts = { notify() {}, redactPaths: ['$.user.name', '/user/phone'] };
  const settings = { redactPaths: ['lines[*].card', 'lines[0:2].card'] };
  expect((await warningsAtBoot('createApplicationContext', settings, { alerts })).sort()).toEqual([
    expect.stringMatching(/^"\/user\/phone" in alerts\.redactPaths /),
    expect.stringMatching(/^"lines\[0:2\]\.card" in redactPaths /),
  ]);
});
