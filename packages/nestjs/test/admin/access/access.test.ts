import {
  type CanActivate,
  type ExecutionContext,
  ForbiddenException,
  Injectable,
  Scope,
  UnauthorizedException,
} from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { afterEach, describe, expect, it } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import type { AdminContext, AdminIdentity } from '../../../src/admin/admin-options.js';
import { type AdminApp, type AdminAppSetup, operator, PLATFORMS, SERVER_TIME_MS, startAdminApp } from '../admin-app.js';

const EVERYTHING = [
  '/admin/queues',
  '/admin/queues/jobs/1',
  '/admin/queues/assets/app-1a2b3c.js',
  '/admin/queues/favicon.svg',
  '/admin/queues/api/v1/meta',
  '/admin/queues/api/v1/overview',
  '/admin/queues/api/v1/attention',
  '/admin/queues/api/v1/jobs',
  '/admin/queues/api/v1/jobs/1',
  '/admin/queues/api/v1/leases',
  '/admin/queues/api/v1/storage',
  '/admin/queues/api/v1/nothing',
];

describe.each(PLATFORMS)('access on %s', (platform) => {
  let app: AdminApp;
  const start = async (setup: AdminAppSetup) => {
    app = await startAdminApp(platform, setup);
    return app;
  };
  afterEach(async () => {
    await app.close();
  });

  it('denies the page, its assets and the API when authorize is not set', async () => {
    const { http, log } = await start({});
    for (const path of EVERYTHING) expect([path, (await http.get(path)).status]).toEqual([path, 403]);
    const page = await http.get('/admin/queues');
    expect(page.headers['content-type']).toMatch(/^text\/html/);
    expect(page.text).toContain('This dashboard is closed');
    expect(page.text).toContain('authorize: ({ request }');
    expect(page.text).not.toContain('<script');
    const api = await http.get('/admin/queues/api/v1/jobs');
    expect(api.headers['content-type']).toMatch(/^application\/problem\+json/);
    expect(api.body).toMatchObject({ status: 403, title: 'Forbidden', code: 'ACCESS_CLOSED', type: 'about:blank' });
    expect(log.lines).toContainEqual(expect.stringContaining('The dashboard at /admin/queues is closed'));
  });

  it('uses the role and actor that authorize returns', async () => {
    const seen: AdminContext[] = [];
    const { http, log } = await start({
      settings: {
        authorize: async (context) => {
          seen.push(context);
          return { role: 'viewer', actor: 'victor@example.org' };
        },
      },
    });
    const meta = await http.get('/admin/queues/api/v1/meta').set('X-Badge', '17');
    expect(meta.status).toBe(200);
    expect(meta.body).toMatchObject({ role: 'viewer', actor: 'victor@example.org', serverTimeMs: SERVER_TIME_MS });
    expect(meta.body.version).toMatch(/^\d+\.\d+\.\d+/);
    expect(seen[0]).toMatchObject({ headers: { 'x-badge': '17' }, ip: '127.0.0.1' });
    expect(log.lines).toEqual([]);
  });

  it("lets authorize read what the application's guards added to the request", async () => {
    interface Staff {
      readonly user?: { readonly email: string };
    }
    class SignIn implements CanActivate {
      canActivate(context: ExecutionContext): boolean {
        const request = context.switchToHttp().getRequest();
        request.user = { email: request.headers['x-user'] };
        return true;
      }
    }
    const { http } = await start({
      settings: {
        authorize: ({ request }: AdminContext<Staff>) =>
          request.user?.email === 'olga@example.org' ? { role: 'operator', actor: request.user.email } : null,
      },
      providers: [{ provide: APP_GUARD, useClass: SignIn }],
    });
    const meta = await http.get('/admin/queues/api/v1/meta').set('X-User', 'olga@example.org');
    expect(meta.body).toMatchObject({ role: 'operator', actor: 'olga@example.org' });
    await http.get('/admin/queues/api/v1/meta').set('X-User', 'mallory@example.org').expect(403);
  });

  it('returns 403 everywhere when authorize returns null', async () => {
    const { http } = await start({ settings: { authorize: () => null } });
    for (const path of EVERYTHING) expect([path, (await http.get(path)).status]).toEqual([path, 403]);
    expect((await http.get('/admin/queues/api/v1/meta')).body.code).toBe('ACCESS_DENIED');
  });

  it('uses the status of an HttpException from authorize, and hides any other error', async () => {
    let thrown: Error = new UnauthorizedException('Sign in first.');
    const { http, log } = await start({
      settings: {
        authorize: () => {
          throw thrown;
        },
      },
    });
    const rejected = await http.get('/admin/queues/api/v1/meta');
    expect(rejected.status).toBe(401);
    expect(rejected.body).toMatchObject({ code: 'REFUSED_BY_APPLICATION', detail: 'Sign in first.' });

    thrown = new Error('password of db is hunter2');
    for (const path of ['/admin/queues/api/v1/meta', '/admin/queues']) {
      const failed = await http.get(path);
      expect(failed.status).toBe(500);
      expect(failed.text).not.toContain('hunter2');
      expect(failed.text).not.toContain('admin-access');
    }
    const { requestId } = (await http.get('/admin/queues/api/v1/meta')).body;
    const line = log.lines.find((received) => received.includes(requestId));
    expect(line).toMatch(/^error .*hunter2/);
  });

  it.each([
    undefined,
    true,
    {},
    { role: 'owner', actor: 'a' },
    { role: 'admin' },
    { role: 'admin', actor: '' },
    { role: 'admin', actor: 'é'.repeat(128) },
  ])('returns 500 when authorize returns %j', async (identity) => {
    const { http } = await start({ settings: { authorize: () => identity as AdminIdentity } });
    expect((await http.get('/admin/queues/api/v1/meta')).body).toMatchObject({ status: 500, code: 'INTERNAL' });
    expect((await http.get('/admin/queues')).status).toBe(500);
  });

  it("applies the application's guards to the page, its assets and the API", async () => {
    class Closed implements CanActivate {
      canActivate(context: ExecutionContext): boolean {
        if (context.switchToHttp().getRequest().headers['x-badge'] === '17') return true;
        throw new ForbiddenException('No badge, no entry.');
      }
    }
    const { http } = await start({ settings: operator, providers: [{ provide: APP_GUARD, useClass: Closed }] });
    for (const path of EVERYTHING) expect([path, (await http.get(path)).status]).toEqual([path, 403]);
    const rejected = await http.get('/admin/queues/api/v1/meta');
    expect(rejected.body).toMatchObject({ code: 'REFUSED_BY_APPLICATION', detail: 'No badge, no entry.' });
    expect((await http.get('/admin/queues/api/v1/meta').set('X-Badge', '17')).status).toBe(200);
  });

  it('applies request-scoped guards', async () => {
    @Injectable({ scope: Scope.REQUEST })
    class PerRequest implements CanActivate {
      canActivate(context: ExecutionContext): boolean {
        return context.switchToHttp().getRequest().headers['x-badge'] === '17';
      }
    }
    const { http } = await start({ settings: operator, providers: [{ provide: APP_GUARD, useClass: PerRequest }] });
    for (const path of EVERYTHING) expect([path, (await http.get(path)).status]).toEqual([path, 403]);
    await http.get('/admin/queues/api/v1/meta').set('X-Badge', '17').expect(200);
    await http.get('/admin/queues/jobs').set('X-Badge', '17').expect(200);
  });

  it("keeps a response that one of the application's guards has sent", async () => {
    class ToLogin implements CanActivate {
      canActivate(context: ExecutionContext): boolean {
        const response = context.switchToHttp().getResponse();
        if (platform === 'express') response.redirect(302, '/login');
        else response.code(302).header('Location', '/login').send();
        return false;
      }
    }
    const { http } = await start({ settings: operator, providers: [{ provide: APP_GUARD, useClass: ToLogin }] });
    const redirect = await http.get('/admin/queues');
    expect([redirect.status, redirect.headers.location]).toEqual([302, '/login']);
  });

  it('accepts options from a factory, and keeps two mounts separate', async () => {
    const first = HoldfastAdminModule.forRootAsync({
      path: 'first',
      imports: [{ module: class Config {}, providers: [{ provide: 'ACTOR', useValue: 'one' }], exports: ['ACTOR'] }],
      inject: ['ACTOR'],
      useFactory: async (actor: string) => ({ authorize: () => ({ role: 'viewer', actor }) }),
    });
    const second = HoldfastAdminModule.forRoot({
      path: 'second/',
      authorize: () => ({ role: 'admin', actor: 'two' }),
    });
    const { http } = await start({ module: { module: class Both {}, imports: [first, second] } });
    expect((await http.get('/first/api/v1/meta')).body).toMatchObject({ role: 'viewer', actor: 'one' });
    expect((await http.get('/second/api/v1/meta')).body).toMatchObject({ role: 'admin', actor: 'two' });
  });

  it.each(['/admin/:id', '/a b', '/a/../b', '/a/*', '/a?b'])('rejects the mount path %s', async (path) => {
    await start({});
    expect(() => HoldfastAdminModule.forRoot({ path })).toThrow(/^HoldfastAdminModule: path must be/);
  });
});
