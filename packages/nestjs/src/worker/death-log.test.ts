import 'reflect-metadata';
import { DEATHS_NAMESPACE } from '@holdfast/contract/internal';
import { BadRequestException } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  getFlowsToken,
  getQueueToken,
  HoldfastModule,
  HoldfastWorkers,
  type JobEvent,
  logStore,
  OnJobEvent,
  Process,
  Processor,
  type Queue,
  type WorkerEvents,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

@Processor('codes')
class Codes {
  readonly ended: unknown[] = [];

  @Process()
  send() {}

  @OnJobEvent('cancelled')
  onCancelled({ job, by, outsideHandler }: JobEvent<'cancelled'>) {
    this.ended.push([job.payload, by, outsideHandler]);
  }

  @OnJobEvent('expired')
  onExpired({ job }: JobEvent<'expired'>) {
    this.ended.push([job.payload, 'expired']);
  }
}

@Processor('orders')
class Orders {
  readonly causes: string[] = [];

  @Process('step')
  step() {
    throw new Error('Declined');
  }

  @Process('validate')
  validate() {
    throw new Error('No letter', { cause: new BadRequestException(['to must be an email']) });
  }

  @OnJobEvent('dead')
  async onDead({ error }: WorkerEvents['dead']) {
    await new Promise((resolve) => setTimeout(resolve, 5));
    this.causes.push((error as Error).name);
  }
}

async function start() {
  const app = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory: 'never-opened' }) }),
      HoldfastModule.registerQueue({ name: 'orders', defaults: { maxAttempts: 1 } }),
      HoldfastModule.registerQueue({ name: 'codes' }),
      HoldfastTestingModule,
    ],
    providers: [Orders, Codes],
  }).compile();
  const errors: string[] = [];
  const lines: string[] = [];
  const note = (line: string) => lines.push(line);
  app.useLogger({ log: note, warn: note, error: (line: string) => errors.push(line) });
  onTestFinished(() => app.close());
  await app.init();
  const [flows, queue] = [app.get(getFlowsToken()), app.get(getQueueToken('orders'))];
  return { app, errors, lines, flows, queue, jobs: app.get(HoldfastTesting), causes: app.get(Orders).causes };
}

it('calls the hook for each dead dependant within drain, and summarizes them in the log', async () => {
  const { app, errors, flows, queue, jobs, causes } = await start();
  const dependants = Array.from({ length: 35 }, (_, key) => [key, queue.draft('step', key, { after: ['charge'] })]);
  await flows.enqueue({ charge: queue.draft('step', null), ...Object.fromEntries(dependants) });
  // Only attempts are counted.
  expect(await jobs.drain()).toMatchObject({ dead: 1 });
  expect(causes).toEqual(['Error', ...Array(35).fill('DependencyDead')]);
  await app.close();
  expect(errors).toEqual([
    expect.stringContaining('is dead, because no attempts were left: Error: Declined'),
    ...Array(10).fill(expect.stringContaining('(orders/step) is dead without having run: DependencyDead: ')),
    expect.stringMatching(/^25 more dead jobs of this kind.*DependencyDead/),
  ]);
});

it('reports the callback of a batch that is not sealed in time within advance', async () => {
  const { errors, flows, queue, jobs, causes } = await start();
  await flows.openBatch({ callback: queue.draft('step', null), sealWithinMs: 60_000 });
  await jobs.advance(60_000);
  expect([causes, errors]).toEqual([['BatchNotSealed'], [expect.stringContaining('BatchNotSealed')]]);
});

it("logs a death with the messages of a ValidationPipe, and only to Nest's logger", async () => {
  const printed = vi.spyOn(console, 'error');
  onTestFinished(() => printed.mockRestore());
  const { errors, queue, jobs } = await start();
  await queue.enqueue('validate', null);
  await jobs.drain();
  expect(errors).toEqual([expect.stringContaining('(caused by to must be an email)')]);
  expect(printed).not.toHaveBeenCalled();
});

/** Cancels one waiting job, and lets another expire. */
async function endWaitingJobs(queue: Queue, jobs: HoldfastTesting) {
  await queue.pause();
  await queue.cancel([(await queue.enqueue('step', 1)).id], { actor: 'olga', reason: 'Sent twice' });
  await queue.enqueue('step', 2, { expiresInMs: 1000 });
  await jobs.advance(2000);
}

it('calls the hooks of a waiting job that is cancelled or expires, and logs why it ended', async () => {
  const { app, lines, jobs } = await start();
  await endWaitingJobs(app.get(getQueueToken('codes')), jobs);
  expect(app.get(Codes).ended).toEqual([
    [1, 'operator', true],
    [2, 'expired'],
  ]);
  expect(lines.filter((line) => line.startsWith('Job '))).toEqual([
    expect.stringContaining('(codes/step) was cancelled by olga: Sent twice'),
    expect.stringContaining('(codes/step) expired before it started.'),
  ]);
});

it('logs an expiry without a hook, and stores no notice for a cancellation', async () => {
  const { lines, queue, jobs } = await start();
  await endWaitingJobs(queue, jobs);
  expect(lines.filter((line) => line.startsWith('Job '))).toEqual([
    expect.stringContaining('(orders/step) expired before it started.'),
  ]);
  const { entries } = await queue.store.entries({ namespace: DEATHS_NAMESPACE, prefix: 'cancelled/', limit: 1 });
  expect(entries).toEqual([]);
});

it('calls a listener that is added to a running dynamic worker', async () => {
  const { app, queue, jobs } = await start();
  const worker = app.get(HoldfastWorkers).create({ queue: 'orders', handler() {} });
  await jobs.advance(1);
  const listener = vi.fn();
  worker.on('cancelled', listener);
  await endWaitingJobs(queue, jobs);
  expect(listener).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ actor: 'olga', outsideHandler: true }));
});
