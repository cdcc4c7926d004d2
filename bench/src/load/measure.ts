import { setTimeout as pause } from 'node:timers/promises';
import { percentile } from '../runner/statistics.js';
import { makeOrder, type Order } from './order.js';
import type { Peer } from './peer.js';

const PER_CALL = 1000;
/** Jobs per second at which a worker is idle again before each job arrives. */
export const IDLE_PER_SECOND = 30;

export interface Pace {
  /** The number of the first order. */
  readonly first: number;
  readonly jobs: number;
  readonly perSecond: number;
}

/** Unlike `performance.now()`, this clock has the same origin in every process of the machine. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

export function latencyPercentiles(latenciesMs: readonly number[]): { readonly p50Ms: number; readonly p99Ms: number } {
  return { p50Ms: percentile(latenciesMs, 0.5), p99Ms: percentile(latenciesMs, 0.99) };
}

/** Runs `inFlight` producers, each of which awaits its enqueue before starting the next. */
export async function enqueueInFlight(peer: Pick<Peer, 'enqueue'>, jobs: number, inFlight = 1000): Promise<void> {
  let next = 0;
  const produce = async () => {
    while (next < jobs) await peer.enqueue(makeOrder(next++));
  };
  await Promise.all(Array.from({ length: inFlight }, produce));
}

/**
 * Like user requests, jobs arrive on schedule whether or not earlier calls have returned.
 * @returns the `monotonicMs` at which each call started
 */
export async function enqueuePaced(peer: Pick<Peer, 'enqueue'>, { first, jobs, perSecond }: Pace): Promise<number[]> {
  const startMs = monotonicMs();
  const enqueuedAtMs: number[] = [];
  const replies: Promise<unknown>[] = [];
  for (let index = 0; index < jobs; index++) {
    await pause(Math.max(0, startMs + (index * 1000) / perSecond - monotonicMs()));
    enqueuedAtMs.push(monotonicMs());
    replies.push(peer.enqueue(makeOrder(first + index)));
  }
  await Promise.all(replies);
  return enqueuedAtMs;
}

export async function enqueueInBulk(peer: Peer, jobs: number): Promise<void> {
  for (let first = 0; first < jobs; first += PER_CALL) {
    const length = Math.min(PER_CALL, jobs - first);
    await peer.enqueueMany(Array.from({ length }, (_, index): Order => makeOrder(first + index)));
  }
}

/** Processes `jobs` jobs with a no-op handler. */
export async function drainAll(
  peer: Pick<Peer, 'work'>,
  jobs: number,
  concurrency: number,
  onHandled?: (count: number) => void,
): Promise<void> {
  let handled = 0;
  let finish = () => {};
  const finished = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const worker = peer.work(concurrency, async () => {
    if (++handled === jobs) finish();
    onHandled?.(handled);
  });
  await finished;
  await worker.close();
}
