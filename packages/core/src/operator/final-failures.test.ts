import { CancelJob } from '@holdfast/contract';
import { STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { Flows } from '../producer/start-flows.js';
import { CHECK_MS_MIN } from '../steps/storage/step-records.js';
import { Operator } from './start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;

function setUp(script: Script) {
  const fixture = stepFixture(script, { steps: { maxAttempts: 1 } });
  const { actions, views, bulkRunner, bulkOperations } = new Operator({
    store: fixture.store,
    clock: fixture.clock,
    warn: expect.fail,
  });
  const retryOnly = (id: string, step: string) =>
    actions.job.retryFrom(id, { step, only: true }, BY).finally(fixture.advance);
  const deploy = (next: Script) => Object.assign(fixture, { script: next });
  onTestFinished(() => bulkRunner.stop());
  return { ...fixture, actions, bulkOperations, deploy, jobs: views.jobs, retryOnly };
}

async function editFirstStep(store, id: string, fields: object) {
  const [namespace, key] = [STEPS_NAMESPACE, stepKeys.head(id)];
  const head = JSON.parse((await store.entries({ namespace, keys: [key] })).entries[0]!.value);
  Object.assign(head.steps[0], fields);
  await store.commit({ writes: [{ namespace, key, value: JSON.stringify(head) }] });
}

const shipOrRefund = (step, ship = fail, refund = () => {}) =>
  step.run('ship', ship).catch((error) => step.run('refund', refund).then(() => Promise.reject(error)));

describe('a retry', () => {
  it('reports a final failure on every path', async () => {
    const { start, advance, queue, actions, jobs } = setUp((step) => shipOrRefund(step));
    const id = await start();
    expect((await jobs.show(id)).steps?.blockedAt).toBe('ship');
    for (const retry of [
      () => queue.redrive([id]),
      () => queue.redrive('allDead'),
      () => actions.job.change(id, { kind: 'redrive' }, BY),
      () => actions.selection.redrive({ allDead: {} }, BY),
      () => actions.selection.plan('redrive', { ids: [id] }),
      async () => (await actions.bulk.plan({ act: { kind: 'redrive' }, selection: { filter: {} } })).summary,
    ]) {
      expect((await retry()).finalFailures).toEqual({ total: 1, sample: [{ jobId: id, step: 'ship' }] });
      await advance();
    }
  });

  it.each<[string, string | undefined, Script]>([
    ['an error that replaces the failure', 'ship', (step) => shipOrRefund(step).catch(fail)],
    ['a nested failure', 'ship', (step) => step.run('order', () => shipOrRefund(step))],
    ['a failure that is not final', undefined, (step) => step.run('ship', fail)],
    ['a failed compensation', undefined, (step) => shipOrRefund(step, fail, fail)],
    [
      'a nested error that replaces the failure',
      'ship',
      (step) => step.run('order', () => shipOrRefund(step).catch(fail)),
    ],
    ['a timed-out receive', 'review', (step) => step.receive('review', { messages: ['ok'], timeoutMs: 0 }).then(fail)],
  ])('after %s reports %s', async (_, step, script) => {
    const { start, queue } = setUp(script);
    expect((await queue.redrive([await start()])).finalFailures?.sample[0]?.step).toBe(step);
  });

  it.each([
    ['acted on', 'parcels'],
    ['cancelled', 'parcels'],
    ['deleted', 'parcels'],
    ['blocked', 'parcels'],
    ['dead', undefined],
  ])('of a parent whose child is %s reports %s', async (fate, expected) => {
    const { start, advance, queue } = setUp(async (step, { name }) => {
      if (name === 'parcel' && fate === 'cancelled') throw new CancelJob();
      if (name === 'parcel') return fate === 'blocked' ? shipOrRefund(step) : fail();
      const [child] = await step.spawn('parcels', [queue.draft('parcel', null)]);
      if (fate === 'acted on') await step.run('report', () => 'a page of its own '.repeat(500));
      if (fate === 'deleted') await queue.remove([child.jobId]);
      fail();
    });
    const id = await start();
    await advance(5000);
    const { done, finalFailures } = await queue.redrive([id]);
    expect([done, finalFailures?.sample[0]?.step]).toEqual([1, expected]);
  });

  it.each(['run', 'spawn'])('repeats a %s once, although the history has dropped the redrive', async (kind) => {
    const ship = vi.fn(fail);
    const { start, advance, store, queue } = setUp(async ({ run, spawn }, { name }) => {
      if (name === 'parcel') ship();
      await Promise.allSettled([kind === 'run' ? run('ship', ship) : spawn('ship', [queue.draft('parcel', null)])]);
      fail();
    });
    const read = store.job.bind(store);
    vi.spyOn(store, 'job').mockImplementation(async (id) => ({ ...(await read(id)), acts: [] }));
    const id = await start({ maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 10 } });
    for (const calls of [1, 2, 3]) {
      await advance(20_000);
      expect(ship).toHaveBeenCalledTimes(calls);
      await queue.redrive(kind === 'run' ? 'allDead' : [id]);
    }
  });

  it('from a later step reports the failure that the handler will throw again', async () => {
    const { start, actions } = setUp((step) => shipOrRefund(step));
    const id = await start();
    const from = (step: string) => actions.job.retryFrom(id, { step, preview: true }, BY);
    expect([(await from('refund')).finalFailures?.total, (await from('ship')).finalFailures]).toEqual([1, undefined]);
  });

  it('continues the job once its handler catches the failure', async () => {
    const onFailure = vi.fn().mockImplementationOnce(fail);
    const { start, redrive, queue } = setUp((step) => shipOrRefund(step).catch(onFailure));
    const id = await start();
    await redrive(id);
    expect(await queue.redrive([id])).toEqual({ matched: 1, done: 0, skipped: { completed: 1 } });
  });
});

describe('resetFailedStep', () => {
  const RESET = { resetFailedStep: true };
  const ALL = { filter: { queue: 'work' } };
  const failsOnce = () => vi.fn().mockImplementationOnce(fail);

  async function runPlan({ actions, advance, bulkOperations }, plan) {
    const { id } = await actions.bulk.start(plan, BY, { undoWindowMs: 0 });
    await expect.poll(() => advance(100).then(() => bulkOperations.get(id))).toHaveProperty('status', 'done');
  }

  it.each(
    Object.entries({
      ids: ({ queue }, id) => queue.redrive([id], RESET),
      allDead: ({ queue }) => queue.redrive('allDead', RESET),
      job: ({ actions }, id) => actions.job.change(id, { kind: 'redrive', ...RESET }, BY),
      redrives: ({ actions }) => actions.selection.redrive({ allDead: {} }, BY, RESET),
      flow: ({ actions }, _, flowId) => actions.flow.change(flowId, 'retry', BY, RESET),
      async command({ actions: { selection } }) {
        const plan = await selection.plan('redrive', ALL, RESET);
        await selection.apply(plan, BY);
        return plan;
      },
      async bulk(fixture) {
        const { plan, summary } = await fixture.actions.bulk.plan({
          act: { kind: 'redrive', ...RESET },
          selection: ALL,
        });
        await runPlan(fixture, plan);
        return summary;
      },
    }),
  )('repeats only that step, and names the later ones (%s)', async (_, retry) => {
    const [ship, refund] = [failsOnce(), vi.fn()];
    const fixture = setUp((step) => shipOrRefund(step, ship, refund));
    const { store, queue, advance } = fixture;
    const { id, jobs } = await new Flows({ store }).enqueue({ order: queue.draft('main', null) });
    await advance(5000);
    const { finalFailures, resettable } = await retry(fixture, jobs.order, id);
    await advance();
    expect([finalFailures, resettable]).toEqual([undefined, { total: 1, completedLater: ['refund'] }]);
    expect(await store.jobStates([jobs.order])).toEqual(['completed']);
    expect([ship.mock.calls.length, refund.mock.calls.length]).toEqual([2, 1]);
  });

  it('finds a wrapped failure among steps whose names are alike', async () => {
    const [optional, ship] = [vi.fn(fail), failsOnce()];
    const prefix = 'x'.repeat(190);
    const { start, advance, store, queue } = setUp(async ({ run }) => {
      await run(`${prefix}1`, optional).catch(() => {});
      await run(`${prefix}2`, ship).catch(async (cause) => {
        await run('report', () => {});
        throw new Error('No order.', { cause });
      });
    });
    const id = await start();
    await queue.redrive([id], RESET).finally(advance);
    expect([await store.jobStates([id]), optional.mock.calls.length]).toEqual([['completed'], 1]);
  });

  it.each<[string, (error) => unknown]>([
    ['its cause', ({ cause }) => cause],
    ['the cause of that', ({ cause }) => cause.cause],
    ['an error that wraps its cause', ({ cause }) => new Error('No order.', { cause })],
    ['an AggregateError of causes', ({ cause }) => new AggregateError([cause])],
  ])('recognizes a failure if the handler throws %s', async (_, thrownFor) => {
    const optional = vi.fn(fail);
    const ship = vi.fn().mockRejectedValueOnce(new Error('fetch failed', { cause: new Error('ECONNREFUSED') }));
    const { start, advance, store, queue } = setUp(async ({ run }) => {
      await run('optional', optional).catch(() => {});
      await run('ship', ship).catch((error) => run('report', () => {}).then(() => Promise.reject(thrownFor(error))));
    });
    const id = await start();
    expect((await queue.redrive([id], RESET).finally(advance)).resettable?.total).toBe(1);
    expect([await store.jobStates([id]), optional.mock.calls.length]).toEqual([['completed'], 1]);
  });

  it.each<[string, (step, order: Script) => unknown]>([
    ['a handler', (step, order) => order(step)],
    ['a step', (step, order) => step.run('order', () => order(step))],
    [
      'a spawned job',
      (step, order, { name }) =>
        name === 'child'
          ? order(step)
          : step
              .spawn('ship', [{ queue: 'work', name: 'child', payload: null }])
              .then(([{ error }]) => error && fail()),
    ],
  ])('says that it cannot help yet if the report in %s has failed too', async (_, around) => {
    const [ship, report] = [failsOnce(), failsOnce()];
    const { start, advance, store, queue } = setUp((step, job) =>
      around(step, () => shipOrRefund(step, ship, report), job),
    );
    const id = await start();
    await advance(5000);
    const retry = async () => {
      const { finalFailures } = await queue.redrive([id], RESET);
      await advance(5000);
      return [finalFailures, ...(await store.jobStates([id]))];
    };
    expect(await retry()).toEqual([{ total: 1, sample: [{ jobId: id, step: 'ship' }] }, 'dead']);
    expect(await retry()).toEqual([undefined, 'completed']);
  });

  it('reports nothing if a fallback had replaced the failed step before another one failed', async () => {
    const mail = failsOnce();
    const { start, advance, store, queue } = setUp(async ({ run }) => {
      await run('ship', fail).catch(() => run('courier', () => {}));
      await run('mail', mail);
    });
    const id = await start();
    expect(await queue.redrive([id], RESET).finally(advance)).toEqual({ matched: 1, done: 1, skipped: {} });
    expect(await store.jobStates([id])).toEqual(['completed']);
  });

  it('leaves a failure that the handler has since learned to catch, and reports it', async () => {
    const ship = vi.fn(fail);
    const fixture = setUp((step) => shipOrRefund(step, ship));
    const id = await fixture.start();
    fixture.deploy((step) => shipOrRefund(step, ship).catch(fail));
    await fixture.redrive(id);
    const { finalFailures, resettable } = await fixture.queue.redrive([id], RESET).finally(fixture.advance);
    expect([finalFailures?.total, resettable, ship.mock.calls.length]).toEqual([1, undefined, 1]);
  });

  it('names a later step that may have had its effect, but no earlier one', async () => {
    const { start, queue } = setUp(({ run }) =>
      run('order', async () => {
        await run('charge', () => {});
        await run('ship', fail).finally(() => run('refund', fail).catch(() => {}));
      }),
    );
    expect((await queue.redrive([await start()], RESET)).resettable?.completedLater).toEqual(['refund']);
  });

  it('reports a parallel failure that remains', async () => {
    const { start, queue } = setUp(async ({ run }) => {
      const [first] = await Promise.allSettled([run('a', fail), run('b', fail)]);
      await run('report', () => {});
      throw first.reason;
    });
    expect((await queue.redrive([await start()], RESET)).finalFailures?.sample[0]?.step).toBe('b');
  });

  it('reaches the children that a parent retries', async () => {
    const ship = failsOnce();
    const { start, advance, queue } = setUp(async (step, { name }) => {
      if (name === 'parcel') return step.run('order', () => shipOrRefund(step, ship));
      const [{ state }] = await step.spawn('parcels', [queue.draft('parcel', null)]);
      if (state !== 'completed') fail();
    });
    const id = await start();
    await advance(5000);
    expect(await queue.redrive([id], RESET)).not.toHaveProperty('finalFailures');
    await advance(5000);
    expect(await queue.counts()).toMatchObject({ completed: 2 });
  });

  it('works on the records of release 0.1.0', async () => {
    const ship = failsOnce();
    const { start, advance, store, queue } = setUp((step) =>
      shipOrRefund(step, ship).catch((cause) => Promise.reject(new Error('No order.', { cause }))),
    );
    const id = await start();
    await editFirstStep(store, id, { isRethrown: undefined });
    await queue.redrive([id], RESET).finally(advance);
    expect(await store.jobStates([id])).toEqual(['completed']);
  });

  it('keeps the failure of a job that is skipped', async () => {
    const fixture = setUp((step) => shipOrRefund(step));
    const dedupe = { key: 'k', onConflict: 'debounce' } as const;
    const superseded = await fixture.start({ dedupe });
    await fixture.start({ dedupe });
    const { plan } = await fixture.actions.bulk.plan({ act: { kind: 'redrive', ...RESET }, selection: ALL });
    const unplanned = await fixture.start();
    await runPlan(fixture, plan);
    for (const id of [superseded, unplanned])
      expect((await fixture.jobs.steps(id, {})).steps[0]).toMatchObject({ state: 'failed', isFinal: true });
  });

  it('does not take the only dead job for one that was selected alone', async () => {
    const ship = failsOnce();
    const { start, queue } = setUp((step) => shipOrRefund(step, ship));
    for (let count = 0; count < 2; count++) await start({ dedupe: { key: 'k', onConflict: 'debounce' } });
    expect(await queue.redrive('allDead', RESET)).toMatchObject({ matched: 1, done: 0 });
  });

  it.each([{ resetFailedStep: 'no' }, { ...RESET, actor: '' }])('rejects %j before it writes', async (options) => {
    const { start, store, queue } = setUp((step) => shipOrRefund(step));
    const id = await start();
    const commit = vi.spyOn(store, 'commit');
    await expect(queue.redrive([id], options)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
    expect(commit).not.toHaveBeenCalled();
  });
});

describe('retrying only one step', () => {
  it('continues from its checkpoint, and repeats no healthy branch', async () => {
    const mail = vi.fn();
    const { start, advance, slowly, store, retryOnly } = setUp((step) =>
      Promise.allSettled([
        step.run('ship', ({ cursor, checkpoint }) => cursor ?? checkpoint('half').then(fail)),
        step.run('bill', slowly(100)).then(() => step.run('mail', mail)),
      ]).then(([ship]) => (ship.status === 'rejected' ? Promise.reject(ship.reason) : ship.value)),
    );
    const id = await start();
    await advance(100);
    expect(await retryOnly(id, 'ship')).toMatchObject({
      repeated: [{ name: 'ship' }],
      completedLater: ['bill', 'mail'],
    });
    expect(await store.job(id)).toMatchObject({ state: 'completed', result: '"half"' });
    expect(mail).toHaveBeenCalledOnce();
  });

  it('compensates once if the step fails again', async () => {
    const [ship, refund] = [vi.fn(fail), vi.fn()];
    const { start, retryOnly } = setUp((step) => shipOrRefund(step, ship, refund));
    await retryOnly(await start(), 'ship');
    expect([ship.mock.calls.length, refund.mock.calls.length]).toEqual([2, 1]);
  });

  it.each(['order', 'ship'])('resets a nested failure from %s', async (name) => {
    const ship = vi.fn().mockImplementationOnce(fail);
    const { start, store, retryOnly } = setUp((step) =>
      step.run('order', () => shipOrRefund(step, ship)).catch(() => step.run('report', () => {}).then(fail)),
    );
    const id = await start();
    expect((await retryOnly(id, name)).repeated).toMatchObject([{ name: 'order' }, { name: 'ship' }]);
    expect(await store.jobStates([id])).toEqual(['completed']);
  });

  it('never discards a result', async () => {
    const { start, retryOnly } = setUp((step) =>
      step.run('order', () => shipOrRefund(step).catch(() => {})).then(fail),
    );
    const id = await start();
    await expect(retryOnly(id, 'refund')).rejects.toThrow('"refund" has not failed');
    await expect(retryOnly(id, 'ship')).rejects.toThrow('inside the completed step "order"');
  });
});

it.each([true, false])('a step keeps its unknown outcome through a reset (only: %s)', async (only) => {
  const { start, advance, store, actions, jobs } = setUp((step) => shipOrRefund(step));
  const id = await start();
  await editFirstStep(store, id, { outcomeUnknown: true });
  await actions.job.retryFrom(id, { step: 'ship', only }, BY);
  await advance();
  expect((await jobs.steps(id, {})).steps[0]).toMatchObject({ name: 'ship', state: 'failed', outcomeUnknown: true });
});

describe('a reset that races with another write', () => {
  /** Runs `write` between the read and the commit of the nth reset. */
  function beforeReset(store, nth: number, write: () => Promise<unknown>) {
    const commit = store.commit.bind(store);
    const spy = vi.spyOn(store, 'commit').mockImplementation(async (change) => {
      if (change.writes[0]?.value?.includes(`"resets":${nth}`)) {
        spy.mockRestore();
        await write();
      }
      return commit(change);
    });
  }

  it('succeeds after a retention check', async () => {
    const ship = vi.fn().mockImplementationOnce(fail);
    const { start, advance, store, retryOnly } = setUp((step) => shipOrRefund(step, ship));
    const id = await start();
    beforeReset(store, 1, () => advance(2 * CHECK_MS_MIN));
    await retryOnly(id, 'ship');
    expect(await store.jobStates([id])).toEqual(['completed']);
  });

  it('is undone after a retention check, if the job cannot be retried', async () => {
    const { start, advance, store, actions, jobs } = setUp((step) => step.run('charge', () => 1).then(fail));
    const dedupe = { key: 'k', onConflict: 'debounce' } as const;
    const id = await start({ dedupe });
    await start({ dedupe, delayMs: 10 * CHECK_MS_MIN });
    beforeReset(store, 2, () => advance(2 * CHECK_MS_MIN));
    await expect(actions.job.retryFrom(id, { step: 'charge' }, BY)).rejects.toThrow('same debounce key');
    expect((await jobs.steps(id, {})).steps).toMatchObject([{ name: 'charge', state: 'completed' }]);
  });

  it('is rejected after another retry', async () => {
    const ship = vi.fn(fail);
    const { start, store, retryOnly } = setUp((step) => shipOrRefund(step, ship));
    const id = await start();
    beforeReset(store, 1, () => retryOnly(id, 'ship'));
    await expect(retryOnly(id, 'ship')).rejects.toThrow('retried meanwhile');
    expect(ship).toHaveBeenCalledTimes(2);
  });
});
