import type { JobDetail, JobStore } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { type Job, startWorker } from '@holdfast/core';
import { expect, vi } from 'vitest';
import type { WorkerOpening } from '../proof/proof.js';
import { WorkerProcess } from '../proof/worker-process.js';
import { type ComputingPlan, PROGRAM, WITHIN } from './computing-worker.js';

const JOB = { queue: 'reports', name: 'render', payload: '{}' };
const WITH_ATTEMPTS_LEFT = 3;
const ON_LAST_ATTEMPT = 7;

/**
 * Two deployments without shutdown hooks interrupt the same jobs. In the third process, those with attempts left run
 * side by side, and those on their last attempt follow each other without waiting for their times.
 */
export async function checkDeploymentsDelayNoJob(store: JobStore, opening: WorkerOpening): Promise<void> {
  const enqueued = await store.enqueue([
    ...Array(WITH_ATTEMPTS_LEFT).fill(JOB),
    ...Array(ON_LAST_ATTEMPT).fill({ ...JOB, maxAttempts: 3 }),
  ]);
  const untilAll = (state: JobDetail['state'], attempts: number) =>
    vi.waitFor(async () => {
      const jobs = await Promise.all(enqueued.map(({ id }) => store.job(id)));
      expect(jobs).toMatchObject(enqueued.map(() => ({ state, attempts })));
      return jobs as JobDetail[];
    }, WITHIN);
  for (const attempts of [1, 2]) {
    const plan: ComputingPlan = { opening, leaseMs: 2000, unblockFile: '' };
    const old = new WorkerProcess(PROGRAM, [JSON.stringify(plan)], () => {});
    await old.isWorking;
    old.kill();
    await untilAll('ready', attempts);
  }

  let started = 0;
  async function handler({ attempt, maxAttempts }: Job): Promise<void> {
    if (attempt === maxAttempts) return;
    started++;
    await vi.waitUntil(() => started === WITH_ATTEMPTS_LEFT, WITHIN);
  }
  const warn = vi.fn();
  Object.assign(backgroundTasksOf(store).logger, { warn });
  const worker = startWorker({ store, queue: JOB.queue, scheduler: false, handler });
  const jobs = await untilAll('completed', 3).finally(() => worker.close());
  for (const { attemptLog } of jobs.slice(0, WITH_ATTEMPTS_LEFT)) expect(attemptLog).toHaveLength(3);
  expect(jobs.flatMap(({ acts }) => acts)).toContainEqual(expect.objectContaining({ act: 'runNow' }));
  expect(warn.mock.calls.filter(([line]) => line.includes('its last'))).toHaveLength(ON_LAST_ATTEMPT);
}
