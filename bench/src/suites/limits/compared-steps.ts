/** The measurements that also run on other libraries. Each returns one figure for each round. */
import { setTimeout as pause } from 'node:timers/promises';
import { repeat } from '../../runner/rounds.js';
import { median } from '../../runner/statistics.js';
import { addMany, type GroupedQueue, type LimitedQueue, type Open, using } from './limited-queue.js';
import { AT_ONCE_LIMIT, type Plan, RATE, WINDOW_MS } from './plan.js';
import { mostInWindow, rateReached } from './start-times.js';

const FREE_GROUPS = Array.from({ length: 10 }, (_, number) => `free-${number}`);
const CLAIMS = 100;
/** Ends a round early for a library whose claims are slow. */
const ROUND_MS_MAX = 1000;
const RATE_WINDOWS = 4;
const WORKERS = 8;
const AT_ONCE_JOBS = 30;
const HANDLER_MS = 20;

export interface ClaimTimes {
  readonly behindBacklogMs: number;
  readonly behindNoneMs: number;
}

/** Times claims of ten jobs in two queues, in turns. In both, one group is at its limit; in one, it has a backlog. */
export function blockedClaims(open: Open<GroupedQueue>, { rounds, blockedJobs }: Plan): Promise<ClaimTimes[]> {
  return using(open({ concurrency: 1 }), (long) =>
    using(open({ concurrency: 1 }), async (empty) => {
      await block(long, blockedJobs);
      await block(empty, 0);
      await compareClaims(long, empty);
      return repeat(rounds, () => compareClaims(long, empty));
    }),
  );
}

async function block(queue: GroupedQueue, waitingJobs: number): Promise<void> {
  await queue.add(['blocked']);
  await queue.claim(1);
  await addMany(queue, waitingJobs, () => 'blocked');
  await queue.analyze();
}

async function compareClaims(long: GroupedQueue, empty: GroupedQueue): Promise<ClaimTimes> {
  const [behindBacklog, behindNone]: [number[], number[]] = [[], []];
  const endMs = performance.now() + ROUND_MS_MAX;
  while (behindNone.length < CLAIMS && performance.now() < endMs) {
    behindBacklog.push(await timeClaim(long));
    behindNone.push(await timeClaim(empty));
  }
  return { behindBacklogMs: median(behindBacklog), behindNoneMs: median(behindNone) };
}

async function timeClaim(queue: GroupedQueue): Promise<number> {
  await queue.add(FREE_GROUPS);
  const startMs = performance.now();
  const { jobs, complete } = await queue.claim(FREE_GROUPS.length);
  const claimMs = performance.now() - startMs;
  if (jobs !== FREE_GROUPS.length) throw new Error(`A claim returned ${jobs} of ${FREE_GROUPS.length} jobs.`);
  await complete();
  return claimMs;
}

export interface RateFigures {
  readonly reached: number;
  readonly mostInWindow: number;
}

/** One job opens a window, and a backlog arrives late in it. A fixed window then lets two bursts follow each other. */
export function rateLimit(open: Open<LimitedQueue>, { rounds }: Plan): Promise<RateFigures[]> {
  const measure = async (queue: LimitedQueue): Promise<RateFigures> => {
    const timesMs: number[] = [];
    for (let worker = 0; worker < 2; worker++) queue.work(50, () => void timesMs.push(performance.now()));
    await queue.add([undefined]);
    await until(() => timesMs.length > 0);
    await pause(0.7 * RATE.perMs);
    await addMany(queue, RATE_WINDOWS * RATE.max - 1, () => undefined);
    await until(() => timesMs.length === RATE_WINDOWS * RATE.max);
    return { reached: rateReached(timesMs.slice(RATE.max), RATE), mostInWindow: mostInWindow(timesMs, WINDOW_MS) };
  };
  return repeat(rounds, () => using(open({ rate: RATE }), measure));
}

/** The most handlers that ran at once while several workers competed for the jobs of one limited group. */
export function mostAtOnce(open: Open<LimitedQueue>, { rounds }: Plan): Promise<number[]> {
  const measure = async (queue: LimitedQueue): Promise<number> => {
    let [running, most, finished] = [0, 0, 0];
    const handler = async () => {
      most = Math.max(most, ++running);
      await pause(HANDLER_MS);
      running--;
      finished++;
    };
    await addMany(queue, AT_ONCE_JOBS, () => 'tenant');
    for (let worker = 0; worker < WORKERS; worker++) queue.work(1, handler);
    await until(() => finished === AT_ONCE_JOBS);
    return most;
  };
  return repeat(rounds, () => using(open({ concurrency: AT_ONCE_LIMIT }), measure));
}

async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await pause(10);
}
