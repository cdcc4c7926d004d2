import type {
  ActivityResponse,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanResponse,
  DeadGroupsResponse,
  JobStore,
  JobsResponse,
  SchedulesResponse,
} from '@holdfast/contract';
import { Queue, Schedules } from '@holdfast/core';
import { expect, vi } from 'vitest';
import type { Known } from './field-values.js';
import type { FuzzedServer } from './fuzzed-server.js';

const BY = { actor: 'olga' };
const OPERATIONS = { namespace: 'holdfast.operations', prefix: 'record/', limit: 1, count: true };
const RUNS_QUEUE = 'holdfast.operation-runs';
const JOB = { queue: 'mail', name: 'send', payload: '{"to":"x"}' };
const SCHEDULE_KEYS = ['sum', 'sweep', 'digest'];
const HOUR_MS = 3_600_000;
const WITHIN = { timeout: 30_000, interval: 20 };
/** Jobs per second. Slower operations are aborted, because waiting for them would take too long. */
const QUICK = 200;

/**
 * Replaces all jobs with a fresh set in various states, and pauses bulk operations so that only requests change
 * anything.
 */
export async function resetJobs(server: FuzzedServer): Promise<Known> {
  const { store } = server;
  await store.pause(RUNS_QUEUE, BY);
  await clear(store);
  const ids = await fill(store);
  const plans = [{ ids }, { filter: { queue: 'mail' } }].map((selection) => ({ act: { kind: 'cancel' }, selection }));
  const planIds: string[] = [];
  for (const plan of plans) planIds.push((await server.sendValid<BulkPlanResponse>('/bulk/plans', plan)).planId);
  const start = { planId: planIds[0], ratePerSecond: QUICK };
  const { operation } = await server.sendValid<BulkOperationResponse>('/bulk/operations', start);
  const jobs = await server.sendValid<JobsResponse>('/jobs?limit=1');
  const groups = await server.sendValid<DeadGroupsResponse>('/dead/groups?limit=1');
  const { entries } = await server.sendValid<ActivityResponse>('/activity?limit=1');
  await defineSchedules(store);
  const schedules = await server.sendValid<SchedulesResponse>('/schedules?limit=1');
  return new Map([
    ['id', [...ids, operation.id, ...entries.map(({ id }) => id)]],
    ['cursor', [jobs.next ?? '', groups.next ?? '', schedules.next ?? '']],
    ['planId', planIds],
    ['operation', [operation.id]],
    ['errorFingerprint', groups.groups.map(({ fingerprint }) => fingerprint)],
    ['queue', ['mail', 'mail', 'print']],
    ['key', SCHEDULE_KEYS],
    ['keyPrefix', ['s']],
    ['name', [JOB.name]],
    ['payload', [JOB.payload]],
    ['errorClass', ['TypeError']],
  ]);
}

async function clear(store: JobStore): Promise<void> {
  const ids = (await store.browse({}, { limit: 200 })).rows.map(({ id }) => id);
  if (ids.length > 0) for (const act of ['cancel', 'remove'] as const) await store[act]({ ids }, BY);
  await store.resume(JOB.queue, BY);
}

async function fill(store: JobStore): Promise<string[]> {
  const later = { ...JOB, delayMs: HOUR_MS };
  const jobs = await store.enqueue([...Array.from({ length: 8 }, () => JOB), later, later]);
  const leased = await store.claim({ queues: [JOB.queue], limit: 6, leaseMs: HOUR_MS, worker: 'one' });
  await store.ack(leased.slice(0, 1).map(({ id, token }) => ({ id, token, result: '"sent"' })));
  const deaths = leased.slice(1, 5).map(({ id, token }, place) => {
    const error = { class: place === 0 ? 'RangeError' : 'TypeError', message: 'some error' };
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    return { id, token, error, then: 'dead' } as const;
  });
  await store.fail(deaths);
  return jobs.map(({ id }) => id);
}

/** They tick only on 29 February, so they change nothing during a round. */
async function defineSchedules(store: JobStore): Promise<void> {
  const queue = new Queue(JOB.queue, { store });
  for (const key of SCHEDULE_KEYS) await queue.schedule(key, { cron: '0 0 29 2 *', name: JOB.name, payload: null });
}

/** Reads everything that a request can change, except the activity log, which also records rejected actions. */
export async function readState(store: JobStore) {
  const { rows } = await store.browse({}, { limit: 200 });
  const queues = await store.queues();
  return {
    jobs: rows.map(({ id, queue, state, priority, attempts }) => `${id} ${queue} ${state} ${priority} ${attempts}`),
    // Timed pauses are excluded, because they can end during any request.
    paused: queues.filter(({ paused }) => paused !== undefined && paused.untilMs === undefined).map(({ name }) => name),
    schedules: (await new Schedules(store).list()).schedules,
    operations: (await store.entries(OPERATIONS)).total,
  };
}

/** Runs the accepted bulk operations to their end. One with a forged plan may fail, but never with a store error. */
export async function drainOperations(server: FuzzedServer): Promise<void> {
  const listed = async () => (await server.sendValid<BulkOperationsResponse>('/bulk/operations')).operations;
  for (const { id, status, ratePerSecond } of await listed()) {
    if (status === 'waiting' && ratePerSecond < QUICK) await server.sendValid(`/bulk/operations/${id}/abort`, {});
  }
  await server.store.resume(RUNS_QUEUE, BY);
  await vi.waitFor(async () => {
    const [runs] = await server.store.queues([RUNS_QUEUE]);
    expect(runs?.counts).toMatchObject({ ready: 0, scheduled: 0, leased: 0, dead: 0 });
  }, WITHIN);
  expect((await listed()).filter(({ problem }) => problem?.startsWith('STORE_'))).toEqual([]);
}
