import { join } from 'node:path';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { type Job, openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished, type TestContext } from 'vitest';
import { RELEASES, Release } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, whyNotBuildable } from '../upgrades/build-release.js';

/** The first release whose owner respects the thread that renews the leases of a blocked process. */
const FIRST_WITH_THREAD = RELEASES.findIndex(({ name }) => name === 'deb4fbcd');
const JOBS = 10;

it('a worker that computes beside an owner of ec9e897c warns, and then runs fewer jobs', async (context) => {
  const { warnings } = await computeBeside(new Release('ec9e897c'), context);
  expect(warnings).toContainEqual(expect.stringContaining('once the owner of the log runs this release'));
});

it.for(RELEASES.slice(FIRST_WITH_THREAD))(
  'a worker that computes beside an owner of $name keeps its leases',
  async (release, context) => {
    expect(await computeBeside(release, context)).toEqual({ warnings: [], attempts: Array(JOBS).fill(1) });
  },
);

/** Completes jobs that together block the event loop for longer than a lease, while the release owns the log. */
async function computeBeside(release: Release, { skip }: TestContext) {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const options = { directory: join(path, 'queue'), shared: true };
  const [owner, store] = [await loadRelease(release, 'core').openLogStore(options), await openLogStore(options)];
  for (const each of [owner, store]) onTestFinished(() => each.close());
  const warnings: string[] = [];
  Object.assign(backgroundTasksOf(store).logger, { warn: (line: string) => warnings.push(line) });
  const queue = new Queue('reports', { store, defaults: { backoff: { kind: 'fixed', baseMs: 0 } } });
  await queue.enqueueMany(Array(JOBS).fill({ name: 'render', payload: null }));

  const attempts: number[] = [];
  const handler = ({ attempt }: Job) => {
    attempts.push(attempt);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  };
  const worker = startWorker({ store, queue: 'reports', leaseMs: 2000, handler });
  onTestFinished(() => worker.close());
  await expect.poll(() => queue.counts(), { timeout: 50_000 }).toMatchObject({ completed: JOBS });
  return { warnings, attempts };
}
