import type { JobId, RetentionOptions } from '@holdfast/contract';
import { DEAD_SPAWNS_NAMESPACE, SPAWNS_NAMESPACE, STEPS_NAMESPACE, WAKES_NAMESPACE } from '@holdfast/contract/internal';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { onTestFinished } from 'vitest';
import type { JobOptions } from '../../src/job-options/job-options.js';
import { Queue } from '../../src/producer/queue.js';
import { type StartWorkerOptions, startWorker } from '../../src/start-worker.js';
import type { Step } from '../../src/steps/step.js';
import type { Job, StepContext } from '../../src/worker/handlers/handler.js';

export type Script = (step: Step, job: Job, context: StepContext) => unknown;

/** A worker on a memory store in virtual time. Only the worker's calls pass through `faults`. */
export function stepFixture(
  script: Script,
  { retention = {}, ...options }: Partial<StartWorkerOptions> & { retention?: RetentionOptions } = {},
) {
  const clock = new VirtualClock({ wallMs: Date.parse('2027-01-01T00:00:00Z') });
  const store = memoryStore({ clock, random: new SeededRandom(1), retention });
  const faults = new FaultInjector(store);
  const queue = new Queue('work', {
    store,
    defaults: { maxAttempts: 1 },
    ...(options.codec && { codec: options.codec }),
  });
  const handler = (job: Job, context: StepContext) => fixture.script(context.step, job, context);
  const worker = startWorker({
    store: faults.store,
    queue: 'work',
    clock,
    handler,
    scheduler: false,
    ...options,
  });
  const errors: string[] = [];
  worker.on('error', ({ during }) => errors.push(during));
  onTestFinished(() => store.close());
  const advance = async (ms = 0) => {
    for (let turn = 0; turn < 5; turn++) await settled();
    await clock.advance(ms);
    for (let turn = 0; turn < 5; turn++) await settled();
  };
  const fixture = {
    ...{ script, clock, store, faults, queue, worker, errors, advance },
    async start(jobOptions?: JobOptions, payload: unknown = null): Promise<JobId> {
      const { id } = await queue.enqueue('main', payload, jobOptions);
      await advance();
      return id;
    },
    async redrive(id: JobId): Promise<void> {
      await queue.redrive([id]);
      await advance();
    },
    async keys(): Promise<string[]> {
      const namespaces = [STEPS_NAMESPACE, SPAWNS_NAMESPACE, DEAD_SPAWNS_NAMESPACE, WAKES_NAMESPACE];
      const pages = await Promise.all(
        namespaces.map((namespace) => store.entries({ namespace, prefix: '', limit: 1000 })),
      );
      return pages.flatMap(({ entries }) => entries.map(({ key }) => key));
    },
    /** A callback that takes virtual time. */
    slowly:
      <Value>(ms: number, value?: Value) =>
      () =>
        new Promise<Value | undefined>((resolve) => clock.setTimer(ms, () => resolve(value))),
  };
  return fixture;
}

export function fail(): never {
  throw new RangeError('declined');
}
