import { type BulkOperation, type JobId, type JobStore, StoreFailedError } from '@holdfast/contract';
import { startWorker } from '@holdfast/core';
import { RUNS_QUEUE } from '@holdfast/core/internal/operator';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryDirectory } from '../../temporary-directory.js';
import { startRealApp } from '../real-app.js';

type App = Awaited<ReturnType<typeof startRealApp>>;

const WAIT = { timeout: 20_000, interval: 25 };
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
/** Leaves a job in its state, so that a second application of it would show. */
const REPRIORITISE = { kind: 'reprioritise', priority: 7 };

/** Three applications on one directory, each with its own operator, and some jobs. */
async function startApps(jobs: number) {
  const directory = temporaryDirectory();
  const start = (actor: string) =>
    startRealApp('express', { authorize: () => ({ role: 'admin', actor }), undoWindowMs: 3_600_000 }, [], directory);
  const [owner, second, third] = [await start('ada'), await start('bob'), await start('cy')];
  const ids = (await owner.store.enqueue(Array.from({ length: jobs }, () => JOB))).map(({ id }) => id);
  return { owner, second, third, ids };
}

/** @returns the path of the operation */
async function begin(app: App, act: object, ids: readonly JobId[], ratePerSecond = 50): Promise<string> {
  const { planId } = (await app.post('bulk/plans', { act, selection: { ids } })).body;
  const { operation } = (await app.post('bulk/operations', { planId, ratePerSecond, reason: 'a test' })).body;
  return `bulk/operations/${operation.id}`;
}

function reached(app: App, path: string, status: BulkOperation['status']): Promise<BulkOperation> {
  return vi.waitFor(async () => {
    const { operation } = (await app.get(path)).body;
    expect(operation.status).toBe(status);
    return operation;
  }, WAIT);
}

/** How often an operator action was applied to each job. */
function actionCounts(store: JobStore, ids: readonly JobId[]): Promise<number[]> {
  return Promise.all(ids.map(async (id) => (await store.job(id))!.acts.length));
}

async function expectAppliedOnce(app: App, path: string, ids: readonly JobId[]): Promise<void> {
  expect(await reached(app, path, 'done')).toMatchObject({ done: ids.length });
  expect(await actionCounts(app.store, ids)).toEqual(ids.map(() => 1));
}

it.each(['owner', 'second'] as const)(
  'applies an operation that the %s application began to each job once, although the owner ends',
  async (starter) => {
    const apps = await startApps(60);
    const { owner, third, ids } = apps;
    const path = await begin(apps[starter], REPRIORITISE, ids);
    await vi.waitFor(async () => expect(await actionCounts(third.store, ids)).toContain(1), WAIT);
    await owner.close();
    await expectAppliedOnce(third, path, ids);
    expect((await third.get('activity')).body.entries).toMatchObject([{ act: 'bulk reprioritise', status: 'done' }]);
  },
  30_000,
);

it('pauses, resumes and aborts an operation from other applications, with one audit trail', async () => {
  const { owner, second, third, ids } = await startApps(500);
  const path = await begin(owner, REPRIORITISE, ids, 10);
  await reached(third, path, 'running');
  await second.post(`${path}/pause`);
  await reached(owner, path, 'paused');
  await third.post(`${path}/resume`);
  await reached(second, path, 'running');
  await second.post(`${path}/abort`);
  const { done } = await reached(owner, path, 'aborted');
  expect((await actionCounts(third.store, ids)).filter((count) => count > 0)).toEqual(Array(done).fill(1));
  expect((await third.get('activity')).body.entries).toMatchObject([
    { act: 'bulk abort', actor: 'bob' },
    { act: 'bulk resume', actor: 'cy' },
    { act: 'bulk pause', actor: 'bob' },
    { act: 'bulk reprioritise', actor: 'ada' },
  ]);
}, 30_000);

it('keeps an abort that arrives during a resume in another application', async () => {
  const { owner, second, third, ids } = await startApps(2);
  const path = await begin(owner, { kind: 'remove' }, ids);
  const commit = second.store.commit!.bind(second.store);
  // The resume writes its audit entry after it has checked for an abort.
  vi.spyOn(second.store, 'commit').mockImplementationOnce(async (change) => {
    await third.post(`${path}/abort`).expect(200);
    return commit(change);
  });
  await second.post(`${path}/resume`);
  expect((await owner.get(path)).body.operation.status).toBe('aborted');
});

it('continues an operation after a call was rejected because the store was unavailable', async () => {
  const { owner, second, ids } = await startApps(2);
  vi.spyOn(second.store, 'reprioritise').mockRejectedValueOnce(new StoreFailedError('rejected', 'There is no owner.'));
  await expectAppliedOnce(owner, await begin(second, REPRIORITISE, ids), ids);
}, 30_000);

it('finishes an operation whose previous runner saves its progress after it lost the lease', async () => {
  const { owner, second, third, ids } = await startApps(20);
  const commit = second.store.commit!.bind(second.store);
  let hasStalled = false;
  let finish = () => {};
  const finished = new Promise<void>((resolve) => {
    finish = resolve;
  });
  vi.spyOn(second.store, 'commit').mockImplementation(async (change) => {
    const stored = String(change.writes[0]?.value);
    if (hasStalled || !stored.includes('"inFlight"')) return commit(change);
    hasStalled = true;
    await replaceRunner(JSON.parse(stored).value.runner);
    const saved = await commit(change);
    // Stalls again, so that only the runner that holds the lease can finish the operation.
    await finished;
    return saved;
  });
  /** Takes the run job from the stalled runner, and waits until the next one has changed a job. */
  async function replaceRunner(token: string) {
    const [run] = (await owner.store.browse({ queue: RUNS_QUEUE, state: 'leased' }, { limit: 1 })).rows;
    await second.store.release([{ id: run!.id, token }]);
    await vi.waitFor(async () => expect(await actionCounts(third.store, ids)).toContain(1), WAIT);
  }
  await reached(third, await begin(second, REPRIORITISE, ids, 20), 'done').finally(finish);
  expect(await actionCounts(third.store, ids)).toEqual(ids.map(() => 1));
}, 30_000);

it('stops a handler in another application, which alone can report on it', async () => {
  const { second, third, ids } = await startApps(1);
  const send = (_job: unknown, { signal }: { signal: AbortSignal }) =>
    new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
  const worker = startWorker({ store: second.store, queue: 'mail', handlers: { send } });
  onTestFinished(() => worker.close({ graceMs: 0 }));
  const path = `jobs/${ids[0]}`;
  await vi.waitFor(async () => expect((await third.get(path)).body.job.state).toBe('leased'), WAIT);
  await third.post(`${path}/actions/cancel`).expect(200);
  const runIn = async (app: App) => (await app.get(path)).body.cancelledRun;
  await vi.waitFor(async () => expect(await runIn(second)).toMatchObject({ known: true, ended: 'stopped' }), WAIT);
  expect(await runIn(third)).toMatchObject({ known: false });
}, 30_000);
