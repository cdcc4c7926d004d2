import { InvalidArgumentError } from '@holdfast/contract';
import { HttpAdapterHost } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { expect, it } from 'vitest';
import { HoldfastAdminModule } from './admin.module.js';
import { adminClock } from './admin-clock.js';
import { type HoldfastAdminOptions, mountPath } from './admin-options.js';
import { AdminAccess } from './auth/admin-access.js';
import { PasswordLogin } from './auth/password-login.js';

it.each([
  ['/admin/queues', '/admin/queues'],
  ['admin/queues/', '/admin/queues'],
  ['/', ''],
])('mounts at %s', (path, mount) => {
  expect(mountPath(path)).toBe(mount);
});

it.each(['/admin queues', '/../etc', '/:id', '/a//b'])('rejects the path %s', (path) => {
  expect(() => mountPath(path)).toThrow(InvalidArgumentError);
});

it.each([null, 'admin', { role: 'admin' }])('rejects %j as authorize', (authorize) => {
  const given: unknown = authorize;
  const options = { path: '/admin', authorize: given as NonNullable<HoldfastAdminOptions['authorize']> };
  const access = new AdminAccess(options, new PasswordLogin(options, new HttpAdapterHost(), adminClock));
  expect(() => access.onModuleInit()).toThrow(/^HoldfastAdminModule: authorize must be a function/);
});

it('rejects a missing path instead of mounting at /undefined', () => {
  // Plain JavaScript can pass this.
  const options = {} as HoldfastAdminOptions;
  expect(() => HoldfastAdminModule.forRoot(options)).toThrow(/path must be a path .* received undefined/);
});

it.each<[string, object]>([
  ['redactPath', { redactPath: ['user.email'] }],
  ['allowClone must be', { allowClone: 'false' }],
  ['redactPaths must be an array of strings', { redactPaths: [/email/] }],
  ['undoWindowMs must be', { undoWindowMs: Number.NaN }],
])('names %s in the error for the options %j, also from a factory', async (message, settings) => {
  expect(() => HoldfastAdminModule.forRoot({ path: '/admin', ...settings })).toThrow(message);
  const imports = [HoldfastAdminModule.forRootAsync({ path: '/admin', useFactory: () => settings })];
  await expect(
    Test.createTestingModule({ imports })
      .useMocker(() => ({}))
      .compile(),
  ).rejects.toThrow(message);
});

it('rejects a setting passed next to the factory, where it would be ignored', () => {
  const options = { path: '/admin', useFactory: () => ({}), redactPaths: ['user.email'] };
  expect(() => HoldfastAdminModule.forRootAsync(options)).toThrow('redactPaths');
});
