import { setTimeout as delay } from 'node:timers/promises';
import type { JobFilter, JobsResponse } from '@holdfast/contract';
import type { Child } from '../../runner/child.js';
import { percentile } from '../../runner/statistics.js';
import type { ApiClient } from './api-client.js';
import type { Command, Reply } from './measured-app.js';
import type { DashboardsReply } from './open-dashboards.js';
import type { SearchFigures } from './timed-search.js';

export type App = Child<Command, Reply>;
export type Dashboards = Child<'open' | 'close', DashboardsReply>;

/** Requests per figure and round. */
const REQUESTS = 300;
/** Requests per list page. With fewer, two or three outliers would decide the 99th percentile. */
const PAGE_REQUESTS = 1000;
const WARMING_REQUESTS = 100;
const FIRST_PAGE_REQUESTS = 200;
const BIG_REQUESTS = 20;
const UNCACHED_REQUESTS = 40;
/** How long the admin API caches queue counters. */
const COUNTER_CACHE_MS = 500;
const SETTLE_MS = 500;

/** A list query, with the cursor of a page deep in its results. */
export interface ListQuery {
  readonly title: string;
  readonly query: string;
  readonly pageNumber: number;
  readonly cursor: string;
}

/** The duration of each request, in milliseconds. */
export interface ListFigures {
  readonly first: readonly number[];
  readonly deep: readonly number[];
  readonly bytes: number;
}

/** Pages through the list to get the cursor after `skip` jobs. */
export async function deepPage(api: ApiClient, title: string, query: string, skip: number): Promise<ListQuery> {
  let cursor = '';
  let walked = 0;
  while (walked < skip) {
    const from = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`;
    const page = await api.json<JobsResponse>(`jobs?limit=${Math.min(200, skip - walked)}${query}${from}`);
    walked += page.rows.length;
    if (page.next === undefined) throw new Error(`${title} has only ${walked} jobs.`);
    cursor = page.next;
  }
  return { title, query, pageNumber: walked / 50 + 1, cursor: encodeURIComponent(cursor) };
}

/** Alternates between the two pages, so that machine noise affects both. */
export async function listFigures(api: ApiClient, { query, cursor }: ListQuery): Promise<ListFigures> {
  const first: number[] = [];
  const deep: number[] = [];
  let bytes = 0;
  for (let turn = 0; turn < WARMING_REQUESTS + PAGE_REQUESTS; turn++) {
    const onFirst = await api.timed(`jobs?limit=50${query}`);
    const onDeep = await api.timed(`jobs?limit=50${query}&cursor=${cursor}`);
    if (turn < WARMING_REQUESTS) continue;
    first.push(onFirst.ms);
    deep.push(onDeep.ms);
    bytes = Math.max(bytes, onFirst.bytes);
  }
  return { first, deep, bytes };
}

/** Returns the p99 latency of a list's first page. Throws if the list is empty. */
export async function firstPageP99Ms(api: ApiClient, query: string): Promise<number> {
  const path = `jobs?limit=50&${query}`;
  if ((await api.json<JobsResponse>(path)).rows.length === 0) throw new Error(`GET ${path} returned no jobs.`);
  const times: number[] = [];
  for (let turn = 0; turn < FIRST_PAGE_REQUESTS; turn++) times.push((await api.timed(path)).ms);
  return percentile(times, 0.99);
}

export async function searchFigures(app: App, filter: JobFilter): Promise<SearchFigures> {
  const reply = await app.request({ kind: 'search', filter });
  if (!('searched' in reply)) throw new Error('The application returned no search figures.');
  return reply.searched;
}

export interface OverviewFigures {
  /** Back-to-back requests, which share cached counters. */
  readonly sharedP95Ms: number;
  /** Requests far enough apart that each reads the counters again. */
  readonly ownP95Ms: number;
  readonly bytes: number;
}

export async function overviewFigures(api: ApiClient): Promise<OverviewFigures> {
  const shared: number[] = [];
  const own: number[] = [];
  let bytes = 0;
  for (let turn = 0; turn < REQUESTS; turn++) shared.push((await api.timed('overview')).ms);
  for (let turn = 0; turn < UNCACHED_REQUESTS; turn++) {
    await delay(COUNTER_CACHE_MS + 20);
    const reply = await api.timed('overview');
    own.push(reply.ms);
    bytes = Math.max(bytes, reply.bytes);
  }
  return { sharedP95Ms: percentile(shared, 0.95), ownP95Ms: percentile(own, 0.95), bytes };
}

export interface BigJobFigures {
  readonly detailP95Ms: number;
  readonly detailBytes: number;
  /** Downloading the complete payload. */
  readonly fileP95Ms: number;
  /** The longest event loop delay in the application. */
  readonly loopBlockedMs: number;
}

export async function bigJobFigures(app: App, api: ApiClient, id: string): Promise<BigJobFigures> {
  await app.request({ kind: 'watchLoop' });
  const details: number[] = [];
  const files: number[] = [];
  let bytes = 0;
  for (let turn = 0; turn < BIG_REQUESTS; turn++) {
    const detail = await api.timed(`jobs/${encodeURIComponent(id)}`);
    details.push(detail.ms);
    bytes = detail.bytes;
    files.push((await api.timed(`jobs/${encodeURIComponent(id)}/payload`)).ms);
  }
  const loopBlockedMs = await value(app, { kind: 'loopBlockedMs' });
  return {
    detailP95Ms: percentile(details, 0.95),
    detailBytes: bytes,
    fileP95Ms: percentile(files, 0.95),
    loopBlockedMs,
  };
}

/** Returns the CPU that ten dashboards cost an idle application, in percent of one core. */
export async function idleCostPercent(app: App, dashboards: Dashboards, forMs: number): Promise<number> {
  await dashboards.request('open');
  await delay(SETTLE_MS);
  const before = await value(app, { kind: 'processorMs' });
  const startMs = performance.now();
  await delay(forMs);
  const usedMs = (await value(app, { kind: 'processorMs' })) - before;
  const percent = (usedMs * 100) / (performance.now() - startMs);
  await dashboards.request('close');
  return percent;
}

async function value(app: App, order: Command): Promise<number> {
  const reply = await app.request(order);
  if (!('value' in reply)) throw new Error('The application\'s reply has no "value" field.');
  return reply.value;
}
