import { once } from 'node:events';
import type { JobStore } from '@holdfast/contract';
import { Queue, richCodec, type StartWorkerOptions, startWorker } from '@holdfast/core';
import { ROOT_DEFAULTS } from '@holdfast/core/internal';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { AGES, type ExpectedFacts } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

const WAIT_MS = 30_000;
const TIMEOUT_MS = 70_000;
/** The options of `forRoot` in the recorded application. */
const ROOT = { defaults: { timeoutMs: TIMEOUT_MS, maxAttempts: 2 }, steps: { maxAttempts: 3 } };

let copy: RestoredStore;
let expected: ExpectedFacts;
let store: JobStore;

// The tests share one store, and each leaves no job to run in its queues.
describe.each(await sourcesWith('facts'))('the options of jobs in the $name', ({ unavailable, restore }) => {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedFacts;
    store = await copy.open();
    return () => store.close().finally(copy.remove);
  });

  it.each(AGES)('%s: knows which options a job has set, and has only its own headers', async (age) => {
    const { explicit, implicit, twice } = expected.facts[age].jobs;
    const jobs = await Promise.all([explicit, implicit, twice].map((id) => store.job(id!)));
    expect(jobs.map((job) => [job!.levels, job!.meta, job!.headers])).toEqual([
      [0, { levels: { timeoutMs: 'call' } }, { tenant: 'ünï' }],
      [0, undefined, undefined],
      [0, { levels: { maxAttempts: 'call' } }, undefined],
    ]);
  });

  it.each(AGES)("%s: keeps a job's own timeout that equals the default, and hides the header", async (age) => {
    const { explicit, implicit } = expected.facts[age].jobs;
    workUntilTimedOut([`${age}-explicit`], implicit!);
    expect(await resultOf(`${age}-explicit`, explicit!)).toEqual({ attempt: 1, headers: { tenant: 'ünï' } });
    expect(await store.job(implicit!)).toMatchObject({ state: 'dead', lastError: { class: 'JobTimeoutError' } });
  });

  it.each(AGES)('%s: gives new jobs from a plain Queue the timeout of their call or queue', async (age) => {
    const [explicit, preset] = [new Queue(`${age}-explicit`, { store }), new Queue(`${age}-preset`, { store })];
    const ofCall = await explicit.enqueue('slow', 0, { timeoutMs: TIMEOUT_MS });
    const ofQueue = await preset.enqueue('slow', 0);
    const ofRoot = await explicit.enqueue('slow', 0);
    for (const { id } of [ofCall, ofQueue, ofRoot]) expect(await store.job(id)).toMatchObject(ROOT.defaults);

    workUntilTimedOut([explicit.name, preset.name], ofRoot.id);
    expect(await resultOf(explicit.name, ofCall.id)).toEqual({ attempt: 1 });
    expect(await resultOf(preset.name, ofQueue.id)).toEqual({ attempt: 1 });
  });

  it.each(AGES)('%s: gives a step the stored attempts of its job, whose level is unknown', async (age) => {
    const { twice, thrice } = expected.facts[age].jobs;
    const calls = { [twice!]: 0, [thrice!]: 0 };
    work({
      queue: `${age}-counted`,
      handler: ({ id }, { step }) => step.run('call', () => Promise.reject(new Error(`Call ${++calls[id]!} failed.`))),
    });
    await expect.poll(() => store.jobStates?.([twice!, thrice!]), { timeout: WAIT_MS }).toEqual(['dead', 'dead']);
    expect(calls).toEqual({ [twice!]: 2, [thrice!]: 2 });
  });

  it.each(AGES)('%s: passes a payload of richCodec only to a worker with that codec', async (age) => {
    const queue = `${age}-labelled`;
    const [{ id }] = (await store.browse({ queue }, { limit: 1 })).rows as [{ id: string }];
    const payloads: unknown[] = [];
    const handler = ({ payload }: { payload: unknown }) => void payloads.push(payload);
    const withoutCodec = work({ queue, handler });
    await expect(resultOf(queue, id)).rejects.toThrow('written with richCodec');
    await withoutCodec.close();

    await store.redrive({ ids: [id] }, { actor: 'test' });
    work({ queue, handler, codec: richCodec });
    await vi.waitFor(() => expect(payloads).toEqual([new Set([7])]), WAIT_MS);
  });
});

/** Starts a worker as the Nest module does, which itself cannot be given the copy's clock. */
function work(options: Pick<StartWorkerOptions, 'queue' | 'handler' | 'codec' | 'timeoutMs' | 'concurrency'>) {
  const ofApplication = { store, clock: copy.clock, scheduler: false, [ROOT_DEFAULTS]: ROOT };
  const worker = startWorker({ ...ofApplication, ...options });
  onTestFinished(() => worker.close());
  return worker;
}

/**
 * Starts a processor with a short timeout, which one job must exceed in both of its attempts. The other jobs run until
 * then, so they complete only if they have kept a longer timeout.
 */
function workUntilTimedOut(queues: string[], timedOutId: string): void {
  work({
    queue: queues,
    timeoutMs: 50,
    concurrency: 3,
    async handler({ id, attempt, headers }, { signal }) {
      if (id === timedOutId) await once(signal, 'abort');
      else await vi.waitUntil(async () => (await store.job(timedOutId))?.state === 'dead', WAIT_MS);
      signal.throwIfAborted();
      return { attempt, headers };
    },
  });
}

function resultOf(queue: string, id: string): Promise<unknown> {
  return new Queue(queue, { store }).waitFor(id, { signal: AbortSignal.timeout(WAIT_MS) });
}
