import { join } from 'node:path';
import * as current from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';

const ONCE = { steps: { maxAttempts: 1 } };

it.for([ONCE, {}])(
  'workers of the previous release with the options %j take turns with current ones',
  async (releasedOptions, { skip }) => {
    const unbuildable = whyNotBuildable(release);
    if (unbuildable !== undefined) skip(unbuildable);
    const { path, remove } = await temporaryDirectory();
    onTestFinished(remove);
    const versions = [];
    for (const core of [loadRelease<typeof current>(release, 'core'), current]) {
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
      const worker = core.startWorker({
        store,
        queue: 'orders',
        handler,
        ...(core === current ? ONCE : releasedOptions),
      });
      await queue.send(id, 'go');
      await vi.waitFor(() => expect(fallback).toHaveBeenCalledTimes(turn + 1)).finally(() => worker.close());
    }
    expect(await queue.job(id)).toMatchObject({ state: 'completed', attempts: 1 });
    expect(primary).toHaveBeenCalledTimes(turns.length);
  },
);
