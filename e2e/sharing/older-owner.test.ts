import { join } from 'node:path';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { RELEASES } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, whyNotBuildable } from '../upgrades/build-release.js';

/** It ignores the thread that renews the leases of a blocked process. */
const release = RELEASES.find(({ name }) => name === 'ec9e897c');

it(`a worker that computes beside an owner of ${release.name} warns, and then runs fewer jobs`, async (context) => {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) context.skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const options = { directory: join(path, 'queue'), shared: true };
  const [owner, store] = [await loadRelease(release, 'core').openLogStore(options), await openLogStore(options)];
  for (const each of [owner, store]) onTestFinished(() => each.close());
  const warnings = [];
  Object.assign(backgroundTasksOf(store).logger, { warn: (line) => warnings.push(line) });
  const queue = new Queue('reports', { store, defaults: { backoff: { kind: 'fixed', baseMs: 0 } } });
  await queue.enqueueMany(Array(10).fill({ name: 'render', payload: null }));

  const handler = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  const worker = startWorker({ store, queue: 'reports', leaseMs: 2000, handler });
  onTestFinished(() => worker.close());
  await expect.poll(() => queue.counts(), { timeout: 50_000 }).toMatchObject({ completed: 10 });
  expect(warnings).toContainEqual(expect.stringContaining('once the owner of the log runs this release'));
});
