import { join } from 'node:path';
import * as current from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startWaitingJob } from '../../packages/store-tests/src/steps/waiting-job.js';
import { expectDeprecatedForm } from '../compatibility/deprecated-form.js';
import { RELEASES, Release } from '../compatibility/release.js';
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

/** The `steps` option came one release after steps, together with queue rules. */
const WITH_STEPS = [
  ...RELEASES.filter((one) => one.has('rules')).map((withSteps) => ({ withSteps, steps: true })),
  ...RELEASES.filter((one) => one.has('durable')).map((withSteps) => ({ withSteps, steps: false })),
];

it.for(WITH_STEPS)(
  'workers of $withSteps.name, which owns the log, take turns with current ones (steps: $steps)',
  async ({ withSteps, steps }, { skip }) => {
    const unbuildable = whyNotBuildable(withSteps);
    if (unbuildable !== undefined) skip(unbuildable);
    if (!steps) expectDeprecatedForm('orders');
    const { path, remove } = await temporaryDirectory();
    onTestFinished(remove);
    const versions = [];
    for (const core of [loadRelease<typeof current>(withSteps, 'core'), current]) {
      const store = await core.openLogStore({ directory: join(path, 'log'), shared: true });
      onTestFinished(() => store.close());
      versions.push({ core, store });
    }
    const queue = new current.Queue('orders', { store: versions[1].store });
    const { id } = await queue.enqueue('order', null, { dedupe: { key: 'order' } });
    const [turns, primary, fallback] = [[0, 1, 2, 3], vi.fn().mockRejectedValue(new Error('Declined.')), vi.fn()];
    const handler = async (_, { step }) => {
      for (const turn of turns) {
        await step.receive(`turn ${turn}`, { messages: ['go'], timeoutMs: 600_000 });
        await step.run(`primary ${turn}`, primary).catch(() => step.run(`fallback ${turn}`, fallback));
      }
    };
    for (const turn of turns) {
      const { core, store } = versions[turn % 2];
      const worker = core.startWorker({ store, queue: 'orders', handler, ...(steps && { steps: { maxAttempts: 1 } }) });
      await queue.send(id, 'go');
      await vi.waitFor(() => expect(fallback).toHaveBeenCalledTimes(turn + 1)).finally(() => worker.close());
    }
    expect(await queue.job(id)).toMatchObject({ state: 'completed', attempts: 1 });
    expect(primary).toHaveBeenCalledTimes(turns.length);
  },
);
