import { FlowRunningError, MailboxFullError, StoreFailedError, StoreFullError } from '@holdfast/contract';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { describe, expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { Queue } from '../producer/queue.js';
import { Flows } from '../producer/start-flows.js';
import { Limits } from '../queue-settings/limits/limits.js';
import { DAY_MS } from './storage/step-records.js';

const KEY = { key: 'order-1' };
const WAIT = { messages: ['yes'], timeoutMs: 60_000 };
const receiveByKey: Script = async ({ receive }) => (await receive('review', { ...WAIT, ...KEY }))?.payload;

describe('step.sleep', () => {
  it('waits again for its recorded deadline after runNow', async () => {
    const f = stepFixture(({ sleep }) => sleep('nap', 5000));
    const id = await f.start();
    const untilMs = f.clock.now() + 5000;
    await f.advance(1000);
    await f.store.runNow({ ids: [id] }, { actor: 'test' });
    await f.advance();
    expect(await f.queue.job(id)).toMatchObject({ state: 'scheduled', runAtMs: untilMs, attempts: 0 });
    expect(await f.queue.steps(id)).toMatchObject([{ state: 'waiting', untilMs }]);
    await f.queue.cancel([id]);
    expect(await f.queue.steps(id)).toMatchObject([{ state: 'started' }]);
  });

  it('keeps the progress that watchers see', async () => {
    const f = stepFixture(async ({ run, sleep }, _, { progress }) => {
      await run('first half', () => progress(0.5));
      await sleep('nap', 100);
      await run('second half', f.slowly(1000));
    });
    const id = await f.start();
    await f.advance(100);
    const updates = f.queue.watch(id)[Symbol.asyncIterator]();
    expect((await updates.next()).value).toEqual({ state: 'leased', progress: 0.5 });
    await updates.return();
  });

  it('keeps the job of a renamed schedule from being replaced', async () => {
    const f = stepFixture(({ sleep }) => sleep('nap', 25_000), { scheduler: true });
    for (const name of ['old', 'new', 'new', 'new']) {
      await f.queue.schedule('bill', { everyMs: 10_000, offsetMs: 0, overlap: 'wait', name });
      await f.advance(10_000);
    }
    expect(await f.queue.counts()).toMatchObject({ completed: 1, cancelled: 0 });
  });

  it('is not prolonged when a failed dependency of its job is retried', async () => {
    const first = vi.fn(() => f.slowly(60_000)()).mockImplementationOnce(fail);
    const f = stepFixture(({ sleep }, { name }) => (name === 'first' ? first() : sleep('nap', 1000)));
    const { jobs } = await new Flows({ store: f.store }).enqueue({
      first: f.queue.draft('first', null),
      second: f.queue.draft('second', null, { after: ['first'], ifFailed: 'run' }),
    });
    await f.advance();
    await f.redrive(jobs.first);
    await f.advance(1000);
    expect(await f.store.jobStates([jobs.first, jobs.second])).toEqual(['leased', 'completed']);
  });

  it('does not wait for a date in the past', async () => {
    const f = stepFixture(({ sleep }) => sleep('nap', new Date(0)));
    expect((await f.queue.job(await f.start()))?.attemptLog).toMatchObject([{ outcome: 'completed' }]);
  });
});

describe('messages', () => {
  it.each(['commit', 'release'] as const)("arrive when they are sent just before the receiver's %s", async (method) => {
    const f = stepFixture(receiveByKey);
    // The worker commits when it starts, and that must not be the call that is held.
    await f.advance();
    const held = f.faults.hold(method, { times: 1 });
    const id = await f.start();
    await f.queue.send(KEY, 'yes', 1);
    await f.advance();
    held.release();
    await f.advance(50);
    expect(await f.queue.job(id)).toMatchObject({ result: 1 });
    expect(await f.keys()).toEqual([`j/${id}`]);
  });

  it('are not missed if the response to their consumption is lost', async () => {
    const f = stepFixture(receiveByKey, { coordinator: false });
    await f.advance(0);
    const held = f.faults.hold('commit', { times: 1, when: 'after' });
    const id = await f.start();
    await f.queue.send(KEY, 'yes', 1);
    f.faults.fail('commit', new StoreFailedError('unknown', 'Connection lost.'), { when: 'after', times: 1 });
    held.release();
    await f.advance(1000);
    expect(await f.queue.job(id)).toMatchObject({ result: 1 });
  });

  it('go to the next job if the woken one cannot start', async () => {
    const f = stepFixture(receiveByKey);
    const [, second] = [await f.start({ group: 'a' }), await f.start()];
    await f.queue.pauseGroup('a');
    await f.queue.send(KEY, 'yes', 1);
    await f.advance(20_000);
    expect(await f.queue.job(second)).toMatchObject({ result: 1 });
  });

  it('to a job do not reach its replacement', async () => {
    const f = stepFixture(({ receive }) => receive('review', WAIT));
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    const id = await f.start({ dedupe, delayMs: 5000 });
    await f.queue.send(id, 'yes', 'old');
    await f.start({ dedupe }, 'new');
    await f.queue.send(id, 'yes', 'new');
    expect(await f.queue.waitFor(id)).toEqual({ name: 'yes', payload: 'new' });
  });

  it('wake only the job that has waited longest and can still receive', async () => {
    const script = vi.fn(receiveByKey);
    const f = stepFixture(script);
    const ids = [await f.start(), await f.start(), await f.start()];
    await f.queue.cancel([ids[0]!]);
    await f.queue.send(KEY, 'other');
    await f.queue.send(KEY, 'yes', 1);
    await f.advance(1000);
    expect(await f.store.jobStates(ids)).toEqual(['cancelled', 'completed', 'scheduled']);
    expect(script).toHaveBeenCalledTimes(4);
  });

  it('go to the next job if the woken one fails first, and leave its backoff alone', async () => {
    const f = stepFixture(receiveByKey);
    const first = await f.start({ maxAttempts: 9, backoff: { kind: 'fixed', baseMs: 30_000, jitter: 'none' } });
    const second = await f.start();
    f.script = (step, job, context) => (job.id === first ? fail() : receiveByKey(step, job, context));
    await f.queue.send(KEY, 'yes', 1);
    await f.advance(10_000);
    expect(await f.queue.job(first)).toMatchObject({ attempts: 1 });
    expect(await f.queue.job(second)).toMatchObject({ result: 1 });
  });

  it('are kept for a later receive if they miss the deadline', async () => {
    const f = stepFixture(async ({ receive }) => ({ a: await receive('a', WAIT), b: await receive('b', WAIT) }));
    const id = await f.start();
    await f.queue.pause();
    await f.advance(60_001);
    await f.queue.send(id, 'yes', 1);
    await f.queue.resume();
    expect(await f.queue.waitFor(id)).toEqual({ b: { name: 'yes', payload: 1 } });
  });

  it('to a key reach the next job, if they come after a timeout and before its enqueue', async () => {
    const f = stepFixture(({ receive }) => receive('paid', { key: 'order', messages: ['paid'], timeoutMs: 1000 }));
    const first = await f.start();
    await f.advance(2000);
    await f.queue.send({ key: 'order' }, 'paid', 1);
    const results = await Promise.all([first, await f.start()].map(async (id) => (await f.queue.job(id))?.result));
    expect(results).toEqual([undefined, { name: 'paid', payload: 1 }]);
  });

  it('to a key reach the next wait of a job, if they come between two', async () => {
    const f = stepFixture(async ({ receive, sleep }) => {
      const options = { key: 'review', messages: ['approved'], timeoutMs: 1000 };
      return (await receive('first', options)) ?? sleep('remind', 1000).then(() => receive('second', options));
    });
    const id = await f.start();
    await f.advance(1500);
    await f.queue.send({ key: 'review' }, 'approved', 1);
    await f.advance(1000);
    expect(await f.queue.job(id)).toMatchObject({ result: { name: 'approved' } });
  });

  it('do not start a delayed replacement early', async () => {
    const f = stepFixture(receiveByKey);
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    const id = await f.start({ dedupe });
    await f.start({ dedupe, delayMs: 5000 }, 'new');
    await f.queue.send(KEY, 'yes', 1);
    await f.advance(4999);
    expect(await f.queue.job(id)).toMatchObject({ state: 'scheduled' });
    expect(await f.queue.steps(id)).toEqual([]);
  });

  it('to a key outlast 7 days for the jobs that already existed, and leave the limit to newer ones', async () => {
    const f = stepFixture(receiveByKey);
    const older = await f.start({ delayMs: 14 * DAY_MS });
    for (let index = 0; index < 100; index++) await f.queue.send(KEY, 'yes', index);
    f.clock.advanceNow(8 * DAY_MS);
    await f.advance(10_000);
    const newer = await f.start();
    await f.queue.send(KEY, 'yes', 'new');
    expect(await f.queue.waitFor(newer)).toBe('new');
    f.clock.advanceNow(6 * DAY_MS);
    expect(await f.queue.waitFor(older)).toBe(0);
    await f.advance(10_000);
    f.clock.advanceNow(4 * DAY_MS);
    await f.advance(10_000);
    expect((await f.keys()).filter((key) => key.startsWith('m/'))).toEqual([]);
  });

  it.each(['work', 'urgent'])('to a key in the queue %s reach a transferred job', async (name) => {
    const f = stepFixture((step, ...rest) => step.sleep('nap', 100).then(() => receiveByKey(step, ...rest)), {
      queue: ['work', 'urgent'],
    });
    const id = await f.start();
    await f.queue.transfer([id], 'urgent');
    await f.advance(100);
    await new Queue(name, { store: f.store }).send(KEY, 'yes', 1);
    await f.advance();
    expect(await f.store.job(id)).toMatchObject({ result: '1' });
    expect(await f.keys()).toEqual([`j/${id}`]);
  });

  it.each(['by id', 'allScheduled'])(
    'reach a job in its new queue if it is transferred %s while it waits',
    async (how) => {
      const f = stepFixture(receiveByKey, { queue: ['work', 'urgent'] });
      const id = await f.start();
      await f.queue.transfer(how === 'by id' ? [id, 'x'.repeat(2000)] : how, 'urgent');
      await f.advance();
      await new Queue('urgent', { store: f.store }).send(KEY, 'yes', 1);
      await f.advance();
      expect(await f.store.job(id)).toMatchObject({ result: '1' });
    },
  );

  it('with an unknown name wake a job once, because a deployment may have added the name', async () => {
    const f = stepFixture(({ receive }) => receive('review', WAIT));
    const id = await f.start();
    f.script = vi.fn(({ receive }) => receive('review', { ...WAIT, messages: ['yes', 'withdrawn'] }));
    await f.advance(1000);
    await f.queue.send(id, 'other');
    await f.advance(20_000);
    expect(f.script).toHaveBeenCalledOnce();
    expect(await f.queue.steps(id)).toMatchObject([{ messages: ['yes', 'withdrawn'] }]);
  });

  it('report duplicates, and jobs that cannot receive', async () => {
    const f = stepFixture(({ receive }) => receive('a', WAIT));
    const id = await f.start();
    const send = (requestId: string) => f.queue.send(id, 'yes', null, { requestId });
    expect(await Promise.all([send('a'), send('a')])).toEqual(['stored', 'duplicate']);
    await f.queue.waitFor(id);
    expect([await send('a'), await send('b')]).toEqual(['duplicate', 'ended']);
    expect(await new Queue('other', { store: f.store }).send(id, 'yes')).toBe('missing');
    await expect(f.queue.send({ id } as never, 'yes')).rejects.toThrow('to must be a job id or { key }');
  });

  it('are limited to 100 unread ones, which expire after 7 days', async () => {
    const f = stepFixture(fail);
    const sends = Array.from({ length: 101 }, (_, index) =>
      f.queue.send(KEY, 'yes', index, { requestId: `r${index}` }),
    );
    await expect(sends.at(-1)).rejects.toThrow(MailboxFullError);
    f.clock.advanceNow(7 * DAY_MS - 60_000);
    await f.advance(50_000);
    expect(await f.keys()).toHaveLength(100);
    await f.advance(20_000);
    expect(await f.keys()).toEqual([]);
  });
});

describe('step.spawn', () => {
  const parent: Script = ({ spawn }, { name, payload, group }) => {
    if (name === 'child') return payload === 'bad' ? fail() : payload;
    const child = { queue: 'work', name: 'child', maxAttempts: 1, delayMs: 60_000, ...(group && { group }) };
    return spawn('pack', [
      { ...child, payload: 'good' },
      { ...child, payload: 'bad' },
    ]);
  };

  it('keeps its flow until the outcomes are copied, whatever the retention', async () => {
    const none = { count: 0 };
    const retention = { completed: none, dead: none, flows: { completed: none, dead: none } };
    const f = stepFixture(parent, { retention });
    const flows = new Flows({ store: f.store });
    const id = await f.start({ maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 600_000, jitter: 'none' } });
    const flowId = (await f.queue.steps(id))![0]!.flowId!;
    f.script = (step, job, context) => (job.id === id && job.attempt === 1 ? fail() : parent(step, job, context));
    const result = f.queue.waitFor(id);
    await f.advance(300_000);
    await expect(flows.remove(flowId)).rejects.toThrow(FlowRunningError);
    await f.advance(2_000_000);
    expect(await result).toMatchObject([{ result: 'good' }, { state: 'dead', error: { message: 'declined' } }]);
    expect(await flows.get(flowId)).toBeUndefined();
    expect(await f.keys()).toEqual([]);
  });

  it.each(['cancel', 'remove', 'replace'] as const)('cancels its jobs within 10 seconds of a %s', async (action) => {
    const f = stepFixture(parent);
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    const id = await f.start({ dedupe });
    await f.advance(20_000);
    await (action === 'replace' ? f.start({ dedupe, delayMs: DAY_MS }) : f.queue[action]([id]));
    await f.advance(10_000);
    expect((await f.store.browse({ state: 'cancelled', name: 'child' }, { limit: 9 })).rows).toHaveLength(2);
  });

  it('replays more outcomes than fit into an entry', async () => {
    const result = '😀'.repeat(60_000);
    const f = stepFixture(async ({ spawn, sleep }, { name }) => {
      if (name === 'child') return result;
      const outcomes = await spawn('pack', Array(10).fill(f.queue.draft('child', null)));
      await sleep('nap', 100);
      return outcomes.filter((one) => one.state === 'completed' && one.result === result).length;
    });
    const id = await f.start();
    await f.advance(1000);
    expect(await f.queue.waitFor(id)).toBe(10);
  });

  it("decodes each result with the codec of its draft's queue", async () => {
    const codec = { encode: String, decode: (text: unknown) => `${text}!` };
    const f = stepFixture(({ spawn }) => spawn('pack', [new Queue('text', { store: f.store, codec }).draft('a', 1)]));
    const id = await f.start();
    const [child] = await f.store.claim({ queues: ['text'], limit: 1, leaseMs: 1000, worker: 'test' });
    await f.store.ack([{ id: child!.id, token: child!.token, result: 'done' }]);
    expect(await f.queue.waitFor(id)).toMatchObject([{ result: 'done!' }]);
    expect(await f.queue.steps(id)).toMatchObject([{ outcomes: [{ result: 'done' }] }]);
  });

  it('frees its slot while the disk is full', async () => {
    const f = stepFixture(parent);
    await f.advance(0);
    f.faults.fail('commit', new StoreFullError('data', 0), { times: 1 });
    const id = await f.start();
    expect(await f.queue.counts()).toMatchObject({ scheduled: 1, leased: 0 });
    await f.advance(100_000);
    expect(await f.queue.waitFor(id)).toHaveLength(2);
  });

  it("rejects the job's own ordered group, and another store", async () => {
    const f = stepFixture(parent);
    await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true } } } });
    expect((await f.queue.job(await f.start({ group: 'a' })))?.lastError?.message).toContain('ordered group "a"');
    const other = new Queue('work', { store: memoryStore({ clock: f.clock, random: new SeededRandom(2) }) });
    f.script = ({ spawn }) => spawn('pack', [other.draft('child', null)]);
    expect((await f.queue.job(await f.start()))?.lastError?.message).toContain('from another store');
  });
});

it.each([
  ['14d', 14 * 86_400_000],
  ['1h 30m', 5_400_000],
])('sleeps for %s', async (duration, ms) => {
  const f = stepFixture(({ sleep }) => sleep('trial', duration));
  expect(await f.queue.job(await f.start())).toMatchObject({ runAtMs: f.clock.now() + ms });
});
