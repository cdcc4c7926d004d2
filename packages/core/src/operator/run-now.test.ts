import { Snooze } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { Operator } from './start-operator.js';

const HOUR_MS = 3_600_000;
const SLOW_RETRY = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } } as const;
const nap: Script = ({ sleep }, { name }) => name === 'main' && sleep('nap', HOUR_MS);

it.each<[string, Script]>([
  ['sleep', nap],
  ['receive', ({ receive }) => receive('review', { messages: ['yes'], timeoutMs: HOUR_MS })],
  ['spawn', ({ spawn }) => spawn('parcels', [{ queue: 'parcels', name: 'parcel', payload: null }])],
])('skips a job that waits in %s, and gives the reason', async (_, script) => {
  const f = stepFixture(script);
  const id = await f.start();
  const before = await f.store.job(id);
  for (const jobs of [[id, id], 'allScheduled'] as const) {
    expect(await f.queue.runNow(jobs)).toEqual({
      matched: 1,
      done: 0,
      skipped: { scheduled: 1 },
      reasons: { [id]: 'step' },
    });
  }
  expect(await f.store.job(id)).toEqual(before);
});

it('runs the other scheduled jobs of the queue, in their order', async () => {
  const f = stepFixture(nap);
  const sleeping = await f.start();
  await f.worker.close();
  const count = STORE_LIMITS.pieceJobsMax + 1;
  const jobs = Array.from({ length: count }, () => ({ name: 'delayed', payload: null, delayMs: HOUR_MS }));
  const ids = (await f.queue.enqueueMany(jobs)).map(({ id }) => id);
  await f.store.enqueue([{ queue: 'other', name: 'delayed', payload: 'null', delayMs: HOUR_MS }]);
  const calls = vi.spyOn(f.store, 'runNow');
  expect(await f.queue.runNow('allScheduled')).toEqual({
    matched: count + 1,
    done: count,
    skipped: { scheduled: 1 },
    reasons: { [sleeping]: 'step' },
  });
  expect(calls.mock.calls.flatMap(([selection]) => selection.ids)).toEqual(ids);
});

it('lists no jobs in a store without steps', async () => {
  const f = stepFixture(() => {});
  await f.start({ delayMs: HOUR_MS });
  const browse = vi.spyOn(f.store, 'browse');
  expect(await f.queue.runNow('allScheduled')).toEqual({ matched: 1, done: 1, skipped: {} });
  expect(browse).not.toHaveBeenCalled();
});

describe.each([
  ['runNow', (queue, id) => queue.runNow([id])],
  ['reschedule', (queue, id) => queue.reschedule([id], { delayMs: 0 })],
])('%s', (_, act) => {
  it('counts any text that is not an id as missing', async () => {
    const { queue } = stepFixture(nap);
    for (const id of ['', 'x'.repeat(2000), 'a\ud800'])
      expect(await act(queue, id)).toEqual({ matched: 1, done: 0, skipped: { missing: 1 } });
  });

  it.each([
    ['failed', fail],
    ['snoozed', () => Promise.reject(new Snooze(HOUR_MS))],
  ])('continues a job that woke, but %s before it returned to its step', async (_, interrupt) => {
    const before = vi.fn().mockImplementationOnce(() => {});
    const f = stepFixture((step) => Promise.resolve(before()).then(() => step.sleep('nap', 1000)));
    before.mockImplementationOnce(interrupt);
    const id = await f.start(SLOW_RETRY);
    await f.advance(1000);
    expect(await f.queue.job(id)).toMatchObject({ state: 'scheduled', runAtMs: f.clock.now() + HOUR_MS });
    expect(await act(f.queue, id)).toEqual({ matched: 1, done: 1, skipped: {} });
    await f.advance();
    expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
  });
});

it('runs the replacement of a job that was sleeping', async () => {
  const f = stepFixture(nap);
  const dedupe = { key: 'k', onConflict: 'replace' } as const;
  const id = await f.start({ dedupe });
  await f.queue.enqueue('other', null, { dedupe, delayMs: HOUR_MS });
  expect(await f.queue.runNow([id])).toEqual({ matched: 1, done: 1, skipped: {} });
});

it("leaves it to the store's runNow to replay a job whose sleep a deployment has removed", async () => {
  const f = stepFixture(nap);
  const id = await f.start();
  f.script = () => 'done';
  await f.queue.store.runNow({ ids: [id] }, { actor: 'deployment' }).finally(f.advance);
  expect(await f.queue.job(id)).toMatchObject({ result: 'done' });
});

it('reports a sleeping job to operators too', async () => {
  const f = stepFixture(nap);
  const { actions, bulkOperations, bulkRunner } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  onTestFinished(() => bulkRunner.stop());
  const by = { actor: 'ada', role: 'admin' } as const;
  const sleeping = await f.start();
  await expect(actions.job.change(sleeping, { kind: 'runNow' }, by)).rejects.toMatchObject({
    code: 'JOB_STATE',
    message: 'The job was not run, because it is waiting in a step.',
  });
  await f.queue.enqueue('delayed', null, { delayMs: HOUR_MS });
  const { plan } = await actions.bulk.plan({ act: { kind: 'runNow' }, selection: { filter: { queue: 'work' } } });
  const { id } = await actions.bulk.start(plan, by, { undoWindowMs: 0 });
  await expect
    .poll(() => f.advance(100).then(() => bulkOperations.get(id)))
    .toMatchObject({ status: 'done', planned: 1, done: 1, skipped: { step: 1 } });
  expect((await f.store.job(sleeping)).acts).toEqual([]);
});
