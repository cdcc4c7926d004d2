import {
  CursorInvalidError,
  InvalidArgumentError,
  LogCorruptError,
  StoreClosedError,
  StoreFailedError,
} from '@holdfast/contract';
import type { FaultInjector } from '@holdfast/testing';
import {
  type CallHandler,
  Controller,
  type ExecutionContext,
  Get,
  type NestInterceptor,
  VersioningType,
} from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { map } from 'rxjs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type AdminApp, operator, PLATFORMS, startAdminApp, viewer } from '../admin-app.js';
import { faultyStore } from '../test-store.js';

describe.each(PLATFORMS)('error responses on %s', (platform) => {
  let app: AdminApp;
  let faults: FaultInjector;
  beforeEach(() => {
    faults = faultyStore();
  });
  afterEach(() => app.close());

  it.each([
    [503, new StoreFailedError('unknown', 'fdatasync failed.')],
    [503, new LogCorruptError('0000000001.segment', 512, 'a frame is incomplete')],
    [400, new CursorInvalidError()],
    [400, new InvalidArgumentError('limit', 0, 'at least 1')],
  ])('returns %i when the store throws %s', async (status, failure) => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    faults.fail('browse', failure);
    const response = await app.http.get('/admin/queues/api/v1/jobs');
    expect(response.status).toBe(status);
    expect(response.body).toMatchObject({ status, code: failure.code, detail: failure.message });
    expect(Object.keys(response.body).sort()).toEqual(['code', 'detail', 'requestId', 'status', 'title', 'type']);
  });

  it('returns 503 for store routes while the store has failed, but still serves meta and the page', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const failure = new StoreFailedError('rejected', 'The engine is gone.');
    faults.fail(['queues', 'browse', 'storage', 'metrics'], failure);
    faults.override('health', () => ({ status: 'failed', detail: failure.message, reopened: 0 }));
    await app.http.get('/admin/queues/api/v1/overview').expect(503);
    await app.http.get('/admin/queues/api/v1/storage').expect(503);
    await app.http.get('/admin/queues/api/v1/meta').expect(200);
    await app.http.get('/admin/queues').expect(200);
  });

  it('hides an unexpected error, and logs it with the request id', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    faults.fail('queues', new TypeError('cannot read /srv/secret.key', { cause: new Error('the deeper reason') }));
    const response = await app.http.get('/admin/queues/api/v1/overview?token=t0p');
    expect(response.status).toBe(500);
    expect(response.text).not.toMatch(/secret|deeper|\.ts|at /);
    const line = app.log.lines.find((received) => received.includes(response.body.requestId));
    expect(line).toMatch(
      /^error GET "\/admin\/queues\/api\/v1\/overview": 500 INTERNAL[\s\S]*secret\.key[\s\S]*the deeper reason/,
    );
    expect(line).not.toContain('t0p');
  });

  it('counts the requests that keep failing for one cause, and logs another cause', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    for (const [requests, detail] of [
      [20, 'The engine is gone.'],
      [1, 'The disk is gone.'],
    ]) {
      faults.fail('browse', new StoreFailedError('rejected', detail), { times: requests });
      for (let request = 0; request < requests; request++) await app.http.get('/admin/queues/api/v1/jobs').expect(503);
    }
    const failures = () => app.log.lines.filter((line) => line.includes(': 503 '));
    expect(failures()).toEqual([...Array(5).fill(expect.stringContaining('engine')), expect.stringContaining('disk')]);
    await app.close();
    expect(failures().slice(6)).toEqual([expect.stringMatching(/^error 15 more failed requests/)]);
  });

  it('prevents log injection through the request', async () => {
    app = await startAdminApp(platform, { settings: viewer });
    await app.http.get('/admin/queues/api/v1/jobs?x%0Aforged%1B=1').expect(400);
    expect(app.log.lines.at(-1)).toContain('x forged  is not a known field');
  });

  it('hides a Holdfast error from a caller who is not authorized yet', async () => {
    const authorize = () => Promise.reject(new StoreClosedError());
    app = await startAdminApp(platform, { settings: { authorize } });
    const { body } = await app.http.get('/admin/queues/api/v1/jobs');
    expect(body).toMatchObject({ status: 500, code: 'INTERNAL' });
    expect(app.log.lines.at(-1)).toContain('The store is closed');
  });

  it("reuses a logger's request id unless it is a counter or unsafe", async () => {
    let id: unknown = 'c0ffee00-7';
    class Logging implements NestInterceptor {
      intercept(context: ExecutionContext, next: CallHandler) {
        Object.defineProperty(context.switchToHttp().getRequest(), 'id', { value: id, configurable: true });
        return next.handle();
      }
    }
    const providers = [{ provide: APP_INTERCEPTOR, useClass: Logging }];
    app = await startAdminApp(platform, { settings: viewer, store: faults.store, providers });
    const requestId = async () => (await app.http.get('/admin/queues/api/v1/jobs/none')).body.requestId;
    expect(await requestId()).toBe('c0ffee00-7');
    for (id of [7, 'req-7', '<b>', 'x'.repeat(65), undefined]) expect(await requestId()).toMatch(/^[\da-f-]{36}$/);
  });

  it.each([
    '/api',
    '/api/',
    '/api/v1',
    '/api/v1/',
    '/api/v1/nothing',
    '/api/v2/jobs',
    '/api/v1/jobs/1/payload/raw',
    '/api/index.html',
  ])('returns 404 as JSON for %s, whatever the client accepts', async (path) => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const response = await app.http.get(`/admin/queues${path}`).set('Accept', 'text/html');
    expect(response.status).toBe(404);
    expect(response.headers['content-type']).toMatch(/^application\/problem\+json/);
    expect(response.body.code).toBe('ROUTE_NOT_FOUND');
  });

  it('returns 404 for a method that the route does not support', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const own = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
    expect((await app.http.get('/admin/queues/api/v1/redrives')).body.code).toBe('ROUTE_NOT_FOUND');
    expect((await app.http.delete('/admin/queues/api/v1/jobs/1').set(own).send('{}')).body.code).toBe(
      'ROUTE_NOT_FOUND',
    );
  });

  it('sets security headers on every API response', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    for (const path of ['meta', 'jobs', 'jobs/none', 'nothing']) {
      const { headers } = await app.http.get(`/admin/queues/api/v1/${path}`);
      expect(headers).toMatchObject({
        'x-content-type-options': 'nosniff',
        'referrer-policy': 'no-referrer',
        'cache-control': 'no-store',
        'cross-origin-resource-policy': 'same-origin',
        'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
      });
    }
  });

  it('shows the environment', async () => {
    const environment = { label: 'production', tone: 'danger' } as const;
    app = await startAdminApp(platform, { settings: { ...viewer, environment }, store: faults.store });
    expect((await app.http.get('/admin/queues/api/v1/meta')).body.environment).toEqual(environment);
  });

  it("runs the application's interceptors but does not let them change responses", async () => {
    const seen: string[] = [];
    class Envelope implements NestInterceptor {
      intercept(context: ExecutionContext, next: CallHandler) {
        seen.push(context.getClass().name);
        return next.handle().pipe(map((data: unknown) => ({ data, success: true })));
      }
    }
    const providers = [{ provide: APP_INTERCEPTOR, useClass: Envelope }];
    app = await startAdminApp(platform, { settings: viewer, store: faults.store, providers });
    expect((await app.http.get('/admin/queues/api/v1/meta')).body).toHaveProperty('role', 'viewer');
    expect((await app.http.get('/admin/queues/favicon.svg')).headers['content-type']).toBe('image/svg+xml');
    expect(seen).toEqual(['MetaController', 'StaticApp']);
  });

  it("does not handle errors from the application's own routes", async () => {
    @Controller('orders')
    class Orders {
      @Get()
      list(): never {
        throw new Error('not ours');
      }
    }
    const admin = { module: class Host {}, controllers: [Orders], imports: [] };
    app = await startAdminApp(platform, { module: admin, store: faults.store });
    const response = await app.http.get('/orders');
    expect(response.body).toEqual({ statusCode: 500, message: 'Internal server error' });
  });

  it.each([
    { type: VersioningType.URI, defaultVersion: '7' } as const,
    { type: VersioningType.HEADER, header: 'X-Version', defaultVersion: '7' } as const,
    { type: VersioningType.MEDIA_TYPE, key: 'v=', defaultVersion: '7' } as const,
  ])('keeps its path when the application versions its routes: %j', async (versioning) => {
    app = await startAdminApp(platform, { settings: viewer, configure: (nest) => nest.enableVersioning(versioning) });
    await app.http.get('/admin/queues/api/v1/meta').expect(200);
    await app.http.get('/admin/queues/jobs/1').expect(200);
  });
});
