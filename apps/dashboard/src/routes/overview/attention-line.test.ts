import type { AttentionItem } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { attentionLine } from './attention-line.js';

const NOW = Date.UTC(2026, 10, 30, 10);
const SCHEDULE = { queue: 'reports', key: 'a&b' };
const HELD = { tone: 'danger', kind: 'groupsHeldByDeadJobs', queue: 'sync' } as const;
const GROUP = { group: 'acme', jobId: 'k7vqm-1', waiting: 12 };

it.each<[AttentionItem, string, string]>([
  [
    { tone: 'danger', kind: 'storeNotOpen', status: 'full', detail: 'The disk is full.' },
    'The disk is full: new jobs are rejected',
    '/storage',
  ],
  [
    {
      tone: 'danger',
      kind: 'newError',
      error: {
        fingerprint: '1-abc',
        errorClass: 'ConnectionError',
        message: 'connect ECONNREFUSED <ip>',
        count: 12,
        firstDeadAtMs: NOW - 120_000,
      },
    },
    '12 jobs died, the last 2 min ago: ConnectionError: connect ECONNREFUSED <ip>',
    '/jobs?state=dead&q=cause%3A1-abc',
  ],
  [{ tone: 'danger', kind: 'deadJobs', jobs: 3, queues: 2 }, '3 dead jobs in 2 queues', '/dead'],
  [{ tone: 'danger', kind: 'deadJobs', jobs: 1, queues: 1, queue: 'a/b' }, '1 dead job in a/b', '/dead?queue=a%2Fb'],
  [
    { ...HELD, groups: { value: 1, relation: 'exact' }, first: GROUP },
    'A dead job holds the group acme in sync, with 12 jobs waiting. Retry or delete it.',
    '/jobs?job=k7vqm-1',
  ],
  [
    { ...HELD, groups: { value: 3, relation: 'exact' }, first: GROUP },
    'Dead jobs hold 3 groups in sync. Retry or delete them.',
    '/queue?name=sync&groups=held',
  ],
  [
    { tone: 'danger', kind: 'silentWorker', worker: 'shop-a:4100', busy: 2, lastSeenAtMs: NOW - 120_000 },
    'Worker shop-a:4100 holds 2 jobs but has not been seen for 2 min',
    '/leases',
  ],
  [
    { tone: 'danger', kind: 'nobodyWorks', queue: 'mail', ready: 7, oldestReadyAtMs: NOW - 61_000 },
    '7 ready jobs in mail, but none running. Check its workers.',
    '/queue?name=mail',
  ],
  [
    { tone: 'caution', kind: 'pausedQueue', queue: 'mail', paused: { sinceMs: NOW, actor: 'olga', reason: 'deploy' } },
    'mail was paused by olga: deploy',
    '/queue?name=mail',
  ],
  [
    { tone: 'danger', kind: 'overdueSchedules', schedules: { value: 1, relation: 'exact' }, first: SCHEDULE },
    'The schedule a&b in reports is overdue',
    '/schedule?queue=reports&key=a%26b',
  ],
  [
    { tone: 'caution', kind: 'undeclaredSchedules', schedules: { value: 1000, relation: 'atLeast' }, first: SCHEDULE },
    '1,000 or more schedules are not declared by any running process',
    '/schedules?view=warnings',
  ],
  [
    { tone: 'caution', kind: 'leaseExpiries', expiries: 1, latestAtMs: NOW - 180_000 },
    '1 lease expired in the last hour, the latest 3 min ago',
    '/leases',
  ],
  [
    {
      tone: 'danger',
      kind: 'droppedRequestIds',
      dropped: { total: 3, latestAtMs: NOW, latestAgeMs: 7_200_000, bounds: { count: 500, ageMs: 86_400_000 } },
    },
    '3 request ids dropped early, the latest after 2 h. Raise retention.requestIds.count above 500.',
    '/storage',
  ],
  [
    { tone: 'caution', kind: 'reopened', times: 2 },
    'The store failed and was reopened 2 times since startup',
    '/storage',
  ],
])('describes and links to %j', (item, text, href) => {
  expect(attentionLine(item, NOW)).toEqual({ tone: item.tone, text, href });
});
