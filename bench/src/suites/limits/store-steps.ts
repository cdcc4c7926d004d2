/** The measurements that run only on Holdfast's stores. */
import { openLogStore } from '@holdfast/core';
import { ratioInTurns, repeat, timed } from '../../runner/rounds.js';
import { addMany, type Open, using } from './limited-queue.js';
import type { Plan } from './plan.js';
import { type HoldfastQueue, type HoldfastRules, limitedQueueIn } from './queues/holdfast.js';

const CONCURRENCY = 100;
const JOBS_PER_GROUP = 2;
const PER_CLAIM = 1000;

/** The rate's window outlasts the run, so that no start is forgotten. */
const GROUP_RULES = {
  concurrency: { concurrency: 1 },
  rate: { groupRate: { max: 10, perMs: 3_600_000 } },
} as const satisfies Record<string, HoldfastRules>;

export type GroupLimit = keyof typeof GROUP_RULES;

const groupKey = (number: number) => `tenant-${String(number).padStart(7, '0')}`;

/** Divides the drain rate of many limited groups by that of as many plain jobs. */
export async function groupDrain(
  open: Open<HoldfastQueue>,
  { rounds, activeGroups }: Plan,
  limit: GroupLimit,
): Promise<number[]> {
  const jobs = JOBS_PER_GROUP * activeGroups;
  const drainMs = (rules: HoldfastRules, groupOf: (number: number) => string | undefined) =>
    using(open(rules), async (queue) => {
      await addMany(queue, jobs, groupOf);
      let left = jobs;
      return timed(
        () => new Promise<void>((resolve) => queue.work(CONCURRENCY, () => void (--left === 0 && resolve()))),
      );
    });
  const plain = () => drainMs({}, () => undefined);
  const grouped = () => drainMs(GROUP_RULES[limit], (number) => groupKey(number % activeGroups));
  await grouped();
  return repeat(rounds, (round) => ratioInTurns(round, plain, grouped));
}

/**
 * Stores jobs in a log, each in a group of its own or all without one. A rate takes memory only after a start, so in
 * that case as many jobs are run first.
 */
export async function fillLog(directory: string, jobs: number, limit: GroupLimit, isGrouped: boolean): Promise<void> {
  const queue = await limitedQueueIn(await openLogStore({ directory }), GROUP_RULES[limit]);
  const add = () => addMany(queue, jobs, (number) => (isGrouped ? groupKey(number) : undefined));
  if (limit === 'rate') {
    await add();
    for (let left = jobs; left > 0;) {
      const claimed = await queue.claim(PER_CLAIM);
      await claimed.complete();
      left -= claimed.jobs;
    }
  }
  await add();
  await queue.close();
}

/** The resident size of this process after it has opened a log and claimed from it. */
export async function residentBytesWith(directory: string, limit: GroupLimit): Promise<number> {
  const queue = await limitedQueueIn(await openLogStore({ directory }), GROUP_RULES[limit]);
  await (await queue.claim(1)).complete();
  const bytes = process.memoryUsage.rss();
  await queue.close();
  return bytes;
}
