import type { JobStore } from '@holdfast/contract';
import { type Job, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { StreamView } from '../../packages/store-tests/src/streams/stream-view.js';
import { type ExpectedFields, type ExpectedStreams, LONG_STREAM, STREAMED, TYPED } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

let copy: RestoredStore;
let expected: ExpectedStreams;
let store: JobStore;

describe.each(await sourcesWith('streams'))('streams and retry limits in the $name', ({ unavailable, restore }) => {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedStreams;
    store = await copy.open();
    return () => store.close().finally(copy.remove);
  });

  it('returns a stream from its start, and nothing more after its last cursor', async () => {
    const { completed, cursor } = expected.streams;
    const queue = new Queue('streamed', { store });
    const ended = { end: 'completed', incomplete: false };
    const values = ['kept', ...STREAMED, TYPED];
    expect(await new StreamView().follow(queue, completed)).toMatchObject({ ...ended, values });
    expect(await new StreamView([], cursor).follow(queue, completed)).toMatchObject({
      ...ended,
      values: [],
      resets: 0,
    });
  });

  it('replaces only the values that a retried job writes again', async () => {
    const { failed } = expected.streams;
    const queue = new Queue('streamed', { store });
    await queue.redrive([failed]);
    work(queue.name, async (_, { step, stream }) => {
      await step.run('plan', () => stream('repeated'));
      stream('replaced');
    });
    const view = await new StreamView().follow(queue, failed);
    expect(view).toMatchObject({ values: ['kept', ...STREAMED, 'replaced'], end: 'completed', incomplete: false });
  });

  it('has retryForMs and the time of the first failure as fields', async () => {
    const { meta, headers, attemptLog } = (await store.job(expected.retryLimits.job))!;
    expect({ meta, headers }).toEqual({ meta: { retryForMs: 600_000 } });
    const { error, endedAtMs } = attemptLog[0]!;
    const failingSinceMs = expect.closeTo(endedAtMs!, -3);
    expect(error).toEqual({ class: 'Error', message: 'no route', stack: 'Error: no route', failingSinceMs });
  });

  it('counts retryForMs from the recorded failure of a job or a step', async () => {
    const { job, step } = expected.retryLimits;
    const calls: string[] = [];
    work('limited', ({ name }, { step }) => {
      const fail = () => Promise.reject(new Error(`Call ${calls.push(name)} failed.`));
      return name === 'step' ? step.run('call', fail) : fail();
    });
    await expect.poll(() => store.jobStates?.([job, step])).toEqual(['dead', 'dead']);
    expect(calls.sort()).toEqual(['job', 'step']);
  });

  it('shows the limit that ended a job', async () => {
    const { views } = new Operator({ store, clock: copy.clock, warn: expect.unreachable });
    expect((await views.jobs.show(expected.retryLimits.ended)).job).toMatchObject({
      attemptLog: [{ error: { stack: 'RetryAfter: Try again in 1200000 ms.', endedBy: 'retryForMs' } }],
    });
  });
});

for (const { name, unavailable, restore } of await sourcesWith('longStream')) {
  it(`continues a stream with dropped and split values in the ${name}`, async ({ skip }) => {
    skip(unavailable !== undefined, unavailable);
    copy = await restore();
    store = await copy.open();
    onTestFinished(() => store.close().finally(copy.remove));
    const { longStream } = copy.expected as ExpectedFields;
    const queue = new Queue('long-streams', { store });
    const view = await new StreamView().follow(queue, longStream);
    const values = LONG_STREAM.slice(view.dropped);
    expect(view.dropped).toBeGreaterThan(0);
    expect(view).toMatchObject({ values: [...values, 'attempt 2'.padEnd(20_000)], end: 'dead', incomplete: false });
    await queue.redrive([longStream]);
    work(queue.name, (_, { step, stream }) => step.run('build', () => {}).then(() => stream('done')));
    const ended = { values: [...values, 'done'], end: 'completed', incomplete: false };
    expect(await view.follow(queue, longStream)).toMatchObject(ended);
  });
}

function work(queue: string, handler: (job: Job, context: StreamContext) => unknown): void {
  const worker = startWorker({ store, clock: copy.clock, queue, handler, scheduler: false });
  onTestFinished(() => worker.close());
}
