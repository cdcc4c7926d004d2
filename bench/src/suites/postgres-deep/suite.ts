import { openPostgresStore, type PostgresStore } from '@holdfast/store-postgres';
import pg from 'pg';
import { makeOrder } from '../../load/order.js';
import { DATABASE_OPTIONS, queryPostgres } from '../../runner/databases.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median, percentile } from '../../runner/statistics.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { FILLS } from './fill.js';

const QUEUE = 'bench';
const CLAIM_JOBS = 10;
const CHURN_JOBS = 500;
const CHURN_STEPS = 4;
const FILL_STEP = 500_000;

interface Latency {
  readonly title: string;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

export const suite = defineSuite({
  summary: 'Claim latency on PostgreSQL with nine million jobs (4 GB), and during a long transaction.',
  options: {
    postgres: { ...DATABASE_OPTIONS.postgres, help: 'the server on which to create temporary databases' },
    scale: { default: 1, help: 'multiplies the number of stored jobs' },
    claims: { default: 3000, help: `claims of ${CLAIM_JOBS} jobs on each store` },
    churn: { default: 200_000, help: 'jobs to process while the transaction is open' },
  },
  run: ({ postgres, scale, claims, churn }, { save }) =>
    withDatabase(postgres, 'empty', async (empty, emptyUrl) => {
      const latencies = await withDatabase(postgres, 'deep', async (deep, deepUrl) =>
        compareClaims(empty, deep, await fill(deep, deepUrl, scale), claims),
      );
      latencies.push(...(await duringLongTransaction(empty, emptyUrl, churn)));
      save({ latencies });
      return markdownTable(
        [`claim of ${CLAIM_JOBS} jobs`, 'p50 ms', 'p99 ms'],
        latencies.map(({ title, p50Ms, p99Ms }) => [title, p50Ms.toFixed(2), p99Ms.toFixed(2)]),
      );
    }),
});

/** Returns a description of the filled store. */
async function fill(store: PostgresStore, url: string, scale: number): Promise<string> {
  await enqueue(store, 1);
  await claimAndAck(store, 1);
  let jobs = 0;
  for (const { rows, text } of FILLS) {
    const wanted = Math.round(rows * scale);
    progress(`inserting ${wanted.toLocaleString('en-US')} jobs`);
    for (let left = wanted; left > 0; left -= FILL_STEP) await queryPostgres(url, text, [Math.min(FILL_STEP, left)]);
    jobs += wanted;
  }
  await queryPostgres(url, 'vacuum (analyze)');
  const [row] = await queryPostgres(url, 'select pg_size_pretty(pg_database_size(current_database())) as size');
  return `${jobs.toLocaleString('en-US')} jobs, ${row?.size}`;
}

async function compareClaims(
  empty: PostgresStore,
  deep: PostgresStore,
  deepTitle: string,
  claims: number,
): Promise<Latency[]> {
  for (let left = claims * CLAIM_JOBS; left > 0; left -= CHURN_JOBS) await enqueue(empty, Math.min(CHURN_JOBS, left));
  const emptyMs: number[] = [];
  const deepMs: number[] = [];
  for (let claim = 0; claim < claims; claim++) {
    emptyMs.push(await claimAndAck(empty, CLAIM_JOBS));
    deepMs.push(await claimAndAck(deep, CLAIM_JOBS));
  }
  return [latency('only the claimed jobs', emptyMs), latency(deepTitle, deepMs)];
}

/**
 * An open transaction blocks vacuum, so each claim has to skip the index entries of all jobs claimed since it began.
 */
async function duringLongTransaction(store: PostgresStore, url: string, churn: number): Promise<Latency[]> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client.query('begin isolation level repeatable read; select 1 from pg_class limit 1');
  const latencies: Latency[] = [];
  for (let step = 0; step <= CHURN_STEPS; step++) {
    for (let left = step === 0 ? 0 : churn / CHURN_STEPS; left > 0; left -= CHURN_JOBS) {
      await enqueue(store, CHURN_JOBS);
      await claimAndAck(store, CHURN_JOBS);
    }
    await enqueue(store, CHURN_JOBS);
    const ms: number[] = [];
    for (let claim = 0; claim < CHURN_JOBS / CLAIM_JOBS; claim++) ms.push(await claimAndAck(store, CLAIM_JOBS));
    latencies.push(
      latency(`open transaction, after ${((churn * step) / CHURN_STEPS).toLocaleString('en-US')} jobs`, ms),
    );
  }
  await client.end();
  return latencies;
}

async function enqueue(store: PostgresStore, jobs: number): Promise<void> {
  const payload = JSON.stringify(makeOrder(0));
  await store.enqueue(Array.from({ length: jobs }, () => ({ queue: QUEUE, name: 'noop', payload })));
}

/** Returns the duration of the claim in milliseconds. */
async function claimAndAck(store: PostgresStore, limit: number): Promise<number> {
  const startedAtMs = performance.now();
  const jobs = await store.claim({ queues: [QUEUE], limit, leaseMs: 60_000, worker: 'bench' });
  const tookMs = performance.now() - startedAtMs;
  await store.ack(jobs.map(({ id, token }) => ({ id, token })));
  if (jobs.length !== limit) throw new Error(`Claimed ${jobs.length} jobs, but expected ${limit}.`);
  return tookMs;
}

function latency(title: string, durationsMs: readonly number[]): Latency {
  return { title, p50Ms: median(durationsMs), p99Ms: percentile(durationsMs, 0.99) };
}

/** Opens a store in a temporary database on the server, and drops the database afterwards. */
async function withDatabase<Result>(
  serverUrl: string,
  name: string,
  use: (store: PostgresStore, url: string) => Promise<Result>,
): Promise<Result> {
  const database = `hf_${name}_${process.pid}`;
  const url = new URL(serverUrl);
  url.pathname = `/${database}`;
  await queryPostgres(serverUrl, `create database ${database}`);
  try {
    const store = await openPostgresStore({
      connectionString: url.href,
      retention: { completed: { count: 10_000_000 } },
    });
    return await use(store, url.href).finally(() => store.close());
  } finally {
    await queryPostgres(serverUrl, `drop database ${database} with (force)`);
  }
}
