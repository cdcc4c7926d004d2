import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type FlowContext,
  Flows,
  getFlowsToken,
  getQueueToken,
  HoldfastModule,
  InjectFlows,
  InjectQueue,
  type Job,
  logStore,
  Process,
  Processor,
  Queue,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from './index.js';

@Processor('steps')
class Steps {
  readonly broken = new Set<unknown>();
  readonly reports: unknown[] = [];

  constructor(
    @InjectFlows() private readonly flows: Flows,
    @InjectQueue('steps') private readonly steps: Queue,
  ) {}

  @Process('step')
  step({ payload }: Job) {
    if (this.broken.has(payload)) throw new Error('Broken');
  }

  /** Adds two jobs to its batch, until the depth is 0. */
  @Process('split')
  async split(job: Job<number>, { flow }: FlowContext) {
    const half = this.steps.draft('split', job.payload - 1);
    if (job.payload > 0) await this.flows.batch(flow!.id).add([half, half], { from: job });
  }

  @Process('report')
  async report(_job: Job, context: FlowContext) {
    this.reports.push(await context.batch());
  }
}

async function start(inline = false) {
  const app = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory: 'never-opened' }) }),
      HoldfastModule.registerQueue({ name: 'steps', defaults: { maxAttempts: 1 } }),
      HoldfastTestingModule.forRoot({ inline }),
    ],
    providers: [Steps],
  }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  const [flows, queue] = [app.get(getFlowsToken()), app.get(getQueueToken('steps'))];
  const step = (key: number) => [key, queue.draft('step', key, { after: key === 0 ? [] : [String(key - 1)] })] as const;
  return {
    flows,
    queue,
    steps: app.get(Steps),
    jobs: app.get(HoldfastTesting),
    chain: (length: number) => flows.enqueue(Object.fromEntries(Array.from({ length }, (_, key) => step(key)))),
    openBatch: () => flows.openBatch({ callback: queue.draft('report', null), sealWithinMs: 60_000 }),
  };
}

describe('drain', () => {
  it('runs a long chain to its end without moving the clock', async () => {
    const { flows, jobs, chain } = await start();
    const { now } = jobs;
    const { id } = await chain(50);
    jobs.expectEnqueued({ queue: 'steps', name: 'step' }, { times: 50 });
    expect(jobs.runs).toEqual([]);
    expect(await jobs.drain()).toMatchObject({ completed: 50 });
    expect(await flows.get(id)).toMatchObject({ state: 'completed', endedAtMs: now });
  });

  it('propagates a failure, and resumes after a retry', async () => {
    const { flows, jobs, steps, chain } = await start();
    steps.broken.add(1);
    const { id } = await chain(5);
    expect(await jobs.drain()).toMatchObject({ completed: 1, dead: 1 });
    expect(await flows.get(id)).toMatchObject({ state: 'dead', counts: { completed: 1, dead: 4 } });
    steps.broken.clear();
    await flows.retry(id);
    expect(await jobs.drain()).toMatchObject({ completed: 4 });
  });

  it('runs a batch that its own jobs add to', async () => {
    const { queue, jobs, steps, openBatch } = await start();
    const batch = await openBatch();
    await batch.add([queue.draft('split', 6)]);
    await batch.seal();
    expect(await jobs.drain()).toMatchObject({ completed: 128 });
    expect(steps.reports).toEqual([{ total: 127, completed: 127, dead: 0, cancelled: 0 }]);
  });
});

it('advance reaches the deadline for sealing a batch', async () => {
  const { queue, jobs, openBatch } = await start();
  const { callbackId } = await openBatch();
  await jobs.advance(59_999);
  expect(await queue.job(callbackId)).toMatchObject({ suspended: true });
  await jobs.advance(1);
  expect(await queue.job(callbackId)).toMatchObject({ state: 'dead', lastError: { class: 'BatchNotSealed' } });
});

it('inline mode runs a flow within enqueue, and a batch within add and seal', async () => {
  const { queue, jobs, steps, chain, openBatch } = await start(true);
  await chain(3);
  expect(jobs.runs).toHaveLength(3);
  const batch = await openBatch();
  await batch.add([queue.draft('split', 1)]);
  expect(jobs.runs).toHaveLength(6);
  await batch.seal();
  expect(steps.reports).toMatchObject([{ completed: 3 }]);
});

it('reset deletes unfinished flows and batches', async () => {
  const { flows, queue, jobs, chain, openBatch } = await start();
  await Promise.all([chain(3), openBatch()]);
  await jobs.reset();
  expect(await jobs.advance(60_000)).toMatchObject({ runs: [] });
  expect(await flows.list()).toEqual({ flows: [] });
  expect(Math.max(...Object.values(await queue.counts()))).toBe(0);
});
