import 'reflect-metadata';
import type { AddressInfo } from 'node:net';
import type {
  ActivityResponse,
  BulkOperation,
  BulkOperationResponse,
  BulkPlanResponse,
  DeadGroupsResponse,
  JobActionResponse,
  JobResponse,
  JobsResponse,
  MetaResponse,
  OverviewResponse,
  QueueStatisticsResponse,
  QueueWaitingResponse,
  RetryGroupsResponse,
  StorageResponse,
  WorkersResponse,
} from '@holdfast/contract';
import { HoldfastAdminModule, HoldfastModule } from '@holdfast/nestjs';
import type { SqlStore } from '@holdfast/sql-store';
import { Logger } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { expect, onTestFinished, vi } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

const API = '/queues/api/v1';
const OWN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const JOB = { name: 'send', payload: '{"to":"x"}' };
const WITHIN = { timeout: 20_000, interval: 50 };

/** Starts an application that serves only the admin API. */
export async function startServer<Transaction>(harness: SqlStoreHarness<Transaction>) {
  const authorize = () => ({ role: 'admin', actor: 'ada' }) as const;
  const testing = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store: harness.source() }),
      HoldfastAdminModule.forRoot({ path: '/queues', authorize, undoWindowMs: 0 }),
    ],
  }).compile();
  const app = testing.createNestApplication();
  await app.listen(0, '127.0.0.1');
  const { port } = app.getHttpServer().address() as AddressInfo;
  const url = (path: string) => `http://127.0.0.1:${port}${API}/${path}`;
  const requestJson = async <Result>(path: string, status: number, request: RequestInit = {}): Promise<Result> => {
    const response = await fetch(url(path), request);
    const result = await response.json();
    expect([path, response.status, result]).toEqual([path, status, result]);
    return result as Result;
  };
  let closed: Promise<void> | undefined;
  return {
    url,
    get: <Result>(path: string) => requestJson<Result>(path, 200),
    post: <Result>(path: string, body: object = {}, status = 200) =>
      requestJson<Result>(path, status, { method: 'POST', headers: OWN, body: JSON.stringify(body) }),
    close: () => (closed ??= app.close()),
  };
}

type Server = Awaited<ReturnType<typeof startServer>>;

async function die<Transaction>(
  store: SqlStore<Transaction>,
  count: number,
  message: string,
  queue = 'mail',
): Promise<string[]> {
  await store.enqueue(Array.from({ length: count }, () => ({ ...JOB, queue })));
  const leased = await store.claim({ queues: [queue], limit: count, leaseMs: 30_000, worker: 'w1' });
  const error = { class: 'TypeError', message };
  // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
  await store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  return leased.map(({ id }) => id);
}

function ended(server: Server, id: string): Promise<BulkOperation> {
  return vi.waitFor(async () => {
    const { operation } = await server.get<BulkOperationResponse>(`bulk/operations/${id}`);
    expect(['done', 'aborted', 'failed']).toContain(operation.status);
    return operation;
  }, WITHIN);
}

interface TestContext {
  readonly harness: SqlStoreHarness<unknown>;
  /** The store kind that the storage report should show. */
  readonly kind: string;
}

/** The tests, by title. */
const TESTS: Readonly<
  Record<string, (server: Server, store: SqlStore<unknown>, around: TestContext) => Promise<void>>
> = {
  async 'the dashboard has no latency histograms, and shows the work of other processes'(server, store, { kind }) {
    expect((await server.get<MetaResponse>('meta')).features).toMatchObject({ workers: true, latency: false });
    await die(store, 2, 'mailbox 1 is full');
    await die(store, 1, 'mailbox 2 is full', 'print');
    await die(store, 1, 'other');
    const { groups, total } = await server.get<DeadGroupsResponse>('dead/groups?text=MAILBOX');
    expect(total).toEqual({ value: 1, relation: 'exact' });
    expect(groups).toMatchObject([
      {
        count: 3,
        message: 'mailbox <number> is full',
        queues: [
          { queue: 'mail', count: 2 },
          { queue: 'print', count: 1 },
        ],
      },
    ]);
    const listed = await server.get<JobsResponse>(`jobs?errorFingerprint=${groups[0]?.fingerprint}`);
    expect(listed).toMatchObject({ total: { value: 3, relation: 'exact' }, scan: { scanned: 3, exhausted: true } });
    expect((await server.get<JobsResponse>('jobs?payloadPath=to&payloadValue=x')).total.value).toBe(4);
    const waiting = store.claim({ queues: ['mail'], limit: 7, leaseMs: 30_000, waitMs: 30_000, worker: 'w2' });
    const [job] = await store.enqueue([{ queue: 'print', name: 'page', payload: '{}' }]);
    await server.post('queues/pause', { queue: 'print', reason: 'paper' });
    const { why } = await server.get<JobResponse>(`jobs/${job?.id}`);
    expect(why[0]).toMatchObject({ kind: 'queuePaused', actor: 'ada', reason: 'paper' });
    expect((await server.get<OverviewResponse>('overview')).totals.counts).toMatchObject({ dead: 4, ready: 1 });
    const statistics = await server.get<QueueStatisticsResponse>('queues/statistics?queue=mail');
    expect(statistics).toMatchObject({ sample: { newest: 3, dead: 3 }, names: [{ name: 'send', newest: 3 }] });
    expect(statistics.errors.map(({ dead }) => dead).sort()).toEqual([1, 2]);
    expect((await server.get<StorageResponse>('storage')).report.kind).toBe(kind);
    await server.post('queues/resume', { queue: 'print' });
    expect((await server.get<ActivityResponse>('activity')).entries).toMatchObject([
      { act: 'resume', status: 'done', actor: 'ada' },
      { act: 'pause', status: 'done', actor: 'ada', reason: 'paper' },
    ]);
    await vi.waitFor(async () => {
      const { workers } = await server.get<WorkersResponse>('workers');
      expect(workers).toMatchObject([
        { name: 'w1', queues: ['mail', 'print'], busy: 0 },
        { name: 'w2', queues: ['mail'], free: 7, waiting: true },
      ]);
    }, WITHIN);
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
    await waiting;
  },

  async 'a bulk operation completes its plan even if its server stops partway'(first, store, { harness }) {
    const ids = await die(store, 30, 'full');
    const target = { act: { kind: 'redrive' }, selection: { filter: { state: 'dead', errorText: 'FULL' } } };
    const { planId, plan } = await first.post<BulkPlanResponse>('bulk/plans', target);
    expect(plan).toMatchObject({ matched: { value: 30, relation: 'exact' }, eligible: 30 });
    const late = await die(store, 2, 'full');
    const { operation } = await first.post<BulkOperationResponse>(
      'bulk/operations',
      { planId, ratePerSecond: 10 },
      202,
    );
    const ready = async () => (await first.get<JobsResponse>('jobs?state=ready')).total.value;
    await vi.waitFor(async () => expect(await ready()).toBeGreaterThan(2), WITHIN);
    await store.remove({ ids: ids.slice(-2) }, { actor: 'somebody else' });
    await first.close();
    const second = await startServer(harness);
    try {
      const { done, skipped, planned, status } = await ended(second, operation.id);
      expect({ status, planned, all: done + (skipped.changed ?? 0) }).toEqual({
        status: 'done',
        planned: 30,
        all: 30,
      });
      expect(skipped.changed).toBe(2);
      const left = await second.get<JobsResponse>('jobs?state=dead');
      expect(left.rows.map(({ id }) => id)).toEqual(late.toReversed());
      expect((await second.get<ActivityResponse>('activity')).entries).toMatchObject([
        { act: 'bulk redrive', status: 'done', outcome: { matched: 30 } },
      ]);
    } finally {
      await second.close();
    }
  },

  async 'transfers one job or all matching jobs to another queue'(server, store) {
    const [first, second] = await store.enqueue(Array.from({ length: 3 }, () => ({ ...JOB, queue: 'mail' })));
    const { job } = await server.post<JobActionResponse>(`jobs/${first?.id}/actions/transfer`, { queue: 'slow' });
    expect(job).toMatchObject({ id: first?.id, queue: 'slow', state: 'ready' });
    const act = { kind: 'transfer', queue: 'slow' };
    const target = { act, selection: { filter: { state: 'ready', queue: 'mail' } } };
    const { planId, plan } = await server.post<BulkPlanResponse>('bulk/plans', target);
    expect(plan).toMatchObject({ matched: { value: 2, relation: 'exact' }, eligible: 2 });
    await store.enqueue([{ ...JOB, queue: 'mail' }]);
    const { operation } = await server.post<BulkOperationResponse>('bulk/operations', { planId }, 202);
    expect(await ended(server, operation.id)).toMatchObject({ status: 'done', done: 2 });
    expect((await server.get<JobsResponse>('jobs?queue=slow')).total.value).toBe(3);
    expect((await server.get<JobsResponse>('jobs?queue=mail')).total.value).toBe(1);
    const moved = await server.get<JobResponse>(`jobs/${second?.id}`);
    expect(moved.job.acts).toMatchObject([{ act: 'transfer', actor: 'ada', fromQueue: 'mail', toQueue: 'slow' }]);
  },

  async 'groups retrying jobs, runs a group now, and counts the waiting jobs by name'(server, store) {
    await store.enqueue([{ queue: 'mail', name: 'remind', payload: '{}', delayMs: 7_200_000 }]);
    await store.enqueue(Array(3).fill({ ...JOB, queue: 'mail' }));
    const leased = await store.claim({ queues: ['mail'], limit: 3, leaseMs: 30_000, worker: 'w1' });
    const messages = ['Relay 1 is down', 'Relay 2 is down', 'No template'];
    const error = (index: number) => ({ class: 'Error', message: messages[index]! });
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    const retry = { then: { retryInMs: 3_600_000 } };
    await store.fail(leased.map(({ id, token }, index) => ({ id, token, error: error(index), ...retry })));
    const { groups, filter } = await server.get<RetryGroupsResponse>('retrying/groups?queue=mail');
    expect(groups.map(({ count }) => count)).toEqual([2, 1]);
    const selection = { filter: { ...filter, errorFingerprint: groups[0]?.fingerprint } };
    const { planId } = await server.post<BulkPlanResponse>('bulk/plans', { act: { kind: 'runNow' }, selection });
    const { operation } = await server.post<BulkOperationResponse>('bulk/operations', { planId }, 202);
    expect(await ended(server, operation.id)).toMatchObject({ status: 'done', done: 2 });
    expect((await server.get<JobsResponse>('jobs?sort=due')).rows).toMatchObject([
      { retrying: true },
      { name: 'remind' },
    ]);
    expect((await server.get<QueueWaitingResponse>('queues/waiting?queue=mail')).names).toMatchObject([
      { name: 'send', jobs: { value: 3 } },
      { name: 'remind', jobs: { value: 1 } },
    ]);
  },

  async 'one of two servers warns of a process that has lost its leases'(server, store, { harness }) {
    const warn = vi.spyOn(Logger.prototype, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const second = await startServer(harness);
    await store.enqueue(Array(2).fill({ ...JOB, queue: 'mail' }));
    await store.claim({ queues: ['mail'], limit: 2, leaseMs: 100, worker: 'web-1:42/mail' });
    await vi.waitFor(async () => expect(await store.leaseExpiries()).toHaveLength(2), WITHIN);
    // A shutdown does not wait for the next periodic check.
    await Promise.all([server.close(), second.close()]);
    const lines = warn.mock.calls.map(([line]) => String(line)).filter((line) => line.includes('web-1:42'));
    expect(lines).toEqual([expect.stringMatching(/^Process web-1:42 lost its leases.* 2 jobs were interrupted/)]);
  },

  async 'the event stream reports jobs that other processes enqueue'(server, store) {
    const stop = new AbortController();
    const response = await fetch(server.url('events'), { signal: stop.signal });
    let text = '';
    const reading = (async () => {
      for await (const chunk of response.body ?? []) text += Buffer.from(chunk).toString();
    })().catch(() => {});
    await vi.waitFor(() => expect(text).toContain('event: hello'), WITHIN);
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
    await vi.waitFor(() => expect(text).toMatch(/"name":"mail".*"ready":1/), WITHIN);
    stop.abort();
    await reading;
  },
};

/** Tests the admin API on servers that run no workers. */
export function exerciseDashboard<Transaction>(databaseTest: DatabaseTest<Transaction>, kind: string): void {
  for (const [name, test] of Object.entries(TESTS)) {
    databaseTest(name, async (harness) => {
      const store = await harness.open();
      const server = await startServer(harness);
      try {
        await test(server, store, { harness, kind });
      } finally {
        await server.close();
      }
    });
  }
}
