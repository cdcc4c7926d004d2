/** Each release runs the jobs of the other with their options, and changes them without leaving stale facts. */
import { once } from 'node:events';
import type { JobStore } from '@holdfast/contract';
import * as contract from '@holdfast/contract';
import { isOwnLevel, levelOf } from '@holdfast/contract/internal';
import * as core from '@holdfast/core';
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest';
import { loadRelease, PREVIOUS_RELEASE as release } from './build-release.js';
import { type App, deployment, type Handler, keepingFormat, STORES } from './deployment.js';

const HOUR_MS = 3_600_000;
const PATIENTLY = { timeout: 30_000 };
const BY = { actor: 'ada' };
const ROOT = { defaults: { timeoutMs: 60_000 } };
/** Each job of `retryLater` would be retried after this limit. */
const LIMITED = { retryForMs: HOUR_MS };
const EXPIRING = { retryForMs: 24 * HOUR_MS, expiresInMs: HOUR_MS };

/** One release, with an application that runs no jobs. */
interface Version extends App {
  readonly core: typeof core;
  /** Runs the jobs of `orders` until `work` has ended. */
  running(handler: Handler, work: () => Promise<unknown>, processor?: object): Promise<void>;
  retryLater(): never;
}

describe.each([
  ...STORES.map((one) => ({ ...one, isOwner: false })),
  { ...STORES[0], name: 'a log that the current code owns', isOwner: true },
])('on $name', ({ sql, isOwner }) => {
  async function versions(skip: TestContext['skip']): Promise<[previous: Version, current: Version]> {
    const { startReleased, startCurrent, directory } = await deployment(sql, skip);
    const start = async (startApp: typeof startCurrent, options: object, modules: [typeof core, typeof contract]) => ({
      ...(await startApp({ ...options, workers: false }, () => {})),
      core: modules[0],
      async running(handler: Handler, work: () => Promise<unknown>, processor?: object) {
        const app = await startApp(options, handler, processor);
        await work().finally(app.close);
      },
      retryLater(): never {
        throw new modules[1].RetryAfter(2 * HOUR_MS);
      },
    });
    const released = [loadRelease(release, 'core'), loadRelease(release, 'contract')] as [typeof core, typeof contract];
    const startPrevious = () => start(startReleased, { ...ROOT, edition: 2027 }, released);
    const previous = await startPrevious();
    const current = await start(startCurrent, ROOT, [core, contract]);
    if (!isOwner) return [previous, current];
    await using _ = await keepingFormat(directory!);
    await previous.close();
    await current.store.queues();
    return [await startPrevious(), current];
  }

  it('the previous release does not take the notice of a cancelled job for a death', async ({ skip }) => {
    const [previous, current] = await versions(skip);
    const events: unknown[][] = [];
    const start = ({ core: { startWorker }, store }: Version, event: 'dead' | 'cancelled') => {
      const worker = startWorker({ store, queue: 'orders', handler() {} });
      worker.on(event, ({ job }) => events.push([event, job.id]));
      onTestFinished(() => worker.close());
      return worker;
    };
    await start(current, 'cancelled').close();
    const { id } = await current.queue.enqueue('order', null, { delayMs: HOUR_MS });
    await current.queue.cancel([id]);
    const dead = await current.queue.enqueue('order', null, { maxAttempts: 1 });
    await current.store.claim({ queues: ['orders'], limit: 1, leaseMs: 100, worker: 'lost' });
    start(previous, 'dead');
    await vi.waitFor(() => expect(events).toEqual([['dead', dead.id]]), PATIENTLY);
    // The owner of a log writes its notices.
    if (!sql && !isOwner) return;
    start(current, 'cancelled');
    await vi.waitFor(() => expect(events.slice(1)).toEqual([['cancelled', id]]), PATIENTLY);
  });

  it('jobs keep their limits and timeouts, whichever release enqueues or runs them', async ({ skip }) => {
    const both = await versions(skip);
    const { store } = both[1];
    for (const runner of both) {
      for (const { queue } of both) {
        const { timeoutMs } = ROOT.defaults;
        const jobs = await queue.enqueueMany([
          { name: 'later', payload: 0, timeoutMs, ...LIMITED },
          { name: 'later', payload: 0, timeoutMs, ...EXPIRING },
          { name: 'step', payload: 0, timeoutMs, ...LIMITED },
          { name: 'own', payload: 0, timeoutMs, maxAttempts: 1, headers: { tenant: 'acme' } },
          { name: 'inherited', payload: 0, maxAttempts: 1 },
        ]);
        const ids = jobs.map(({ id }) => id);
        const handler: Handler = async ({ name, headers }, { signal, step }) => {
          if (name === 'step') await step.run('call', runner.retryLater);
          if (name === 'later') runner.retryLater();
          // The job with its own timeout outlasts the one that has the processor's.
          if (name === 'own') await reached(store, ids.slice(-1), ['dead']);
          else await once(signal, 'abort');
          signal.throwIfAborted();
          return headers;
        };
        await runner.running(handler, () => reached(store, ids, ['dead', 'dead', 'dead', 'completed', 'dead']), {
          timeoutMs: 50,
        });
        expect(await queue.waitFor(ids[3]!)).toEqual({ tenant: 'acme' });
        expect(await lastErrors(store, ids)).toMatchObject([
          { endedBy: 'retryForMs' },
          { endedBy: 'expiry' },
          { class: 'StepFailedError' },
          undefined,
          { origin: 'timeout' },
        ]);
      }
    }
  });

  it('a worker without richCodec rejects such a payload of the other release', async ({ skip }) => {
    const both = await versions(skip);
    for (const [index, [producer, runner]] of [both, both.toReversed()].entries()) {
      const queue = new producer!.core.Queue(`rich-${index}`, {
        store: producer!.store,
        codec: producer!.core.richCodec,
      });
      const { id } = await queue.enqueue('send', new Set([7]));
      const worker = runner!.core.startWorker({ store: runner!.store, queue: queue.name, handler() {} });
      onTestFinished(() => worker.close());
      await expect(queue.waitFor(id)).rejects.toThrow('written with richCodec');
    }
  });

  it('a tick has one idempotency key and its options in both releases, and its clone has another key', async ({
    skip,
  }) => {
    const both = await versions(skip);
    const { store } = both[1];
    for (const [index, creator] of both.entries()) {
      const [key, tickAtMs] = [`remind-${index}`, Date.now() + 200];
      await creator.queue.schedule(key, { everyMs: HOUR_MS, offsetMs: tickAtMs % HOUR_MS, ...LIMITED });
      const runs: { id: string; key: string; schedule: unknown }[] = [];
      const ended = async (count: number) => {
        await vi.waitUntil(() => runs.length >= count, PATIENTLY);
        await reached(store, [runs.at(-1)!.id], ['dead']);
      };
      const clones: string[] = [];
      for (const runner of both) {
        const handler: Handler = async ({ id, schedule }, { step }) => {
          await step.run('send', ({ key }) => void runs.push({ id, key, schedule }));
          runner.retryLater();
        };
        await runner.running(handler, async () => {
          await ended(1);
          for (const version of both) {
            const count = runs.length;
            const [backfilled] = await version.queue.backfill(key, tickAtMs, tickAtMs + 1);
            await ended(count + 1);
            // Each release clones the job of the other.
            clones.push((await both.find((one) => one !== version)!.store.clone(backfilled!.id, BY))!.id);
            await ended(count + 2);
          }
        });
      }
      expect(runs).toMatchObject(Array(9).fill({ schedule: { key, tickAtMs } }));
      expect(runs.map((run) => run.key === runs[0]!.key)).toEqual(runs.map(({ id }) => !clones.includes(id)));
      expect(
        await lastErrors(
          store,
          runs.map(({ id }) => id),
        ),
      ).toMatchObject(Array(9).fill({ endedBy: 'retryForMs' }));
    }
  });

  it('a repeated request, a replacement and a clone by the other release leave the right facts', async ({ skip }) => {
    const both = await versions(skip);
    const [previous, { store }] = both;
    for (const [index, [first, second]] of [both, both.toReversed()].entries()) {
      const dedupe = { key: `order-${index}`, onConflict: 'replace' } as const;
      const options = { ...EXPIRING, ...ROOT.defaults, dedupe, requestId: dedupe.key };
      const { id } = await first!.queue.enqueue('send', 0, options);
      expect(await second!.queue.enqueue('send', 0, options)).toMatchObject({ id, outcome: 'created' });
      await expect(second!.queue.enqueue('send', 0, { ...options, ...LIMITED })).rejects.toMatchObject({
        code: 'REQUEST_MISMATCH',
      });

      const clone = (await second!.store.clone(id, BY))!;
      expect(await factsOf(store, clone.id)).toEqual({ retryForMs: EXPIRING.retryForMs, hasOwnTimeout: true });
      for (const retryForMs of [HOUR_MS, undefined]) {
        await first!.queue.enqueue('send', 0, { ...EXPIRING, ...ROOT.defaults, dedupe });
        expect(await second!.queue.enqueue('send', 1, { dedupe, retryForMs })).toMatchObject({
          id,
          outcome: 'replaced',
        });
        expect(await factsOf(store, id)).toEqual({ retryForMs, hasOwnTimeout: false });
        expect((await store.job(id))!.meta?.expiresInMs).toBeUndefined();
        expect((await previous.queue.job(id))!.retryForMs).toBe(retryForMs);
      }
    }
  });

  it('either release repeats a request and a schedule with a fixed backoff, and retries the job', async ({ skip }) => {
    const both = await versions(skip);
    const { store } = both[1];
    const backoff = { kind: 'fixed', baseMs: 1000 * HOUR_MS } as const;
    for (const [index, [first, second]] of [both, both.toReversed()].entries()) {
      const key = `report-${index}`;
      const { id } = await first!.queue.enqueue('send', 0, { backoff, requestId: key });
      expect(await second!.queue.enqueue('send', 0, { backoff, requestId: key })).toMatchObject({ id });
      for (const { queue } of [first!, second!]) await queue.schedule(key, { cron: '0 0 1 1 *', backoff });
      const ids = [id, (await second!.queue.runScheduleNow(key)).id, (await second!.store.clone(id, BY))!.id];
      await second!.running(
        () => Promise.reject(new Error('No.')),
        () => reached(store, ids, ['scheduled', 'scheduled', 'scheduled']),
      );
    }
    if (!isOwner) return;
    // Release 0.5.0 can still read the records.
    await both[1].close();
    expect(await both[0].queue.counts()).toMatchObject({ scheduled: 6 });
  });

  it('the previous release can read a hold of the current one', async ({ skip }) => {
    const [previous, current] = await versions(skip);
    const { queue, store } = current;
    await queue.enqueue('send', 0);
    const claim = { queues: [queue.name], limit: 1, leaseMs: HOUR_MS, worker: 'one' };
    const [lease] = await store.claim(claim);
    await store.release([{ id: lease!.id, token: lease!.token, hold: { forMs: HOUR_MS } }]);
    await current.close();
    expect(await previous.store.claim(claim)).toEqual([]);
    expect(await previous.store.clearHold({ kind: 'queue', queue: queue.name })).toBe(true);
  });

  it('what workers recorded before a redrive by the previous release does not count after it', async ({ skip }) => {
    const [previous, current] = await versions(skip);
    const { queue, store } = current;
    const { id } = await queue.enqueue('send', 0, { backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } });
    const [lease] = await store.claim({ queues: [queue.name], limit: 1, leaseMs: HOUR_MS, worker: 'one' });
    const held = { id, token: lease!.token };
    await store.note([{ ...held, runMeta: { progressAttempt: 9, lastChanceAttempt: 2 } }]);
    // biome-ignore lint/suspicious/noThenProperty: The contract has this field.
    await store.fail([{ ...held, error: { class: 'Error', message: 'No.' }, then: 'dead' }]);
    await previous.queue.redrive([id]);
    await current.running(
      () => Promise.reject(new Error('No.')),
      () => reached(store, [id], ['scheduled']),
    );
    expect((await store.job(id))!.runMeta).toBeUndefined();
  });

  it('the same error of both releases falls into one group', async ({ skip }) => {
    const both = await versions(skip);
    const { queue, store } = both[1];
    // The frames of the current code would count for a fingerprint, because it does not lie in `node_modules`.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    onTestFinished(() => void Object.assign(Error, { stackTraceLimit }));
    const names = Object.keys(FAILURES);
    const dead: string[][] = [];
    for (const runner of both) {
      const jobs = await queue.enqueueMany(
        names.map((name) => ({
          name,
          payload: 0,
          maxAttempts: 1,
          timeoutMs: name.startsWith('timeout') ? 500 : HOUR_MS,
        })),
      );
      const ids = jobs.map(({ id }) => id);
      await runner.running(
        (job, context) => FAILURES[job.name]!(job, context),
        () =>
          reached(
            store,
            ids,
            ids.map(() => 'dead'),
          ),
      );
      dead.push(ids);
    }
    const details = { stack: STACK, status: 402, code: 'DECLINED' };
    for (const ids of dead) expect(await lastErrors(store, ids.slice(0, 1))).toMatchObject([details]);
    for (const version of both) {
      const { groups } = await version.store.deadGroups({ queue: queue.name }, { limit: 100 });
      expect(groups.filter(({ count }) => count !== 2)).toEqual([]);
      expect(groups).toHaveLength(names.length);
    }
  });
});

const STACK = 'Error: No.\n    at charge (/app/pay.js:1:2)';

function fail(properties: object): never {
  throw Object.assign(new Error('No.'), { stack: STACK }, properties);
}

const cause = (properties: object) => ({
  cause: Object.assign(new Error('Inner.'), { stack: 'Error: Inner.' }, properties),
});

async function timedOut(signal: AbortSignal): Promise<void> {
  await once(signal, 'abort');
  signal.throwIfAborted();
}

const FAILURES: Readonly<Record<string, Handler>> = {
  codes: () => fail({ status: 402, code: 'DECLINED' }),
  plain: () => fail({}),
  ofCause: () => fail(cause({ code: 'ECONNRESET', response: { status: 503 } })),
  notAnError: () => Promise.reject({ status: 404 }),
  step: (_, { step }) => step.run('charge', () => fail({ code: 23505 })),
  stepWithResponse: (_, { step }) => step.run('call', () => fail({ $metadata: { httpStatusCode: 429 } })),
  stepWithCause: (_, { step }) => step.run('fetch', () => fail(cause({ code: 'ENOTFOUND', responseCode: 550 }))),
  nestedSteps: (_, { step }) =>
    step.run('outer', () => step.run(`"ünï"\t${'x'.repeat(150)}`, () => fail({ status: 500 }))),
  deepCause: (_, { step }) =>
    step.run('outer', () => step.run('deep', () => fail(cause({ response: { status: 501 } })))),
  wrappedStep: (_, { step }) =>
    step.run('item-17', () => fail({ response: { status: 502 } })).catch((cause) => fail({ cause })),
  causeOfStep: (_, { step }) =>
    step.run('unwrap', () => fail({ response: { status: 504 } })).catch(({ cause }) => Promise.reject(cause)),
  timeout: (_, { signal }) => timedOut(signal),
  timeoutInStep: (_, { step, signal }) => step.run('slow', () => timedOut(signal)),
};

function reached(store: JobStore, ids: string[], states: string[]): Promise<void> {
  return vi.waitFor(async () => expect(await store.jobStates(ids)).toEqual(states), PATIENTLY);
}

function lastErrors(store: JobStore, ids: string[]) {
  return Promise.all(ids.map(async (id) => (await store.job(id))!.attemptLog.at(-1)!.error));
}

async function factsOf(store: JobStore, id: string) {
  const job = (await store.job(id))!;
  return {
    headers: job.headers,
    retryForMs: job.meta?.retryForMs,
    hasOwnTimeout: isOwnLevel(levelOf(job, 'timeoutMs')),
  };
}
