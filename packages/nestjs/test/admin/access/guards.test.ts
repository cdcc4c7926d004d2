import { Controller, Inject, Injectable, Module, UnauthorizedException, UseGuards } from '@nestjs/common';
import { APP_GUARD, REQUEST } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { of } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { API_ROUTES } from '../../../src/admin/open-api/api-routes.js';
import { HoldfastTestingModule } from '../../../src/testing/index.js';
import { type AdminAppSetup, PLATFORMS, startAdminApp } from '../admin-app.js';

const path = '/admin/queues';
const META = `${path}/api/v1/meta`;
const STAFF = { 'x-session': 'staff' };

@Injectable()
class Sessions {
  logIn(request): boolean {
    if (request.headers['x-session'] === undefined) throw new UnauthorizedException();
    request.user = request.headers['x-session'];
    return request.user === 'staff';
  }
}

@Module({ providers: [Sessions], exports: [Sessions] })
class AuthModule {}

@Injectable()
class StaffGuard {
  constructor(private readonly sessions: Sessions) {}

  canActivate(context) {
    return of(this.sessions.logIn(context.switchToHttp().getRequest()));
  }
}

@Injectable()
class ScopedGuard {
  constructor(
    @Inject(REQUEST) private readonly request: unknown,
    private readonly sessions: Sessions,
  ) {}

  async canActivate() {
    return this.sessions.logIn(this.request);
  }
}

const imports = [AuthModule];
const instance = new StaffGuard(new Sessions());
const authorize = ({ request }) => ({ role: 'viewer' as const, actor: request.user ?? 'anyone' });
const withImports = (guard) => ({ module: HoldfastAdminModule.forRoot({ path, imports, guards: [guard], authorize }) });
const provided = (guard) => ({ settings: { guards: [guard], authorize }, providers: [guard, Sessions] });
const withFactory = (beside, returned) => ({
  module: HoldfastAdminModule.forRootAsync({
    path,
    imports,
    guards: beside,
    useFactory: () => ({ guards: returned, authorize }),
  }),
});

describe.each(PLATFORMS)('guards on %s', (platform) => {
  async function start(setup: AdminAppSetup) {
    const app = await startAdminApp(platform, setup);
    onTestFinished(() => app.close());
    return app;
  }

  it.each([
    ['an instance', () => ({ settings: { guards: [instance], authorize } })],
    ['a class with imports', () => withImports(StaffGuard)],
    ['a provider', () => provided(StaffGuard)],
    ['a request-scoped class', () => withImports(ScopedGuard)],
    ['a request-scoped provider', () => provided(ScopedGuard)],
    ['a class beside a factory', () => withFactory([StaffGuard], [])],
    ['a class from a factory', () => withFactory([], [StaffGuard])],
  ])('are applied as %s', async (_, setup) => {
    const { http, log } = await start(setup());
    expect(log.lines).toEqual([]);
    await http
      .get(META)
      .set(STAFF)
      .expect(200, /"role":"viewer"/);
    await http.get(META).expect(401);
    await http
      .get(META)
      .set('x-session', 'customer')
      .expect(403, /ACCESS_DENIED/);
    await http
      .post(`${path}/api/v1/queues/pause`)
      .set(STAFF)
      .send({})
      .expect(403, /ROLE_TOO_LOW/);
  });

  it('protect every route, and run before authorize', async () => {
    const authorize = vi.fn(({ request }) => ({ role: 'admin', actor: request.user }));
    const { http } = await start({ settings: { guards: [{ canActivate: () => true }, instance], authorize } });
    for (const route of API_ROUTES) await http[route.method](`${path}/api/v1/${route.path}`).expect(401);
    for (const page of ['', '/jobs', '/assets/app-1a2b3c.js', '/api/unknown']) await http.get(path + page).expect(401);
    expect(authorize).not.toHaveBeenCalled();
    await http
      .get(META)
      .set(STAFF)
      .expect(200, /"role":"admin"/)
      .expect(/"actor":"staff"/);
  });

  it('are required in addition to the password of a user', async () => {
    const users = [{ name: 'ada', password: 'long enough', role: 'admin' }];
    const { http } = await start({ settings: { guards: [instance], users } });
    await http.get(META).set(STAFF).expect(401);
    await http.get(META).auth('ada', 'long enough').expect(401);
    await http.get(META).auth('ada', 'long enough').set(STAFF).expect(200);
  });

  it('can redirect to a login page', async () => {
    const canActivate = (context) => void context.switchToHttp().getResponse().status(302).redirect('/login');
    const { http } = await start({ settings: { guards: [{ canActivate }], authorize } });
    await http.get(path).expect(302).expect('Location', '/login');
  });

  it('leave the dashboard closed if the list is empty', async () => {
    const { http } = await start({ settings: { guards: [] } });
    await http.get(META).expect(403, /ACCESS_CLOSED/);
  });
});

it.each([
  ['forRoot', () => ({ settings: { guards: [instance] } })],
  [
    'forRootAsync',
    () => ({ module: HoldfastAdminModule.forRootAsync({ path, guards: [instance], useFactory: () => ({}) }) }),
  ],
  [
    'a factory',
    () => ({ module: HoldfastAdminModule.forRootAsync({ path, useFactory: () => ({ guards: [instance] }) }) }),
  ],
])('fails the boot if nothing grants a role beside the guards of %s', async (_, setup) => {
  await expect(startAdminApp('express', setup())).rejects.toThrow(/guards can only deny access.*authorize: \(/);
});

it('grants no role to a request that passes a global guard and one from decorators', async () => {
  const module = HoldfastAdminModule.forRoot({ path, decorators: [UseGuards(instance)] });
  const app = await startAdminApp('express', { module, providers: [{ provide: APP_GUARD, useValue: instance }] });
  onTestFinished(() => app.close());
  await app.http
    .get(META)
    .set(STAFF)
    .expect(403, /ACCESS_CLOSED/);
});

it.each([
  [undefined, 'an array of guard classes'],
  [() => true, 'an array of guard classes'],
  [Sessions, 'classes with a canActivate method'],
  [StaffGuard, 'cannot create the guard StaffGuard'],
])('fails the boot with the guard %o', async (guard, message) => {
  await expect(startAdminApp('express', { settings: { guards: [guard], authorize } })).rejects.toThrow(message);
});

it.each([
  [true, 200],
  [false, 401],
])('follows overrideGuard like the routes of the application (overridden: %s)', async (isOverridden, status) => {
  @Controller()
  @UseGuards(StaffGuard)
  class Orders {}
  const builder = Test.createTestingModule({
    imports: [AuthModule, HoldfastTestingModule, withImports(StaffGuard).module],
    controllers: [Orders],
  });
  if (isOverridden) builder.overrideGuard(StaffGuard).useValue({ canActivate: () => true });
  const app = (await builder.compile()).createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  await app.listen(0, '127.0.0.1');
  expect((await fetch(`${await app.getUrl()}${META}`)).status).toBe(status);
});
