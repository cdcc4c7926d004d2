import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { enqueueInBulk, enqueuePaced, IDLE_PER_SECOND } from '../../load/measure.js';
import { type ComparedQueue, expectCounts, type ServerAddress } from '../../peers/compared-queue.js';
import type { Entrant } from '../../peers/entrant.js';
import type { Prepared } from '../../peers/with-entrants.js';
import { Child } from '../../runner/child.js';
import { vacuum } from '../../runner/databases.js';
import { serverMicroseconds } from '../../runner/process-usage.js';
import { repeat, timed } from '../../runner/rounds.js';
import { median } from '../../runner/statistics.js';
import { progress } from '../../runner/suite.js';
import { type LatencyProxy, startLatencyProxy } from './latency-proxy.js';
import type { Handled, WorkerRequest } from './worker-process.js';

const PROGRAM = new URL('./worker-process.js', import.meta.url);
const PROCESSES = [1, 4, 16];
const LATENCY_MS = 1;
const POLL_MS = 100;
/** Of a queue's `drainJobs`. */
const BACKLOG_SHARE = 0.4;
const PACED_SECONDS = 3;
/** The jobs of the first second are not measured, because the workers are still starting. */
const PACED_WARM_UP_JOBS = IDLE_PER_SECOND;

export interface Round {
  readonly jobsPerSecond: number;
  /** The most that the workers had open at once. */
  readonly connections: number;
  /** The database's CPU time per job. Unknown for an external server. */
  readonly serverMicroseconds: number | undefined;
  /** The time of `select 1` under load, which includes waiting for a core. */
  readonly roundTripMs: number;
}

export interface Measured {
  readonly title: string;
  readonly version: string;
  readonly idleRoundTripMs: number;
  readonly steps: { readonly processes: number; readonly rounds: readonly Round[]; readonly p50Ms: number }[];
}

interface Setup {
  readonly server: ServerAddress;
  readonly proxy: LatencyProxy;
  /** Bypasses the proxy. */
  readonly producer: ComparedQueue;
  readonly workers: Child<WorkerRequest, Handled>[];
  readonly secondsMax: number;
  pingMs(): Promise<number>;
}

/** Drains backlogs with more and more worker processes. The first drain of each number is a warm-up. */
export async function measure(entrant: Entrant, shared: Prepared['shared'], rounds: number): Promise<Measured> {
  const { postgres, scale, secondsMax } = shared;
  const { drop, ...server } = await postgres!.createDatabase();
  const producer = await entrant.open({ directory: '', server });
  const proxy = await startLatencyProxy(server.url!, LATENCY_MS);
  const probe = new pg.Client({ connectionString: proxy.url });
  const pingMs = () => timed(() => probe.query('select 1'));
  const workers: Setup['workers'] = [];
  const setup = { server, proxy, producer, workers, secondsMax, pingMs };
  const argument = JSON.stringify([entrant.name, { directory: '', server: { ...server, url: proxy.url } }]);
  const jobs = Math.max(500, Math.round(entrant.drainJobs * scale * BACKLOG_SHARE));
  try {
    await probe.connect();
    const idleRoundTripMs = median(await repeat(200, pingMs));
    const steps: Measured['steps'] = [];
    for (const processes of PROCESSES) {
      progress(`${entrant.title} × ${processes}`);
      const running = workers.length;
      while (workers.length < processes) workers.push(new Child(PROGRAM, argument));
      await Promise.all(workers.slice(running).map((worker) => worker.request(undefined, secondsMax)));
      await drainOnce(setup, Math.ceil(jobs / 2));
      const drains = await repeat(rounds, () => drainOnce(setup, jobs));
      steps.push({ processes, rounds: drains, p50Ms: await medianLatencyMs(setup, scale) });
    }
    return { title: entrant.title, version: producer.version, idleRoundTripMs, steps };
  } finally {
    await Promise.all([...workers.map((worker) => worker.end()), probe.end(), producer.close()]);
    proxy.close();
    await drop();
  }
}

async function drainOnce(setup: Setup, jobs: number): Promise<Round> {
  const { server, proxy, producer, workers, pingMs } = setup;
  await enqueueInBulk(producer, jobs);
  await vacuum(server.url!);
  const serverTime = () => (server.pid === undefined ? undefined : serverMicroseconds(server.pid));
  const before = serverTime();
  const pingsMs: number[] = [];
  let connections = 0;
  await askAll(setup, 'start');
  const handled = await collectHandled(setup, jobs, async () => {
    pingsMs.push(await pingMs());
    await pause(POLL_MS);
    // The probe and each adapter's connection for counting jobs belong to the benchmark.
    connections = Math.max(connections, proxy.connections() - 1 - workers.length);
  });
  const after = serverTime();
  await stopAndVerify(setup, jobs, handled);
  const timesMs = handled.map(([, atMs]) => atMs).sort((a, b) => a - b);
  const ms = Math.max(1, timesMs.at(-1)! - timesMs[0]!);
  return {
    jobsPerSecond: (jobs * 1000) / ms,
    connections,
    serverMicroseconds: before === undefined || after === undefined ? undefined : (after - before) / jobs,
    roundTripMs: median(pingsMs),
  };
}

/** Measures the time from the producer's enqueue to the handler, while the workers are otherwise idle. */
async function medianLatencyMs(setup: Setup, scale: number): Promise<number> {
  const jobs = PACED_WARM_UP_JOBS + Math.ceil(IDLE_PER_SECOND * PACED_SECONDS * scale);
  await askAll(setup, 'start');
  const enqueuedAtMs = await enqueuePaced(setup.producer, { first: 0, jobs, perSecond: IDLE_PER_SECOND });
  const handled = await collectHandled(setup, jobs, () => pause(POLL_MS));
  await stopAndVerify(setup, jobs, handled);
  const measured = handled.filter(([order]) => order >= PACED_WARM_UP_JOBS);
  return median(measured.map(([order, atMs]) => atMs - enqueuedAtMs[order]!));
}

async function askAll({ workers, secondsMax }: Setup, request: WorkerRequest): Promise<Handled> {
  return (await Promise.all(workers.map((worker) => worker.request(request, secondsMax)))).flat();
}

/** Polls the workers until they have handled `jobs` jobs, or the time limit has passed. */
async function collectHandled(setup: Setup, jobs: number, beforePoll: () => Promise<void>): Promise<Handled> {
  const deadlineMs = performance.now() + setup.secondsMax * 1000;
  let handled: Handled = [];
  do {
    await beforePoll();
    handled = handled.concat(await askAll(setup, 'report'));
  } while (handled.length < jobs && performance.now() < deadlineMs);
  return handled;
}

/** @throws Error if a job was lost or duplicated */
async function stopAndVerify(setup: Setup, jobs: number, reported: Handled): Promise<void> {
  const handled = reported.concat(await askAll(setup, 'stop'));
  const distinct = new Set(handled.map(([order]) => order)).size;
  if (distinct !== jobs || handled.length !== jobs) {
    throw new Error(`The workers handled ${distinct} of ${jobs} jobs, in ${handled.length} attempts.`);
  }
  await expectCounts(setup.producer, 0);
}
