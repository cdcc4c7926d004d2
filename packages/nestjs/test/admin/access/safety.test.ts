import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import type { JobResponse, JobStore, JobsResponse, LeasesResponse } from '@holdfast/contract';
import type { FaultInjector } from '@holdfast/testing';
import { PATH_METADATA } from '@nestjs/common/constants.js';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { API_CONTROLLERS } from '../../../src/admin/admin.providers.js';
import { API_ROUTES } from '../../../src/admin/open-api/api-routes.js';
import { type AdminApp, operator, PLATFORMS, startAdminApp, viewer } from '../admin-app.js';
import { addDeadJob, addRunningJob, faultyStore } from '../test-store.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const SECRET = 'hunter2';

describe.each(PLATFORMS)('the admin API on %s', (platform) => {
  let app: AdminApp;
  let faults: FaultInjector;
  beforeEach(() => {
    faults = faultyStore();
  });
  afterEach(() => app.close());

  it('redacts secrets in every field of a job', async () => {
    app = await startAdminApp(platform, { settings: { ...viewer, redactPaths: ['user.email'] }, store: faults.store });
    const { id, deadId } = await addJobsWithSecrets(faults.inner);
    expect((await app.http.get(`${API}/jobs/${deadId}`).expect(200)).text).not.toContain(SECRET);
    const detail = await app.http.get(`${API}/jobs/${id}`).expect(200);
    expect(detail.text).not.toContain(SECRET);
    const { job } = detail.body as JobResponse;
    expect(job.payload.text).toBe('{"user":{"email":"[redacted]","id":1970670598291982290},"apiKey":"[redacted]"}');
    expect([job.payload.redacted, job.result?.redacted]).toEqual([true, true]);
    expect((await app.http.get(`${API}/jobs`)).text).not.toContain(SECRET);
    const file = await app.http.get(`${API}/jobs/${id}/payload`).expect(200);
    expect(file.headers['content-disposition']).toBe(`attachment; filename="${id}-payload.txt"`);
    expect(file.text).toBe(job.payload.text);
    expect((await app.http.get(`${API}/jobs/${id}/result`)).text).toBe('{"token":"[redacted]"}');
    expect(job.progress).toBe('{"token":"[redacted]","done":0.5}');
    const [attempt] = job.attemptLog;
    expect(attempt?.progress).toBe('{"token":"[redacted]","user":{"email":"[redacted]"},"done":0.5}');
    expect(attempt?.lines).toEqual([{ atMs: 1, text: 'login failed: password=[redacted]' }]);
    const { leases } = (await app.http.get(`${API}/leases`).expect(200)).body as LeasesResponse;
    expect(leases.map(({ progress }) => progress)).toEqual(['{"token":"[redacted]","done":0.5}']);
  });

  it('rejects searches in redacted fields', async () => {
    app = await startAdminApp(platform, {
      settings: { ...operator, redactPaths: ['user.email'] },
      store: faults.store,
    });
    for (const path of ['user.email', 'user.email.0', 'a.password.b', 'token']) {
      const response = await app.http.get(`${API}/jobs?payloadPath=${path}&payloadValue=x`);
      expect([path, response.status, response.body.code]).toEqual([path, 400, 'FIELD_REDACTED']);
      const filter = { payload: { path, value: 'x' } };
      const plan = await app.http
        .post(`${API}/bulk/plans`)
        .set(SAME_ORIGIN)
        .send({ act: { kind: 'redrive' }, selection: { filter } });
      expect(plan.body.code).toBe('FIELD_REDACTED');
      const target = { act: { kind: 'redrive' }, selection: { filter } };
      const madeUp = JSON.stringify({ target, asOf: '1', planned: 1, expiresAtMs: 8e15 });
      const planId = Buffer.from(madeUp).toString('base64url');
      const operation = await app.http.post(`${API}/bulk/operations`).set(SAME_ORIGIN).send({ planId });
      expect(operation.body.code).toBe('FIELD_REDACTED');
    }
    expect(faults.callsTo('browse')).toEqual([]);
  });

  it('passes search parameters to the store unchanged', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const query =
      'state=dead&id=ab&errorClass=E&errorText=t&errorFingerprint=1-0&attemptsMin=2&enqueuedFromMs=1&updatedBeforeMs=9&payloadPath=a.b&payloadValue=&scanMax=7&limit=3';
    const { body } = await app.http.get(`${API}/jobs?${query}`).expect(200);
    expect((body as JobsResponse).rows).toEqual([]);
    const filter = {
      ...{ state: 'dead', id: 'ab', errorClass: 'E', errorText: 't', errorFingerprint: '1-0' },
      ...{ attemptsMin: 2, enqueuedFromMs: 1, updatedBeforeMs: 9, payload: { path: 'a.b', value: '' } },
    };
    // Redaction needs the payload, because the error may quote one of its secrets.
    expect(faults.callsTo('browse')).toEqual([
      [filter, { limit: 3, scanMax: 7, withPayload: true, payloadBytesMax: 65_536 }],
    ]);
  });

  it('rate-limits actions and sends Retry-After', async () => {
    app = await startAdminApp(platform, { settings: operator, store: faults.store });
    const responses = await Promise.all(
      Array.from({ length: 90 }, () => app.http.post(`${API}/queues/resume`).set(SAME_ORIGIN).send({})),
    );
    const rejected = responses.filter(({ status }) => status === 429);
    expect(rejected.length).toBeGreaterThan(0);
    expect(responses.filter(({ status }) => status === 400).length).toBeGreaterThanOrEqual(60);
    expect(rejected[0]?.body).toMatchObject({ code: 'TOO_MANY_REQUESTS', retryAfterMs: expect.any(Number) });
    expect(Number(rejected[0]?.headers['retry-after'])).toBeGreaterThan(0);
    await app.http.get(`${API}/meta`).expect(200);
  });

  it('serves an OpenAPI document with exactly its routes and request schemas', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const { body } = await app.http.get(`${API}/openapi.json`).expect(200);
    const documented = API_ROUTES.map(({ path }) => path).sort();
    expect(documented).toEqual(servedRoutes());
    expect(Object.keys(body.paths).sort()).toEqual(
      [...new Set(documented)].map((path) => `/${path.replace(/:(\w+)/g, '{$1}')}`).sort(),
    );
    const names = body.paths['/jobs'].get.parameters.map(({ name }: { name: string }) => name);
    expect(names).toEqual(expect.arrayContaining(['state', 'errorText', 'payloadPath', 'cursor']));
    const { schema } = body.paths['/queues/pause'].post.requestBody.content['application/json'];
    expect(schema).toMatchObject({ type: 'object', required: ['queue'], additionalProperties: false });
  });

  it('streams changes as server-sent events, and replays missed ones', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const first = await listen(`${app.origin}${API}/events`);
    expect(first.response.headers).toMatchObject({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store, no-transform',
    });
    const hello = await first.next('hello');
    expect(hello.data).toMatchObject({ resumed: false });
    const counts = await first.next('counts');
    expect(counts.data).toMatchObject({ health: { status: 'open' }, queues: [] });
    first.end();
    const again = await listen(`${app.origin}${API}/events`, counts.id);
    expect((await again.next('hello')).data).toMatchObject({ resumed: true });
    again.end();
    const missed = await listen(`${app.origin}${API}/events`, hello.id);
    expect((await missed.next('counts')).id).toBe(counts.id);
    missed.end();
    const stranger = await listen(`${app.origin}${API}/events`, 'ffffffff-7');
    expect((await stranger.next('resync')).data).toEqual({ serverTimeMs: expect.any(Number) });
    stranger.end();
  });

  it('ends the response to a HEAD request for the event stream', async () => {
    app = await startAdminApp(platform, { settings: viewer, store: faults.store });
    const { headers } = await app.http.head(`${API}/events`).expect(200);
    expect(headers['content-type']).toBe('text/event-stream; charset=utf-8');
  });

  it('requires authorization for events and the OpenAPI document', async () => {
    app = await startAdminApp(platform, { store: faults.store });
    await app.http.get(`${API}/events`).expect(403);
    await app.http.get(`${API}/openapi.json`).expect(403);
  });
});

function servedRoutes(): string[] {
  return API_CONTROLLERS.flatMap((controller) => {
    const base = Reflect.getMetadata(PATH_METADATA, controller).replace('api/v1/', '');
    const names = Object.getOwnPropertyNames(controller.prototype).filter((name) => name !== 'constructor');
    return names.flatMap((name) => {
      const handler = Object.getOwnPropertyDescriptor(controller.prototype, name)?.value;
      const path = typeof handler === 'function' ? Reflect.getMetadata(PATH_METADATA, handler) : undefined;
      if (path === undefined) return [];
      return path === '/' ? base : `${base}/${path}`;
    });
  }).sort();
}

/** Adds a completed, a running and a dead job. Together they have the secret in every field that can hold one. */
async function addJobsWithSecrets(store: JobStore): Promise<{ id: string; deadId: string }> {
  const message = `login failed: password=${SECRET}`;
  const progress = `{"token":"${SECRET}","done":0.5}`;
  const { id, token } = await addRunningJob(store, {
    payload: `{"user":{"email":"${SECRET}","id":1970670598291982290},"apiKey":["${SECRET}"]}`,
    headers: { authorization: `Bearer ${SECRET}` },
  });
  const firstProgress = `{"token":"${SECRET}","user":{"email":"${SECRET}"},"done":0.5}`;
  await store.note?.([{ id, token, progress: firstProgress, lines: [{ atMs: 1, text: message }] }]);
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
  await store.fail([{ id, token, error: { class: 'Error', message, stack: message }, then: { retryInMs: 0 } }]);
  const [retry] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 30_000, worker: 'w' });
  await store.note?.([{ ...retry!, progress }]);
  await store.ack([{ ...retry!, result: `{"token":"${SECRET}"}` }]);
  await store.note?.([{ ...(await addRunningJob(store)), progress }]);
  return { id, deadId: await addDeadJob(store, {}, { class: 'Error', message }) };
}

interface ServerEvent {
  readonly event: string;
  readonly id: string;
  readonly data: unknown;
}

async function listen(url: string, lastEventId?: string) {
  const request = get(url, { headers: lastEventId === undefined ? {} : { 'Last-Event-ID': lastEventId } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  response.setEncoding('utf8');
  const received: ServerEvent[] = [];
  let text = '';
  let wake: () => void = () => {};
  response.on('data', (chunk: string) => {
    text += chunk;
    for (let end = text.indexOf('\n\n'); end >= 0; end = text.indexOf('\n\n')) {
      const fields = new Map(
        text
          .slice(0, end)
          .split('\n')
          .map((line) => line.split(/: (.*)/s, 2) as [string, string]),
      );
      text = text.slice(end + 2);
      if (!fields.has('event')) continue;
      received.push({
        event: fields.get('event') ?? '',
        id: fields.get('id') ?? '',
        data: JSON.parse(fields.get('data') ?? 'null'),
      });
    }
    wake();
  });
  const next = async (event: string): Promise<ServerEvent> => {
    for (;;) {
      const found = received.find((one) => one.event === event);
      if (found !== undefined) return found;
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
  };
  return { response, next, end: () => request.destroy() };
}
