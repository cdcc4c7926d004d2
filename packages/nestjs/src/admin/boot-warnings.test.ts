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

it.each([
  ['redactPaths contains "/user/email"', { redactPaths: ['', '/user/email'] }, {}],
  ['alerts.redactPaths contains "/user/phone"', {}, { alerts: { notify() {}, redactPaths: ['', '/user/phone'] } }],
])('fails the boot because %s', async (message, settings, options) => {
  await expect(warningsAtBoot('createApplicationContext', settings, options)).rejects.toThrow(message);
});
