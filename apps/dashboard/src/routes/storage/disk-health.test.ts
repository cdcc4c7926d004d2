import type { AttentionItem } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { describeHealth, type HealthFacts, slowdownOf, typicalCommitMs } from './disk-health.js';

const LOG = { kind: 'log', segments: [{}], bytes: 2_000, diskFreeBytes: 74_200_000_000 };
const DATABASE = { kind: 'postgres', segments: [], bytes: 2_000 };
const open = { status: 'open', reopened: 0 };
const warning = (kind: string, severity?: string, more = {}) =>
  ({ kind, severity, text: `${kind}.`, path: '/storage', ...more }) as AttentionItem;

function statements(facts: object): string[] {
  const all = { health: open, report: LOG, warnings: [], commitMs: 4, ...facts } as unknown as HealthFacts;
  return describeHealth(all).map(({ tone, sentence }) => `${tone}: ${sentence}`);
}

it.each([
  [{}, 'good: The disk is healthy: a commit takes about 4 ms, and 74.2 GB are free.'],
  [
    { warnings: [warning('failureRate', 'critical', { path: '/jobs' })] },
    'good: The disk is healthy: a commit takes about 4 ms, and 74.2 GB are free.',
  ],
  [{ warnings: undefined }, 'neutral: The disk is available: a commit takes about 4 ms, and 74.2 GB are free.'],
  [
    { commitMs: undefined },
    'neutral: The disk is available: no commit was timed in the last minute, and 74.2 GB are free.',
  ],
  [
    { health: { ...open, asOfMs: 1 }, commitMs: undefined },
    'neutral: The disk is available: this read-only view cannot time commits, and 74.2 GB are free.',
  ],
  [
    { health: { ...open, reopened: 1 }, warnings: [warning('reopened')] },
    'caution: The store has failed once since startup, and is working again: a commit takes about 4 ms, and 74.2 GB are free.',
  ],
  [
    { slowdown: { count: 3, commitMs: 400 } },
    'caution: The disk is available: a commit takes about 4 ms, and 74.2 GB are free. The latest 3 commits took about 400 ms.',
  ],
  [{ warnings: [warning('slowSync', 'warning')] }, 'caution: slowSync.'],
  [{ warnings: [warning('firingAlert', 'critical', { alertKind: 'lowDisk' })] }, 'danger: firingAlert.'],
  [
    { health: { ...open, status: 'full' }, warnings: [warning('storeNotOpen'), warning('lowDisk', 'critical')] },
    'danger: The disk is full: new jobs are rejected.',
  ],
  [{ health: { ...open, status: 'failed' }, report: undefined, warnings: undefined }, 'danger: The store has failed.'],
  [{ report: DATABASE }, 'good: PostgreSQL is healthy: a commit takes about 4 ms, and the tables take up 2 kB.'],
  [
    { report: { ...DATABASE, bytes: 0, unknown: ['bytes'] } },
    'good: PostgreSQL is healthy: a commit takes about 4 ms.',
  ],
  [
    { report: { ...DATABASE, unknown: ['durableSeq'] } },
    'good: PostgreSQL is healthy: a commit takes about 4 ms, and the tables take up 2 kB.',
  ],
  [
    { report: { ...DATABASE, kind: 'memory' } },
    'neutral: This store keeps its jobs in memory (2 kB), so they are lost when the process exits.',
  ],
])('describes %j in one sentence', (facts, expected) => {
  expect(statements(facts)).toEqual([expected]);
});

it('leads with the worst problem of the disk, and keeps the other warnings', () => {
  const warnings = ['failingTask', 'reopened', 'slowSync', 'lowDisk'].map((kind) => warning(kind));
  expect(statements({ health: { ...open, reopened: 2 }, warnings })).toEqual(
    ['lowDisk', 'slowSync', 'failingTask', 'reopened'].map((kind) => `caution: ${kind}.`),
  );
});

it.each([
  [
    'after a slow start',
    [
      [1, 400],
      [1, 400],
      [1, 400],
      [4500, 2],
      [4500, 3],
    ],
    3,
    undefined,
  ],
  [
    'that has just slowed down',
    [
      [4500, 2],
      [4500, 2],
      [2, 400],
      [1, 900],
    ],
    2,
    { count: 3, commitMs: 400 },
  ],
  [
    'that is always slow',
    [
      [5, 200],
      [5, 300],
      [1, 400],
    ],
    300,
    undefined,
  ],
  [
    'with harmless jitter',
    [
      [4500, 1],
      [1, 40],
    ],
    1,
    undefined,
  ],
  ['without commits', [], undefined, undefined],
])('weights the commits of a disk %s by their number', (_title, figures, typicalMs, slowdown) => {
  const intervals = figures.map(([count, p50Ms]) => ({ count, p50Ms }));
  expect([typicalCommitMs(intervals), slowdownOf(intervals, typicalMs)]).toEqual([typicalMs, slowdown]);
});
