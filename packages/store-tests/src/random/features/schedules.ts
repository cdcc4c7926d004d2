import assert from 'node:assert/strict';
import type { Schedule } from '@holdfast/contract';
import { Queue, Schedules } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';
import { BY, DAY_MS, HOUR_MS } from '../scenario.js';
import { RetriedTicks } from './retried-ticks.js';

/** Schedules are defined, redefined and removed. A tick makes at most one job, and no tick stays due. */
export function schedules(cluster: Cluster): Feature {
  const { random, scenario, clock } = cluster;
  const targets = [1, 2].map(() => ({ queue: scenario.queue(), key: scenario.label('schedule') }));
  const ticks = new Set<string>();
  const retried = new RetriedTicks(cluster);
  let definitions = 0;
  let stored: readonly { readonly queue: string; readonly key: string }[] = [];

  /** @returns the schedule's interval */
  function define(process: Process, baseMs: number = random.pick([1000, 10_000, HOUR_MS, DAY_MS])): number {
    const { queue, key } = random.pick(targets);
    const policy = {
      // Every definition has a timing of its own.
      everyMs: baseMs + 1000 * definitions++,
      overlap: random.pick(['skip', 'wait', 'allow', 'cancel'] as const),
      missed: random.pick(['latest', 'skip'] as const),
      ...(random.chance(0.5) && { runsMax: 1 + random.below(2) }),
    };
    const options = { ...scenario.jobOptions(), ...policy, name: 'x', payload: `${key}.${definitions}` };
    retried.onDefined(options.payload, policy.overlap);
    cluster.log(`${process.name} defines ${key} as ${JSON.stringify(policy)}`);
    process.spawn(() => process.queue(queue).schedule(key, options, BY));
    return policy.everyMs;
  }

  function remove(process: Process): void {
    const { queue, key } = random.pick(targets);
    cluster.log(`${process.name} removes ${key}`);
    process.spawn(() => process.queue(queue).removeSchedule(key, BY));
  }

  return {
    operations: [
      { weight: 2, run: define },
      { weight: 1, run: remove },
      { weight: 1, run: (process) => retried.retryBetweenTicks(process, define(process, 1000)) },
    ],
    setUp: () => leaveNote(new Queue(scenario.queue(), { store: cluster.store })),
    onStored(job) {
      const { schedule } = job.stored.meta ?? {};
      if (schedule === undefined) return;
      const tick = `"${job.label}" ${schedule.tickAtMs} ${schedule.key}`;
      assert(!ticks.has(tick), `The tick ${tick} made a second job.`);
      ticks.add(tick);
      retried.onTick(job);
    },
    onStatus: (job, previous) => retried.onStatus(job, previous),
    handle: (context) => retried.handle(context),
    onCall: (call) => retried.onCall(call),
    async checkIdle() {
      const { schedules: rows } = await new Schedules(cluster.store).list({});
      stored = rows;
      for (const row of rows) checkIdle(row, ticks, clock.now());
    },
    recover: (process) => Promise.all(stored.map(({ queue, key }) => process.queue(queue).removeSchedule(key, BY))),
  };
}

/** A store that has had a schedule keeps one note of the time, which belongs to the baseline of its entries. */
async function leaveNote(queue: Queue): Promise<void> {
  await queue.schedule('earlier', { everyMs: DAY_MS });
  await queue.removeSchedule('earlier');
}

function checkIdle(schedule: Schedule, ticks: ReadonlySet<string>, nowMs: number): void {
  const { key, status, nextAtMs = Number.POSITIVE_INFINITY, waitingFor, job } = schedule;
  assert(waitingFor !== undefined || nextAtMs > nowMs, `A tick of ${key} stays due.`);
  const hasRun = [...ticks].some((tick) => tick.startsWith(job.payload as string));
  assert(status !== 'finished' || hasRun, `${key} is finished, but never ran with its new timing.`);
}
