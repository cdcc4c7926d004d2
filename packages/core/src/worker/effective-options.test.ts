import { StoreFailedError } from '@holdfast/contract';
import { describe, expect, it, vi } from 'vitest';
import { every, fail, HOUR, MINUTE, retryApplication } from '../../test/worker/retry-application.js';
import { exportedJob } from '../job-files/job-line.js';
import { mergedDefaults } from '../queue-settings/rules/job-defaults.js';
import { declareRules, publishRules } from '../queue-settings/rules/rule-table.js';
import { pause } from '../runtime/delays.js';

const BY = { actor: 'ada' };

describe.each([
  ['a job', fail],
  ['a step', (_, { step }) => step.run('call', fail)],
])("the defaults of a worker's application, for %s,", (_, handler) => {
  async function startsOf(defaults, ...enqueued) {
    const app = retryApplication();
    const id = await app.enqueue(...enqueued);
    app.work(handler, { root: { defaults } });
    await app.advance(HOUR);
    expect(await app.store.job(id)).toMatchObject({ state: 'dead' });
    expect(app.events.filter(({ name }) => name === 'dead')).toHaveLength(1);
    return app.starts;
  }

  it.each([
    [3, undefined],
    [25, undefined],
    [1, 4],
    [4, 1],
    [4, null],
  ])("give it %i attempts instead of the producer's %s", async (maxAttempts, ofProducer) => {
    expect(await startsOf({ maxAttempts }, every(1000), { root: { maxAttempts: ofProducer } })).toHaveLength(
      maxAttempts,
    );
  });

  it.each([undefined, every(HOUR), { backoff: { kind: 'named', name: 'unknown' } }])(
    'replace the backoff %j',
    async (root) => expect(await startsOf(every(7000), { maxAttempts: 3 }, { root })).toEqual([0, 7, 14]),
  );

  it.each([
    [10_000, undefined, 9],
    [10_000, HOUR, 9],
    [MINUTE, 10_000, 57],
    [null, 10_000, 19],
  ])("apply a retryForMs of %s instead of the producer's %s", async (retryForMs, ofProducer, last) => {
    expect((await startsOf({ retryForMs }, every(1000), { root: { retryForMs: ofProducer } })).at(-1)).toBe(last);
  });

  it.each(['call', 'queue'])('yield to the %s, also if that sets no limit', async (level) => {
    const own = { maxAttempts: 3, retryForMs: null, ...every(5000) };
    const defaults = { maxAttempts: 2, retryForMs: 2000, ...every(1) };
    expect(await startsOf(defaults, ...(level === 'call' ? [own] : [{}, { ofQueue: own }]))).toEqual([0, 5, 10]);
  });

  it("leave the producer's in force where they are undefined", async () => {
    const root = { maxAttempts: 2, ...every(5000) };
    const unset = { maxAttempts: undefined, backoff: null };
    expect(await startsOf(unset, unset, { root, ofQueue: unset })).toEqual([0, 5]);
  });

  it('leave the values alone that an earlier release stored without levels', async () => {
    const app = retryApplication();
    await app.store.enqueue([
      { queue: 'q', name: 'x', payload: '1', levels: 0, meta: { retryForMs: HOUR }, ...every(1) },
    ]);
    app.work(handler, { root: { defaults: { maxAttempts: 2, retryForMs: 2000 }, steps: { maxAttempts: 3 } } });
    await app.advance(MINUTE);
    expect(app.starts).toHaveLength(20);
  });
});

it.each([
  [undefined, 9000, 9000],
  [3000, 9000, 9000],
  [60_000, 9000, 9000],
  [3000, undefined, 3000],
])("a producer's timeout of %s and a worker's default of %s give %i ms", async (ofProducer, ofWorker, timeoutMs) => {
  const app = retryApplication();
  await app.enqueue({ maxAttempts: 1 }, { root: { timeoutMs: ofProducer } });
  const handler = vi.fn((_, { signal }) => pause(app.clock, HOUR, signal));
  app.work(handler, { root: { defaults: { timeoutMs: ofWorker } } });
  await app.advance(2 * MINUTE);
  expect([handler.mock.calls[0][0], app.events[0]]).toMatchObject([{ timeoutMs }, { durationMs: timeoutMs }]);
});

it.each([
  [20_000, HOUR, HOUR],
  [20_000, 300, 300],
  [60_000, 300, 60_000],
  [5000, HOUR, 5000],
])("an earlier release's timeout of %i and a processor's of %i give %i ms", async (stored, own, timeoutMs) => {
  const app = retryApplication();
  await app.store.enqueue([{ queue: 'q', name: 'x', payload: '1', levels: 0, timeoutMs: stored }]);
  const handler = vi.fn();
  app.work(handler, { timeoutMs: own, root: { defaults: { timeoutMs: 20_000 } } });
  await app.advance(MINUTE);
  expect(handler.mock.calls[0][0]).toMatchObject({ timeoutMs });
});

it("gives a job the queue's defaults if it was enqueued before they were published", async () => {
  const app = retryApplication();
  await app.enqueue({}, { root: { maxAttempts: 5 } });
  const worker = app.work(fail, { root: { defaults: { maxAttempts: 4 } } });
  declareRules(app.store, 'q', { defaults: mergedDefaults({ maxAttempts: 4 }, { maxAttempts: 2 }) });
  await app.advance(MINUTE);
  await worker.close();
  expect(app.starts).toHaveLength(2);
});

it("takes each option from the producer's queue, then the published one, then the worker's application", async () => {
  const app = retryApplication();
  const published = { maxAttempts: 2, timeoutMs: 2000 };
  await publishRules(app.store, 'q', { defaults: mergedDefaults({ priority: 3 }, published) });
  const id = await app.enqueue(
    {},
    { root: { priority: 4, timeoutMs: 4000, retryForMs: 4000 }, ofQueue: { maxAttempts: 1 } },
  );
  expect(await app.store.job(id)).toMatchObject({
    maxAttempts: 1,
    timeoutMs: 2000,
    priority: 3,
    meta: { retryForMs: 4000 },
  });
});

describe('the limit in the store', () => {
  const root = (maxAttempts) => ({ root: { defaults: { maxAttempts } } });

  it.each([
    [3, 1],
    [1, 3],
    [2, 3],
  ])('is %i instead of %i after crashes', async (maxAttempts, ofProducer) => {
    const app = retryApplication();
    const id = await app.enqueue(every(1000), { root: { maxAttempts: ofProducer } });
    app.work(app.crash, root(maxAttempts));
    await app.advance(10 * MINUTE);
    expect(app.starts).toHaveLength(maxAttempts);
    expect(await app.store.job(id)).toMatchObject({ state: 'dead', attempts: maxAttempts, maxAttempts });
    expect(app.events).toMatchObject([
      { name: 'dead', job: { maxAttempts }, errorDetails: { endedBy: 'maxAttempts' } },
    ]);
  });

  it('is checked at the claim if the worker that crashed had a higher one', async () => {
    const app = retryApplication();
    await app.enqueue(every(1000));
    await app.store.claim({ queues: ['q'], limit: 1, leaseMs: 100, worker: 'killed' });
    app.work(fail, root(1));
    await app.advance(MINUTE);
    expect(app.starts).toEqual([]);
    expect(app.events).toMatchObject([{ name: 'dead', errorDetails: { endedBy: 'maxAttempts' } }]);
  });

  it('is written once, and only for a job that fails', async () => {
    const app = retryApplication();
    const [failing] = [await app.enqueue(every(1000)), await app.enqueue()];
    const note = vi.fn((items) => app.store.note(items));
    app.work(({ id }) => id === failing && fail(), { ...root(5), view: { note } });
    await app.advance(0);
    expect(await app.store.job(failing)).toMatchObject({ attempts: 1, maxAttempts: 5 });
    await app.advance(MINUTE);
    expect(note).toHaveBeenCalledOnce();
  });

  it.each([
    ['fails', () => Promise.reject(new StoreFailedError('The disk has failed.'))],
    ['ignores', async (items) => items.map(() => 'ok')],
  ])('ends the job with a dead event if the store %s the change', async (_, note) => {
    const app = retryApplication();
    await app.enqueue(every(1000), { root: { maxAttempts: 2 } });
    app.work(fail, { ...root(5), view: { note } }).on('error', () => {});
    await app.advance(MINUTE);
    expect(app.events).toMatchObject([{ name: 'failed' }, { name: 'dead', job: { maxAttempts: 2 } }]);
  });

  it("is the job's own again for an export, a redrive and a worker without defaults", async () => {
    const app = retryApplication();
    const id = await app.enqueue(every(MINUTE), { root: { maxAttempts: 3 } });
    const worker = app.work(fail, root(null));
    await app.advance(1000);
    await worker.close();
    expect(exportedJob(await app.store.job(id))).toMatchObject({
      maxAttempts: 3,
      levels: { maxAttempts: 'application' },
    });
    const second = app.work(fail);
    await app.advance(HOUR);
    await second.close();
    expect(await app.store.job(id)).toMatchObject({ state: 'dead', attempts: 3, maxAttempts: 3 });
    await app.store.redrive({ ids: [id] }, BY);
    expect(await app.store.job(id)).toMatchObject({ attempts: 0, maxAttempts: 3 });
  });
});
