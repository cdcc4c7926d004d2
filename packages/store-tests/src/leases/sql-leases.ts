import type { JobStore } from '@holdfast/contract';
import {
  type HeldLeases,
  parseToken,
  type RenewalModule,
  type RenewLeases,
  threadRenewalOf,
} from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { WorkerOpening } from '../proof/proof.js';
import type { SqlStoreHarness } from '../suites/harness.js';
import { COMPUTING_TIMEOUT_MS, checkComputingKeepsLeases, checkStoppedLosesLeases } from './computing-worker.js';
import { checkDeploymentsDelayNoJob } from './deployments.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const MINUTE_MS = 60_000;

interface LeasesSuite<Transaction, Harness extends SqlStoreHarness<Transaction>> {
  readonly databaseTest: (name: string, test: (harness: Harness) => Promise<void>, timeoutMs?: number) => void;
  /** How another process opens the harness's store through this URL. */
  readonly opening: (harness: Harness, url: string) => WorkerOpening;
  readonly usualPort: number;
}

/** The thread that renews leases while the event loop is blocked. */
export function exerciseThreadRenewal<Transaction, Harness extends SqlStoreHarness<Transaction>>(
  suite: LeasesSuite<Transaction, Harness>,
): void {
  const test = (name: string, run: (harness: Harness) => Promise<void>) =>
    suite.databaseTest(name, run, COMPUTING_TIMEOUT_MS);

  test('a process that computes keeps its leases', async (harness) => {
    await checkComputingKeepsLeases(await harness.open({ sweepMs: 100 }), suite.opening(harness, harness.url));
  });

  test('a process that computes loses its leases on time once it cannot reach the server', async (harness) => {
    const { proxy, url } = await TcpProxy.before(harness.url, suite.usualPort);
    const store = await harness.open({ sweepMs: 100 });
    await checkStoppedLosesLeases(store, suite.opening(harness, url), () => proxy.swallow()).finally(() =>
      proxy.close(),
    );
  });

  test('two deployments without shutdown hooks delay no healthy job', async (harness) => {
    await checkDeploymentsDelayNoJob(await harness.open({ sweepMs: 100 }), suite.opening(harness, harness.url));
  });

  test("a renewal takes only the worker's own leases, waits for no lock and shortens nothing", checkRenewal);
}

async function checkRenewal<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open();
  const worker = "wörker's ? name";
  const lease = async (name: string, leaseMs = MINUTE_MS) => {
    await store.enqueue([JOB]);
    return (await store.claim({ queues: [JOB.queue], limit: 1, leaseMs, worker: name }))[0]!;
  };
  const jobs = [
    await lease(worker),
    await lease(worker, 60 * MINUTE_MS),
    await lease(worker),
    await lease(worker),
    await lease(worker.toUpperCase()),
  ] as const;
  const [known, long, locked] = jobs;
  const minutesAfter = async (held: Pick<HeldLeases, 'tokens' | 'claimedWithinMs'>) => {
    await renewLikeThread(store, { worker, leaseMs: 10 * MINUTE_MS, ...held });
    const details = await Promise.all(jobs.map(({ id }) => store.job(id)));
    return details.map((job) => Math.round((job?.lease?.remainingMs ?? 0) / MINUTE_MS));
  };

  const { transaction, rollback } = await harness.begin();
  try {
    await store.ack([{ id: locked.id, token: locked.token }], { transaction });
    const tokens = [known, long, locked].map(({ token }) => parseToken(token));
    expect(await minutesAfter({ tokens, claimedWithinMs: 0 })).toEqual([10, 60, 1, 1, 1]);
  } finally {
    await rollback();
  }
  expect(await minutesAfter({ tokens: [], claimedWithinMs: MINUTE_MS })).toEqual([10, 60, 10, 10, 1]);
}

/** Checks that the options which the store passes to a thread are enough to renew a lease. */
export async function checkThreadCanRenew(store: JobStore): Promise<void> {
  await store.enqueue([JOB]);
  const { id, token } = (await store.claim({ queues: [JOB.queue], limit: 1, leaseMs: MINUTE_MS, worker: 'one' }))[0]!;
  await renewLikeThread(store, {
    worker: 'one',
    leaseMs: 10 * MINUTE_MS,
    tokens: [parseToken(token)],
    claimedWithinMs: 0,
  });
  expect((await store.job(id))?.lease?.remainingMs).toBeGreaterThan(MINUTE_MS);
}

async function renewLikeThread(store: object, held: HeldLeases): Promise<void> {
  const renewal = threadRenewalOf(store);
  expect(renewal).not.toHaveProperty('problem');
  const { path, base, data } = renewal as RenewalModule;
  const { renewLeases }: { renewLeases: RenewLeases<unknown> } = await import(new URL(path, base).href);
  await renewLeases(structuredClone(data), [held], 10_000);
}
