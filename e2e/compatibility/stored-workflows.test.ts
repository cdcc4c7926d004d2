import type { JobStore } from '@holdfast/contract';
import { Queue, type StartWorkerOptions, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import { getQueueToken } from '@holdfast/nestjs';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { ExpectedStreams } from './expected-data.js';
import { fulfilOrder, repeatableRequests, startProducer } from './recorded-application.js';
import type { RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

const WAIT = { timeout: 30_000 };
const APPLICATIONS = ['no-edition', 'edition-2027'] as const;

let copy: RestoredStore;
let expected: ExpectedStreams;
let store: JobStore;

// The tests share one store, and each changes its own queue.
describe.each(await sourcesWith('streams'))('work in flight in the $name', ({ unavailable, restore }) => {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedStreams;
    store = await copy.open();
    return () => store.close().finally(copy.remove);
  });

  it('has the step of a rethrown error as a field, and keeps its group', async () => {
    const { dead } = expected.orders['orders-pins'];
    const error = { class: 'Error', message: 'no route', stack: 'Error: no route', steps: ['ship'] };
    expect((await store.job(dead))!.attemptLog.at(-1)!.error).toEqual(error);
    const { groups } = await store.deadGroups({ queue: 'orders-pins' }, { limit: 2 });
    expect(groups).toMatchObject([{ fingerprint: '1-dbb346655ed65d6a-se5d5b971', samples: [dead] }]);
  });

  it.each(['orders-steps', 'orders-pins'] as const)('%s: finishes each order, and repeats no step', async (name) => {
    const { waiting, caught, retrying, dead } = expected.orders[name];
    const queue = new Queue(name, { store });
    const calls: string[] = [];
    await queue.redrive([dead]);
    await queue.runNow([retrying]);
    for (const id of [waiting, caught]) await queue.send(id, 'packed', null);
    work(name, (job, { step }) => fulfilOrder(job.name, step, (...call) => void calls.push(call.join(' '))));
    await expect.poll(() => queue.counts(), WAIT).toMatchObject({ completed: 4 });
    expect(calls.sort()).toEqual(['caught ship', 'dead ship', 'retrying ship', 'waiting ship']);
  });

  it.each(APPLICATIONS)('%s: returns the first result of each repeated request', async (name) => {
    const app = await startProducer(store, name);
    onTestFinished(() => app.close());
    expect(await repeatableRequests(app.get(getQueueToken(name)), store)).toEqual(expected.applications[name].requests);
  });

  it.each(APPLICATIONS)('%s: retries a tick with its schedule and its idempotency key', async (name) => {
    const { id, tickAtMs, key } = expected.applications[name].tick;
    const queue = new Queue(name, { store });
    const { meta, headers } = (await store.job(id))!;
    expect(headers).toBeUndefined();
    // Only an application with the edition recorded the expiry.
    const expiresInMs = name === 'edition-2027' ? 172_800_000 : undefined;
    expect(meta).toEqual({ schedule: { key: 'remind', tickAtMs }, scheduleId: expect.any(String), expiresInMs });
    await queue.runNow([id]);
    const remind: StartWorkerOptions['handler'] = async ({ schedule }, { step }) => ({
      schedule,
      key: await step.run('send', (call) => call.key),
    });
    work(name, undefined, { handlers: { remind } });
    const result = await queue.waitFor(id, { signal: AbortSignal.timeout(WAIT.timeout) });
    expect(result).toMatchObject({ schedule: { key: 'remind', tickAtMs }, key });
  });

  it('counts the crashes of a job, and gives it a new last chance', async () => {
    const { lastChance } = expected.crashes;
    const queue = new Queue('crashes-lastChance', { store });
    const jobs = await store.claim({ queues: [queue.name], limit: 1, leaseMs: 600_000, worker: 'upgraded' });
    expect(jobs).toMatchObject([{ id: lastChance, attempt: 3, crashes: 2 }]);
    await store.release(jobs.map(({ id, token }) => ({ id, token })));

    work(queue.name, async () => (await store.job(lastChance))!.runMeta, { maxCrashes: 2 });
    const runMeta = await queue.waitFor(lastChance, { signal: AbortSignal.timeout(WAIT.timeout) });
    expect(runMeta).toEqual({ lastChanceAttempt: 3 });
  });

  it('continues a job that completed a step between its crashes', async () => {
    const { advanced } = expected.crashes;
    const queue = new Queue('crashes-advanced', { store });
    work(queue.name, (_, { step }) => step.run('page', () => 'repeated'), { maxCrashes: 5 });
    expect(await queue.waitFor(advanced, { signal: AbortSignal.timeout(WAIT.timeout) })).toBe('first');
  });

  it('shows that maxCrashes ended a job', async () => {
    const { views } = new Operator({ store, clock: copy.clock, warn: expect.unreachable });
    const { job } = await views.jobs.show(expected.crashes.ended);
    const { error } = job.attemptLog.at(-1)!;
    expect([job.state, error]).toMatchObject(['dead', { origin: 'leaseExpired', endedBy: 'maxCrashes', crashes: 2 }]);
    expect(error!.stack).toBe(`LeaseExpired: ${error!.message}`);
  });
});

function work(queue: string, handler: StartWorkerOptions['handler'], options: Partial<StartWorkerOptions> = {}): void {
  const worker = startWorker({ store, clock: copy.clock, queue, handler, scheduler: false, ...options });
  onTestFinished(() => worker.close());
}
