import { LogCorruptError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { type Script, stepFixture } from '../../../test/steps/step-fixture.js';
import { Flows } from '../../producer/start-flows.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { Operator } from '../start-operator.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const RETRIES = { maxAttempts: 5, backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } } as const;
const SECRET = { password: 'hunter2-secret' };
const ERROR = { class: 'RangeError', message: 'No login with [redacted]' };

/** Jobs named `bad` fail until `outage.isOver`, each retry after a minute of work. */
function setUp(where: 'job' | 'step' = 'job', redaction = {}) {
  const outage = { isOver: false };
  const tried = new Set<string>();
  const script: Script = (step, { id, name }) => {
    const work = async () => {
      if (tried.has(id)) await f.slowly(MINUTE_MS)();
      tried.add(id);
      if (name === 'bad' && !outage.isOver) throw new RangeError(`No login with ${SECRET.password}\nDetails`);
    };
    return where === 'step' ? step.run('send', work, RETRIES) : work();
  };
  const f = stepFixture(script, { concurrency: 100 });
  // A new operator has no cached listings.
  const views = () => new Operator({ store: f.store, clock: f.clock, warn: expect.fail, redaction }).views;
  const enqueue = async (name: string, options = {}) =>
    (await f.queue.enqueue(name, SECRET, { ...RETRIES, ...options })).id;
  const draft = (name: string, options = {}) => f.queue.draft(name, SECRET, { ...RETRIES, ...options });
  const order = () => new Limits(f.store).declare({ queues: { work: { groups: { ordered: true } } } });
  const why = async (id: string) => (await views().jobs.show(id)).why?.[0];
  return Object.assign(f, { outage, views, enqueue, draft, order, why, flows: new Flows({ store: f.store }) });
}

describe.each(['job', 'step'] as const)('with a failing %s', (where) => {
  const failing = (id: string, fields = {}) => ({
    ...{ id, name: 'bad', failures: 1, error: ERROR, state: 'scheduled', retryAtMs: expect.any(Number) },
    ...(where === 'step' && { step: 'send' }),
    ...fields,
  });

  it('names it in its ordered group and the jobs behind it, until it has succeeded', async () => {
    const f = setUp(where);
    await f.order();
    const [first, second] = [await f.enqueue('bad', { group: 'a' }), await f.enqueue('good', { group: 'a' })];
    const shown = async () => [
      (await f.views().limits.list({ queue: 'work', limit: 50 })).groups[0]?.failing,
      (await f.views().limits.ofGroup('work', 'a'))?.failing,
      (await f.why(second))?.failing,
    ];
    await f.advance();
    expect(await shown()).toEqual(Array(3).fill(failing(first, { retryAtMs: f.clock.now() + HOUR_MS })));
    f.worker.concurrency = 0;
    await f.advance(HOUR_MS);
    expect(await shown()).toEqual(Array(3).fill(failing(first, { state: 'ready', retryAtMs: undefined })));
    f.worker.concurrency = 1;
    await f.advance(1000);
    expect(await shown()).toEqual(Array(3).fill(failing(first, { state: 'leased', retryAtMs: undefined })));
    await f.advance(MINUTE_MS);
    expect(await shown()).toEqual(Array(3).fill(failing(first, { failures: 2 })));
    f.outage.isOver = true;
    await f.advance(2 * HOUR_MS);
    expect(await shown()).toEqual([undefined, undefined, undefined]);
  });

  it('lists a small group that it holds before larger ones', async () => {
    const f = setUp(where);
    await f.order();
    const id = await f.enqueue('bad', { group: 'small' });
    for (const group of 'aabbcc') await f.enqueue('good', { group, delayMs: 9 * HOUR_MS });
    const keys = async (request = {}, options = {}) =>
      (await f.views().limits.list({ queue: 'work', limit: 2, ...request }, options)).groups.map(({ group }) => group);
    await f.advance();
    const { groups, total } = await f.views().limits.list({ queue: 'work', limit: 2 });
    expect([groups[0]?.failing, groups[0]?.waiting, total.value]).toEqual([failing(id), 1, 4]);
    expect(await keys({}, { heldByFailingJob: true })).toEqual(['small']);
    expect(await keys({ prefix: 'a' }, { heldByFailingJob: true })).toEqual([]);
    await f.advance(HOUR_MS + 1000);
    expect([(await f.store.job(id))?.state, await keys()]).toEqual(['leased', ['small', 'a']]);
  });

  it('names it in a flow, and only in the jobs that depend on it', async () => {
    const f = setUp(where);
    const { id, jobs } = await f.flows.enqueue({
      a: f.draft('bad'),
      b: f.draft('good', { after: ['a'] }),
      c: f.draft('good', { after: ['b'] }),
      x: f.draft('good', { delayMs: HOUR_MS }),
      y: f.draft('good', { after: ['x'] }),
    });
    await f.advance();
    const flow = await f.views().flows.show(id);
    expect(flow).toMatchObject({ failing: failing(jobs.a), retrying: { value: 1, relation: 'exact' } });
    expect(flow.members.filter((one) => one.retrying ?? one.failing)).toMatchObject([
      { key: 'a', retrying: true, failing: failing(jobs.a) },
    ]);
    expect((await f.views().flows.list({})).flows[0]?.failing).toEqual(failing(jobs.a));
    expect(await f.why(jobs.b)).toMatchObject({ failing: failing(jobs.a), jobs: [{ key: 'a', retrying: true }] });
    expect(await f.why(jobs.c)).toMatchObject({ failing: failing(jobs.a) });
    expect(await f.why(jobs.y)).not.toHaveProperty('failing');
  });

  it.each(where === 'job' ? [2, 1500, 10_000] : [2])(
    'names it in a batch with %i other jobs, and in its callback',
    async (others) => {
      const f = setUp(where);
      const batch = await f.flows.openBatch({ callback: f.draft('good') });
      await batch.add(Array.from({ length: others }, () => f.draft('good', { delayMs: HOUR_MS })));
      await batch.add([f.draft('bad')]);
      await batch.seal();
      await f.advance();
      const bad = failing((await f.store.browse({ name: 'bad' }, { limit: 1 })).rows[0]!.id);
      expect(await f.views().flows.show(batch.id)).toMatchObject({ failing: bad, retrying: { value: 1 } });
      expect((await f.views().flows.list({})).flows[0]?.failing).toEqual(bad);
      expect((await f.why(batch.callbackId))?.failing).toEqual(bad);
    },
  );

  it('names it in the schedule that enqueued it', async () => {
    const f = setUp(where);
    await f.queue.schedule('report', { name: 'bad', payload: SECRET, everyMs: HOUR_MS, ...RETRIES });
    const { id } = await f.queue.runScheduleNow('report');
    await f.advance();
    const { schedules } = f.views();
    const outcome = { jobState: 'scheduled', retrying: true };
    expect((await schedules.list({})).schedules).toMatchObject([{ failing: failing(id), lastOutcome: outcome }]);
    expect(await schedules.show({ queue: 'work', key: 'report' })).toMatchObject({
      failing: failing(id),
      outcomes: [outcome],
    });
  });

  it('applies a `redact` function to its error', async () => {
    const redact = (job) => ({ ...job, ...(job.lastError && { lastError: { class: 'Error', message: 'hidden' } }) });
    const f = setUp(where, { redact });
    await f.order();
    await f.enqueue('bad', { group: 'a' });
    await f.advance();
    const { groups } = await f.views().limits.list({ queue: 'work', limit: 50 });
    expect(groups[0]?.failing?.error).toEqual({ class: 'Error', message: 'hidden' });
  });
});

it('names a failing job in the job that spawned it', async () => {
  const f = setUp();
  const { script } = f;
  f.script = (step, job, context) =>
    job.name === 'parent' ? step.spawn('children', [f.draft('bad')]) : script(step, job, context);
  const id = await f.enqueue('parent');
  await f.advance(1000);
  expect(await f.why(id)).toMatchObject({ kind: 'waitsInStep', failing: { name: 'bad', error: ERROR } });
});

it('names a failing job in the debounced job that follows it', async () => {
  const f = setUp();
  const dedupe = { key: 'k', onConflict: 'debounce' };
  const id = await f.enqueue('bad', { dedupe });
  await f.advance();
  await f.advance(HOUR_MS + 1000);
  const follower = await f.enqueue('bad', { dedupe });
  expect(await f.why(follower)).toMatchObject({ kind: 'followsJob', failing: { id, error: ERROR } });
});

it('does not say that a failing job holds a group that is not ordered', async () => {
  const f = setUp();
  await f.enqueue('bad', { group: 'a' });
  await f.advance();
  const { limits } = f.views();
  expect((await limits.list({ queue: 'work', limit: 50 })).groups[0]).not.toHaveProperty('failing');
  expect(await limits.ofGroup('work', 'a')).not.toHaveProperty('failing');
  expect((await limits.list({ queue: 'work', limit: 50 }, { heldByFailingJob: true })).groups).toEqual([]);
});

it('does not call a job failing that has recovered and sleeps in a step', async () => {
  const f = setUp();
  await f.order();
  f.script = (step, { attempt }) => (attempt === 1 ? Promise.reject(new Error('Once')) : step.sleep('rest', HOUR_MS));
  const id = await f.enqueue('bad', { group: 'a' });
  await f.advance();
  await f.advance(HOUR_MS + MINUTE_MS);
  expect(await f.why(id)).toMatchObject({ kind: 'waitsInStep' });
  expect(await f.views().limits.ofGroup('work', 'a')).not.toHaveProperty('failing');
});

it('lists a group whose first job is corrupt', async () => {
  const f = setUp();
  await f.order();
  await f.enqueue('bad', { group: 'a' });
  await f.advance();
  // The log store reads jobs one at a time.
  f.store.jobDetails = undefined;
  f.store.job = () => Promise.reject(new LogCorruptError('segment', 0, 'the checksum is wrong'));
  const { groups } = await f.views().limits.list({ queue: 'work', limit: 50 });
  expect(groups.map(({ group, failing }) => [group, failing])).toEqual([['a', undefined]]);
});
