import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import type { JobResponse, JobStore, MetaResponse, OverviewResponse } from '@holdfast/contract';
import { type StreamContext, startWorker } from '@holdfast/core';
import type { PostgresStore } from '@holdfast/store-postgres';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { start, textOf } from '../harness/child.js';
import { holdfast, jsonLines, scratchDirectory } from '../harness/cli.js';
import { DATABASES } from '../harness/databases.js';
import { ServedDashboard } from './served-dashboard.js';

const LISTS =
  `activity alerts attention bulk/operations dead/groups export facets flows groups?queue=mail history/events
  jobs jobs?text=send leases limits?queue=mail queues queues/names retrying/groups schedules storage workers
  workers/processes`.split(/\s+/);
const READING_COMMANDS = [
  ...['status', 'stats', 'alerts', 'jobs', 'export', 'schedules', 'flows'].map((name) => [name]),
  ['limits', 'mail'],
  ['retry', 'name:send', '--dry-run'],
  ['cancel', '--all', '--dry-run'],
];

describe.each(DATABASES)('with $kind', ({ kind, variable, local, query, open, drop, contents, reader }) => {
  const url = process.env[variable] ?? local;
  const schema = `hf_cli_${process.pid}_${Date.now().toString(36)}`;
  let isReachable = false;

  beforeAll(async () => {
    isReachable = await query(url, 'select 1').then(
      () => true,
      (error: unknown) => {
        if (process.env[variable] !== undefined) throw error;
        return false;
      },
    );
  });
  afterAll(async () => {
    if (isReachable) await query(url, drop(schema));
  });

  it('rejects a database without a store, and does not create one', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const ended = await holdfast(['dashboard', url, '--schema', schema]);
    expect([ended.code, ended.out]).toEqual([3, '']);
    expect(ended.err).toContain('the migrate option is false');
    // The same error again shows that the first run created nothing.
    expect((await holdfast(['dashboard', url, '--schema', schema])).err).toBe(ended.err);
  });

  it('rejects a job command on a database without a store', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    expect((await holdfast(['enqueue', url, 'mail', 'send', '{}', '--schema', schema])).code).toBe(3);
  });

  it('runs job commands while the application is connected', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const own = `${schema}_jobs`;
    const application = await open(url, own);
    const command = async (name: string, words: string[], input = '') =>
      (await holdfast([name, url, ...words, '--schema', own], { input })).out;
    try {
      const input = '{"queue":"mail","name":"send","payloadText":"[\\"4\\\\u0032\\"]"}\n'.repeat(2);
      expect(await command('import', ['-'], input)).toContain('Imported 2 jobs');
      expect(await command('import', ['-'], input)).toContain('Imported 0 jobs');
      const [job] = await application.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' });
      expect(job?.payload).toBe('["4\\u0032"]');
      // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
      await application.fail([{ ...job!, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
      expect(jsonLines(await command('export', ['dead']))).toMatchObject([{ payloadText: job?.payload }]);
      expect(await command('retry', ['mail', 'dead'])).toBe('Retried 1 job.\n');
      expect(await command('import', ['-'], input)).toContain('Imported 0 jobs');
      expect(await command('cancel', ['--all'])).toBe('Cancelled 2 jobs.\n');
      expect(await command('import', ['-'], input)).toContain('Imported 0 jobs');
    } finally {
      await application.close();
      await query(url, drop(own));
    }
  });

  it('loads the database driver after it has read jobs from a named pipe', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const own = `${schema}_pipe`;
    await (await open(url, own)).close();
    context.onTestFinished(async () => void (await query(url, drop(own))));
    const pipe = join(scratchDirectory(), 'pipe');
    execFileSync('mkfifo', [pipe]);
    // The test runner's NODE_PATH would supply any missing package.
    const child = start('holdfast', ['import', url, pipe, '--schema', own], { NODE_PATH: '' });
    await writeFile(pipe, '{"queue":"mail","name":"send","payload":{}}\n');
    const output = await Promise.all([textOf(child.stdout), textOf(child.stderr)]);
    expect(output).toEqual([expect.stringContaining('Imported 1 job'), '']);
  });

  it('serves the dashboard and applies actions while the application is connected', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const application = await open(url, schema);
    try {
      const [job] = await application.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
      const served = await ServedDashboard.start(url, '--schema', schema);
      await served.enter();
      const { actor, readOnly } = await served.json<MetaResponse>('meta');
      expect(readOnly).toBeUndefined();
      expect((await served.json<OverviewResponse>('overview')).queues).toMatchObject([{ counts: { ready: 1 } }]);
      expect((await served.post(`jobs/${job?.id}/actions/cancel`, {})).status).toBe(200);
      expect(await application.job(job?.id ?? '')).toMatchObject({
        state: 'cancelled',
        acts: [{ act: 'cancel', actor }],
      });
      const [log] = await application.enqueue([{ queue: 'logs', name: 'tail', payload: '{}' }]);
      const handler = (_: unknown, { stream }: StreamContext) => stream('Started');
      const worker = startWorker({ store: application, queue: 'logs', handler });
      const streamOf = async () => (await served.json<JobResponse>(`jobs/${log?.id}`)).stream;
      await expect.poll(streamOf).toEqual({ count: 1, text: 'Started' });
      await worker.close();
      expect(served.err).not.toContain('owns');
      expect(await served.stop()).toBe(0);
    } finally {
      await application.close();
    }
  });

  it.for(['the owner', 'a user who may only SELECT'])('changes nothing when it reads as %s', async (who, context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const own = `${schema}_${who.length}`;
    context.onTestFinished(async () => void (await query(url, drop(own))));
    const deadId = await leaveWorkUndone(await open(url, own));
    const address = new URL(url);
    if (who !== 'the owner') {
      const { create, remove } = reader(own);
      context.onTestFinished(async () => void (await query(url, remove)));
      await query(url, create);
      Object.assign(address, { username: own, password: own }, kind !== 'PostgreSQL' && { pathname: own });
    }
    const before = await contents(url, own);

    const served = await ServedDashboard.start(address.href, '--schema', own, '--read-only', '--role', 'admin');
    await served.enter();
    expect(await served.json('meta')).toMatchObject({ role: 'admin', readOnly: { because: expect.any(String) } });
    expect(await served.json('overview')).toMatchObject({ queues: [{ counts: { dead: 1, leased: 1 } }] });
    for (const path of [...LISTS, ...['', '/payload', '/steps'].map((part) => `jobs/${deadId}${part}`)])
      expect([path, (await served.get(`/api/v1/${path}`)).status]).toEqual([path, 200]);
    const plan = await served.post('bulk/plans', { act: { kind: 'redrive' }, selection: { filter: { name: 'send' } } });
    expect(JSON.parse(plan.text)).toMatchObject({ plan: { eligible: 1 } });
    const removal = await served.post(`jobs/${deadId}/actions/remove`, { reason: 'A slip' });
    expect([removal.status, removal.text]).toEqual([403, expect.stringContaining('STORE_READ_ONLY')]);
    expect(await served.stop()).toBe(0);
    expect(served.err.split('\n')).toEqual([
      expect.stringContaining('Serving the dashboard'),
      expect.stringContaining('Read-only: all actions are rejected, and nothing is written.'),
      expect.stringContaining('403 STORE_READ_ONLY'),
      '',
    ]);

    for (const [name, ...words] of [...READING_COMMANDS, ['show-job', deadId], ['steps', deadId]]) {
      const { code, err } = await holdfast([name!, address.href, ...words, '--schema', own]);
      expect(name === 'status' ? [0, 6, 7] : [0], `${name}: ${err}`).toContain(code);
    }
    expect(await contents(url, own)).toEqual(before);
  });
});

/** Leaves an overdue lease, a due job and a dead job in the store, and closes it. @returns the id of the dead job */
async function leaveWorkUndone(store: JobStore): Promise<string> {
  const job = { queue: 'mail', name: 'send', payload: '{}' };
  await store.enqueue([job, job]);
  const [dead, leased] = await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...dead!, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
  // This also stops the automatic sweeps, which would do the work.
  await (store as PostgresStore).sweepNow();
  await store.enqueue([{ ...job, delayMs: 50 }]);
  await store.extend([{ ...leased!, leaseMs: 100 }]);
  await expect.poll(async () => (await store.leases(1))[0]?.remainingMs).toBeLessThanOrEqual(0);
  await store.close();
  return dead!.id;
}
