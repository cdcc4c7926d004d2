import 'reflect-metadata';
import { setTimeout as sleep } from 'node:timers/promises';
import { realTime } from '@holdfast/contract/internal';
import { type Job, Queue, type StreamContext } from '@holdfast/core';
import { Test } from '@nestjs/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { getFlowsToken, getQueueToken, HoldfastModule, InjectQueue, Process, Processor } from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from './index.js';

@Processor('reports', { concurrency: 1 })
class Reports {
  constructor(@InjectQueue('reports') private readonly queue: Queue) {}

  @Process('page')
  @Process('other')
  page(_: Job, { stream }: StreamContext) {
    stream('text');
    return 'done';
  }

  @Process('index', { chunk: { size: 10, waitMs: 60_000 } })
  index() {}

  @Process('waiting')
  async waiting() {
    return this.queue.waitFor((await this.queue.enqueue('page', null)).id);
  }

  @Process('spawning')
  async spawning(_: Job, { step }: StreamContext) {
    await step.spawn('pages', [this.queue.draft('page', null)]);
  }
}

async function start() {
  const reports = HoldfastModule.registerQueue({ name: 'reports', groups: { ordered: true } });
  const app = await Test.createTestingModule({
    imports: [reports, HoldfastTestingModule],
    providers: [Reports],
  }).compile();
  const error = vi.fn();
  app.useLogger({ log() {}, warn() {}, error });
  onTestFinished(() => app.close());
  await app.init();
  const queue: Queue = app.get(getQueueToken('reports'));
  const jobs = app.get(HoldfastTesting);
  const add = async (name: string, options = {}) => (await queue.enqueue(name, null, options)).id;
  return { queue, jobs, error, add, flows: app.get(getFlowsToken()), ran: () => jobs.runs.map(({ name }) => name) };
}

/** Makes the next `ms` of real time pass faster for the waits. */
function hurry(ms: number): void {
  const { monotonicMs } = realTime;
  const fromMs = monotonicMs();
  const hurried = () => monotonicMs() + Math.min(ms, 20 * (monotonicMs() - fromMs));
  const spy = vi.spyOn(realTime, 'monotonicMs').mockImplementation(hurried);
  onTestFinished(() => spy.mockRestore());
}

type App = Awaited<ReturnType<typeof start>>;
const chain = ({ queue, flows }: App) =>
  flows.enqueue({ first: queue.draft('page', null), last: queue.draft('index', null, { after: ['first'] }) });

describe('a wait that the test does not drain', () => {
  it.each<[string, (app: App) => Promise<unknown>, string[]]>([
    ['waitFor', async ({ queue, add }) => queue.waitFor(await add('page')), ['page']],
    ['watch', async ({ queue, add }) => Array.fromAsync(queue.watch(await add('page'))), ['page']],
    ['stream', async ({ queue, add }) => Array.fromAsync(queue.stream(await add('page'))), ['page']],
    ['a chunk', async ({ queue, add }) => queue.waitFor(await add('index')), ['index']],
    ['a flow', async (app) => Array.fromAsync(app.flows.watch((await chain(app)).id)), ['page', 'index']],
    ["a flow's last job", async (app) => app.queue.waitFor((await chain(app)).jobs.last), ['page', 'index']],
    ['a handler that waits', async ({ queue, add }) => queue.waitFor(await add('waiting')), ['page', 'waiting']],
    ['a spawn', async ({ queue, add }) => queue.waitFor(await add('spawning')), ['spawning', 'page', 'spawning']],
    [
      'an ordered group',
      async ({ queue, add }) =>
        add('index', { group: 'a' }).then(async () => queue.waitFor(await add('page', { group: 'a' }))),
      ['index', 'page'],
    ],
  ])('runs only the jobs that it needs: %s', async (_, wait, expected) => {
    const app = await start();
    const { now } = app.jobs;
    await app.add('other');
    hurry(1000);
    await wait(app);
    await expect.poll(app.ran).toEqual(expected);
    expect([app.jobs.now, (await app.queue.counts()).ready, app.error.mock.calls]).toEqual([now, 1, []]);
  });

  it('leaves later jobs of the same name, and gets faster in a series', async () => {
    const { queue, add, ran } = await start();
    const ids = await Promise.all(Array.from({ length: 21 }, () => add('page')));
    const fromMs = performance.now();
    for (const id of ids.slice(0, 20)) await queue.waitFor(id);
    expect(performance.now() - fromMs).toBeLessThan(4000);
    expect([ran().length, (await queue.counts()).ready]).toEqual([20, 1]);
  });

  it.each([
    ['page', { delayMs: 1000 }, /delay, a retry or a message.*advance\(ms\)/],
    ['unhandled', {}, /No worker starts job .*reports\/unhandled/],
  ])('says why it cannot end: %s %o', async (name, options, hint) => {
    const { queue, add, error } = await start();
    hurry(10_000);
    queue.waitFor(await add(name, options)).catch(() => {});
    await expect.poll(() => error.mock.calls.map(([line]) => line)).toEqual([expect.stringMatching(hint)]);
  });
});

it('a test can start a wait, assert, and then drain or advance', async () => {
  const { queue, jobs, add, ran } = await start();
  const waits = [queue.waitFor(await add('page')), queue.waitFor(await add('page', { delayMs: 1000 }))];
  // Nothing signals that a job is not started.
  await sleep(50);
  expect(ran()).toEqual([]);
  expect(await jobs.drain()).toMatchObject({ completed: 1 });
  expect(await jobs.advance(1000)).toMatchObject({ completed: 1 });
  expect(await Promise.all(waits)).toEqual(['done', 'done']);
});

it('drain resolves the deadlock of waiting handlers', async () => {
  const { jobs, add } = await start();
  for (let job = 0; job < 3; job++) await add('waiting');
  expect(await jobs.drain()).toMatchObject({ completed: 6 });
});
