import { followFakeTimers } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withProgress } from './schema-upgrade.js';

it('reports what a slow upgrade is doing, and each migration once', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const record = (line: string) => lines.push(line);
  await withProgress('jobs', { log: record, warn: record }, async (starting) => {
    vi.advanceTimersByTime(10_000);
    for (const version of [4, 5, 4]) starting({ version, what: 'limits' });
    vi.advanceTimersByTime(12_000);
  });
  vi.advanceTimersByTime(60_000);
  expect(lines).toEqual([
    'Still waiting for another process to migrate schema jobs after 10.0 s.',
    'Migrating schema jobs to version 4 (limits).',
    'Migrating schema jobs to version 5 (limits).',
    'Still migrating schema jobs to version 5 (limits) after 20.0 s.',
    'Migrated schema jobs in 22.0 s.',
  ]);
});
