/** The measurements that run only on Holdfast's stores. */
import type { JobStore } from '@holdfast/contract';
import { Limits, openLogStore } from '@holdfast/core';
import { type PlainRatios, plainRatios } from '../../load/plain-ratios.js';
import { ratioInTurns, repeat, timed } from '../../runner/rounds.js';
import { addMany, JOB_NAME, type Open, type Rules, using } from './limited-queue.js';
import { LIMITED_QUEUES, type Plan, RATE } from './plan.js';
import { type HoldfastQueue, limitedQueueIn } from './queues/holdfast.js';

const CONCURRENCY = 100;
const JOBS_PER_GROUP = 2;
const GROUP_RULES: Rules = { concurrency: 1 };

const groupKey = (number: number) => `tenant-${String(number).padStart(7, '0')}`;

/** Divides the drain rate of many limited groups by that of as many plain jobs. */
export async function groupDrain(open: Open<HoldfastQueue>, { rounds, activeGroups }: Plan): Promise<number[]> {
  const jobs = JOBS_PER_GROUP * activeGroups;
  const drainMs = (rules: Rules, groupOf: (number: number) => string | undefined) =>
    using(open(rules), async (queue) => {
      await addMany(queue, jobs, groupOf);
      let left = jobs;
      return timed(
        () => new Promise<void>((resolve) => queue.work(CONCURRENCY, () => void (--left === 0 && resolve()))),
      );
    });
  const plain = () => drainMs({}, () => undefined);
  const grouped = () => drainMs(GROUP_RULES, (number) => groupKey(number % activeGroups));
  await grouped();
  return repeat(rounds, (round) => ratioInTurns(round, plain, grouped));
}

/** Divides the rates of a plain queue in a store with limited queues by those in a store without. */
export function plainQueue(open: Open<HoldfastQueue>, { rounds }: Plan, jobs: number): Promise<PlainRatios> {
  return using(open({}), (alone) =>
    using(open({}), async (beside) => {
      await addLimitedQueues(beside.store);
      return plainRatios(alone.store, beside.store, rounds, jobs);
    }),
  );
}

/** Each has a rate, a limiter and ten limited groups, with one running and one waiting job in each group. */
async function addLimitedQueues(store: JobStore): Promise<void> {
  const names = Array.from({ length: LIMITED_QUEUES }, (_, number) => `limited-${number}`);
  const settings = { limits: { rate: RATE, limiters: ['shared'] }, groups: { concurrency: 1 } };
  const queues = Object.fromEntries(names.map((name) => [name, settings]));
  await new Limits(store).declare({ limiters: { shared: { concurrency: 10_000 } }, queues });
  for (const queue of names) {
    const job = (number: number) => ({ queue, name: JOB_NAME, payload: '{}', group: groupKey(number % 10) });
    await store.enqueue(Array.from({ length: 20 }, (_, number) => job(number)));
    await store.claim({ queues: [queue], limit: 10, leaseMs: 3_600_000, worker: 'bench' });
  }
}

/** Stores jobs in a log, each in a group of its own or all without one. */
export async function fillLog(directory: string, jobs: number, isGrouped: boolean): Promise<void> {
  const queue = await limitedQueueIn(await openLogStore({ directory }), isGrouped ? GROUP_RULES : {});
  await addMany(queue, jobs, (number) => (isGrouped ? groupKey(number) : undefined));
  await queue.close();
}

/** The resident size of this process after it has opened a log and claimed from it. */
export async function residentBytesWith(directory: string): Promise<number> {
  const queue = await limitedQueueIn(await openLogStore({ directory }), {});
  await (await queue.claim(1)).complete();
  const bytes = process.memoryUsage.rss();
  await queue.close();
  return bytes;
}
