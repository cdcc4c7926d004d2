import assert from 'node:assert/strict';
import { Queue, Schedules } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';
import { BY, DAY_MS, HOUR_MS } from '../scenario.js';

/** Schedules are defined, redefined and removed. A tick makes at most one job, and no tick stays due. */
export function schedules(cluster: Cluster): Feature {
  const { random, scenario, clock } = cluster;
  const targets = [1, 2].map(() => ({ queue: scenario.queue(), key: scenario.label('schedule') }));
  const ticks = new Set<string>();
  const list = async () => (await new Schedules(cluster.store).list({})).schedules;
  let definitions = 0;
  let stored: readonly { readonly queue: string; readonly key: string }[] = [];

  function define(process: Process): void {
    const { queue, key } = random.pick(targets);
    const policy = {
      // Every definition has a timing of its own.
      everyMs: random.pick([1000, 10_000, HOUR_MS, DAY_MS]) + 1000 * definitions++,
      overlap: random.pick(['skip', 'wait', 'allow', 'cancel'] as const),
      missed: random.pick(['latest', 'skip'] as const),
      ...(random.chance(0.5) && { runsMax: 1 + random.below(2) }),
    };
    const options = { ...scenario.jobOptions(), ...policy, name: 'x', payload: `${key}.${definitions}` };
    cluster.log(`${process.name} defines ${key} as ${JSON.stringify(policy)}`);
    process.spawn(() => process.queue(queue).schedule(key, options, BY));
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
    ],
    // A store that has had a schedule keeps one note of the time, which belongs to the baseline of its entries.
    async setUp() {
      const queue = new Queue(scenario.queue(), { store: cluster.store });
      await queue.schedule('earlier', { everyMs: DAY_MS });
      await queue.removeSchedule('earlier');
    },
    onStored({ label, stored: { meta } }) {
      if (meta?.schedule === undefined) return;
      const tick = `"${label}" ${meta.schedule.tickAtMs} ${meta.schedule.key}`;
      assert(!ticks.has(tick), `The tick ${tick} made a second job.`);
      ticks.add(tick);
    },
    async checkIdle() {
      const rows = await list();
      stored = rows;
      for (const { key, status, nextAtMs = Number.POSITIVE_INFINITY, waitingFor, job } of rows) {
        assert(waitingFor !== undefined || nextAtMs > clock.now(), `A tick of ${key} stays due.`);
        const hasRun = [...ticks].some((tick) => tick.startsWith(job.payload as string));
        assert(status !== 'finished' || hasRun, `${key} is finished, but never ran with its new timing.`);
      }
    },
    recover: (process) => Promise.all(stored.map(({ queue, key }) => process.queue(queue).removeSchedule(key, BY))),
  };
}
