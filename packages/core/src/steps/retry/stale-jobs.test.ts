import { expect, it, onTestFinished, vi } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { Flows, Limits } from '../../index.js';
import { Operator } from '../../operator/start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;
const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const EXPIRING = { expiresInMs: 5 * MINUTE };
const KEYED = { dedupe: { key: 'item-1' } };

/** Every job dies until `recover`. An order charges first, and a newsletter or a login spawns one job. */
function outage() {
  let isDown = true;
  const ran: string[] = [];
  const f = stepFixture(async ({ run, spawn }, { name }) => {
    if (name === 'newsletter') return spawn('mails', [f.queue.draft('mail', null, { group: 'reader' })]);
    if (name === 'login') {
      const [{ state }] = await spawn('codes', [f.queue.draft('code', null, EXPIRING)]);
      return state === 'completed' || fail();
    }
    if (name === 'order') await run('charge', () => {});
    return isDown ? fail() : ran.push(name);
  });
  const operator = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  onTestFinished(() => operator.bulkRunner.stop());
  async function add(name: string, options = {}) {
    const { id } = await f.queue.enqueue(name, null, options);
    await f.advance(5000);
    return id;
  }
  async function recover() {
    await f.advance(HOUR);
    isDown = false;
  }
  async function retry(...call: Parameters<typeof f.queue.redrive>) {
    const outcome = await f.queue.redrive(...call);
    await f.advance(5000);
    return outcome;
  }
  async function reaches(id: string, expected: object) {
    await expect.poll(() => f.advance(200).then(() => operator.bulkOperations.get(id))).toMatchObject(expected);
    return operator.bulkOperations.get(id);
  }
  return { f, ran, operator, add, recover, retry, reaches };
}

/** Three expired codes, a price that a newer job has overwritten, and receipts that are still needed. */
async function afterOutage(receipts = 1) {
  const o = outage();
  const ids = [];
  for (let code = 0; code < 3; code++) ids.push(await o.add('code', EXPIRING));
  ids.push(await o.add('old price', KEYED));
  for (let receipt = 0; receipt < receipts; receipt++) ids.push(await o.add('receipt'));
  await o.recover();
  await o.add('new price', KEYED);
  return { ...o, ids };
}

const STALE = { expired: 3, superseded: 1 };

it.each(['all dead jobs', 'several ids'])('skips and counts the stale ones among %s', async (selection) => {
  const { ran, ids, retry } = await afterOutage();
  const jobs = selection === 'several ids' ? ids : 'allDead';
  expect(await retry(jobs)).toEqual({ matched: 5, done: 1, skipped: STALE });
  expect(ran).toEqual(['new price', 'receipt']);
  expect(await retry(jobs, { includeStale: true })).toMatchObject({ done: 4 });
  expect(ran.slice(2).sort()).toEqual(['code', 'code', 'code', 'old price']);
});

it('does not restore an old price after retention has deleted the newer job', async () => {
  const { f, retry } = await afterOutage();
  await f.advance(48 * HOUR);
  expect(await f.queue.counts()).toMatchObject({ completed: 0, dead: 5 });
  expect((await retry('allDead')).skipped).toEqual(STALE);
});

it('retries the jobs that are still needed, and a stale one by its id', async () => {
  const { ran, add, recover, retry } = outage();
  await add('coupon', { expiresInMs: 7 * 24 * HOUR });
  await add('index', { dedupe: { key: 'item-2' } });
  await add('order', EXPIRING);
  const [old, code] = [await add('old', KEYED), await add('code', EXPIRING)];
  await recover();
  await add('new', KEYED);
  for (const id of [old, code]) await retry([id]);
  expect(await retry('allDead')).toEqual({ matched: 3, done: 3, skipped: {} });
  expect(ran.sort()).toEqual(['code', 'coupon', 'index', 'new', 'old', 'order']);
});

it('never skips a job that holds its group', async () => {
  const { f, ran, add, recover, retry } = outage();
  await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true, onDead: 'hold' } } } });
  await add('newsletter');
  await add('code', { ...EXPIRING, group: 'user' });
  await add('sync 1', { ...KEYED, group: 'account' });
  await recover();
  await add('sync 2', { ...KEYED, group: 'account' });
  expect(await retry('allDead')).toEqual({ matched: 3, done: 3, skipped: {} });
  expect(ran.filter((name) => name.startsWith('sync'))).toEqual(['sync 1', 'sync 2']);
  expect(ran).toHaveLength(4);
});

it('retries a superseded debounced job only with includeStale', async () => {
  const { ran, add, recover, retry } = outage();
  const debounced = { dedupe: { key: 'draft', onConflict: 'debounce' } };
  await add('version 1', debounced);
  await recover();
  await add('version 2', debounced);
  expect((await retry('allDead')).skipped).toEqual({ superseded: 1 });
  await retry('allDead', { includeStale: true });
  expect(ran).toEqual(['version 2', 'version 1']);
});

it('does not retry an expired job through its parent, unless that is retried alone', async () => {
  const { ran, add, recover, retry } = outage();
  const login = await add('login');
  await recover();
  expect(await retry('allDead')).toMatchObject({ done: 1, skipped: { expired: 1 } });
  expect(ran).toEqual([]);
  await retry([login]);
  expect(ran).toEqual(['code']);
});

it('skips the expired member of a flow, even if it is the only dead one', async () => {
  const { f, recover } = outage();
  const flows = new Flows({ store: f.store });
  const { id } = await flows.enqueue({ code: f.queue.draft('code', null, EXPIRING) });
  await recover();
  expect(await flows.retry(id)).toEqual({ matched: 1, done: 0, skipped: { expired: 1 } });
  expect(await flows.retry(id, { includeStale: true })).toMatchObject({ done: 1 });
});

it('rejects skipUnneededChildren, and names its successor', async () => {
  const { retry } = outage();
  await expect(retry('allDead', { skipUnneededChildren: true })).rejects.toThrow(/skipUnneededChildren.*includeStale/);
});

it('lists no jobs if none can be stale', async () => {
  const { f, add, retry } = outage();
  await add('receipt');
  const browse = vi.spyOn(f.store, 'browse');
  expect(await retry('allDead')).toMatchObject({ done: 1 });
  expect(browse).not.toHaveBeenCalled();
});

it.each(['filter', 'ids'])('counts each stale job once in an operation by %s that is resumed', async (kind) => {
  const { f, ran, ids, operator, reaches } = await afterOutage(6);
  const { bulk } = operator.actions;
  const selection = kind === 'ids' ? { ids } : { filter: { queue: 'work', state: 'dead' } };
  const { plan, summary } = await bulk.plan({ act: { kind: 'redrive' }, selection });
  expect(summary).toMatchObject({ eligible: 6, stale: STALE });
  await f.store.remove({ ids: [ids.at(-1)] }, BY);
  const { id, act } = await bulk.start(plan, BY, { ratePerSecond: 1, undoWindowMs: 0 });
  expect(act).toEqual({ kind: 'redrive' });
  await reaches(id, { done: 1 });
  await bulk.requestState(id, 'pause', BY);
  await reaches(id, { status: 'paused' });
  await bulk.requestState(id, 'run', BY);
  const { done, skipped } = await reaches(id, { status: 'done' });
  expect({ done, skipped }).toEqual({ done: 5, skipped: { ...STALE, [kind === 'ids' ? 'missing' : 'changed']: 1 } });
  expect(new Set(ran)).toEqual(new Set(['new price', 'receipt']));
});

it('retries a stale job in an operation on its id alone', async () => {
  const { ids, operator, reaches } = await afterOutage();
  const { plan } = await operator.actions.bulk.plan({ act: { kind: 'redrive' }, selection: { ids: [ids[0]] } });
  const { id } = await operator.actions.bulk.start(plan, BY, { undoWindowMs: 0 });
  await reaches(id, { status: 'done', done: 1 });
});
