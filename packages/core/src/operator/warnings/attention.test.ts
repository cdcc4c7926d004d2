import type { DeadGroup, LeaseExpiry, QueueSummary, WorkerSummary } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { alertOf } from './alert-of.js';
import { type AttentionFacts, attentionOf } from './attention.js';

const NOW = Date.UTC(2026, 10, 30, 10);
const QUIET: AttentionFacts = {
  nowMs: NOW,
  health: { status: 'open', reopened: 0 },
  queues: [],
  expiries: [],
  workers: [],
  groups: [],
};
const NOTHING = { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 };

function queue(
  name: string,
  counts: Partial<QueueSummary['counts']>,
  change: Partial<QueueSummary> = {},
): QueueSummary {
  const throughput = { fromMs: 0, stepMs: 10_000, enqueued: [], completed: [], failed: [] };
  return { name, counts: { ...NOTHING, ...counts }, retrying: 0, throughput, ...change };
}

function worker(change: Partial<WorkerSummary>): WorkerSummary {
  return {
    ...{ name: 'shop-a:4100', queues: ['mail'], busy: 2, free: 0, waiting: false, lastSeenAtMs: NOW - 120_000 },
    ...change,
  };
}

it('reports nothing when all is well', () => {
  const calm = queue('mail', { ready: 3, completed: 9 }, { oldestReadyAtMs: NOW - 59_000 });
  const busy = queue('print', { ready: 3, leased: 1 }, { oldestReadyAtMs: NOW - 90_000 });
  expect(attentionOf({ ...QUIET, queues: [calm, busy] })).toEqual([]);
});

it('reports silent workers that hold jobs, but not waiting, recently seen or stopped ones', () => {
  const workers = [worker({}), worker({ waiting: true }), worker({ lastSeenAtMs: NOW - 5_000 }), worker({ busy: 0 })];
  expect(attentionOf({ ...QUIET, workers })).toEqual([
    { tone: 'danger', kind: 'silentWorker', worker: 'shop-a:4100', busy: 2, lastSeenAtMs: NOW - 120_000 },
  ]);
});

it('names the queue if only one has dead jobs', () => {
  const [mail, print] = [queue('mail', { dead: 2 }), queue('print', { dead: 1 })];
  expect(attentionOf({ ...QUIET, queues: [mail] })).toEqual([
    { tone: 'danger', kind: 'deadJobs', jobs: 2, queues: 1, queue: 'mail' },
  ]);
  expect(attentionOf({ ...QUIET, queues: [mail, print] })).toEqual([
    { tone: 'danger', kind: 'deadJobs', jobs: 3, queues: 2 },
  ]);
});

it('reports an unhealthy store first, including a full disk', () => {
  const health = { status: 'full', detail: 'The disk at /data/queue is full.', reopened: 0 } as const;
  expect(attentionOf({ ...QUIET, health, queues: [queue('mail', { dead: 1 })] })).toEqual([
    { tone: 'danger', kind: 'storeNotOpen', status: 'full', detail: 'The disk at /data/queue is full.' },
    expect.objectContaining({ kind: 'deadJobs' }),
  ]);
});

it('lists dangers before cautions', () => {
  const paused = { sinceMs: NOW - 1, actor: 'olga' };
  const group: DeadGroup = {
    ...{ fingerprint: '1-abc', errorClass: 'TypeError', message: 'x', count: 4, queues: [], names: [], samples: [] },
    ...{ firstDeadAtMs: NOW - 1000, lastDeadAtMs: NOW },
  };
  const expiry = {
    id: 'a-1',
    queue: 'mail',
    name: 'send',
    worker: 'w',
    attempt: 1,
    lateMs: 0,
    // biome-ignore lint/suspicious/noThenProperty: a word of the contract, never awaited
    then: 'scheduled',
  } as const;
  const all = attentionOf({
    ...QUIET,
    health: { status: 'open', reopened: 1 },
    queues: [
      queue('rests', { ready: 9 }, { paused, oldestReadyAtMs: NOW - 90_000 }),
      queue('waits', { ready: 5 }, { oldestReadyAtMs: NOW - 61_000 }),
      queue('kills', { dead: 4 }),
    ],
    expiries: [
      { ...expiry, atMs: NOW - 60_000 },
      { ...expiry, atMs: NOW - 3_599_000 },
      { ...expiry, atMs: NOW - 3_601_000 },
    ],
    workers: [worker({})],
    groups: [group],
  });
  expect(all.map(({ tone, kind }) => `${tone} ${kind}`)).toEqual([
    'danger newError',
    'danger deadJobs',
    'danger silentWorker',
    'danger nobodyWorks',
    'caution pausedQueue',
    'caution leaseExpiries',
    'caution reopened',
  ]);
  expect(all).toContainEqual({ tone: 'caution', kind: 'leaseExpiries', expiries: 2, latestAtMs: NOW - 60_000 });
  expect(all).toContainEqual({
    tone: 'danger',
    kind: 'nobodyWorks',
    queue: 'waits',
    ready: 5,
    oldestReadyAtMs: NOW - 61_000,
  });
});

it('ignores expired leases in internal queues', () => {
  const expiry = { id: 'abcde-1', name: 'run', worker: 'shop-a:4100', attempt: 1, atMs: NOW - 1000 };
  const own = { ...expiry, queue: 'holdfast.operation-runs' } as LeaseExpiry;
  expect(attentionOf({ ...QUIET, expiries: [own] })).toEqual([]);
  const older = { ...expiry, queue: 'mail', atMs: NOW - 2000 } as LeaseExpiry;
  expect(attentionOf({ ...QUIET, expiries: [own, older] })).toEqual([
    { tone: 'caution', kind: 'leaseExpiries', expiries: 1, latestAtMs: NOW - 2000 },
  ]);
});

it('reports dropped request ids until the latest would have expired', () => {
  const dropped = { total: 3, latestAtMs: NOW, latestAgeMs: 400, bounds: { count: 2, ageMs: 1000 } };
  const after = (ms: number) => attentionOf({ ...QUIET, nowMs: NOW + ms, droppedRequestIds: dropped });
  expect(after(599)).toEqual([{ tone: 'danger', kind: 'droppedRequestIds', dropped }]);
  expect(after(600)).toEqual([]);
});

/** A queue whose last ten-second steps had these counts. */
function attempts(completed: number[], failed: number[]) {
  const throughput = { fromMs: NOW - failed.length * 10_000, stepMs: 10_000, enqueued: [], completed, failed };
  return { queues: [queue('mail', {}, { throughput })] };
}
const steps = (length: number, count: number) => Array<number>(length).fill(count);
const backlog = (leased: number) => ({ queues: [queue('mail', { ready: 9, leased }, { oldestReadyAtMs: 0 })] });
const groupPause = (pause: object) => ({ groupPauses: new Map([['mail', [pause]]]) });
const syncs = (...medians: number[]) => ({
  syncLatency: medians.map((p50Ms) => ({ atMs: NOW, count: 1, p50Ms, maxMs: p50Ms })),
});
const alertKeys = (facts: object) =>
  attentionOf({ ...QUIET, ...facts }).flatMap((item) => alertOf(item, NOW)?.key ?? []);

it.each([
  ['failureRate:mail', 'failureRate', attempts([...steps(27, 900), 0, 0, 0], [...steps(27, 0), 900, 900, 900])],
  ['failureRate:mail', 'minFailures', attempts(steps(30, 0), steps(30, 1))],

  ['nobodyWorks:mail', 'idleMs', backlog(0)],
  ['pausedGroups:mail', 'pausedMs', groupPause({ sinceMs: 0 })],
  ['pausedQueue:mail', 'pausedMs', { queues: [queue('mail', {}, { paused: { sinceMs: 0, actor: 'ada' } })] }],
  ['failingSchedule:mail:a', 'scheduleFailures', { failingSchedules: [{ queue: 'mail', key: 'a', failedInRow: 1 }] }],
  ['leaseExpiries', 'leaseExpiries', { expiries: [{ queue: 'mail', atMs: NOW }] }],
])("raises the alert %s, unless the queue's %s is higher", (key, option, facts) => {
  const raisedFor = (name: string) => ({ ...facts, thresholds: { queues: { [name]: { [option]: Infinity } } } });
  expect(alertKeys(raisedFor('other'))).toEqual([key]);
  expect(alertKeys(raisedFor('mail'))).toEqual([]);
});

it('raises alerts about the disk and crashes', () => {
  const facts = { ...syncs(1, 600, 700, 800), diskFreeBytes: 1e6, crashes: [{ process: { pid: 1, host: 'web' } }] };
  expect(alertKeys(facts)).toEqual(['lowDisk', 'crash', 'slowSync']);
  expect(alertKeys({ ...facts, thresholds: { syncMs: 1000, diskFreeBytes: 0 } })).toEqual(['crash']);
});

it.each([
  ['a few failures', attempts([0], [9])],
  ['failures among many successes', attempts([1000], [50])],
  ['an outage that ended five minutes ago', attempts(steps(31, 0), [500, ...steps(30, 0)])],
  [
    'the backlog of a recently paused group',
    { ...backlog(1), ...groupPause({ sinceMs: NOW }), withPausedJobs: new Set(['mail']) },
  ],
  ['a long pause with an end', groupPause({ sinceMs: 0, untilMs: NOW + 1 })],
  ['a worker between two claims', { queues: [{ ...attempts([5], [0]).queues[0], oldestReadyAtMs: NOW - 90_000 }] }],
  ['one slow sync', syncs(5000)],
  ['the dependants of a dead job', { groups: [{ errorClass: 'DependencyDead' }] }],
])('raises no alert for %s', (_, facts) => {
  expect(alertKeys(facts)).toEqual([]);
});
