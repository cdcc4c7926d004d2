import 'reflect-metadata';
import { type Job, Queue, startWorker } from '@holdfast/core';
import { HeldWorkers, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { logStore } from '../connection/log-store.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { Scheduled } from '../decorators/scheduled.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken } from '../holdfast.tokens.js';
import { HoldfastMetrics } from '../telemetry/holdfast-metrics.js';
import { HoldfastTesting, HoldfastTestingModule, type HoldfastTestingOptions } from './index.js';
import { TestOverrides } from './test-overrides.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const MARCH = new Date('2027-03-01T00:00:00Z');

@Processor('reports')
class Reports {
  readonly ticks: string[] = [];

  @Process('sum')
  @Scheduled({ cron: '0 3 * * *', zone: 'Europe/Berlin' })
  async sum({ schedule }: Job) {
    // Real I/O, which must take no virtual time.
    await new Promise((resolve) => setTimeout(resolve, 1));
    this.ticks.push(new Date(schedule!.tickAtMs).toISOString());
  }

  @Process('poll')
  poll() {}
}

async function start(options: HoldfastTestingOptions = {}) {
  const app = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory: 'never-opened' }) }),
      HoldfastModule.registerQueue({ name: 'reports' }),
      HoldfastTestingModule.forRoot({ now: MARCH, ...options }),
    ],
    providers: [Reports],
  }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  const reports: Queue = app.get(getQueueToken('reports'));
  return { app, reports, jobs: app.get(HoldfastTesting), ticks: app.get(Reports).ticks };
}

it.each([false, true])('advance runs a job exactly at its tick (inline: %s)', async (inline) => {
  const { jobs, ticks } = await start({ inline });
  expect(await jobs.advance(2 * HOUR_MS - 1)).toMatchObject({ completed: 0 });
  expect(await jobs.advance(1)).toMatchObject({ completed: 1 });
  expect(ticks).toEqual(['2027-03-01T02:00:00.000Z']);
  jobs.expectEnqueued({ queue: 'reports', name: 'sum', payload: null }, { times: 1 });
});

it('advance runs a nightly job through a month with a clock change', async () => {
  const { app, jobs, reports, ticks } = await start();
  const step = vi.spyOn(app.get(TestOverrides).clock, 'advanceNow');
  expect(await jobs.advance(31 * DAY_MS)).toMatchObject({ completed: 31 });
  // Nothing wakes every minute, which would take 44,640 steps.
  expect(step.mock.calls.length).toBeLessThan(12_000);
  expect(await reports.getSchedule('sum')).toMatchObject({ status: 'active' });
  expect(ticks.slice(26, 28)).toEqual(['2027-03-27T02:00:00.000Z', '2027-03-28T01:00:00.000Z']);
});

it('drain ends although a schedule does not', async () => {
  const { jobs, reports } = await start();
  await reports.schedule('poll', { everyMs: 1000 });
  await reports.runScheduleNow('poll');
  expect(await jobs.drain()).toMatchObject({ completed: 1 });
  expect(await jobs.advance(10_000)).toMatchObject({ completed: 10 });
});

it('reset removes schedules from calls, and starts declared ones afresh', async () => {
  const { jobs, reports } = await start();
  await reports.schedule('poll', { cron: '@hourly' });
  await jobs.advance(3 * HOUR_MS);
  await reports.pauseSchedule('sum');
  await jobs.reset();
  expect((await reports.schedules()).schedules).toMatchObject([{ key: 'sum', status: 'active', outcomes: [] }]);
  expect((await jobs.advance(DAY_MS)).runs).toMatchObject([{ name: 'sum', outcome: 'completed' }]);
});

it('metrics count ticks and warnings by queue, also after a reset', async () => {
  const { app, jobs, reports } = await start();
  const metrics = app.get(HoldfastMetrics);
  await metrics.text();
  await jobs.reset();
  await reports.schedule('unhandled', { everyMs: 60_000 });
  await jobs.advance(4 * 60_000);
  const queue = 'connection="default",queue="reports"';
  expect((await metrics.text()).split('\n')).toEqual(
    expect.arrayContaining([
      `holdfast_schedule_ticks_total{${queue},outcome="enqueued"} 1`,
      `holdfast_schedule_ticks_total{${queue},outcome="skipped"} 3`,
      `holdfast_schedule_ticks_total{${queue},outcome="missed"} 0`,
      `holdfast_schedule_lateness_seconds_bucket{${queue},le="0.01"} 1`,
      `holdfast_schedule_warnings{${queue},warning="skipping"} 1`,
      `holdfast_schedule_warnings{${queue},warning="undeclared"} 0`,
    ]),
  );
});

it('a held worker runs an hourly job on time without Nest', async () => {
  const clock = new VirtualClock({ wallMs: MARCH.getTime() });
  const workers = new HeldWorkers(clock);
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const lateMs: number[] = [];
  const handler = ({ schedule }: Job) => void lateMs.push(clock.now() - schedule!.tickAtMs);
  const worker = startWorker({ store: workers.hold(store), clock, queue: 'reports', handler });
  await new Queue('reports', { store }).schedule('sum', { cron: '@hourly' });
  await workers.advance(DAY_MS / 4);
  expect(lateMs).toEqual(Array(6).fill(0));
  await workers.during(worker.close());
});
