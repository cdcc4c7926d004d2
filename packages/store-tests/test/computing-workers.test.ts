import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import {
  COMPUTING_TIMEOUT_MS,
  ComputingWorker,
  checkComputingKeepsLeases,
  checkStoppedLosesLeases,
} from '../src/leases/computing-worker.js';
import { checkDeploymentsDelayNoJob } from '../src/leases/deployments.js';

function sharedLog({ onTestFinished }) {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-leases-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const options = { directory: join(root, 'log'), shared: true, diskReserveBytes: 0 };
  const open = async () => {
    const store = await openLogStore(options);
    onTestFinished(() => store.close());
    return store;
  };
  return { open, opening: { module: '@holdfast/core', open: 'openLogStore', options } };
}

describe.concurrent('a process that computes, and does not own the log,', { timeout: COMPUTING_TIMEOUT_MS }, () => {
  it('keeps its leases', async (context) => {
    const { open, opening } = sharedLog(context);
    await checkComputingKeepsLeases(await open(), opening);
  });

  it('keeps its leases when another process takes the log over', async (context) => {
    const { open, opening } = sharedLog(context);
    const [owner, successor] = [await open(), await open()];
    await ComputingWorker.during(successor, opening, async (worker) => {
      await worker.outlastLeases();
      await owner.close();
      await worker.outlastLeases();
      await worker.complete();
    });
  });

  it('loses its leases on time once it is frozen', async (context) => {
    const { open, opening } = sharedLog(context);
    await checkStoppedLosesLeases(await open(), opening, (worker) => worker.process.kill('SIGSTOP'));
  });

  it('delays no healthy job if two deployments end it without shutdown hooks', async (context) => {
    const { open, opening } = sharedLog(context);
    await checkDeploymentsDelayNoJob(await open(), opening);
  });

  it('loses its leases in an endless loop', async (context) => {
    const { open, opening } = sharedLog(context);
    const test = async (worker) => expect(await worker.loseLeases()).toBeGreaterThan(8);
    await ComputingWorker.during(await open(), opening, test, 1200);
  });
});
