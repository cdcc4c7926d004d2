import { setTimeout as pause } from 'node:timers/promises';
import { HoldfastError, type JobStore, type LeaseRef, type StoreHealth } from '@holdfast/contract';
import { startWorker } from '@holdfast/core';
import { type StoreAccount, storeAccount } from '@holdfast/store-tests';
import type { PostgresHarness } from '../harness/test-database.js';
import { proofHarness } from './proof-harness.js';

export interface OutageFigures extends StoreAccount {
  /** The jobs whose enqueue succeeded. */
  readonly enqueued: number;
  /** The job starts that reused a lease token. */
  readonly sharedLeases: number;
  /** The successive health statuses of the store. */
  readonly health: readonly StoreHealth['status'][];
  /** The time from the end of the outage to the next job start. */
  readonly resumedAfterMs: number;
  /** The result of acking a lease from before the outage, after another worker has claimed the job. */
  readonly lateAck: string;
}

const POLL_MS = 10;
const ENQUEUE_JOBS = 10;
const JOBS_BEFORE = 200;
const JOBS_AFTER = 200;
const LEASE_MS = 1000;
const WORKING = { concurrency: 4, leaseMs: LEASE_MS };
const BACKOFF = { kind: 'fixed', baseMs: 0, maxMs: 0, jitter: 'none' } as const;
const JOB = { queue: 'proof', name: 'count', payload: '{}', maxAttempts: null, backoff: BACKOFF } as const;
const FROZEN = { ...JOB, queue: 'frozen' };

/**
 * Runs a producer and a worker through an outage. The producer retries failed calls with their request id, and the
 * worker must recover on its own.
 * @param app the store that both use, which the outage affects
 * @param outage resolves when the outage is over
 */
export async function endure(
  app: JobStore,
  harness: PostgresHarness,
  outage: () => Promise<void>,
): Promise<OutageFigures> {
  const watch = new HealthWatch(app);
  const producer = new Producer(app);
  const starts: { readonly token: string; readonly atMs: number }[] = [];
  const worker = startWorker<{ count: unknown }>({
    store: app,
    queue: JOB.queue,
    ...WORKING,
    handlers: { count: (_, { token }) => void starts.push({ token, atMs: performance.now() }) },
  });
  worker.on('error', () => {});
  const frozen = await freeze(app);
  await producer.produce(JOBS_BEFORE);
  const producing = producer.untilStopped();
  await outage();
  const overAtMs = performance.now();
  producer.stop();
  await producing;
  await until(() => app.health().status === 'open');
  await producer.produce(JOBS_AFTER);
  const completed = async () => (await account(harness)).completed;
  while ((await completed()) < producer.enqueued) await pause(POLL_MS);
  await worker.close();
  const lateAck = await thaw(app, frozen);
  const resumed = starts.find(({ atMs }) => atMs > overAtMs);
  return {
    ...(await account(harness)),
    enqueued: producer.enqueued,
    sharedLeases: starts.length - new Set(starts.map(({ token }) => token)).size,
    health: watch.end(),
    resumedAfterMs: Math.round((resumed?.atMs ?? Number.NaN) - overAtMs),
    lateAck,
  };
}

/** Describes each guarantee that the figures violate. */
export function faultsOfOutage(figures: OutageFigures): string[] {
  const { enqueued, completed, attempts, expired, unexplained, sharedLeases, health, lateAck } = figures;
  const claims: readonly (readonly [boolean, string])[] = [
    [completed === enqueued, `${completed} jobs completed, but ${enqueued} were enqueued`],
    [attempts === completed + expired, `${attempts} attempts, but ${completed} jobs and ${expired} expired leases`],
    [unexplained === 0, `${unexplained} jobs have an unexplained attempt`],
    [sharedLeases === 0, `${sharedLeases} leases were issued twice`],
    [health.includes('failed') && health.at(-1) === 'open', `the health statuses were ${health.join(', ')}`],
    [lateAck === 'stale', `a late ack returned ${lateAck}`],
  ];
  return claims.filter(([holds]) => !holds).map(([, problem]) => problem);
}

function account(harness: PostgresHarness): Promise<StoreAccount> {
  return storeAccount(proofHarness(harness), JOB.queue);
}

/** Enqueues each batch exactly once, despite failures. */
class Producer {
  enqueued = 0;
  readonly #store: JobStore;
  #requests = 0;
  #stopped = false;

  constructor(store: JobStore) {
    this.#store = store;
  }

  async produce(jobs: number): Promise<void> {
    for (let left = jobs; left > 0; left -= ENQUEUE_JOBS) await this.#once();
  }

  async untilStopped(): Promise<void> {
    while (!this.#stopped) {
      await this.#once();
      await pause(POLL_MS);
    }
  }

  stop(): void {
    this.#stopped = true;
  }

  async #once(): Promise<void> {
    const requestId = `request-${this.#requests++}`;
    const jobs = Array.from({ length: ENQUEUE_JOBS }, () => JOB);
    await untilSucceeded(() => this.#store.enqueue(jobs, { requestId }));
    this.enqueued += ENQUEUE_JOBS;
  }
}

/** Records every change of a store's health. */
class HealthWatch {
  readonly #store: JobStore;
  readonly #seen: StoreHealth['status'][] = [];
  readonly #timer: NodeJS.Timeout;

  constructor(store: JobStore) {
    this.#store = store;
    this.#timer = setInterval(() => this.#check(), 1);
  }

  end(): readonly StoreHealth['status'][] {
    clearInterval(this.#timer);
    this.#check();
    return this.#seen;
  }

  #check(): void {
    const { status } = this.#store.health();
    if (this.#seen.at(-1) !== status) this.#seen.push(status);
  }
}

/** Claims a job and then stalls, like a frozen worker. */
async function freeze(store: JobStore): Promise<LeaseRef> {
  await store.enqueue([FROZEN]);
  const [job] = await store.claim({ queues: [FROZEN.queue], limit: 1, leaseMs: LEASE_MS, worker: 'frozen' });
  if (job === undefined) throw new Error('Expected to claim the job.');
  return { id: job.id, token: job.token };
}

/** Lets another worker claim the job, and returns the result of the frozen worker's late ack. */
async function thaw(store: JobStore, frozen: LeaseRef): Promise<string> {
  const claim = { queues: [FROZEN.queue], limit: 1, leaseMs: 60_000, waitMs: 60_000, worker: 'other' };
  const [job] = await untilSucceeded(() => store.claim(claim));
  const [late] = await untilSucceeded(() => store.ack([frozen]));
  const [ok] = await untilSucceeded(() => store.ack([{ id: job?.id ?? '', token: job?.token ?? '' }]));
  return ok === 'ok' ? String(late) : `${late}, and the ack of the live lease returned ${ok}`;
}

async function untilSucceeded<Result>(call: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code !== 'STORE_FAILED') throw error;
      await pause(POLL_MS);
    }
  }
}

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await pause(POLL_MS);
}
