import { createScheduler, Queue } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { type Logger } from '@nestjs/common';
import { expect, it, onTestFinished } from 'vitest';
import { logScheduler } from './scheduler-log.js';

const HOUR_MS = 3_600_000;

async function withHourlySchedules(count: number) {
  const clock = new VirtualClock({ wallMs: Date.UTC(2027, 0, 1) });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const queue = new Queue('reports', { store });
  for (let index = 0; index < count; index++) await queue.schedule(`sum-${index}`, { cron: '@hourly' });
  const lines: string[] = [];
  const scheduler = createScheduler({ store, clock });
  logScheduler(scheduler, { warn: (line: string) => void lines.push(line) } as Logger);
  onTestFinished(() => scheduler.close());
  return { clock, scheduler, lines };
}

it('logs the missed ticks of ten schedules, and says that there may be more', async () => {
  const { clock, scheduler, lines } = await withHourlySchedules(30);
  await clock.advance(5 * HOUR_MS);
  await scheduler.start();
  expect(lines).toHaveLength(10);
  expect(lines[0]).toBe('Schedule reports/sum-0 missed 4 ticks since 2027-01-01T01:00:00.000Z.');
  expect(lines[9]).toContain('Similar messages are suppressed');
});

it('logs a schedule that keeps skipping once, and a clock reset', async () => {
  const { clock, scheduler, lines } = await withHourlySchedules(1);
  await scheduler.start();
  await clock.advance(5 * HOUR_MS);
  clock.setWall(-72 * HOUR_MS);
  await clock.advance(60_000);
  expect(lines).toEqual([
    expect.stringMatching(/^Schedule reports\/sum-0 skipped the tick at 2027-01-01T02:00:00.000Z, because job \S+ has/),
    expect.stringMatching(/clock was set back\. .*: 1\.$/),
  ]);
});
