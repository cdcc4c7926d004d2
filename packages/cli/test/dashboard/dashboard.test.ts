import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import type {
  JobResponse,
  JobsResponse,
  LeasesResponse,
  MetaResponse,
  OverviewResponse,
  Problem,
} from '@holdfast/contract';
import { openLogStore, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { codeOf, linesOf, start, textOf } from '../harness/child.js';
import { holdfast, scratchDirectory, stateOf, until } from '../harness/cli.js';
import { freeze } from '../harness/sharing-process.js';
import { ServedDashboard } from './served-dashboard.js';

const JOB = { queue: 'mail', name: 'send', payload: '{"to":"ada"}' };

/** A closed store with one job. */
async function freeDirectory() {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  const [job] = await store.enqueue([JOB]);
  await store.close();
  return { directory, id: job?.id ?? '' };
}

/** A store that a child process has open. */
async function heldDirectory() {
  const directory = scratchDirectory();
  const owner = start('own-store', [directory]);
  await linesOf(owner, 1);
  return { directory, owner };
}

function readyOf({ queues }: OverviewResponse): number {
  return queues.find(({ name }) => name === 'mail')?.counts.ready ?? 0;
}

describe('with a directory that no process has open', () => {
  it('opens the store and applies actions', async () => {
    const { directory, id } = await freeDirectory();
    const served = await ServedDashboard.start(directory);
    await served.enter();
    const meta = await served.json<MetaResponse>('meta');
    expect(meta).toMatchObject({ role: 'admin', actor: expect.stringContaining('(holdfast dashboard)') });
    expect(meta.readOnly).toBeUndefined();
    expect(meta.features).toMatchObject({ workers: true, latency: true });
    expect(readyOf(await served.json('overview'))).toBe(1);
    expect((await served.post(`jobs/${id}/actions/cancel`, { reason: 'not needed' })).status).toBe(200);
    const { job } = await served.json<JobResponse>(`jobs/${id}`);
    expect(job).toMatchObject({
      state: 'cancelled',
      acts: [{ act: 'cancel', reason: 'not needed', actor: meta.actor }],
    });
    expect(served.err).toContain('owns the log');
    expect(await served.stop()).toBe(0);
  });

  it('closes the store cleanly and exits on SIGINT', async () => {
    const { directory } = await freeDirectory();
    const child = start('holdfast', ['dashboard', directory]);
    await linesOf(child, 1);
    child.kill('SIGINT');
    expect(await codeOf(child)).toBe(0);
    expect(JSON.parse((await holdfast(['verify', directory, '--json'])).out)).toMatchObject({
      verdict: { kind: 'clean' },
      owner: null,
    });
  });

  it('locks out an application that needs exclusive access, whose error names the owner', async () => {
    const { directory } = await freeDirectory();
    await ServedDashboard.start(directory);
    const application = start('own-store', [directory]);
    expect(await textOf(application.stderr)).toMatch(/is in use by process \d+/);
  });

  it('does not delete jobs that the application retains', async () => {
    const directory = scratchDirectory();
    const retention = { completed: { count: 5000 } };
    const store = await openLogStore({ directory, retention });
    for (let round = 0; round < 2; round++) {
      await store.enqueue(Array.from({ length: 600 }, () => JOB));
      await store.ack(await store.claim({ queues: ['mail'], limit: 600, leaseMs: 60_000, worker: 'w' }));
    }
    await store.close();
    const served = await ServedDashboard.start(directory);
    await served.enter();
    expect((await served.json<JobsResponse>('jobs?state=completed')).total.value).toBe(1200);
    await served.stop();
    const again = await openLogStore({ directory, retention });
    onTestFinished(() => again.close());
    expect((await again.queues())[0]?.counts.completed).toBe(1200);
  });

  it('changes nothing on disk with --read-only', async () => {
    const { directory, id } = await freeDirectory();
    const before = stateOf(directory);
    const served = await ServedDashboard.start(directory, '--read-only');
    await served.enter();
    expect((await served.json<JobResponse>(`jobs/${id}`)).job.state).toBe('ready');
    expect(await served.stop()).toBe(0);
    expect(stateOf(directory)).toEqual(before);
  });
});

describe('with a directory that another process has open', () => {
  it('shows the jobs, rejects every action and writes nothing', async () => {
    const { directory, owner } = await heldDirectory();
    await freeze(owner);
    const before = stateOf(directory);
    const served = await ServedDashboard.start(directory);
    await served.enter();
    const meta = await served.json<MetaResponse>('meta');
    expect(meta.readOnly?.because).toContain(`Process ${owner.pid} had the log open`);
    expect(meta.features).toMatchObject({ workers: false, latency: false });
    const overview = await served.json<OverviewResponse>('overview');
    expect(readyOf(overview)).toBe(2);
    expect(overview.health).toMatchObject({ status: 'open', asOfMs: expect.any(Number) });
    const { leases } = await served.json<LeasesResponse>('leases');
    expect(leases).toMatchObject([{ worker: 'owner', queue: 'mail' }]);
    const { rows } = await served.json<JobsResponse>('jobs?state=ready');
    expect((await served.json<JobResponse>(`jobs/${rows[0]?.id}`)).job.payload.text).toBe(JOB.payload);
    const actions: [string, unknown][] = [
      [`jobs/${rows[0]?.id}/actions/cancel`, {}],
      [`jobs/${rows[0]?.id}/actions/remove`, {}],
      ['redrives', { allDead: {} }],
      ['queues/pause', { queue: 'mail' }],
      ['bulk/operations', { planId: 'x', ratePerSecond: 1 }],
    ];
    for (const [path, body] of actions) {
      const { status, text } = await served.post(path, body);
      expect([path, status, (JSON.parse(text) as Problem).code]).toEqual([path, 403, 'STORE_READ_ONLY']);
    }
    expect((await served.post('bulk/plans', { act: { kind: 'cancel' }, selection: { filter: {} } })).status).toBe(200);
    expect((await served.get('/jobs')).status).toBe(200);
    expect(served.err).toContain('Read-only');
    expect(await served.stop()).toBe(0);
    expect(stateOf(directory)).toEqual(before);
    expect(owner.exitCode).toBeNull();
  });

  it('does not take over the log when the owner is killed, and shows what the next owner writes', async () => {
    const { directory, owner } = await heldDirectory();
    const served = await ServedDashboard.start(directory);
    await served.enter();
    const first = await served.json<OverviewResponse>('overview');
    expect(readyOf(first)).toBe(2);
    owner.kill('SIGKILL');
    await codeOf(owner);
    const next = await openLogStore({ directory });
    onTestFinished(() => next.close());
    await next.enqueue([JOB]);
    await until(async () => readyOf(await served.json('overview')) >= 3);
    const { health } = await served.json<OverviewResponse>('overview');
    expect(health.asOfMs).toBeGreaterThan(first.health.asOfMs ?? Number.POSITIVE_INFINITY);
    expect((await served.post('queues/pause', { queue: 'mail' })).status).toBe(403);
  });
});

it.each([[[]], [['--read-only']]])("follows the output of the application's job with the flags %j", async (flags) => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared: true });
  onTestFinished(() => store.close());
  const { id } = await new Queue('mail', { store }).enqueue('send', null);
  const served = await ServedDashboard.start(directory, ...flags);
  await served.enter();
  const handler = (_: unknown, { stream }: StreamContext) => ['Hello, ', 'Ada'].forEach((word) => void stream(word));
  const worker = startWorker({ store, queue: 'mail', handler });
  onTestFinished(() => worker.close());
  const streamOf = async () => (await served.json<JobResponse>(`jobs/${id}`)).stream;
  await expect.poll(streamOf).toEqual({ count: 2, text: 'Hello, Ada' });
});

describe('access control', () => {
  it('exchanges the URL token for an HttpOnly, SameSite cookie', async () => {
    const { directory } = await freeDirectory();
    const served = await ServedDashboard.start(directory, '--role', 'viewer');
    expect(served.address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?token=[\w-]{43}$/);
    for (const path of ['/', '/api/v1/meta', '/api/v1/events']) expect((await served.get(path)).status).toBe(403);
    const entered = await served.enter();
    expect([entered.status, entered.headers.location]).toEqual([303, '/']);
    expect(entered.headers['set-cookie']?.[0]).toMatch(
      /^holdfast-[0-9a-f]{8}=[\w-]{43}; Path=\/; HttpOnly; SameSite=Lax$/,
    );
    expect(entered.headers['set-cookie']?.[0]).not.toContain(new URL(served.address).searchParams.get('token'));
    const page = await served.get('/');
    expect([page.status, page.text]).toEqual([200, expect.stringContaining('<base href="/">')]);
    expect(page.headers['content-security-policy']).toContain("script-src 'self'");
    expect((await served.json<MetaResponse>('meta')).role).toBe('viewer');
    const { status, text } = await served.post('queues/pause', { queue: 'mail' });
    expect([status, (JSON.parse(text) as Problem).code]).toEqual([403, 'ROLE_TOO_LOW']);
  });

  it('rejects a wrong token or cookie', async () => {
    const { directory } = await freeDirectory();
    const served = await ServedDashboard.start(directory, '--read-only');
    const wrong = served.address.replace(/token=./, (start) => (start.endsWith('x') ? 'token=y' : 'token=x'));
    const { pathname, search } = new URL(wrong);
    const refused = await served.get(`${pathname}${search}`);
    expect([refused.status, refused.headers['set-cookie']]).toEqual([403, undefined]);
    const entered = await served.enter();
    const [name] = entered.headers['set-cookie']?.[0]?.split('=') ?? [];
    expect((await served.get('/api/v1/meta', { Cookie: `${name}=${'x'.repeat(43)}` })).status).toBe(403);
    // A wrong token is rejected even with a valid session.
    expect((await served.get(`${pathname}${search}`)).status).toBe(403);
  });

  it('rejects a Host header that is not a loopback name', async () => {
    const { directory } = await freeDirectory();
    const served = await ServedDashboard.start(directory, '--read-only');
    await served.enter();
    const { port, search } = new URL(served.address);
    for (const host of [`evil.example:${port}`, `127.0.0.1.evil.example:${port}`, 'localhost.', '[::2]', '0.0.0.0']) {
      expect([host, (await served.get('/api/v1/meta', { Host: host })).status]).toEqual([host, 403]);
      expect((await served.get(`/${search}`, { Host: host })).headers['set-cookie']).toBeUndefined();
    }
    for (const host of [`localhost:${port}`, '127.0.0.1:4900', `[::1]:${port}`]) {
      expect([host, (await served.get('/api/v1/meta', { Host: host })).status]).toEqual([host, 200]);
    }
  });

  it("rejects an action that does not come from the dashboard's own page", async () => {
    const { directory, id } = await freeDirectory();
    const served = await ServedDashboard.start(directory);
    await served.enter();
    const { port } = new URL(served.address);
    const send = (headers: Record<string, string>) => served.get(`/api/v1/jobs/${id}`, headers);
    expect((await send({})).status).toBe(200);
    const action = await fetch(`http://127.0.0.1:${port}/api/v1/jobs/${id}/actions/cancel`, {
      method: 'POST',
      body: '{}',
    });
    expect(action.status).toBe(403);
  });
});

describe('startup errors', () => {
  it.each(['absent', 'empty', 'file'])('fails and creates nothing when the directory is %s', async (kind) => {
    const parent = scratchDirectory();
    const directory = join(parent, 'queue');
    if (kind === 'empty') mkdirSync(directory);
    if (kind === 'file') writeFileSync(directory, '');
    const ended = await holdfast(['dashboard', directory]);
    expect([ended.code, ended.out], ended.err).toEqual([3, '']);
    expect(readdirSync(parent)).toEqual(kind === 'absent' ? [] : ['queue']);
    if (kind === 'empty') expect(readdirSync(directory)).toEqual([]);
  });

  it('suggests --read-only when the directory cannot be locked', async () => {
    const { directory } = await freeDirectory();
    rmSync(join(directory, 'lock'));
    mkdirSync(join(directory, 'lock'));
    const { code, err } = await holdfast(['dashboard', directory]);
    expect(code).toBe(3);
    expect(err).toMatch(
      /could not be opened: .*\nUse --read-only to view the jobs without writing to the directory\.\n$/,
    );
  });

  it('closes the store when the port is in use', async () => {
    const { directory } = await freeDirectory();
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void other.close());
    const { port } = other.address() as { port: number };
    const child = start('holdfast', ['dashboard', directory, '--port', String(port)]);
    const err = textOf(child.stderr);
    expect(await codeOf(child)).toBe(3);
    expect(await err).toContain('Choose another port');
    const store = await openLogStore({ directory });
    await store.close();
  });

  it.each([
    [['dashboard'], 'missing'],
    [['dashboard', 'a', 'b'], 'Too many arguments'],
    [['dashboard', 'a', '--role', 'root'], "'viewer', 'operator' or 'admin'"],
    [['dashboard', 'a', '--port', '65536'], 'at most 65535'],
    [['dashboard', 'a', '--port', 'http'], 'non-negative integer'],
  ])('%j', async (words, message) => {
    const { code, err } = await holdfast(words);
    expect([code, err]).toEqual([2, expect.stringContaining(message)]);
  });
});
