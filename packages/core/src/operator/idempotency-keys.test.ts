import { randomUUID } from 'node:crypto';
import { hashOf, identityOf, STEPS_NAMESPACE, STORE_LIMITS, stepKeys } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { richCodec } from '../codecs/rich-codec.js';
import { Queue } from '../producer/queue.js';
import { Operator } from './start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;
/** Like encryption, it never encodes a value in the same way twice. */
const salted = {
  encode: (value, path) => randomUUID() + richCodec.encode(value, path),
  decode: (payload) => richCodec.decode(payload.slice(36)),
};
const payout = (payload, options = {}) => ({ queue: 'work', name: 'payout', payload, ...options });

describe('the keys of spawned jobs', () => {
  /** Spawns the first drafts, and the second after a retry from the spawn. Returns the keys of both rounds. */
  async function spawnTwice(first, second, codec = salted) {
    const rounds = [];
    const f = stepFixture(
      async ({ run, spawn }, { name, payload }) => {
        if (name === 'payout') return run('pay', ({ key }) => key);
        if (name === 'team') return (await spawn('payouts', [f.queue.draft('payout', payload)]))[0].result;
        rounds.push((await spawn('payouts', rounds.length === 0 ? first : second)).map(({ result }) => result));
        fail();
      },
      { codec },
    );
    const id = await f.start();
    await f.advance(1000);
    const { actions } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
    await actions.job.retryFrom(id, { step: 'payouts' }, BY);
    await f.advance(1000);
    expect(rounds.flat()).toEqual([...first, ...second].map(() => expect.any(String)));
    return { f, id, rounds };
  }

  it('follow the drafts, also for duplicates and grandchildren', async () => {
    const [a, b, team] = [payout('a'), payout('b'), payout('a', { name: 'team' })];
    const [before, after] = (await spawnTwice([a, b, a, team], [team, a, a, b])).rounds;
    expect(new Set(before).size).toBe(4);
    expect(after).toEqual([3, 0, 2, 1].map((index) => before[index]));
  });

  it.each([
    ['the order of properties', payout({ a: 1n, b: new Date(0) }), payout({ b: new Date(0), a: 1n })],
    ['how the job is run', payout(1), payout(1, { priority: 1, maxAttempts: 9, retryForMs: 5000, delayMs: 5 })],
    ['the trace', payout(new Set([1])), payout(new Set([1]), { headers: { traceparent: '00-1' } })],
  ])('ignore %s', async (_, first, second) => {
    const [before, after] = (await spawnTwice([first], [second])).rounds;
    expect(after).toEqual(before);
  });

  it.each([
    ['type', payout(1), payout('1')],
    ['map', payout(new Map([['a', 1]])), payout(new Map([['a', 2]]))],
    ['date', payout(new Date(1)), payout(new Date(2))],
    ['bytes', payout(Uint8Array.of(1)), payout(Uint8Array.of(2))],
    ['opaque object', payout(/a/), payout(/b/)],
    ['group', payout(1, { group: 'a' }), payout(1, { group: 'b' })],
    ['header', payout(1, { headers: { tenant: 'a' } }), payout(1, { headers: { tenant: 'b' } })],
  ])('differ for another %s in the same position', async (_, first, second) => {
    const [before, after] = (await spawnTwice([first], [second])).rounds;
    expect(after).not.toEqual(before);
  });

  it("ignore a queue's default retryForMs", async () => {
    const children = [];
    let defaults = {};
    const f = stepFixture(async ({ run, spawn }, { name }) => {
      if (name === 'payout') return run('pay', ({ key }) => key);
      const draft = new Queue('work', { store: f.store, defaults }).draft('payout', 1);
      children.push(await f.queue.job((await spawn('payouts', [draft]))[0].jobId));
      fail();
    });
    const id = await f.start();
    await f.advance(1000);
    defaults = { retryForMs: 5000 };
    const { actions } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
    await actions.job.retryFrom(id, { step: 'payouts' }, BY);
    await f.advance(1000);
    expect(children.map(({ retryForMs }) => retryForMs)).toEqual([undefined, 5000]);
    expect(children[1].result).toBe(children[0].result);
  });

  it('are not shared with a clone of the child or the parent', async () => {
    const { f, id, rounds } = await spawnTwice([payout(1)], [payout(1)]);
    const clone = await f.store.clone((await f.queue.steps(id))[0].outcomes[0].jobId, BY);
    await f.store.clone(id, BY);
    await f.advance(1000);
    expect(new Set([...rounds.flat(), (await f.queue.job(clone.id)).result]).size).toBe(3);
  });
});

describe('the keys of ticks', () => {
  async function firstTick(options = {}) {
    const runs = [];
    const f = stepFixture(({ run }, job) => run('bill', ({ key }) => fail(runs.push({ ...job, key }))), {
      codec: salted,
      scheduler: true,
    });
    const define = (changes = {}) =>
      f.queue.schedule('bill', { cron: '* * * * *', payload: 1, ...options, ...changes });
    await define();
    await f.advance(60_000);
    const [tick] = runs;
    const backfill = () => f.queue.backfill('bill', tick.schedule.tickAtMs, tick.schedule.tickAtMs + 1);
    return { f, runs, tick, define, backfill };
  }

  it('are the same whenever a tick is enqueued or retried', async () => {
    const { f, runs, tick, define, backfill } = await firstTick();
    await define({ priority: 1, retryForMs: 5000 });
    await backfill();
    await f.redrive(tick.id);
    const { actions } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
    await actions.job.retryFrom(tick.id, { step: 'bill' }, BY);
    await f.advance();
    expect(runs.map(({ key }) => key)).toEqual(Array(4).fill(tick.key));
    expect(tick.headers).toBeUndefined();
  });

  it('differ for a manual run, a clone, the next tick and another payload', async () => {
    const { f, runs, tick, define, backfill } = await firstTick();
    await f.queue.runScheduleNow('bill');
    await f.store.clone(tick.id, BY);
    await f.advance(60_000);
    await define({ payload: 2 });
    await backfill();
    await f.advance();
    expect(new Set(runs.map(({ key }) => key)).size).toBe(5);
  });

  it('stay as they were for a job that an earlier release has enqueued or started', async () => {
    const { f, runs, tick } = await firstTick();
    const [namespace, key] = [STEPS_NAMESPACE, stepKeys.head(tick.id)];
    const { workId: _, ...head } = JSON.parse((await f.store.entries({ namespace, keys: [key] })).entries[0].value);
    await f.store.commit({ writes: [{ namespace, key, value: JSON.stringify(head) }] });
    await f.redrive(tick.id);
    const meta = { schedule: { key: 'bill', tickAtMs: 1000 } };
    await f.store.enqueue([{ queue: 'work', name: 'bill', payload: salted.encode(null, 'payload'), meta }]);
    await f.advance();
    for (const { id, key } of [runs[1], runs[2]])
      expect(key).toBe(hashOf(id, identityOf(await f.store.job(id)), 'bill'));
  });

  it('let a backfill request of an earlier release be repeated', async () => {
    const { f, tick } = await firstTick();
    const [{ tickAtMs }, { payload }, request] = [tick.schedule, await f.store.job(tick.id), { requestId: 'r' }];
    const meta = { schedule: { key: 'bill', tickAtMs } };
    const [{ id }] = await f.store.enqueue([{ queue: 'work', name: 'bill', payload, maxAttempts: 1, meta }], request);
    expect(await f.queue.backfill('bill', tickAtMs, tickAtMs + 1, request)).toMatchObject([{ id }]);
  });

  it('are not passed on with the headers of a tick', async () => {
    const { f, runs, tick } = await firstTick({ headers: { tenant: 'acme' } });
    const { name, payload, headers, schedule } = await f.queue.job(tick.id);
    expect([headers, schedule]).toEqual([{ tenant: 'acme' }, tick.schedule]);
    await f.queue.enqueue(name, payload, { headers });
    await f.advance();
    expect(runs.map((run) => run.schedule)).toEqual([tick.schedule, undefined]);
    expect(runs[1].key).not.toBe(tick.key);
  });

  it('do not stop a schedule whose headers are at the limit', async () => {
    const { runs } = await firstTick({ headers: { a: 'x'.repeat(STORE_LIMITS.headersBytesMax - 40) } });
    expect(runs).toHaveLength(1);
  });
});

it('keeps the result of a step that completed after the sender of a retry last saw the job', async () => {
  let [charges, isFixed] = [0, false];
  const f = stepFixture(async ({ run }) => {
    await run('reserve', () => 'reserved');
    if (isFixed) await run('charge', () => ++charges);
    fail();
  });
  const id = await f.start();
  await f.advance(1000);
  const { actions } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  isFixed = true;
  await actions.job.change(id, { kind: 'redrive' }, { ...BY, actor: 'olga' });
  await f.advance(1000);
  const conflict = await actions.job.retryFrom(id, { step: 'reserve', expected: null }, BY).catch((error) => error);
  await f.advance(1000);
  expect([conflict.code, charges]).toEqual(['CHANGED_MEANWHILE', 1]);
  await actions.job.retryFrom(id, { step: 'reserve', expected: conflict.current }, BY);
  await f.advance(1000);
  expect(charges).toBe(2);
});
