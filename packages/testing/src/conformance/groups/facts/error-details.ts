import type { JobError } from '@holdfast/contract';
import { errorKind, STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { FAILURE, type Fixture, refOf, SWEEP_MS, type TestGroup } from '../../fixture.js';
import { BY, FlowFixture, HOUR_MS } from '../flows/flow-fixture.js';
import { found } from '../queries/search.js';
import { jsonOfSize, UNKNOWN_KEYS } from './odd-json.js';

const THROWN = { ...FAILURE, stack: 'TypeError: no such thing\n    at send (/app/src/mail.js:3:1)' };
const DETAILED: JobError = {
  ...THROWN,
  origin: 'handler',
  code: 'ECONNRESET',
  status: 503,
  steps: ['order', '"née"\n😀'],
  chunkSize: 4,
  failingSinceMs: 1_700_000_000_000,
  endedBy: 'retryForMs',
  deadlineMs: 1_700_000_060_000,
  crashes: 2,
  ...UNKNOWN_KEYS,
};
/** Release 0.5.0 appended such lines to a stack, and recognized a crash by its class. */
const LOOK_ALIKE: JobError = {
  class: 'ProcessEnded',
  message: 'thrown by a handler',
  stack: [
    THROWN.stack,
    'not retried, because its time for retries would have been exceeded (retryForMs)',
    'thrown for a whole chunk of 3 jobs',
    'in the step "charge"',
    'error codes: status 500, code EPIPE',
  ].join('\n'),
};
const ERRORS = [DETAILED, FAILURE, LOOK_ALIKE, { ...LOOK_ALIKE, origin: 'timeout' }] as const;

/** Enqueues and claims a job for each error, and fails them in one call. */
async function failed(fixture: Fixture, errors: readonly JobError[], then: 'dead' | 'cancel' | 'backoff' = 'dead') {
  await fixture.enqueue(
    ...errors.map(() => ({ backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } }) as const),
  );
  const jobs = await fixture.claim();
  await fixture.store.fail(jobs.map((job, index) => ({ ...refOf(job), error: errors[index]!, then })));
  return jobs.map(({ id }) => id);
}

function lastErrors(fixture: Fixture, ids: readonly string[]) {
  return Promise.all(ids.map(async (id) => (await fixture.job(id)).attemptLog.at(-1)?.error));
}

/** Expects each job to be the only one in the dead group of its error. */
async function expectGroups(fixture: Fixture, ids: readonly string[], errors: readonly JobError[]): Promise<void> {
  const { groups } = await fixture.store.deadGroups({}, { limit: 50 });
  expect(groups).toHaveLength(errors.length);
  for (const [index, error] of errors.entries()) {
    const kind = errorKind(error);
    expect(groups).toContainEqual(expect.objectContaining({ ...kind, samples: [ids[index]] }));
    expect(await found(fixture, { state: 'dead', errorFingerprint: kind.fingerprint })).toEqual([ids[index]]);
  }
}

/** Lets `crash` interrupt the first of two attempts of one job, and the only attempt of another. */
async function crashErrors(fixture: Fixture, crash: (leaseMs: number) => Promise<void>) {
  const leaseMs = 2 * fixture.time.graceMs + 100;
  const ids: string[] = [];
  for (const maxAttempts of [2, 1]) ids.push((await fixture.leased({ maxAttempts }, { leaseMs })).id);
  await crash(leaseMs);
  await fixture.eventually(
    async () => expect(await lastErrors(fixture, ids)).not.toContain(undefined),
    leaseMs + SWEEP_MS,
  );
  const [retried, last] = await lastErrors(fixture, ids);
  expect(retried).not.toHaveProperty('endedBy');
  expect(last).toMatchObject({ class: retried?.class, origin: retried?.origin, endedBy: 'maxAttempts' });
  await fixture.afterEachRestart(async () => expect(await lastErrors(fixture, ids)).toEqual([retried, last]));
  return last;
}

export const errorDetailRules: TestGroup = {
  async 'are kept whole by fail, and none is read from a stack or a class'(fixture) {
    for (const then of ['backoff', 'dead', 'cancel'] as const) {
      expect(await lastErrors(fixture, await failed(fixture, ERRORS, then)), then).toEqual(ERRORS);
    }
  },

  async 'are kept whole by endJobs'(fixture) {
    const ids = (await fixture.enqueue(...ERRORS.map(() => ({})))).map(({ id }) => id);
    const errors = Object.fromEntries(ids.map((id, index) => [id, ERRORS[index]!]));
    await fixture.store.endJobs({ ids }, { state: 'dead', errors }, BY);
    expect(await lastErrors(fixture, ids)).toEqual(ERRORS);
  },

  async 'stay with their attempt, and a store adds none when a job uses up its attempts'(fixture) {
    const first = await fixture.leased({ maxAttempts: 2 });
    await fixture.fail(first, 0, DETAILED);
    await fixture.eventually(async () => expect(await fixture.state(first.id)).toBe('ready'));
    await fixture.fail(await fixture.claimOne());
    const { state, attemptLog } = await fixture.job(first.id);
    expect([state, ...attemptLog.map(({ error }) => error)]).toEqual(['dead', DETAILED, FAILURE]);
  },

  async 'are not part of rows and events'(fixture) {
    const { seen, stop, ended } = fixture.listen();
    await fixture.time.settle();
    const [id = ''] = await failed(fixture, [DETAILED]);
    const { rows } = await fixture.store.browse({ state: 'dead' }, { limit: 1 });
    expect([rows[0]?.lastError, (await fixture.job(id)).lastError]).toEqual([FAILURE, FAILURE]);
    await fixture.eventually(async () =>
      expect(seen.flatMap((event) => (event.kind === 'dead' ? event.error : []))).toEqual([FAILURE]),
    );
    stop.abort();
    await ended;
  },

  async 'can have their full size beside the longest texts, and larger ones lose their steps'(fixture) {
    const { errorMessageBytesMax, errorStackBytesMax, errorDetailsBytesMax } = STORE_LIMITS;
    const texts = { class: 'E', message: 'm'.repeat(errorMessageBytesMax), stack: 's'.repeat(errorStackBytesMax) };
    const largest = { ...texts, ...jsonOfSize(errorDetailsBytesMax) };
    const { steps: _, ...withoutSteps } = DETAILED;
    const ids = await failed(fixture, [largest, { ...DETAILED, steps: ['s'.repeat(errorDetailsBytesMax)] }]);
    expect(await lastErrors(fixture, ids)).toEqual([largest, withoutSteps]);
  },

  async 'say that a lease has expired, and whether that ended the job'(fixture) {
    const last = await crashErrors(fixture, (leaseMs) => fixture.time.advance(leaseMs));
    expect(last).toMatchObject({ class: 'LeaseExpired', origin: 'leaseExpired' });
  },

  async 'say that a process has ended, and whether that ended the job'(fixture) {
    const last = await crashErrors(fixture, () => fixture.reopen('killed'));
    // A store need not notice the end of a process before the lease expires.
    expect(last?.origin).toBe(last?.class === 'LeaseExpired' ? 'leaseExpired' : 'processEnded');
  },

  async 'separate dead groups by code, status and step'(fixture) {
    const details = [{}, { code: 'EPIPE' }, { code: 'EACCES' }, { status: 503 }, { steps: ['a'] }, { steps: ['b'] }];
    const errors = [...details.map((one) => ({ ...THROWN, ...one })), LOOK_ALIKE];
    const ids = await failed(fixture, errors);
    await expectGroups(fixture, ids, errors);
    await fixture.afterEachRestart(() => expectGroups(fixture, ids, errors));
  },

  async 'separate the dead groups of jobs that a decision or endJobs made dead'(fixture) {
    const flows = new FlowFixture(fixture);
    const errors = [DETAILED, LOOK_ALIKE, { ...DETAILED, code: 'EPIPE' }];
    const [decided, ended] = [[await flows.suspended(), await flows.suspended()], await fixture.add()] as const;
    const decide = decided.map((id, index) => ({ id, to: 'fail', error: errors[index]! }) as const);
    await flows.entries.write([{ key: 'decided' }], { decide });
    await fixture.store.endJobs({ ids: [ended] }, { state: 'dead', errors: { [ended]: errors[2]! } }, BY);
    await expectGroups(fixture, [...decided, ended], errors);
    await fixture.afterEachRestart(() => expectGroups(fixture, [...decided, ended], errors));
  },

  async 'survive restarts and compaction'(fixture) {
    const ids = [...(await failed(fixture, ERRORS)), ...(await failed(fixture, ERRORS, 'backoff'))];
    ids.push(...(await failed(fixture, ERRORS, 'cancel')));
    await fixture.afterEachRestart(async () =>
      expect(await lastErrors(fixture, ids)).toEqual([...ERRORS, ...ERRORS, ...ERRORS]),
    );
  },
};
