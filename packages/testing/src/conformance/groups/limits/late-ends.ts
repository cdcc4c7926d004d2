import { InvalidArgumentError, type JobEnding, type JobStore } from '@holdfast/contract';
import { expect } from 'vitest';
import { FAILURE, type Fixture, present, type TestGroup } from '../../fixture.js';
import { BY, HOUR_MS } from './limit-fixture.js';

const DEBOUNCED = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
const SQS_CLIENT = { worker: 'sqs@127.0.0.1', leaseMs: 1000 };

/** Skips the test for a store without `endJobs`, which need not follow the other rules in this file either. */
function endJobsOf(fixture: Fixture): NonNullable<JobStore['endJobs']> {
  return fixture.store.endJobs.bind(fixture.store);
}

async function endsEveryState(fixture: Fixture, state: JobEnding['state']): Promise<void> {
  const endJobs = endJobsOf(fixture);
  const leased = await fixture.leased();
  const ended = [await fixture.dead(), await fixture.add({ group: 'g' }), await fixture.add({ delayMs: HOUR_MS })];
  const ids = [leased.id, ...ended];
  await fixture.store.pause('mail', BY);
  const errors = Object.fromEntries(ids.map((id) => [id, { ...FAILURE, message: id }]));
  const outcome = await endJobs({ ids }, state === 'dead' ? { state, errors } : { state }, BY);
  expect(outcome).toEqual({ matched: 4, done: 3, skipped: { leased: 1 } });
  expect(await fixture.store.queues()).toMatchObject([{ counts: { [state]: 3, ready: 0, scheduled: 0, leased: 1 } }]);
  await fixture.reopen('killed');
  for (const id of ended) {
    expect(await fixture.job(id)).toMatchObject({
      state,
      ...(state === 'dead' && { attempts: 1, lastError: errors[id] }),
    });
  }
}

export const endJobsRules: TestGroup = {
  'completes waiting and dead jobs': (fixture) => endsEveryState(fixture, 'completed'),
  'cancels waiting and dead jobs': (fixture) => endsEveryState(fixture, 'cancelled'),
  'makes jobs dead with their own errors': (fixture) => endsEveryState(fixture, 'dead'),

  async 'skips a job that has changed since the plan'(fixture) {
    const endJobs = endJobsOf(fixture);
    const ids = [await fixture.add()];
    const { asOf } = present(await fixture.store.plan({ ids }));
    await fixture.fail(await fixture.claimOne(), 0);
    expect(await endJobs({ ids, asOf }, { state: 'completed' }, BY)).toMatchObject({ done: 0 });
  },

  async 'rejects a death without an error'(fixture) {
    const ids = [await fixture.add()];
    await expect(endJobsOf(fixture)({ ids }, { state: 'dead', errors: {} }, BY)).rejects.toThrow(InvalidArgumentError);
  },

  async 'leaves a follower for a runOnceMore after the lease of a gateway client expired'(fixture) {
    const endJobs = endJobsOf(fixture);
    const job = { dedupe: { key: 'k', onConflict: 'runOnceMore' } } as const;
    const { id } = await fixture.leased(job, SQS_CLIENT);
    await fixture.time.advance(SQS_CLIENT.leaseMs);
    await fixture.eventually(async () => expect(await fixture.state(id)).not.toBe('leased'));
    const follower = await fixture.add(job);
    await endJobs({ ids: [id] }, { state: 'completed' }, BY);
    await fixture.eventually(async () => expect(await fixture.claimedIds()).toEqual([follower]));
  },

  async 'leaves a follower for a runOnceMore after the gateway of a beanstalkd client was killed'(fixture) {
    endJobsOf(fixture);
    const job = { dedupe: { key: 'k', onConflict: 'runOnceMore' } } as const;
    const { id } = await fixture.leased(job, { worker: 'beanstalk@127.0.0.1', leaseMs: 1000 });
    await fixture.reopen('killed');
    await fixture.time.advance(1000);
    await fixture.eventually(async () => expect(await fixture.state(id)).not.toBe('leased'));
    expect(await fixture.job(await fixture.add(job))).toMatchObject({ follows: id });
  },
};

export const sqsLeaseRules: TestGroup = {
  async 'keeps its extended deadline through restarts'(fixture) {
    endJobsOf(fixture);
    const { clock } = fixture;
    const [extended, other] = [await fixture.leased({}, SQS_CLIENT), await fixture.leased({}, SQS_CLIENT)];
    await fixture.extend(extended, HOUR_MS);
    await fixture.reopen('closed');
    await fixture.reopen('killed');
    expect(await fixture.state(other.id)).toBe('leased');
    await clock.advance(60_000);
    await fixture.eventually(async () => expect(await fixture.state(other.id)).not.toBe('leased'));
    expect(await fixture.ack(extended)).toBe('ok');
  },
};

export const debouncedRetryRules: TestGroup = {
  async 'takes its key again'(fixture) {
    endJobsOf(fixture);
    const id = await fixture.dead(DEBOUNCED);
    await fixture.store.redrive({ ids: [id] }, BY);
    await fixture.reopen('closed');
    const retry = await fixture.claimOne();
    const follower = await fixture.add(DEBOUNCED);
    expect(await fixture.claimedIds()).toEqual([]);
    await fixture.ack(retry);
    await fixture.eventually(async () => expect(await fixture.claimedIds()).toEqual([follower]));
  },

  async 'is skipped unless it is the newest with its key that is not cancelled'(fixture) {
    endJobsOf(fixture);
    const ids = [await fixture.dead(DEBOUNCED), await fixture.dead(DEBOUNCED)];
    await fixture.store.cancel({ ids: [await fixture.add(DEBOUNCED)] }, BY);
    await fixture.add({ ...DEBOUNCED, queue: 'other' });
    expect(await fixture.store.redrive({ ids }, BY)).toEqual({ matched: 2, done: 1, skipped: { dead: 1 } });
    const retry = await fixture.claimOne();
    expect(retry.id).toBe(ids[1]);
    await fixture.ack(retry);
    expect(await fixture.store.redrive({ ids }, BY)).toMatchObject({ done: 0 });
  },

  async 'is listed as blocked in a plan, while a retry would skip it'(fixture) {
    const ids = [await fixture.dead(DEBOUNCED), await fixture.dead(DEBOUNCED), await fixture.dead()] as const;
    const blocked = async (redrive = {}) => (await fixture.store.plan({ ids, redrive })).blocked;
    expect(await fixture.store.plan({ ids })).not.toHaveProperty('blocked');
    expect(await blocked()).toEqual({ [ids[0]]: 'debounced' });
    const newer = await fixture.leased(DEBOUNCED);
    const both = { [ids[0]]: 'debounced', [ids[1]]: 'debounced' };
    expect(await blocked({ includeSuperseded: true })).toEqual(both);
    await fixture.ack(newer);
    expect(await blocked()).toEqual(both);
    expect(await blocked({ includeSuperseded: true })).toEqual({ [ids[0]]: 'debounced' });
  },
};
