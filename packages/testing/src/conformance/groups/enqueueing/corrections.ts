import type { Enqueued, JobMark, LeasedJob, LeaseRef, NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, JOB, present, refOf, SWEEP_MS, type TestGroup } from '../../fixture.js';
import { LimitFixture } from '../limits/limit-fixture.js';

const REPLACE = { dedupe: { key: 'k', onConflict: 'replace' } } as const;
const BY = { actor: 'olga' };
const HOUR_MS = 3_600_000;
const CLAIMS_MAX = 100;

function running(fixture: Fixture, job: Partial<NewJob> = {}, leaseMs = HOUR_MS): Promise<LeasedJob> {
  return fixture.leased({ ...REPLACE, payload: 'wrong', ...job }, { leaseMs });
}

async function correct(fixture: Fixture, job: Partial<NewJob> = {}): Promise<Enqueued> {
  return present((await fixture.enqueue({ ...REPLACE, payload: 'right', ...job }))[0]);
}

async function mark({ store }: Fixture, lease: LeaseRef, state: JobMark['state']): Promise<void> {
  await store.commit({ writes: [{ namespace: 'steps', key: 'job', value: state }], mark: { ...refOf(lease), state } });
}

/** Expects the payloads and states of all jobs, oldest first. */
function expectJobs(fixture: Fixture, ...expected: readonly string[]): Promise<void> {
  return fixture.eventually(async () => {
    const { rows } = await fixture.store.browse({}, { limit: 100, withPayload: true });
    expect(rows.toReversed().map(({ payload, state }) => `${payload} ${state}`)).toEqual(expected);
  });
}

async function expectOrder(fixture: Fixture, ...payloads: readonly string[]): Promise<void> {
  for (const payload of payloads) {
    const lease = await fixture.claimOne();
    expect(lease.payload).toBe(payload);
    await fixture.ack(lease);
  }
}

export const correctionRules: TestGroup = {
  async 'is reported as a duplicate, and overwrites the job when its attempt fails'(fixture) {
    const lease = await running(fixture, { headers: { a: '1' } });
    const payload = Uint8Array.of(0, 255);
    const job = {
      payload,
      name: 'other',
      priority: 3,
      maxAttempts: 2,
      group: 'g',
      cost: 2,
      meta: { retryForMs: 9000 },
    };
    expect(await correct(fixture, job)).toEqual({ id: lease.id, state: 'leased', outcome: 'duplicate' });
    await expectJobs(fixture, 'wrong leased');
    await fixture.fail(lease, HOUR_MS);
    const corrected = await fixture.job(lease.id);
    expect(corrected).toMatchObject({ ...job, state: 'ready', attempts: 0, attemptLog: [], dedupeKey: 'k' });
    expect(corrected).not.toHaveProperty('headers');
    expect(await fixture.claimOne()).toMatchObject({ id: lease.id, attempt: 1, payload });
  },

  async 'a waiting claim never gets the old payload, and waitForEnd reports the new one'(fixture) {
    const lease = await running(fixture);
    const { id } = await correct(fixture);
    const end = fixture.store.waitForEnd(JOB.queue, id);
    const claim = fixture.claim({ waitMs: HOUR_MS / 60 });
    await fixture.release(lease);
    const next = present((await claim)[0]);
    expect(next).toMatchObject({ id, payload: 'right' });
    await fixture.ack(next, 'sent');
    expect(await end).toMatchObject({ state: 'completed', result: 'sent' });
  },

  async 'no claim gets between the end of the lease and the replacement'(fixture) {
    await new LimitFixture(fixture).limitGroups({ ordered: true, onDead: 'continue' });
    const endings = [
      (lease: LeasedJob) => fixture.release(lease),
      (lease: LeasedJob) => fixture.store.release([{ ...refOf(lease), unstarted: true }]),
      (lease: LeasedJob) => fixture.fail(lease, 0),
      (lease: LeasedJob) => fixture.fail(lease, 'dead'),
    ];
    for (const end of endings) {
      const lease = await running(fixture, { group: 'g' });
      await correct(fixture, { group: 'g' });
      await fixture.add({ payload: 'later', group: 'g' });
      const ending = end(lease);
      let next: LeasedJob | undefined;
      for (let claims = 0; next === undefined && claims < CLAIMS_MAX; claims++) [next] = await fixture.claim();
      await ending;
      next ??= await fixture.claimOne();
      expect(next.payload).toBe('right');
      await fixture.ack(next);
      await expectOrder(fixture, 'later');
    }
  },

  async 'applies when the lease expires'(fixture) {
    const lease = await running(fixture);
    await correct(fixture);
    await fixture.extend(lease, 100);
    await fixture.time.advance(100);
    await expectJobs(fixture, 'right ready');
  },

  async 'becomes a new job if the attempt was the last'(fixture) {
    const lease = await running(fixture, { maxAttempts: 1 });
    await correct(fixture);
    await fixture.fail(lease);
    await expectJobs(fixture, 'wrong dead', 'right ready');
    expect(await fixture.store.keyHolder(JOB.queue, 'k')).not.toBe(lease.id);
    await fixture.afterEachRestart(() => expectJobs(fixture, 'wrong dead', 'right ready'));
  },

  async 'is discarded if the job completes or is cancelled'(fixture) {
    const endings = [
      (lease: LeaseRef) => fixture.ack(lease),
      (lease: LeaseRef) => fixture.fail(lease, 'cancel'),
      ({ id }: LeaseRef) => fixture.store.cancel({ ids: [id] }, BY),
    ];
    for (const end of endings) {
      const lease = await running(fixture);
      await correct(fixture);
      await end(lease);
    }
    // A store may process the corrections of ended jobs along with this one.
    const lease = await running(fixture);
    await correct(fixture);
    await fixture.release(lease);
    await expectJobs(fixture, 'wrong completed', 'wrong cancelled', 'wrong cancelled', 'right ready');
  },

  async 'only the last one counts'(fixture) {
    const lease = await running(fixture);
    await correct(fixture, { payload: 'first' });
    await fixture.enqueue({ ...REPLACE, payload: 'second' }, { ...REPLACE, payload: 'third' });
    await fixture.fail(lease);
    await expectJobs(fixture, 'third ready');
  },

  async 'one with the name and payload of the job withdraws the earlier ones'(fixture) {
    const lease = await running(fixture);
    await correct(fixture);
    await correct(fixture, { payload: 'wrong', priority: 5 });
    await fixture.fail(lease, 0);
    const retry = present((await fixture.claim({ waitMs: SWEEP_MS }))[0]);
    expect(retry).toMatchObject({ payload: 'wrong', priority: 0, attempt: 2 });
    await correct(fixture, { payload: 'wrong' });
    await fixture.fail(retry, 'dead');
    await expectJobs(fixture, 'wrong dead');
  },

  async 'a repeated request does not bring back its correction'(fixture) {
    const lease = await running(fixture);
    const request = () => fixture.store.enqueue([{ ...JOB, ...REPLACE, payload: 'first' }], { requestId: 'r' });
    const results = await request();
    await correct(fixture);
    expect(await request()).toEqual(results);
    await fixture.fail(lease);
    await expectJobs(fixture, 'right ready');
  },

  async 'is discarded if the job has completed some work, before or after the call'(fixture) {
    const first = await running(fixture);
    await mark(fixture, first, 'working');
    await correct(fixture);
    await fixture.fail(first, 'dead');
    const second = await running(fixture);
    await correct(fixture);
    await mark(fixture, second, 'working');
    await mark(fixture, second, 'waiting');
    await fixture.release(second, HOUR_MS);
    await expectJobs(fixture, 'wrong dead', 'wrong scheduled');
  },

  async 'applies if the job has only begun some work, or the mark was for an earlier lease'(fixture) {
    const earlier = await running(fixture);
    await fixture.release(earlier);
    const lease = await fixture.claimOne();
    await correct(fixture);
    await mark(fixture, earlier, 'working');
    await mark(fixture, lease, 'waiting');
    await fixture.fail(lease);
    await expectJobs(fixture, 'right ready');
  },

  async 'gives way to a later job with the key'(fixture) {
    const lease = await running(fixture);
    await correct(fixture);
    await fixture.add({ payload: 'latest', dedupe: { key: 'k', onConflict: 'debounce' } });
    await fixture.fail(lease, 'dead');
    await expectJobs(fixture, 'wrong dead', 'latest ready');
  },

  async 'its delay and expiry count from the call'(fixture) {
    const calledAtMs = fixture.clock.now();
    const lease = await running(fixture);
    await correct(fixture, { delayMs: 5000, expiresInMs: 6000 });
    await fixture.time.advance(2000);
    await fixture.fail(lease);
    const times = { runAtMs: calledAtMs + 5000, expiresAtMs: calledAtMs + 6000 };
    expect(await fixture.job(lease.id)).toMatchObject({ state: 'scheduled', ...times });
    await fixture.time.advance(3000);
    const next = await fixture.claimOne();
    await correct(fixture, { payload: 'late', expiresInMs: 1000 });
    await fixture.time.advance(2000);
    await fixture.fail(next);
    expect(await fixture.claim()).toEqual([]);
    await expectJobs(fixture, 'late cancelled');
  },

  async 'has the place in its group that was the last at its call'(fixture) {
    await new LimitFixture(fixture).limitGroups({ ordered: true, onDead: 'continue' });
    const [earlier, later] = [
      { payload: 'earlier', group: 'g' },
      { payload: 'later', group: 'g' },
    ];
    const right = { ...REPLACE, payload: 'right', group: 'g' };
    for (const calls of [[[earlier], [right], [later]], [[earlier, right, later]]]) {
      for (const then of [0, 'dead'] as const) {
        const lease = await running(fixture, { group: 'g' });
        for (const jobs of calls) await fixture.enqueue(...jobs);
        await fixture.fail(lease, then);
        await expectOrder(fixture, 'earlier', 'right', 'later');
      }
    }
  },

  async 'keeps its place in its group through a restart'(fixture) {
    await new LimitFixture(fixture).limitGroups({ ordered: true });
    await running(fixture, { group: 'g' }, 2000);
    await correct(fixture, { group: 'g' });
    await fixture.add({ payload: 'later', group: 'g' });
    await fixture.afterEachRestart(() =>
      fixture.eventually(
        async () => expect(await fixture.store.queues()).toMatchObject([{ counts: { ready: 2 } }]),
        2 * SWEEP_MS,
      ),
    );
    await expectJobs(fixture, 'right ready', 'later ready');
    await expectOrder(fixture, 'right', 'later');
  },

  async 'survives a restart'(fixture) {
    await running(fixture, {}, 2000);
    await correct(fixture);
    await fixture.afterEachRestart(async () => {
      await fixture.eventually(
        async () => expect(await fixture.store.queues()).toMatchObject([{ counts: { ready: 1 } }]),
        2 * SWEEP_MS,
      );
      await expectJobs(fixture, 'right ready');
    });
  },
};
