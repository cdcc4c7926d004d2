import { join } from 'node:path';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { type Job, openLogStore, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import { expect, it, onTestFinished, type TestContext } from 'vitest';
import { RELEASES, Release } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, whyNotBuildable } from '../upgrades/build-release.js';

/** The first release whose owner respects the thread that renews the leases of a blocked process. */
const FIRST_WITH_THREAD = RELEASES.findIndex(({ name }) => name === 'deb4fbcd');
const LEASE_MS = 2000;

it('a worker that computes beside an owner of ec9e897c loses its lease, and says why', async (context) => {
  const { warnings, attempts } = await computeBeside(new Release('ec9e897c'), context);
  expect(attempts).toEqual([1, 2]);
  expect(warnings).toContainEqual(expect.stringContaining('once the owner of the log runs this release'));
});

it.for(RELEASES.slice(FIRST_WITH_THREAD))(
  'a worker that computes beside an owner of $name keeps its lease',
  async (release, context) => {
    expect(await computeBeside(release, context)).toEqual({ warnings: [], attempts: [1] });
  },
);

it.for(RELEASES.slice(FIRST_WITH_THREAD))('filters by duration beside an owner of $name', async (release, context) => {
  const store = await openBeside(release, context);
  await store.enqueue(['ran', 'waits'].map((name) => ({ queue: 'reports', name, payload: '{}' })));
  const leased = await store.claim({ queues: ['reports'], limit: 1, leaseMs: 60_000, worker: 'web' });
  await store.ack(leased.map(({ id, token }) => ({ id, token })));
  const { views, actions } = new Operator({ store, warn: expect.fail });
  const { rows, filter = {} } = await views.jobs.list({ q: 'took:<1h', sort: 'slowest' });
  expect(rows).toMatchObject([{ name: 'ran', durationMs: expect.any(Number) }]);
  const { summary } = await actions.bulk.plan({ act: { kind: 'remove' }, selection: { filter } });
  expect(summary.states).toEqual({ completed: 1 });
});

it.for(RELEASES.slice(FIRST_WITH_THREAD))('tells retries apart beside an owner of $name', async (release, context) => {
  const store = await openBeside(release, context);
  const job = { queue: 'mail', payload: '{}', backoff: { kind: 'fixed', baseMs: 60_000, jitter: 'none' } } as const;
  await store.enqueue([
    { ...job, name: 'fails' },
    { ...job, name: 'later', delayMs: 3_600_000 },
  ]);
  const leased = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'web' });
  const error = { class: 'Error', message: 'Down' };
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'backoff' })));
  const { views } = new Operator({ store, warn: expect.fail });
  expect((await views.jobs.list({ sort: 'due' })).rows).toMatchObject([{ name: 'fails' }, { name: 'later' }]);
  expect((await views.jobs.list({ sort: 'due', upcoming: true })).rows).toMatchObject([{ name: 'later' }]);
});

it("shows a job's output beside an owner of the latest release", async (context) => {
  const store = await openBeside(RELEASES.at(-1)!, context);
  const { id } = await new Queue('mail', { store }).enqueue('send', null);
  const worker = startWorker({ store, queue: 'mail', handler: (_, { stream }: StreamContext) => stream('Sent') });
  onTestFinished(() => worker.close());
  const { views } = new Operator({ store, warn: expect.fail });
  await expect.poll(async () => (await views.jobs.show(id)).stream).toEqual({ count: 1, text: 'Sent' });
});

/** Opens a log that the release owns. */
async function openBeside(release: Release, { skip }: TestContext) {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const options = { directory: join(path, 'queue'), shared: true };
  const [owner, store] = [await loadRelease(release, 'core').openLogStore(options), await openLogStore(options)];
  for (const each of [owner, store]) onTestFinished(() => each.close());
  return store;
}

/**
 * Completes a job whose first attempt blocks the event loop for two leases, while the release owns the log. Several
 * shorter jobs would not do, because a worker renews its leases between them.
 */
async function computeBeside(release: Release, context: TestContext) {
  const store = await openBeside(release, context);
  const warnings: string[] = [];
  Object.assign(backgroundTasksOf(store).logger, { warn: (line: string) => warnings.push(line) });
  const queue = new Queue('reports', { store, defaults: { backoff: { kind: 'fixed', baseMs: 0 } } });
  await queue.enqueue('render', null);

  const attempts: number[] = [];
  const handler = ({ attempt }: Job) => {
    attempts.push(attempt);
    if (attempt === 1) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 * LEASE_MS);
  };
  const worker = startWorker({ store, queue: 'reports', leaseMs: LEASE_MS, handler });
  onTestFinished(() => worker.close());
  await expect.poll(() => queue.counts(), { timeout: 50_000 }).toMatchObject({ completed: 1 });
  return { warnings, attempts };
}
