import type { JobStore, LeasedJob, LeaseRef, LimitBounds } from '@holdfast/contract';
import { type LimitDeclaration, Limits } from '@holdfast/core';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect } from 'vitest';
import type { DifferentialTest, Subject } from '../differential/compare-stores.js';
import { findViolations } from './violations.js';
import { COST_MAX, countCompleted, QUEUES, randomJob, readJobs } from './workload.js';

const STEPS = 80;
const FAILURE = { class: 'Error', message: 'try again' };
/** Longer than any lease, window or place in a line, so every round of draining can start a job. */
const ROUND_MS = 2500;

/**
 * Runs random jobs under random limits in virtual time, with failures, holds, expired leases and restarts. Then checks
 * that no limit was exceeded and that all jobs completed. Unlike the differential test, it shares limiters between
 * queues and lets groups take turns.
 */
export async function runLimitedWorkload(test: Pick<DifferentialTest, 'seed' | 'runs' | 'open'>): Promise<void> {
  for (let seed = test.seed; seed < test.seed + test.runs; seed++) {
    const clock = new VirtualClock();
    const subject = await test.open({ clock, random: new SeededRandom(seed), retention: {}, seed });
    try {
      const violations = await new Workload(subject, clock, new SeededRandom(seed)).run();
      expect(violations, `Replay with HOLDFAST_SEED=${seed} HOLDFAST_RUNS=1.`).toEqual([]);
    } finally {
      await subject.close();
    }
  }
}

class Workload {
  readonly #subject: Subject;
  readonly #clock: VirtualClock;
  readonly #random: SeededRandom;
  readonly #ids: string[] = [];
  /** May include leases that have expired or that a restart has ended. */
  readonly #leases: LeaseRef[] = [];
  #store: JobStore;

  constructor(subject: Subject, clock: VirtualClock, random: SeededRandom) {
    this.#subject = subject;
    this.#clock = clock;
    this.#random = random;
    this.#store = subject.store;
  }

  /** @returns the violations */
  async run(): Promise<string[]> {
    const declaration = randomLimits(this.#random);
    await new Limits(this.#store).declare(declaration);
    await this.#enqueue(20);
    for (let step = 0; step < STEPS; step++) {
      await this.#step();
      // Each step has a millisecond of its own, so that the history shows their order.
      await this.#advance(this.#random.chance(0.15) ? 1 + this.#random.below(600) : 1);
    }
    await this.#drain();
    return findViolations(declaration, await readJobs(this.#store, this.#ids));
  }

  async #step(): Promise<void> {
    const random = this.#random;
    if (random.chance(0.03) && this.#subject.restart) {
      this.#store = await this.#subject.restart(random.pick(['closed', 'killed']));
    } else if (random.chance(0.08)) await this.#enqueue(3);
    else if (random.chance(0.5) && this.#leases.length > 0) {
      await this.#settle(this.#leases.splice(random.below(this.#leases.length), 1)[0]!);
    } else {
      const queues = random.chance(0.3) ? QUEUES : [random.pick(QUEUES)];
      const names = random.pick([{}, { names: ['x', 'y'] }, { names: ['x'] }]);
      const request = { queues, ...names, limit: 1 + random.below(8), leaseMs: random.pick([300, 2000]), worker: 'w' };
      this.#leases.push(...(await this.#store.claim(request)).map(refOf));
    }
  }

  async #enqueue(count: number): Promise<void> {
    const jobs = Array.from({ length: count }, () => randomJob(this.#random, '{}'));
    this.#ids.push(...(await this.#store.enqueue(jobs)).map(({ id }) => id));
  }

  #settle(lease: LeaseRef): Promise<unknown> {
    const random = this.#random;
    if (random.chance(0.6)) return this.#store.ack([lease]);
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    if (random.chance(0.5)) return this.#store.fail([{ ...lease, error: FAILURE, then: 'backoff' }]);
    const hold = { forMs: random.below(200), limiter: random.pick(['crm', 'erp', 'tenant', 'unlisted']) };
    return this.#store.release([{ ...lease, hold }]);
  }

  /** Stops when all jobs have completed, or when the store has stalled. */
  async #drain(): Promise<void> {
    for (let idleRounds = 0; idleRounds < 3 && (await countCompleted(this.#store)) < this.#ids.length; ) {
      const jobs = await this.#store.claim({ queues: QUEUES, limit: 100, leaseMs: 1000, worker: 'w' });
      await this.#advance(jobs.length > 0 ? 1 : ROUND_MS);
      await this.#store.ack(jobs.map(refOf));
      idleRounds = jobs.length > 0 ? 0 : idleRounds + 1;
    }
  }

  #advance(ms: number): Promise<void> {
    return this.#subject.advance?.(ms) ?? this.#clock.advance(ms);
  }
}

function randomLimits(random: SeededRandom): LimitDeclaration {
  const rate = () =>
    random.chance(0.5) ? { rate: { max: COST_MAX + random.below(8), perMs: 100 + random.below(900) } } : {};
  const bounds = (): LimitBounds => ({
    ...(random.chance(0.6) ? { concurrency: 1 + random.below(4) } : {}),
    ...rate(),
  });
  const limiters = { crm: bounds(), erp: bounds(), tenant: { ...bounds(), perGroup: true } };
  const queue = (ordered: boolean) => ({
    limits: { ...bounds(), limiters: Object.keys(limiters).filter(() => random.chance(0.5)) },
    groups: ordered ? { ordered, ...rate() } : { ...bounds(), weight: 1 + random.below(3) },
  });
  return { limiters, queues: { sync: queue(false), export: queue(false), events: queue(true) } };
}

function refOf({ id, token }: LeasedJob): LeaseRef {
  return { id, token };
}
