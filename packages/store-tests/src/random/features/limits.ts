import assert from 'node:assert/strict';
import { type LimitBounds, RateLimited } from '@holdfast/contract';
import { type LimitDeclaration, Limits } from '@holdfast/core';
import type { SeededRandom } from '@holdfast/testing';
import { findViolations, type JobHistory } from '../../limits/violations.js';
import { COST_MAX } from '../../limits/workload.js';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';

const HOLD_MS_MIN = 250;
const WINDOW_MS_MAX = 1000;

/** No claim exceeds a concurrency or a rate, or ignores a hold. Queues share limiters, and groups take turns. */
export function limits(cluster: Cluster): Feature {
  const { random, clock, model } = cluster;
  const declaration = randomLimits(random);
  const leases = new Map<ModelJob, { startedAtMs: number; endedAtMs?: number; unstarted?: true }>();
  /** The group in which each job last started. A correction can change it when the job is released. */
  const groups = new Map<ModelJob, string | undefined>();
  const holds: { queue: string; group: string | undefined; untilMs: number }[] = [];
  /** One item for each lease, in the order of the claims, because a job can change its queue between leases. */
  let recent: JobHistory[] = [];

  function slowDown({ handlers }: Process): void {
    const options = random.chance(0.5) ? { limiter: random.pick(['crm', 'erp', 'tenant', 'unlisted']) } : {};
    handlers.shift()?.(new RateLimited(random.pick([1, 2000]), options));
  }

  function checkStart(job: ModelJob): void {
    const nowMs = clock.now();
    const lease = { startedAtMs: nowMs };
    leases.set(job, lease);
    groups.set(job, job.stored.group);
    recent = recent.filter(({ attemptLog }) => (attemptLog[0]!.endedAtMs ?? nowMs) >= nowMs - WINDOW_MS_MAX);
    recent.push({ ...job.stored, id: job.label, queue: job.queue, state: 'completed', attemptLog: [lease] });
    const [violation] = findViolations(declaration, recent);
    assert(violation === undefined, violation);
    const isHeld = holds.some(
      ({ queue, group = job.stored.group, untilMs }) =>
        queue === job.queue && group === job.stored.group && nowMs < untilMs,
    );
    assert(!isHeld, `${describe(job)} started although RateLimited had just been thrown in its scope.`);
  }

  return {
    operations: [{ weight: 3, run: slowDown }],
    setUp() {
      cluster.log(`limits: ${JSON.stringify(declaration)}`);
      return new Limits(cluster.store).declare(declaration);
    },
    onStatus(job, previous) {
      if (previous === 'leased') leases.get(job)!.endedAtMs = clock.now();
      if (job.status === 'leased') checkStart(job);
    },
    onCall({ method, args, result }) {
      if (method === 'release' || method === 'fail') {
        for (const [index, { id, unstarted }] of args[0].entries())
          if (unstarted && result[index] === 'ok') leases.get(model.job(id))!.unstarted = true;
      }
      if (method !== 'release') return;
      for (const [index, { id, hold }] of args[0].entries()) {
        if (hold === undefined || hold.limiter !== undefined || result[index] !== 'ok') continue;
        const job = model.job(id);
        const [queue, group] = [job.queue, groups.get(job)];
        holds.push({ queue, group, untilMs: clock.now() + Math.max(HOLD_MS_MIN, hold.forMs) });
      }
    },
  };
}

function randomLimits(random: SeededRandom): LimitDeclaration {
  const density = random.pick([0.15, 0.55]);
  const rate = () =>
    random.chance(density)
      ? { rate: { max: COST_MAX + random.below(8), perMs: WINDOW_MS_MAX - random.below(900) } }
      : {};
  const bounds = (): LimitBounds => ({
    ...(random.chance(density) && { concurrency: 1 + random.below(4) }),
    ...rate(),
  });
  const limiters = { crm: bounds(), erp: bounds(), tenant: { ...bounds(), perGroup: true } };
  const queue = (onDead?: 'hold' | 'continue') => ({
    limits: { ...bounds(), limiters: Object.keys(limiters).filter(() => random.chance(0.5)) },
    groups: onDead ? { ordered: true, onDead, ...rate() } : { ...bounds(), weight: 1 + random.below(3) },
  });
  return { limiters, queues: { sync: queue(), export: queue(), hold: queue('hold'), continue: queue('continue') } };
}
