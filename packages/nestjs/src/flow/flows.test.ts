import 'reflect-metadata';
import { setTimeout as pause } from 'node:timers/promises';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Injectable, Logger } from '@nestjs/common';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { startApp, storeIn } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import {
  type FlowContext,
  Flows,
  getFlowsToken,
  getQueueToken,
  getStoreToken,
  HoldfastModule,
  InjectFlows,
  InjectQueue,
  InvalidPayloadError,
  type Job,
  type JobStore,
  Process,
  Processor,
  Queue,
} from '../index.js';

@Processor('numbers')
class Numbers {
  @Process('value')
  value({ payload }: Job<number>) {
    return payload;
  }
}

@Processor('sums')
class Sums {
  @Process('sum')
  async sum(_job: Job, context: FlowContext) {
    const outcomes = Object.values(await context.dependencies<Record<string, number>>());
    return outcomes.reduce((sum, outcome) => sum + (outcome.state === 'completed' ? outcome.result! : 0), 0);
  }
}

@Injectable()
class Calculator {
  constructor(
    @InjectFlows() readonly flows: Flows,
    @InjectQueue('numbers') readonly numbers: Queue<{ value: number }>,
    @InjectQueue('sums') readonly sums: Queue<{ sum: null }>,
  ) {}

  enqueue(a: number, b: number) {
    return this.flows.enqueue({
      a: this.numbers.draft('value', a),
      b: this.numbers.draft('value', b),
      sum: this.sums.draft('sum', null, { after: ['a', 'b'] }),
    });
  }

  async add(a: number, b: number) {
    return this.sums.waitFor((await this.enqueue(a, b)).jobs.sum);
  }
}

const QUEUES = HoldfastModule.registerQueue(
  { name: 'numbers', queueName: 'app-numbers', defaults: { maxAttempts: 2 }, schemas: { value: z.number().int() } },
  { name: 'sums' },
);
const APP = { imports: [QUEUES], providers: [Numbers, Sums, Calculator] };

const inMemory = () => memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
const sourceOf = (store: JobStore) => ({ store: { open: async () => store } });

it("runs a flow across queues, with each queue's settings", async () => {
  const calculator = (await startApp(APP)).app.get(Calculator);
  const { jobs } = await calculator.enqueue(2, 3);
  expect(await calculator.sums.waitFor(jobs.sum)).toBe(5);
  expect(await calculator.numbers.job(jobs.a)).toMatchObject({ queue: 'app-numbers', maxAttempts: 2 });

  await expect(calculator.enqueue(2, 0.5)).rejects.toThrow(InvalidPayloadError);
  expect((await calculator.flows.list()).flows).toHaveLength(1);
});

it('gives each connection its own Flows', async () => {
  const imports = [
    QUEUES,
    HoldfastModule.forRoot({ connection: 'reports', store: storeIn() }),
    HoldfastModule.registerQueue({ name: 'reports', connection: 'reports' }),
  ];
  const { app } = await startApp({ imports });
  const drafts = { report: app.get(getQueueToken('reports', 'reports')).draft('build', null) };
  const { id } = await app.get(getFlowsToken('reports')).enqueue(drafts);
  expect(await app.get(getFlowsToken('reports')).get(id)).toMatchObject({ state: 'running' });
  await expect(app.get(getFlowsToken()).enqueue(drafts)).rejects.toThrow('uses another store');
});

it('leaves a flow to the next application if this one has no workers', async () => {
  const directory = temporaryDirectory();
  const producer = await startApp(APP, { directory, workers: false });
  const { jobs } = await producer.app.get(Calculator).enqueue(2, 3);
  await producer.app.close();
  const { app } = await startApp(APP, { directory });
  expect(await app.get(Calculator).sums.waitFor(jobs.sum)).toBe(5);
});

it.each(['onApplicationBootstrap', 'onModuleDestroy'])('%s can wait for a flow', async (hook) => {
  const sums: unknown[] = [];
  const useFactory = (calculator: Calculator) => ({ [hook]: async () => sums.push(await calculator.add(2, 3)) });
  const providers = [...APP.providers, { provide: 'hook', inject: [Calculator], useFactory }];
  await (await startApp({ ...APP, providers })).app.close();
  expect(sums).toEqual([5]);
});

describe('a bootstrap hook', () => {
  /** Boots an application, and returns what its hook returned. */
  async function resultOfHook(run: (calculator: Calculator) => Promise<unknown>, directory?: string): Promise<unknown> {
    let result: unknown;
    const useFactory = (calculator: Calculator) => ({
      onApplicationBootstrap: async () => (result = await run(calculator)),
    });
    const providers = [...APP.providers, { provide: 'hook', inject: [Calculator], useFactory }];
    await startApp({ ...APP, providers }, directory === undefined ? {} : { directory });
    return result;
  }

  const finalState = async (flows: Flows, id: string) => (await Array.fromAsync(flows.watch(id))).at(-1)?.state;

  it('can watch a flow, while other jobs stay queued', async () => {
    const states = await resultOfHook(async ({ flows, numbers, sums }) => {
      const other = await sums.enqueue('sum', null);
      const { id } = await flows.enqueue({
        a: numbers.draft('value', 1),
        b: numbers.draft('value', 2, { after: ['a'] }),
      });
      return [await finalState(flows, id), (await sums.job(other.id))?.state];
    });
    expect(states).toEqual(['completed', 'ready']);
  });

  it('can watch a flow and a batch that an earlier process enqueued', async () => {
    const directory = temporaryDirectory();
    const producer = await startApp(APP, { directory, workers: false });
    const calculator = producer.app.get(Calculator);
    const flow = await calculator.enqueue(2, 3);
    const batch = await calculator.flows.openBatch({ callback: calculator.sums.draft('sum', null) });
    await batch.add([calculator.numbers.draft('value', 1)]);
    await batch.seal();
    await producer.app.close();
    const watchBoth = async ({ flows }: Calculator) => [
      await finalState(flows, batch.id),
      await finalState(flows, flow.id),
    ];
    expect(await resultOfHook(watchBoth, directory)).toEqual(['completed', 'completed']);
  });

  it('can watch a batch that is still growing', async () => {
    const state = await resultOfHook(async ({ flows, numbers, sums }) => {
      const batch = await flows.openBatch({ callback: sums.draft('sum', null) });
      const watching = finalState(flows, batch.id);
      await pause(50);
      await batch.add([numbers.draft('value', 1)]);
      await batch.seal();
      return watching;
    });
    expect(state).toBe('completed');
  });

  it('can poll a flow', async () => {
    const state = await resultOfHook(async (calculator) => {
      const { id } = await calculator.enqueue(2, 3);
      while ((await calculator.flows.get(id))?.state === 'running') await pause(5);
      return (await calculator.flows.get(id))?.state;
    });
    expect(state).toBe('completed');
  });
});

it('logs once that flows cannot advance, and recovers', async () => {
  const logged = vi.spyOn(Logger.prototype, 'error');
  onTestFinished(() => logged.mockRestore());
  const faults = new FaultInjector(inMemory());
  const { app } = await startApp(APP, { ...sourceOf(faults.store), scheduler: false });
  const calculator = app.get(Calculator);
  await calculator.numbers.pause();
  const { jobs } = await calculator.enqueue(2, 3);
  faults.fail('commit', new Error('Disk on fire'), { times: 2 });
  await calculator.numbers.resume();
  expect(await calculator.sums.waitFor(jobs.sum)).toBe(5);
  expect(logged.mock.calls.map(([line]) => line)).toEqual([expect.stringMatching(/flow.*Disk on fire/)]);
});

it('accepts the drafts of injected queues in Flows that were created with the injected store', async () => {
  const { app } = await startApp(APP, sourceOf(inMemory()));
  const { numbers } = app.get(Calculator);
  const { jobs } = await new Flows({ store: app.get(getStoreToken()) }).enqueue({ a: numbers.draft('value', 3) });
  expect(await numbers.waitFor(jobs.a)).toBe(3);
});
