import type { FaultInjector } from '@holdfast/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { type AdminApp, PLATFORMS, startAdminApp, viewer } from '../admin-app.js';
import { addDeadJob, addRunningJob, faultyStore } from '../test-store.js';

const ROUTE = '/admin/queues/api/v1/jobs';

describe.each(PLATFORMS)('GET jobs on %s', (platform) => {
  let app: AdminApp;
  let faults: FaultInjector;
  const start = async (settings: HoldfastAdminSettings = viewer) => {
    app = await startAdminApp(platform, { settings, store: faults.store });
    return app.http;
  };
  beforeEach(() => {
    faults = faultyStore();
  });
  afterEach(() => app.close());

  it('lists rows by filter and page', async () => {
    const id = await addDeadJob(faults.inner);
    const http = await start();
    const plain = await http.get(ROUTE).expect(200);
    expect(plain.body).toMatchObject({ rows: [{ id }], total: { value: 1, relation: 'exact' } });
    expect(plain.body.rows[0]).not.toHaveProperty('payload');
    // The store would reject the made-up cursor.
    faults.override('browse', (proceed, filter, { limit }) => proceed(filter, { limit }));
    await http.get(`${ROUTE}?state=dead&queue=a%2Fb%20%C3%A9&name=send&limit=200&cursor=c%2B1`).expect(200);
    expect(faults.callsTo('browse')).toEqual([
      [{}, { limit: 50 }],
      [
        { state: 'dead', queue: 'a/b é', name: 'send' },
        { limit: 200, cursor: 'c+1' },
      ],
      // Nothing matched, so this looks for a similar name.
      [{ queue: 'a/b é' }, { limit: 200 }],
    ]);
  });

  it.each([
    ['state', 'state=done'],
    ['state', 'state='],
    ['state', 'state=dead&state=ready'],
    ['state', 'state=constructor'],
    ['queue', 'queue='],
    ['queue', `queue=${'q'.repeat(256)}`],
    ['name', 'name='],
    ['limit', 'limit=0'],
    ['limit', 'limit=201'],
    ['limit', 'limit=-1'],
    ['limit', 'limit=1.5'],
    ['limit', 'limit=1e2'],
    ['limit', 'limit=ten'],
    ['limit', 'limit='],
    ['cursor', 'cursor='],
    ['cursor', `cursor=${'c'.repeat(1001)}`],
    ['stat', 'stat=dead'],
  ])('names the invalid parameter %s in ?%s', async (field, query) => {
    const http = await start();
    const response = await http.get(`${ROUTE}?${query}`);
    expect(response.status).toBe(400);
    expect(response.body).toMatchObject({ code: 'INVALID_REQUEST', field, title: 'Bad Request' });
    expect(response.body.detail).toMatch(new RegExp(`^${field} `));
    expect(faults.callsTo('browse')).toEqual([]);
  });

  it('shows a job with payload and result as text', async () => {
    const { id, token } = await addRunningJob(faults.inner, { payload: '{"é":1}' });
    await faults.inner.ack([{ id, token, result: new Uint8Array([0, 255]) }]);
    const http = await start();

    const { body } = await http.get(`${ROUTE}/${id}`).expect(200);

    expect(body.job).toMatchObject({ id, attemptLog: [{ outcome: 'completed' }], acts: [] });
    expect(body.job.payload).toEqual({ encoding: 'text', text: '{"é":1}', bytes: 8, truncated: false });
    expect(body.job.result).toEqual({ encoding: 'base64', text: 'AP8=', bytes: 2, truncated: false });
  });

  it('returns 404 for an unknown job', async () => {
    const http = await start();
    const response = await http.get(`${ROUTE}/abcde-9`);
    expect(response.status).toBe(404);
    expect(response.body).toMatchObject({ code: 'JOB_NOT_FOUND', title: 'Not Found' });
  });

  it.each([
    'a/b',
    'a?b',
    'a#b',
    'a%b',
    '%2e%2e',
    '..a',
    'é',
    '\u202egpj',
    '漢',
    'a b',
    '+',
    ':',
    '<script>',
    "';--",
    '\u0000',
  ])('passes the id %j to the store unchanged', async (id) => {
    const job = await faults.inner.job(await addDeadJob(faults.inner));
    faults.override('job', async () => ({ ...job!, id }));
    await start();
    const found = await app.raw(`${ROUTE}/${encodeURIComponent(id)}`);
    expect(found.status).toBe(200);
    expect(JSON.parse(found.text).job.id).toBe(id);
    expect(found.headers['content-type']).toMatch(/^application\/json/);
    expect(faults.callsTo('job')).toEqual([[id]]);
  });

  // Fastify rejects such a path before routing, without calling any handler.
  if (platform === 'express') {
    it('returns a problem response for a path that cannot be decoded', async () => {
      await start();
      const response = await app.raw(`${ROUTE}/%ff`);
      expect(response.headers['content-type']).toContain('application/problem+json');
      expect(JSON.parse(response.text)).toMatchObject({ status: 400, code: 'INVALID_REQUEST', field: 'path' });
    });
  }

  it.each(['/..', '/%2e%2e', '/../../../../etc/passwd', '/%', '/%ff', '/%00', `/${'a'.repeat(5000)}`])(
    'returns a JSON error for the malformed path jobs%s',
    async (path) => {
      await start();
      const response = await app.raw(`${ROUTE}${path}`);
      expect(response.status).toBeGreaterThanOrEqual(400);
      expect(response.status).toBeLessThan(500);
      expect(response.headers['content-type']).toMatch(/json/);
      expect(response.text).not.toContain('root:');
    },
  );

  it('shows the result of redact, and nothing if it throws', async () => {
    const id = await addDeadJob(faults.inner, { payload: '{"card":"4111"}' });
    let broken = false;
    const http = await start({
      ...viewer,
      redact: (job) => {
        if (broken) throw new Error('redact failed');
        return { ...job, payload: job.payload.toString().replace('4111', '••••') };
      },
    });
    const redacted = await http.get(`${ROUTE}/${id}`).expect(200);
    expect(redacted.body.job.payload.text).toBe('{"card":"••••"}');
    broken = true;
    const failed = await http.get(`${ROUTE}/${id}`).expect(500);
    expect(failed.text).not.toMatch(/4111|redact failed/);
  });
});
