import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished } from 'vitest';
import {
  getFlowsToken,
  getQueueToken,
  HoldfastModule,
  logStore,
  OnJobEvent,
  Process,
  Processor,
  type WorkerEvents,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

@Processor('orders')
class Orders {
  readonly causes: string[] = [];

  @Process('step')
  step() {
    throw new Error('Declined');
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
      HoldfastTestingModule,
    ],
    providers: [Orders],
  }).compile();
  const errors: string[] = [];
  app.useLogger({ log() {}, warn() {}, error: (line: string) => errors.push(line) });
  onTestFinished(() => app.close());
  await app.init();
  const [flows, queue] = [app.get(getFlowsToken()), app.get(getQueueToken('orders'))];
  return { app, errors, flows, queue, jobs: app.get(HoldfastTesting), causes: app.get(Orders).causes };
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
    expect.stringContaining('is dead: Error: Declined'),
    ...Array(10).fill(expect.stringContaining('(orders/step) is dead without having run: DependencyDead: ')),
    'More jobs are dead: 25 with DependencyDead.',
  ]);
});

it('reports the callback of a batch that is not sealed in time within advance', async () => {
  const { errors, flows, queue, jobs, causes } = await start();
  await flows.openBatch({ callback: queue.draft('step', null), sealWithinMs: 60_000 });
  await jobs.advance(60_000);
  expect([causes, errors]).toEqual([['BatchNotSealed'], [expect.stringContaining('BatchNotSealed')]]);
});
