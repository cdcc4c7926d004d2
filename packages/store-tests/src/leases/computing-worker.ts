import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JobDetail, JobStore } from '@holdfast/contract';
import { expect, vi } from 'vitest';
import type { WorkerOpening } from '../proof/proof.js';
import { WorkerProcess } from '../proof/worker-process.js';

/** The built file, even if this module runs from its source. */
export const PROGRAM = new URL('../../dist/leases/computing-program.js', import.meta.url);
const JOB = { queue: 'reports', name: 'render', payload: '{}', maxAttempts: 1 };
const JOBS = 3;
/** Half of it is enough for a thread to load a driver and connect on a busy machine. */
const LEASE_MS = 10_000;
export const WITHIN = { timeout: 30_000, interval: 50 };

export const COMPUTING_TIMEOUT_MS = 3 * WITHIN.timeout;

export interface ComputingPlan {
  readonly opening: WorkerOpening;
  readonly leaseMs: number;
  readonly unblockFile: string;
}

/** A process that has claimed some jobs, and whose first handler blocks the event loop. */
export class ComputingWorker {
  readonly process: WorkerProcess;
  readonly #store: JobStore;
  readonly #ids: readonly string[];
  readonly #plan: ComputingPlan;
  #starts = 0;

  /** @param store the same store as `opening`, which expires leases meanwhile */
  static async during(
    store: JobStore,
    opening: WorkerOpening,
    test: (worker: ComputingWorker) => Promise<void>,
    leaseMs = LEASE_MS,
  ): Promise<void> {
    const ids = (await store.enqueue(Array(JOBS).fill(JOB))).map(({ id }) => id);
    const directory = mkdtempSync(join(tmpdir(), 'holdfast-computing-'));
    const worker = new ComputingWorker(store, ids, { opening, leaseMs, unblockFile: join(directory, 'unblock') });
    try {
      await worker.process.isWorking;
      await test(worker);
    } finally {
      worker.process.kill();
      await worker.process.ended;
      rmSync(directory, { recursive: true, force: true });
    }
  }

  private constructor(store: JobStore, ids: readonly string[], plan: ComputingPlan) {
    this.#store = store;
    this.#ids = ids;
    this.#plan = plan;
    this.process = new WorkerProcess(PROGRAM, [JSON.stringify(plan)], () => this.#starts++);
  }

  /** Checks that the jobs are still leased some time after their leases would have ended without a renewal. */
  async outlastLeases(): Promise<void> {
    const untilMs = Date.now() + this.#plan.leaseMs + 1000;
    await vi.waitUntil(async () => Date.now() > untilMs || !(await this.#areAll('leased')), WITHIN);
    expect(await this.#jobs()).toMatchObject(Array(JOBS).fill({ state: 'leased' }));
  }

  /** Ends the block, and checks that each job ran once and that the process can exit. */
  async complete(): Promise<void> {
    writeFileSync(this.#plan.unblockFile, '');
    await vi.waitUntil(() => this.#areAll('completed'), WITHIN);
    this.process.finish();
    await this.process.ended;
    expect(this.#starts).toBe(JOBS);
  }

  /** @returns how many lease durations passed from this call until the jobs had lost their leases */
  async loseLeases(): Promise<number> {
    const sinceMs = Date.now();
    await vi.waitUntil(() => this.#areAll('dead'), WITHIN);
    expect(await this.#jobs()).toMatchObject(Array(JOBS).fill({ lastError: { class: 'LeaseExpired' } }));
    return (Date.now() - sinceMs) / this.#plan.leaseMs;
  }

  #jobs(): Promise<(JobDetail | undefined)[]> {
    return Promise.all(this.#ids.map((id) => this.#store.job(id)));
  }

  async #areAll(state: JobDetail['state']): Promise<boolean> {
    return (await this.#jobs()).every((job) => job?.state === state);
  }
}

export function checkComputingKeepsLeases(store: JobStore, opening: WorkerOpening): Promise<void> {
  return ComputingWorker.during(store, opening, async (worker) => {
    await worker.outlastLeases();
    await worker.complete();
  });
}

/** @param stop freezes the process, or cuts it off from the store */
export function checkStoppedLosesLeases(
  store: JobStore,
  opening: WorkerOpening,
  stop: (worker: ComputingWorker) => void,
): Promise<void> {
  return ComputingWorker.during(store, opening, async (worker) => {
    await worker.outlastLeases();
    stop(worker);
    expect(await worker.loseLeases()).toBeLessThan(3);
  });
}
