import { checkedRetention } from '@holdfast/contract/internal';
import { MemoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { incidentWrite } from '../../history/incidents/incident-table.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { Operator } from '../start-operator.js';
import { RULES } from './rules.js';

const NOW = Date.UTC(2026, 10, 30, 10);
const HOUR_MS = 3_600_000;
const NOTHING = { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 };

/** Calls `prepare` two hours before the check. The other fields replace what the store reports. */
async function warningsOf({ prepare, thresholds, health, metrics, failingSchedules, ...reports }) {
  const clock = new VirtualClock({ wallMs: NOW - 2 * HOUR_MS });
  const store = new MemoryStore({ clock, random: new SeededRandom(1) });
  await prepare?.(store);
  await clock.advance(2 * HOUR_MS);
  reports.metrics = { ...(await store.metrics()), ...metrics };
  for (const [method, result] of Object.entries(reports)) store[method] = async () => result;
  if (health) store.health = () => ({ status: 'open', reopened: 0, ...health });
  if (reports.storage) store.capabilities = { ...store.capabilities, kind: 'log' };
  const operator = new Operator({ store, clock, thresholds, warn: expect.unreachable });
  if (failingSchedules) operator.views.schedules.failing = async () => failingSchedules;
  return (await operator.warnings.list()).items;
}

const alertKeys = async (facts) => (await warningsOf(facts)).filter(({ severity }) => severity).map(({ id }) => id);

function queue(name, counts, change = {}) {
  const throughput = { fromMs: 0, stepMs: 10_000, enqueued: [], completed: [], failed: [] };
  return { name, counts: { ...NOTHING, ...counts }, retrying: 0, throughput, ...change };
}

/** A queue without history, whose last ten-second steps had these counts. */
function attempts(completed, failed, change = {}) {
  const throughput = { fromMs: NOW - failed.length * 10_000, stepMs: 10_000, enqueued: [], completed, failed };
  return { queues: [queue('mail', { ready: 1 }, { throughput, ...change })] };
}

const steps = (length, count) => Array(length).fill(count);
const enqueue = (store) => store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
const backlog = (waitedMs, leased = 0) => ({
  prepare: enqueue,
  queues: [queue('mail', { ready: 9, leased }, { oldestReadyAtMs: NOW - waitedMs })],
});
const groupPause = (options) => ({
  prepare: (store) => new Limits(store).pauseGroup('mail', 'a', { actor: 'ada' }, options),
});
const syncs = (...medians) => ({
  metrics: { syncLatency: medians.map((p50Ms) => ({ atMs: NOW, count: 1, p50Ms, maxMs: p50Ms })) },
});
const worker = (change) => ({
  name: 'shop-a:4100',
  queues: ['mail'],
  busy: 2,
  waiting: false,
  lastSeenAtMs: NOW - 120_000,
  ...change,
});
const expiry = (agoMs, queue = 'mail') => ({ id: 'a-1', queue, name: 'send', attempt: 1, atMs: NOW - agoMs });
const schedule = (failedInRow, nextInMs) => ({
  failingSchedules: [{ queue: 'mail', key: 'a', jobId: 'a-1', failedInRow, nextAtMs: NOW + nextInMs }],
});
const droppedIds = (agoMs) => ({
  metrics: {
    droppedRequestIds: { total: 3, latestAtMs: NOW - agoMs, latestAgeMs: 400, bounds: { count: 2, ageMs: 1000 } },
  },
});

it.each([
  [
    {
      kind: 'silentWorker',
      worker: 'shop-a:4100',
      busy: 2,
      lastSeenAtMs: NOW - 120_000,
      path: '/jobs?state=leased&q=worker%3Ashop-a%3A4100',
    },
    { workers: [worker(), worker({ waiting: true }), worker({ lastSeenAtMs: NOW - 5000 }), worker({ busy: 0 })] },
  ],
  [
    { kind: 'deadJobs', jobs: 1, queues: 1, queue: 'a/b', text: '1 dead job in a/b', path: '/dead?queue=a%2Fb' },
    { queues: [queue('a/b', { dead: 1 })] },
  ],
  [
    { kind: 'deadJobs', jobs: 3, queues: 2, text: '3 dead jobs in 2 queues', path: '/dead' },
    { queues: [queue('mail', { dead: 2 }), queue('print', { dead: 1 })] },
  ],
  [
    { kind: 'storeNotOpen', status: 'full', detail: 'No space.', path: '/storage' },
    { health: { status: 'full', detail: 'No space.' } },
  ],
  [{ kind: 'nobodyWorks', queue: 'mail', ready: 9, oldestReadyAtMs: NOW - 61_000, jobName: 'send' }, backlog(61_000)],
  [
    { kind: 'leaseExpiries', expiries: 2, latestAtMs: NOW - 60_000 },
    { leaseExpiries: [expiry(1000, 'holdfast.operation-runs'), expiry(60_000), expiry(3_599_000), expiry(3_601_000)] },
  ],
  [{ kind: 'droppedRequestIds', text: expect.stringContaining('requestIds.count above 2') }, droppedIds(599)],
  [{ kind: 'failingSchedule', severity: 'warning', path: '/schedule?queue=mail&key=a' }, schedule(2, 60_000)],
  [{ kind: 'failingSchedule', severity: 'critical' }, schedule(3, 60_000)],
  [{ kind: 'failingSchedule', severity: 'critical' }, schedule(1, 24 * HOUR_MS)],
])('describes $kind', async (item, facts) => {
  expect(await warningsOf(facts)).toMatchObject([item]);
});

it('warns of a queue that has reached its limit of dead jobs, unless the application chose a low one', async () => {
  const evictedDead = { count: 1200, latestAtMs: NOW };
  const retention = { queues: { low: { dead: { count: 500 } }, high: { dead: { count: 200_000 } } } };
  const items = await warningsOf({
    retentionInForce: checkedRetention(retention),
    queues: [
      queue('mail', { dead: 100_000 }, { evictedDead }),
      queue('print', { dead: 99_999 }),
      queue('low', { dead: 500 }, { evictedDead }),
      queue('high', { dead: 150_000 }),
    ],
  });
  const text = expect.stringContaining(
    'limit of 100,000 dead jobs, so each further death deletes the oldest (1,200 so',
  );
  expect(items.filter(({ severity }) => severity)).toMatchObject([
    { kind: 'deadJobLimit', queue: 'mail', severity: 'warning', path: '/dead?queue=mail', text },
  ]);
});

it('clears the alert about the limit of dead jobs only once the queue is well below it', () => {
  const hasRecovered = (dead) =>
    RULES.deadJobLimit.hasRecovered({ queues: [queue('mail', { dead })] }, { queue: 'mail' });
  expect([99_999, 89_999].map(hasRecovered)).toEqual([false, true]);
});

it('lists the store first, then critical items, warnings and notices', async () => {
  const { prepare, queues } = backlog(61_000);
  const paused = queue('rests', { ready: 9, dead: 4 }, { paused: { sinceMs: NOW, actor: 'olga' }, oldestReadyAtMs: 0 });
  const all = await warningsOf({
    prepare,
    queues: [...queues, paused],
    health: { status: 'full', reopened: 1 },
    leaseExpiries: [expiry(1000)],
    workers: [worker()],
  });
  expect(all.map(({ tone, kind }) => `${tone} ${kind}`)).toEqual([
    'danger storeNotOpen',
    'danger nobodyWorks',
    'danger silentWorker',
    'caution leaseExpiries',
    'danger deadJobs',
    'caution pausedQueue',
    'caution reopened',
  ]);
});

it.each([
  ['failureRate:mail', 'failureRate', attempts([...steps(27, 900), 0, 0, 0], [...steps(27, 0), 900, 900, 900])],
  ['failureRate:mail', 'minFailures', attempts(steps(30, 0), steps(30, 1))],
  ['nobodyWorks:mail', 'idleMs', backlog(61_000)],
  ['pausedGroups:mail', 'pausedMs', groupPause()],
  ['pausedQueue:mail', 'pausedMs', { queues: [queue('mail', {}, { paused: { sinceMs: 0, actor: 'ada' } })] }],
  ['failingSchedule:mail:a', 'scheduleFailures', schedule(1, 60_000)],
  ['leaseExpiries', 'leaseExpiries', { leaseExpiries: [expiry(0)] }],
])("raises the alert %s, unless the queue's %s is higher", async (key, option, facts) => {
  const raisedFor = (name) => ({ ...facts, thresholds: { queues: { [name]: { [option]: Infinity } } } });
  expect(await alertKeys(raisedFor('other'))).toEqual([key]);
  expect(await alertKeys(raisedFor('mail'))).toEqual([]);
});

it('lists a directory that can lose jobs, without an alert', async () => {
  const facts = { storage: { fileSystemWarning: 'The log directory /srv/queue is on tmpfs.' } };
  expect(await warningsOf(facts)).toMatchObject([{ kind: 'unsafeDirectory', path: '/storage' }]);
  expect(await alertKeys(facts)).toEqual([]);
});

it('raises alerts about the disk and crashes', async () => {
  const writes = [incidentWrite({ kind: 'crashed', atMs: NOW, process: { pid: 1, host: 'web' } })];
  const facts = {
    ...syncs(1, 600, 700, 800),
    storage: { diskFreeBytes: 1e6 },
    prepare: (store) => store.commit({ writes }),
  };
  expect(await alertKeys(facts)).toEqual(['lowDisk', 'crash', 'slowSync']);
  expect(await alertKeys({ ...facts, thresholds: { syncMs: 1000, diskFreeBytes: 0 } })).toEqual(['crash']);
  expect(await alertKeys({ ...facts, thresholds: { syncMs: Infinity, diskFreeBytes: Infinity } })).toEqual(['crash']);
});

it.each([
  ['a young backlog', backlog(59_000)],
  ['a backlog with a running job', backlog(90_000, 1)],
  ['a few failures', attempts([0], [9])],
  ['failures among many successes', attempts([1000], [50])],
  ['an outage that ended five minutes ago', attempts(steps(31, 0), [500, ...steps(30, 0)])],
  ['a long pause with an end', groupPause({ forMs: 3 * HOUR_MS })],
  ['a worker between two claims', { prepare: enqueue, ...attempts([5], [0], { oldestReadyAtMs: NOW - 90_000 }) }],
  [
    'the jobs that one crash has interrupted',
    {
      ...attempts([0], [20]),
      storage: { interruptedLeases: steps(20, 0).map((_, id) => ({ ...expiry(5000), id: `a-${id}` })) },
    },
  ],
  ['one slow sync', syncs(5000)],
  ['request ids that would have expired', droppedIds(600)],
  [
    'the dependants of a dead job',
    {
      findDeadGroups: {
        total: { value: 1 },
        groups: [{ errorClass: 'DependencyDead', message: '', samples: ['a-1'], lastDeadAtMs: NOW }],
      },
    },
  ],
])('raises no alert for %s', async (_, facts) => {
  expect(await alertKeys(facts)).toEqual([]);
});
