import { setTimeout as pause } from 'node:timers/promises';
import type { JobStore } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { type ReadableStore, type StoreAccount, storeAccount } from '../table-checks.js';
import { WorkerProcess } from './worker-process.js';

/** The fault to inject: none, SIGKILL of one worker after another, or termination of their connections. */
export type Fault = 'none' | 'kill' | 'terminate';

/** A store in its own schema. */
export interface ProofHarness extends ReadableStore {
  /** Opens the store in this process, sweeping ten times per second. */
  open(): Promise<JobStore>;
  /** Makes the server terminate two worker connections. */
  terminate(): Promise<void>;
  readonly worker: WorkerOpening;
}

/** How a worker process opens the store: a module URL, the function to call, and its options. */
export interface WorkerOpening {
  readonly module: string;
  readonly open: string;
  readonly options: Readonly<Record<string, unknown>>;
}

export interface ProofPlan {
  readonly jobs: number;
  readonly workers: number;
  readonly fault: Fault;
  readonly seed: number;
}

export interface ProofFigures extends StoreAccount {
  /** Job starts, as reported by the workers. */
  readonly starts: number;
  /** The number of job starts that reused a token, meaning that two workers shared a lease. */
  readonly sharedLeases: number;
  /** Jobs that were acknowledged with `ok` under more than one token. */
  readonly completedTwice: number;
  readonly faults: number;
  readonly seconds: number;
}

const PROGRAM = new URL('worker.js', import.meta.url);
const ENQUEUE_JOBS = 2000;
const FAULT_MS_MIN = 100;
const FAULT_MS_RANGE = 400;
const POLL_MS = 100;
const JOB = {
  queue: 'proof',
  name: 'count',
  payload: '{}',
  maxAttempts: null,
  backoff: { kind: 'fixed', baseMs: 0, maxMs: 0, jitter: 'none' },
} as const;

/**
 * Processes `plan.jobs` jobs in several worker processes while injecting faults. Returns counts that must account for
 * every attempt.
 */
export async function prove(harness: ProofHarness, plan: ProofPlan): Promise<ProofFigures> {
  const store = await harness.open();
  for (let left = plan.jobs; left > 0; left -= ENQUEUE_JOBS) {
    await store.enqueue(Array.from({ length: Math.min(left, ENQUEUE_JOBS) }, () => JOB));
  }
  const pool = new WorkerPool(harness, plan);
  const startedAtMs = performance.now();
  pool.begin();
  const done = async () => ((await store.queues())[0]?.counts.completed ?? 0) >= plan.jobs;
  const faults = pool.injectFaults();
  while (!(await done())) await pause(POLL_MS);
  const seconds = (performance.now() - startedAtMs) / 1000;
  await pool.end();
  const { starts, sharedLeases, completedTwice } = pool.account();
  return {
    ...(await storeAccount(harness, JOB.queue)),
    starts,
    sharedLeases,
    completedTwice,
    faults: await faults,
    seconds,
  };
}

/** Manages the worker processes and tallies their output. */
class WorkerPool {
  readonly #harness: ProofHarness;
  readonly #plan: ProofPlan;
  readonly #random: SeededRandom;
  readonly #tokens = new Set<string>();
  readonly #completions = new Map<string, Set<string>>();
  readonly #gone: Promise<void>[] = [];
  #workers: WorkerProcess[] = [];
  #hired = 0;
  #starts = 0;
  #sharedLeases = 0;
  #ended = false;

  constructor(harness: ProofHarness, plan: ProofPlan) {
    this.#harness = harness;
    this.#plan = plan;
    this.#random = new SeededRandom(plan.seed);
  }

  begin(): void {
    this.#workers = Array.from({ length: this.#plan.workers }, () => this.#hire());
  }

  /**
   * Injects faults until `end` is called.
   * @returns the number of faults injected
   */
  async injectFaults(): Promise<number> {
    const { fault } = this.#plan;
    for (let faults = 0; ; faults++) {
      await pause(FAULT_MS_MIN + this.#random.below(FAULT_MS_RANGE));
      if (fault === 'none' || this.#ended) return faults;
      if (fault === 'terminate') await this.#harness.terminate();
      else await this.#replaceOne();
    }
  }

  async end(): Promise<void> {
    this.#ended = true;
    for (const worker of this.#workers) worker.finish();
    await Promise.all([...this.#gone, ...this.#workers.map(({ ended }) => ended)]);
  }

  account() {
    const completedTwice = [...this.#completions.values()].filter(({ size }) => size > 1).length;
    return { starts: this.#starts, sharedLeases: this.#sharedLeases, completedTwice };
  }

  #hire(): WorkerProcess {
    const name = `worker-${this.#hired++}`;
    const { module, open, options } = this.#harness.worker;
    return new WorkerProcess(PROGRAM, [module, open, JSON.stringify(options), name], (line) =>
      this.#hear(line.split(' ')),
    );
  }

  #hear([what, id = '', token = '', result]: string[]): void {
    if (what === 'start') {
      this.#starts++;
      if (this.#tokens.has(token)) this.#sharedLeases++;
      this.#tokens.add(token);
    }
    if (what === 'acked' && result === 'ok')
      this.#completions.set(id, (this.#completions.get(id) ?? new Set()).add(token));
  }

  async #replaceOne(): Promise<void> {
    const index = this.#random.below(this.#workers.length);
    // On a busy machine, workers would otherwise be killed faster than they start, and no job would complete.
    await Promise.race([this.#workers[index]?.isWorking, this.#workers[index]?.ended]);
    if (this.#ended) return;
    const [victim] = this.#workers.splice(index, 1, this.#hire());
    if (victim === undefined) return;
    victim.kill();
    this.#gone.push(victim.ended);
  }
}

/** Describes each invariant that the figures violate. Empty if all hold. */
export function faultsOf(plan: ProofPlan, figures: ProofFigures): string[] {
  const { completed, attempts, expired, unexplained, starts, sharedLeases, completedTwice } = figures;
  const claims: readonly (readonly [boolean, string])[] = [
    [completed === plan.jobs, `${completed} of ${plan.jobs} jobs completed`],
    [attempts === plan.jobs + expired, `${attempts} attempts, but ${plan.jobs} jobs and ${expired} expired leases`],
    [unexplained === 0, `${unexplained} jobs have an unexplained attempt`],
    [sharedLeases === 0, `${sharedLeases} leases were given to two workers`],
    [completedTwice === 0, `${completedTwice} jobs were completed under two tokens`],
    // A worker that is killed or loses a response does not report every job that it leased.
    [starts <= attempts, `${starts} starts, but ${attempts} attempts`],
    [
      plan.fault !== 'none' || (expired === 0 && starts === plan.jobs),
      `${starts} starts and ${expired} expiries without a fault`,
    ],
  ];
  return claims.filter(([holds]) => !holds).map(([, problem]) => problem);
}
