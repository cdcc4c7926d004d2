import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../../temporary-directory.js';
import { operator } from '../admin-app.js';
import { startRealApp } from '../real-app.js';

const WORKER = `
  import { openLogStore, startHistory, startWorker } from '@holdfast/core';
  const store = await openLogStore({ directory: process.argv[1], shared: true });
  store.onEntriesChanged('holdfast.history.incidents', () => console.log('recording'));
  startHistory({ store });
  startWorker({ store, queue: 'mail', handler() {} });`;

async function start(directory = temporaryDirectory()) {
  const app = await startRealApp('express', operator, [], directory);
  const read = async (path: string) => (await app.get(path).expect(200)).body;
  const events = async (query: string) => (await read(`history/events?${query}`)).events;
  return { ...app, read, events, directory, mail: new Queue('mail', { store: app.store }) };
}

async function startWorkerProcess(directory: string) {
  const child = spawn(process.execPath, ['--input-type=module', '-e', WORKER, directory], {
    cwd: import.meta.dirname,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return { pid: child.pid, kill: () => Promise.all([once(child, 'exit'), child.kill('SIGKILL')]) };
}

it('shows the crash of the only process after a restart', async () => {
  const directory = temporaryDirectory();
  const { pid, kill } = await startWorkerProcess(directory);
  await kill();
  const app = await start(directory);
  await expect.poll(() => app.events('kind=crashed'), { timeout: 20_000 }).toMatchObject([{ process: { pid } }]);
}, 60_000);

it('keeps a takeover, and the crashes of an owner and of a connected process', async () => {
  const directory = temporaryDirectory();
  const owner = await startWorkerProcess(directory);
  const first = await start(directory);
  await owner.kill();
  await first.mail.enqueue('send', {});
  const connected = await startWorkerProcess(directory);
  await connected.kill();
  await expect.poll(async () => (await first.store.storage()).sharing?.processes).toHaveLength(1);
  await first.close();

  const second = await start(directory);
  const pids = async (kind: string) => (await second.events(`kind=${kind}`)).map(({ process }) => process.pid).sort();
  expect(await pids('crashed')).toEqual([owner.pid, connected.pid].sort());
  expect(await pids('stopped')).toEqual([process.pid]);
  expect(await second.events('kind=takeover')).toMatchObject([{ from: { pid: owner.pid }, cause: 'crashed' }]);
}, 60_000);

it('keeps counts, timings, syncs and lease expiries across a restart', async () => {
  const first = await start();
  const names = Array.from({ length: 500 }, (_, index) => (index < 50 ? 'slow' : 'fast'));
  const jobs = await first.mail.enqueueMany(names.map((name) => ({ name, payload: {} })));
  const handlers = { slow: () => setTimeout(300), fast() {} };
  const worker = startWorker({ store: first.store, queue: 'mail', concurrency: 60, handlers });
  await Promise.all(jobs.map(({ id }) => first.mail.waitFor(id)));
  await worker.close();
  const { id } = await first.mail.enqueue('fast', {});
  await first.store.claim({ queues: ['mail'], worker: 'stuck', limit: 1, leaseMs: 100 });
  await expect.poll(() => first.store.leaseExpiries(), { timeout: 20_000 }).toHaveLength(1);
  const syncs = async ({ read }) =>
    (await read('latency?measure=sync&stepMs=60000')).points.reduce((sum, { count }) => sum + count, 0);
  const syncsBefore = await syncs(first);
  await first.close();

  const second = await start(first.directory);
  expect((await second.read('history?queue=mail')).totals).toMatchObject({ enqueued: 501, completed: 500 });
  expect(await syncs(second)).toBeGreaterThanOrEqual(syncsBefore);
  const { expiries } = await second.read('leases?ignored=1');
  expect(expiries).toMatchObject([{ id, worker: 'stuck' }]);
  expect((await second.read(`leases?toMs=${Math.floor(expiries[0].atMs) - 1}`)).expiries).toEqual([]);
  const statistics = await second.read('queues/statistics?queue=mail');
  expect(statistics.timings.run.p99Ms).toBeGreaterThan(250);
  expect(statistics.names.map(({ name }) => name)).toEqual(['fast', 'slow']);
}, 60_000);

it('filters events by queue and time, and rejects an invalid query', async () => {
  const app = await start();
  for (const queue of ['mail', 'reports']) await app.post('queues/pause', { queue }).expect(200);
  const events = await app.events('queue=mail&kind=action,alert');
  expect(events).toMatchObject([{ action: { target: { queue: 'mail' } } }]);
  expect(await app.events(`kind=action&toMs=${Math.floor(events[0].atMs) - 1}`)).toEqual([]);
  expect((await app.get('history/events?kind=crash').expect(400)).body.field).toBe('kind');
  for (const route of ['history?', 'history/events?', 'leases?', 'latency?measure=sync&stepMs=1000&']) {
    expect((await app.get(`${route}fromMs=2&toMs=1`).expect(400)).body.field).toBe('toMs');
  }
});
