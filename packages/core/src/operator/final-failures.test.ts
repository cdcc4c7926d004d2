import { STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { CHECK_MS_MIN } from '../steps/storage/step-records.js';
import { Operator } from './start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;

function setUp(script: Script) {
  const fixture = stepFixture(script, { steps: { maxAttempts: 1 } });
  const { actions, views } = new Operator({ store: fixture.store, clock: fixture.clock, warn: expect.fail });
  const retryOnly = (id: string, step: string) =>
    actions.job.retryFrom(id, { step, only: true }, BY).finally(fixture.advance);
  return { ...fixture, actions, jobs: views.jobs, retryOnly };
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
  ])('after %s reports %s', async (_, step, script) => {
    const { start, queue } = setUp(script);
    expect((await queue.redrive([await start()])).finalFailures?.sample[0]?.step).toBe(step);
  });

  it('continues the job once its handler catches the failure', async () => {
    const onFailure = vi.fn().mockImplementationOnce(fail);
    const { start, redrive, queue } = setUp((step) => shipOrRefund(step).catch(onFailure));
    const id = await start();
    await redrive(id);
    expect(await queue.redrive([id])).toEqual({ matched: 1, done: 0, skipped: { completed: 1 } });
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
  const [namespace, key] = [STEPS_NAMESPACE, stepKeys.head(id)];
  const head = JSON.parse((await store.entries({ namespace, keys: [key] })).entries[0]!.value);
  head.steps[0].outcomeUnknown = true;
  await store.commit({ writes: [{ namespace, key, value: JSON.stringify(head) }] });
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
