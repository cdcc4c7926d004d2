import assert from 'node:assert/strict';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { JOB_NAMES, QUEUES } from '../scenario.js';

const WINDOW_MS = 5000;
const DEDUPES = [
  { key: 'until', until: 'deleted' },
  { key: 'window', windowMs: WINDOW_MS },
] as const;

/** Keys with `until` or `windowMs` are held exactly as long as they should be, by one job at a time. */
export function lastingKeys(cluster: Cluster): Feature {
  const { random, scenario, clock } = cluster;
  /** The time of each holder's enqueue. */
  const holders = new Map<ModelJob, number>();

  function release(): void {
    for (const [job, atMs] of holders) {
      const isReleased = job.stored.dedupe?.until
        ? job.deletedBy !== undefined || job.status === 'cancelled' || job.queue !== job.stored.queue
        : clock.now() >= atMs + WINDOW_MS;
      if (isReleased) holders.delete(job);
    }
  }

  function holderOf(queue: string, key: string): ModelJob | undefined {
    release();
    return [...holders.keys()].find(({ stored }) => stored.queue === queue && stored.dedupe?.key === key);
  }

  function enqueue(process: Process): void {
    const options = { ...scenario.jobOptions(), dedupe: random.pick(DEDUPES) };
    process.spawn(() =>
      process.queue(scenario.queue()).enqueue(random.pick(JOB_NAMES), scenario.label('job'), options),
    );
  }

  async function checkHolders(): Promise<void> {
    for (const queue of QUEUES) {
      for (const { key } of DEDUPES) {
        const [expected, id] = [holderOf(queue, key), await cluster.store.keyHolder(queue, key)];
        assert(id === expected?.id, `The key ${key} of ${queue} is held by ${id} instead of ${expected?.label}.`);
      }
    }
  }

  return {
    operations: [
      { weight: 3, run: enqueue },
      { weight: 1, run: checkHolders },
    ],
    onStored(job) {
      const { queue, dedupe } = job.stored;
      if (dedupe === undefined || (dedupe.until ?? dedupe.windowMs) === undefined) return;
      const holder = holderOf(queue, dedupe.key);
      assert(holder === undefined, `${job.label} was stored while ${holder?.label} held its key.`);
      holders.set(job, clock.now());
    },
    onCall: release,
    checkEmpty: checkHolders,
  };
}
