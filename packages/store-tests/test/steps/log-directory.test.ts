import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FLOW_TEST_TIMEOUT_MS as timeout } from '../../src/flows/acceptance.js';
import { killStepWorkers } from '../../src/steps/killed-workers.js';
import { startWaitingJob } from '../../src/steps/waiting-job.js';

const seed = chooseSeed();

function logOptions() {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-steps-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  return { directory: join(root, 'log'), shared: true, diskReserveBytes: 0, segmentBytes: 64 * 1024 };
}

it(`steps survive kills of the processes that share a directory (seed ${seed})`, { timeout }, async () => {
  const options = logOptions();
  await killStepWorkers({ module: '@holdfast/core', open: 'openLogStore', options }, () => openLogStore(options), seed);
});

it('steps, waits and unread messages survive the compaction of their segments', { timeout }, async () => {
  const options = logOptions();
  const segments = () => readdirSync(options.directory).filter((name) => name.endsWith('.segment'));
  let store = await openLogStore(options);
  onTestFinished(() => store.close());
  const { approve, finish } = await startWaitingJob(store);
  for (const proceed of [approve, finish]) {
    const written = segments();
    expect(written).not.toEqual([]);
    const overwrite = async () => {
      await store.commit({ writes: [{ namespace: 'app', key: 'filler', value: 'x'.repeat(30_000) }] });
      expect(segments().filter((name) => written.includes(name))).toEqual([]);
    };
    await vi.waitFor(overwrite, { timeout: timeout / 3, interval: 5 });
    await store.close();
    store = await openLogStore(options);
    await proceed(store);
  }
});

it('a tick and its child have the same keys after a restore, although their ids differ', { timeout }, async () => {
  const [original, restored] = [logOptions(), logOptions()];
  const before = await openLogStore(original);
  await new Queue('pay', { store: before }).schedule('payroll', {
    everyMs: 1000,
    missed: 'all',
    missedMax: 1000,
    runsMax: 1,
  });
  await before.close();
  cpSync(original.directory, restored.directory, { recursive: true });

  async function keysIn(options, otherJobs: number): Promise<string[]> {
    const store = await openLogStore(options);
    await store.enqueue(Array(otherJobs).fill({ queue: 'other', name: 'x', payload: '1' }));
    const keys = [];
    const handler = async ({ name }, { step }) => {
      await step.run('pay', ({ key }) => keys.push(key));
      if (name === 'payroll') await step.spawn('payouts', [{ queue: 'pay', name: 'payout', payload: 'ada' }]);
    };
    const worker = startWorker({ store, queue: 'pay', handler });
    onTestFinished(() => worker.close().then(() => store.close()));
    await expect.poll(() => new Set(keys).size).toBe(2);
    return keys;
  }
  expect(await keysIn(original, 1)).toEqual(await keysIn(restored, 5));
});
