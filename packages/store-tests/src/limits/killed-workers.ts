import process from 'node:process';
import type { JobDetail, JobStore } from '@holdfast/contract';
import { type LimitDeclaration, Limits } from '@holdfast/core';
import { SeededRandom } from '@holdfast/testing';
import { expect, vi } from 'vitest';
import type { WorkerOpening } from '../proof/proof.js';
import { WorkerProcess } from '../proof/worker-process.js';
import { findViolations, type JobHistory } from './violations.js';
import { countCompleted, randomJob, readJobs } from './workload.js';

/** The built file, even if this module runs from its source. */
const PROGRAM = new URL('../../dist/limits/worker-program.js', import.meta.url);
/** HOLDFAST_LIMITED_JOBS=1500 runs for about 40 seconds. */
const JOBS = Number(process.env.HOLDFAST_LIMITED_JOBS ?? 300);
/** For this many jobs, one kills the process that runs it, and the oldest process is killed once. */
const JOBS_PER_KILL = 150;
const WITHIN = { timeout: 60_000 + JOBS * 100, interval: 20 };

export const KILLED_WORKERS_TIMEOUT_MS = 3 * WITHIN.timeout;

/** The workers have many more slots than these limits allow. */
const LIMITS: LimitDeclaration = {
  limiters: {
    crm: { concurrency: 5, rate: { max: 45, perMs: 500 } },
    tenant: { perGroup: true, concurrency: 2, rate: { max: 12, perMs: 500 } },
  },
  queues: {
    sync: {
      limits: { concurrency: 4, rate: { max: 10, perMs: 200 }, limiters: ['crm'] },
      groups: { concurrency: 2, rate: { max: 4, perMs: 200 } },
    },
    export: { limits: { limiters: ['crm', 'tenant'] } },
    events: { limits: { limiters: ['tenant'] }, groups: { ordered: true } },
  },
};

/** The payload of a job. */
export interface Task {
  readonly runMs: number;
  readonly firstAttempt: 'completes' | 'fails' | 'kills';
}

export interface WorkerPlan {
  readonly opening: WorkerOpening;
  /** Makes the workers write garbage, and requires the store to compact it. */
  readonly compacts?: boolean;
  readonly seed: number;
}

export interface KilledWorkersTest extends WorkerPlan {
  /** Opens the same store as `opening`, in this process. */
  open(): Promise<JobStore>;
}

/**
 * Four processes run limited jobs while they are killed and replaced. The first victim is the process that opened the
 * store first, so it owns the log or leads the sweeps. The limits are then checked against the store's own history.
 */
export async function killLimitedWorkers({ open, ...plan }: KilledWorkersTest): Promise<void> {
  const ids = await using(open, (store) => prepare(store, new SeededRandom(plan.seed)));
  const pool = new WorkerPool(plan);
  try {
    await pool.start();
    await vi.waitUntil(() => pool.done.size === ids.length, WITHIN);
    const jobs = await using(open, async (store) => {
      await vi.waitUntil(async () => (await countCompleted(store)) === ids.length, { ...WITHIN, interval: 100 });
      await pool.finish();
      return readJobs(store, ids);
    });
    expect(findViolations(LIMITS, jobs.map(withUnstarted))).toEqual([]);
    const forgotten = jobs.filter(({ id, attemptLog }) => attemptLog.length < (pool.starts.get(id) ?? 0));
    expect(forgotten, 'jobs that started more often than the store recorded').toEqual([]);
    const outcomes = jobs.flatMap(({ attemptLog }) => attemptLog.map(({ outcome }) => outcome));
    for (const outcome of [/failed/, /released/, /leaseExpired|processEnded/]) {
      expect(outcomes).toContainEqual(expect.stringMatching(outcome));
    }
    if (plan.compacts) expect(pool.hasCompacted, 'whether the store compacted').toBe(true);
  } finally {
    await pool.kill();
  }
}

/** @returns the ids of the jobs */
async function prepare(store: JobStore, random: SeededRandom): Promise<string[]> {
  await new Limits(store).declare(LIMITS);
  const jobs = Array.from({ length: JOBS }, (_, index) => {
    const ordinary = random.chance(0.15) ? 'fails' : 'completes';
    const task: Task = {
      runMs: 5 + random.below(40),
      firstAttempt: index % JOBS_PER_KILL === 100 ? 'kills' : ordinary,
    };
    return randomJob(random, JSON.stringify(task));
  });
  return (await store.enqueue(jobs)).map(({ id }) => id);
}

async function using<Result>(
  open: () => Promise<JobStore>,
  use: (store: JobStore) => Promise<Result>,
): Promise<Result> {
  const store = await open();
  return use(store).finally(() => store.close());
}

/** Keeps four worker processes running, and collects their reports. */
class WorkerPool {
  /** The number of reported starts of each job. */
  readonly starts = new Map<string, number>();
  /** The jobs whose handler has returned. */
  readonly done = new Set<string>();
  hasCompacted = false;
  readonly #plan: WorkerPlan;
  /** Oldest first. */
  readonly #workers = new Set<WorkerProcess>();
  #spawned = 0;
  #isEnding = false;

  constructor(plan: WorkerPlan) {
    this.#plan = plan;
  }

  /** The processes start their workers when all of them have opened the store. */
  async start(): Promise<void> {
    await this.#spawn().isWorking;
    await Promise.all([this.#spawn(), this.#spawn(), this.#spawn()].map(({ isWorking }) => isWorking));
    for (const worker of this.#workers) worker.proceed();
  }

  finish(): Promise<unknown> {
    return this.#end((worker) => worker.finish());
  }

  kill(): Promise<unknown> {
    return this.#end((worker) => worker.kill());
  }

  #end(end: (worker: WorkerProcess) => void): Promise<unknown> {
    this.#isEnding = true;
    for (const worker of this.#workers) end(worker);
    return Promise.all([...this.#workers].map(({ ended }) => ended));
  }

  #spawn(): WorkerProcess {
    const plan: WorkerPlan = { ...this.#plan, seed: this.#plan.seed + ++this.#spawned };
    const worker = new WorkerProcess(PROGRAM, [JSON.stringify(plan)], (line) => this.#read(line));
    this.#workers.add(worker);
    void worker.ended.then(() => {
      this.#workers.delete(worker);
      if (!this.#isEnding) this.#spawn().proceed();
    });
    return worker;
  }

  #read(line: string): void {
    const [word, id = ''] = line.split(' ');
    if (word === 'start') this.starts.set(id, (this.starts.get(id) ?? 0) + 1);
    if (word === 'compacted') this.hasCompacted = true;
    if (word !== 'done' || this.done.has(id)) return;
    this.done.add(id);
    if (this.done.size % JOBS_PER_KILL === 30) [...this.#workers][0]?.kill();
  }
}

/** A handler that releases its job logs a line, so the other releases are of claims that were handed back. */
function withUnstarted(job: JobDetail): JobHistory {
  const attemptLog = job.attemptLog.map((attempt) =>
    attempt.outcome === 'released' && !attempt.lines ? ({ ...attempt, unstarted: true } as const) : attempt,
  );
  return { ...job, attemptLog };
}
