import { join } from 'node:path';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { type Job, openLogStore, Queue, startWorker } from '@holdfast/core';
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

/**
 * Completes a job whose first attempt blocks the event loop for two leases, while the release owns the log. Several
 * shorter jobs would not do, because a worker renews its leases between them.
 */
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
