import { STATUS_CODES } from 'node:http';
import type { FaultInjector } from '@holdfast/testing';
import { Controller, HttpException, type INestApplication, Post } from '@nestjs/common';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type AdminApp, operator, PLATFORMS, SERVER_TIME_MS, startAdminApp, viewer } from '../admin-app.js';
import { addDeadJob, faultyStore } from '../test-store.js';

const ROUTE = '/admin/queues/api/v1/redrives';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const BODY = { ids: ['abcde-1', 'abcde-2'], reason: '  mailbox is back ' };

describe.each(PLATFORMS)('POST redrives on %s', (platform) => {
  let app: AdminApp;
  let faults: FaultInjector;
  beforeEach(() => {
    faults = faultyStore();
  });
  afterEach(() => app.close());

  it('passes ids, actor and reason to the store', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const ids = [await addDeadJob(faults.inner), await addDeadJob(faults.inner)];

    const response = await app.http
      .post(ROUTE)
      .set(SAME_ORIGIN)
      .send({ ...BODY, ids });

    expect(response.status).toBe(200);
    expect(response.body).toEqual({ serverTimeMs: SERVER_TIME_MS, outcome: { matched: 2, done: 2, skipped: {} } });
    expect(faults.callsTo('redrive')).toEqual([[{ ids }, { actor: 'olga@example.org', reason: 'mailbox is back' }]]);
  });

  it('redrives all dead jobs or those of one queue, and omits a blank reason', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    await app.http.post(ROUTE).set(SAME_ORIGIN).send({ allDead: {} }).expect(200);
    await app.http
      .post(ROUTE)
      .set(SAME_ORIGIN)
      .send({ allDead: { queue: 'mail' }, reason: ' ' })
      .expect(200);
    const by = { actor: 'olga@example.org' };
    expect(faults.callsTo('redrive')).toEqual([
      [{ all: { state: 'dead' } }, by],
      [{ all: { state: 'dead', queue: 'mail' } }, by],
    ]);
  });

  it('rejects a viewer', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const response = await app.http.post(ROUTE).set(SAME_ORIGIN).send(BODY);
    expect(response.status).toBe(403);
    expect(response.body).toMatchObject({
      code: 'ROLE_TOO_LOW',
      detail: expect.stringContaining('requires the operator role'),
    });
    expect(faults.callsTo('redrive')).toEqual([]);
    expect(app.log.lines).toContainEqual(expect.stringMatching(/^warn POST .*ROLE_TOO_LOW/));
  });

  it('requires the admin role for resetFailedStep on every route', async () => {
    const settings = { authorize: () => ({ role: 'operator' as const, actor: 'olga' }) };
    app = await startAdminApp(platform, { settings, store: faults.store });
    const post = (path: string, body: object) =>
      app.http.post(ROUTE.replace('redrives', path)).set(SAME_ORIGIN).send(body);
    const reset = { resetFailedStep: true };
    const plan = await post('bulk/plans', { act: { kind: 'redrive', ...reset }, selection: { filter: {} } }).expect(
      200,
    );
    await post('bulk/operations', { planId: plan.body.planId }).expect(403, /admin role/);
    await post('redrives', { allDead: {}, ...reset }).expect(403, /admin role/);
    await post('jobs/a-1/actions/redrive', reset).expect(403, /admin role/);
    await post('flows/f/actions/retry', reset).expect(403, /admin role/);
    await post('redrives', { allDead: {}, resetFailedStep: false, includeStale: true }).expect(200);
  });

  it('skips stale jobs unless it is asked to include them, and records both in the audit trail', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const post = (path: string, body: object) =>
      app.http.post(ROUTE.replace('redrives', path)).set(SAME_ORIGIN).send(body);
    for (let version = 0; version < 2; version++) await addDeadJob(faults.inner, { dedupe: { key: 'item-1' } });

    const { body } = await post('bulk/plans', { act: { kind: 'redrive' }, selection: { filter: { state: 'dead' } } });
    expect(body.plan).toMatchObject({ eligible: 1, stale: { superseded: 1 } });
    await post('redrives', { allDead: {}, skipUnneededChildren: true }).expect(400, /skipUnneededChildren is not/);
    const skipped = { matched: 2, done: 1, skipped: { superseded: 1 } };
    expect((await post('redrives', { allDead: {} })).body.outcome).toEqual(skipped);
    await post('redrives', { allDead: {}, includeStale: true }).expect(200);
    expect((await app.http.get(ROUTE.replace('redrives', 'activity'))).body.entries).toMatchObject([
      { target: { includeStale: true }, outcome: { done: 1 } },
      { outcome: skipped },
    ]);
  });

  it('rejects everyone when access is not configured', async () => {
    app = await startAdminApp(platform, { store: faults.store });
    await app.http.post(ROUTE).set(SAME_ORIGIN).send(BODY).expect(403);
    expect(faults.callsTo('redrive')).toEqual([]);
  });

  it.each([
    ['another site', { 'Sec-Fetch-Site': 'cross-site' }],
    ['a sibling subdomain', { 'Sec-Fetch-Site': 'same-site' }],
    ['a direct navigation', { 'Sec-Fetch-Site': 'none' }],
    ['another site that sends a matching Origin', { 'Sec-Fetch-Site': 'cross-site', Origin: 'own' }],
    ['a request without Origin and Sec-Fetch-Site', { 'Sec-Fetch-Site': undefined }],
    ['a foreign Origin', { 'Sec-Fetch-Site': undefined, Origin: 'https://evil.example' }],
    ['an Origin of another port', { 'Sec-Fetch-Site': undefined, Origin: 'http://127.0.0.1:1' }],
    ['an opaque Origin', { 'Sec-Fetch-Site': undefined, Origin: 'null' }],
    ['a missing X-Holdfast-Request header', { 'X-Holdfast-Request': undefined }],
    ['a wrong X-Holdfast-Request header', { 'X-Holdfast-Request': 'true' }],
  ])('rejects %s', async (_what, changes) => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const headers = Object.entries({ ...SAME_ORIGIN, ...changes }).filter(([, value]) => value !== undefined);
    const request = app.http.post(ROUTE);
    for (const [name, value] of headers) request.set(name, value === 'own' ? app.origin : String(value));
    const response = await request.send(JSON.stringify(BODY));
    expect(response.status).toBe(403);
    expect(response.body.code).toBe('CROSS_SITE_REQUEST');
    expect(faults.callsTo('redrive')).toEqual([]);
  });

  it('names the header that a script is missing', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const { 'Sec-Fetch-Site': _site, ...headers } = SAME_ORIGIN;
    const response = await app.http.post(ROUTE).set(headers).send(BODY).expect(403);
    expect(response.body.detail).toContain('Sec-Fetch-Site: same-origin');
  });

  it('accepts a matching Origin when the browser sends no Sec-Fetch-Site', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const { 'Sec-Fetch-Site': _site, ...headers } = SAME_ORIGIN;
    await app.http.post(ROUTE).set(headers).set('Origin', app.origin).send(BODY).expect(200);
    expect(faults.callsTo('redrive')).toHaveLength(1);
  });

  it.each(['text/plain', 'application/x-www-form-urlencoded', 'application/jsonp', 'text/json'])(
    'rejects the content type %s, which another site could send',
    async (type) => {
      app = await startAdminApp(platform, { settings: operator, store: faults.store });
      const response = await app.http.post(ROUTE).set(SAME_ORIGIN).set('Content-Type', type).send(JSON.stringify(BODY));
      expect(response.status).toBe(415);
      expect(faults.callsTo('redrive')).toEqual([]);
    },
  );

  it.each([
    ['ids', {}],
    ['ids', { ids: [] }],
    ['ids', { ids: ['a'], allDead: {} }],
    ['ids', { ids: 'a' }],
    ['ids', { ids: Array.from({ length: 1001 }, (_, index) => `abcde-${index}`) }],
    ['ids.1', { ids: ['a', 7] }],
    ['ids.0', { ids: [''] }],
    ['ids.0', { ids: ['a'.repeat(201)] }],
    ['allDead', { allDead: true }],
    ['allDead.queue', { allDead: { queue: 7 } }],
    ['allDead.queues', { allDead: { queues: ['mail'] } }],
    ['reason', { ids: ['a'], reason: 'x'.repeat(501) }],
    ['reason', { ids: ['a'], reason: 7 }],
    ['actor', { ids: ['a'], actor: 'somebody else' }],
    ['body', []],
  ])('names the invalid field %s of a body', async (field, body) => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const response = await app.http.post(ROUTE).set(SAME_ORIGIN).send(body);
    expect(response.status).toBe(400);
    expect(response.body).toMatchObject({ code: 'INVALID_REQUEST', field });
    expect(response.body.detail).toMatch(new RegExp(`^${field} .*Nothing was changed\\.$`));
    expect(faults.callsTo('redrive')).toEqual([]);
  });

  it('accepts 1,000 ids and a reason of 500 characters', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const ids = Array.from({ length: 1000 }, (_, index) => `abcde-${index}`);
    await app.http
      .post(ROUTE)
      .set(SAME_ORIGIN)
      .send({ ids, reason: 'x'.repeat(500) })
      .expect(200);
    expect(faults.callsTo('redrive')).toHaveLength(1);
  });

  it.each([
    [400, 'INVALID_REQUEST', '{"ids":['],
    [413, 'BODY_TOO_LARGE', JSON.stringify({ ids: ['a'], reason: 'x'.repeat(2 ** 20) })],
  ])('returns the problem %i %s for a body that the parser rejects', async (status, code, body) => {
    @Controller('orders')
    class Orders {
      @Post()
      place(): string {
        return 'placed';
      }
    }
    app = await startAdminApp(platform, {
      settings: operator,
      store: faults.store,
      controllers: [Orders],
      configure: (nest) => nest.setGlobalPrefix('shop'),
    });
    for (const route of [ROUTE, '/admin/queues/api/v1/jobs/a/actions/redrive/', '/admin/queues/api/nothing']) {
      const response = await app.http.post(`/shop${route}`).set(SAME_ORIGIN).send(body);
      expect([route, response.status]).toEqual([route, status]);
      expect(response.headers['content-type']).toMatch(/^application\/problem\+json/);
      expect(response.headers['cache-control']).toBe('no-store');
      expect(response.body).toMatchObject({ type: 'about:blank', status, code, title: STATUS_CODES[status] });
      expect(app.log.lines.filter((line) => line.includes(response.body.requestId))).toHaveLength(1);
    }
    expect(faults.callsTo('redrive')).toEqual([]);
    const others = await app.http.post('/shop/orders').set(SAME_ORIGIN).send(body);
    expect(others.body).toMatchObject({ statusCode: status });
    expect(others.body).not.toHaveProperty('code');
  });

  it.each([400, 413, 415])("does not handle a %i error from the application's own middleware", async (status) => {
    app = await startAdminApp(platform, {
      settings: operator,
      store: faults.store,
      configure: (nest) => beforeEachRequest(nest, new HttpException('no tenant', status)),
    });
    const response = await app.http
      .post(ROUTE)
      .set(SAME_ORIGIN)
      .send({ ids: ['a'] })
      .expect(status);
    expect(response.body).toEqual({ statusCode: status, message: 'no tenant' });
    expect(faults.callsTo('redrive')).toEqual([]);
  });
});

/** Makes every request fail in a Fastify hook or an Express middleware. */
function beforeEachRequest(nest: INestApplication, thrown: Error): void {
  const adapter = nest.getHttpAdapter();
  if (adapter.getType() === 'fastify') {
    const fastify: { addHook(name: string, hook: () => Promise<never>): void } = adapter.getInstance();
    fastify.addHook('onRequest', () => Promise.reject(thrown));
    return;
  }
  nest.use((_request: unknown, _response: unknown, next: (error: Error) => void) => next(thrown));
}
