import { setTimeout as delay } from 'node:timers/promises';
import type { JobFilter, JobStore } from '@holdfast/contract';
import { percentile } from '../../runner/statistics.js';

export interface SearchFigures {
  readonly tookMs: number;
  readonly claimP99Ms: number;
  /** Claim latency in the second before the search. */
  readonly idleClaimP99Ms: number;
}

const IDLE_MS = 1000;
const CLAIM_EVERY_MS = 2;
const CLAIM = { queues: ['queue-000'], limit: 1, leaseMs: 60_000, worker: 'bench' };

/** Searches every job of the store, page by page, while a worker claims. */
export async function timedSearch(store: JobStore, filter: JobFilter): Promise<SearchFigures> {
  const idleClaimP99Ms = await claimP99During(store, delay(IDLE_MS));
  const searching = searchMs(store, filter);
  const claimP99Ms = await claimP99During(store, searching);
  return { tookMs: await searching, claimP99Ms, idleClaimP99Ms };
}

async function searchMs(store: JobStore, filter: JobFilter): Promise<number> {
  const startMs = performance.now();
  const request = { limit: 50, scanMax: 1_000_000 };
  let page = await store.browse(filter, request);
  let found = page.rows.length;
  while (page.next !== undefined) {
    page = await store.browse(filter, { ...request, cursor: page.next });
    found += page.rows.length;
  }
  if (found !== 1) throw new Error(`The search for ${JSON.stringify(filter)} found ${found} jobs instead of one.`);
  return performance.now() - startMs;
}

async function claimP99During(store: JobStore, work: Promise<unknown>): Promise<number> {
  let isRunning = true;
  void Promise.allSettled([work]).then(() => {
    isRunning = false;
  });
  const claimsMs: number[] = [];
  while (isRunning) {
    const startMs = performance.now();
    const jobs = await store.claim(CLAIM);
    claimsMs.push(performance.now() - startMs);
    await store.release(jobs.map(({ id, token }) => ({ id, token })));
    await delay(CLAIM_EVERY_MS);
  }
  return percentile(claimsMs, 0.99);
}
