import { join } from 'node:path';
import * as current from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startWaitingJob } from '../../packages/store-tests/src/steps/waiting-job.js';
import { Release } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, whyNotBuildable } from './build-release.js';

/** The last release without steps. */
const release = new Release('185cc95f');

it(`steps work while ${release.name} owns the log, runs the spawned jobs and ends their flow`, async ({ skip }) => {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const released = loadRelease<typeof current>(release, 'core');
  const options = { directory: join(path, 'log'), shared: true };
  const [owner, connected] = [await released.openLogStore(options), await current.openLogStore(options)];
  for (const store of [owner, connected]) onTestFinished(() => store.close());

  const { approve, finish } = await startWaitingJob(connected);
  await approve(connected);
  const worker = released.startWorker({ store: owner, queue: 'parcels', handler: () => true });
  onTestFinished(() => worker.close());
  const flows = new released.Flows({ store: owner });
  await vi.waitFor(async () => expect((await flows.list()).flows).toMatchObject([{ state: 'completed' }]), 20_000);
  await finish(connected);
}, 120_000);
