import {
  AFTER_DEATH_COPIES,
  DEATH_NOTICE_KEPT_MS,
  DEATHS_NAMESPACE,
  type DeathCopy,
  type JobNotice,
  type ListenedEvent,
  listenerEntry,
  parseDeath,
  readDeathCopy,
  STORE_LIMITS,
  storeTime,
} from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, present, SWEEP_MS, type TestGroup } from '../../fixture.js';
import { jsonOfSize, UNKNOWN_KEYS } from '../facts/odd-json.js';
import { BY, DEPENDENCY_DEAD, FlowFixture } from '../flows/flow-fixture.js';
import { EntryFixture } from './entry-fixture.js';

async function deaths(fixture: Fixture): Promise<(JobNotice & { dueAtMs: number | undefined })[]> {
  const { entries } = await new EntryFixture(fixture).list({ namespace: DEATHS_NAMESPACE, after: AFTER_DEATH_COPIES });
  return entries.map(({ value, dueAtMs }) => ({ ...present(parseDeath(value)), dueAtMs }));
}

async function copies(fixture: Fixture): Promise<(DeathCopy | undefined)[]> {
  const entries = new EntryFixture(fixture);
  const notices = await entries.list({ namespace: DEATHS_NAMESPACE, after: AFTER_DEATH_COPIES });
  return Promise.all(notices.entries.map(({ key }) => readDeathCopy(entries.store, key)));
}

/** Records a listener as a worker does. @returns the time at which it lapses */
async function listen(fixture: Fixture, event: ListenedEvent, name = '', agoMs = 0): Promise<number> {
  const { store } = new EntryFixture(fixture);
  const entry = listenerEntry(event, 'mail', name, (await storeTime(store)) - agoMs);
  await store.commit({ writes: [entry] });
  return entry.dueAtMs;
}

export const deathNoticeRules: TestGroup = {
  async 'is written and announced when the last lease expires, but not for a retry or a call of fail'(fixture) {
    let calls = 0;
    new EntryFixture(fixture).store.onEntriesChanged(DEATHS_NAMESPACE, () => calls++);
    await fixture.dead();
    await fixture.leased({ maxAttempts: 2 }, { leaseMs: 100 });
    const job = { queue: 'a/"é', name: "b:'\\😀", priority: 7, maxAttempts: 1, group: 'ü' };
    const { id, enqueuedAtMs } = await fixture.leased(job, { leaseMs: 100 });
    await fixture.eventually(async () => expect([await fixture.state(id), calls > 0]).toEqual(['dead', true]));
    const { lastError, updatedAtMs } = await fixture.job(id);
    const error = { ...lastError, origin: 'leaseExpired', endedBy: 'maxAttempts' };
    const dueAtMs = updatedAtMs + DEATH_NOTICE_KEPT_MS;
    expect(await deaths(fixture)).toEqual([{ job: { ...job, id, attempt: 1, enqueuedAtMs }, error, dueAtMs }]);
  },

  async 'is written once if a crash ends the last attempt'(fixture) {
    const { id } = await fixture.leased({ maxAttempts: 1 }, { leaseMs: 2 * fixture.time.graceMs + 100 });
    await fixture.reopen('killed');
    await fixture.eventually(async () => expect(await deaths(fixture)).toHaveLength(1));
    await fixture.reopen('killed');
    expect(await deaths(fixture)).toMatchObject([{ job: { id }, error: { endedBy: 'maxAttempts' } }]);
  },

  async 'is written each time that a decision fails a job, and outlasts the job'(fixture) {
    const flows = new FlowFixture(fixture);
    await flows.decide('cancel', await flows.suspended());
    const id = await flows.failed();
    for (const to of ['fail', 'suspend', 'fail'] as const) await flows.decide(to, id);
    await fixture.store.remove({ ids: [id] }, BY);
    const notice = { job: { id, attempt: 0 }, error: DEPENDENCY_DEAD };
    expect(await deaths(fixture)).toMatchObject([notice, notice]);
  },

  async 'says where the error of a decision came from, and why it ended the job'(fixture) {
    const flows = new FlowFixture(fixture);
    const error = { ...DEPENDENCY_DEAD, origin: 'flow', endedBy: 'unrecoverable' } as const;
    await flows.entries.write([{ key: 'decided' }], { decide: [{ id: await flows.suspended(), to: 'fail', error }] });
    expect(await deaths(fixture)).toMatchObject([{ error }]);
  },

  async 'has a copy of the payload, headers, meta and timeout of a job that retention then deletes'(fixture) {
    fixture.needsRetention();
    const queue = 'keeps a second';
    const text = { payload: '"é😀"', headers: { tenant: 'ü' }, timeoutMs: 5000 };
    const binary = { payload: Uint8Array.of(0, 255, 128), meta: { codec: 'rich', ...UNKNOWN_KEYS } } as const;
    const largest = {
      payload: '"'.repeat(STORE_LIMITS.payloadBytesMax),
      headers: { long: '€'.repeat(2700) },
      meta: jsonOfSize(STORE_LIMITS.metaBytesMax),
    };
    await fixture.leased({ ...text, queue, name: 'a', maxAttempts: 1 }, { leaseMs: 100 });
    await new FlowFixture(fixture).failed({ ...binary, queue, name: 'b' });
    const { id } = await fixture.leased({ ...largest, queue, name: 'c', maxAttempts: 1 }, { leaseMs: 100 });
    await fixture.eventually(async () => expect(await fixture.state(id)).toBeUndefined(), 2000 + SWEEP_MS);
    expect(await copies(fixture)).toEqual([text, binary, largest]);
  },

  async 'has a copy if a crash ends the last attempt of a job that retention then deletes'(fixture) {
    fixture.needsRetention();
    const leaseMs = 2 * fixture.time.graceMs + 100;
    const meta = { retryForMs: 5000 };
    const { id, payload } = await fixture.leased({ queue: 'keeps a second', maxAttempts: 1, meta }, { leaseMs });
    await fixture.reopen('killed');
    await fixture.eventually(async () => expect(await fixture.state(id)).toBeUndefined(), leaseMs + 2000 + SWEEP_MS);
    await fixture.reopen('killed');
    expect(await copies(fixture)).toEqual([{ payload, meta }]);
  },

  async 'is written with a copy when a waiting job is cancelled, if a listener is recorded'(fixture) {
    const flows = new FlowFixture(fixture);
    const { store } = flows.entries;
    let calls = 0;
    store.onEntriesChanged(DEATHS_NAMESPACE, () => calls++);
    const dueAtMs = await listen(fixture, 'cancelled');
    await fixture.eventually(async () => expect(calls).toBe(1));
    const running = await fixture.leased();
    const ready = await fixture.add({ name: 'a', payload: '"é"', headers: { tenant: 'ü' } });
    const by = { actor: 'ölga', reason: 'Sent "twice"' };
    await store.cancel({ ids: [running.id, ready] }, by);
    await fixture.eventually(async () => expect(calls).toBeGreaterThan(1));
    const delayed = await fixture.add({ name: 'b', delayMs: 3_600_000 });
    await flows.entries.write([{ key: 'tick' }], { cancel: { ids: [delayed], by: { actor: 'holdfast' } } });
    const dependant = await flows.suspended({ name: 'c' });
    await flows.decide('cancel', dependant);
    const ended = await fixture.add({ name: 'd' });
    await store.endJobs({ ids: [ended] }, { state: 'cancelled' }, { actor: 'holdfast.steps' });
    await fixture.reopen('killed');
    expect(await deaths(fixture)).toMatchObject([
      { job: { id: ready, attempt: 0 }, cancellation: { by: 'operator', ...by }, dueAtMs },
      { job: { id: delayed }, cancellation: { by: 'schedule' } },
      { job: { id: dependant }, cancellation: { by: 'dependency' } },
      { job: { id: ended }, cancellation: { by: 'parent' } },
    ]);
    const stored = await copies(fixture);
    expect(stored[0]).toEqual({ payload: '"é"', headers: { tenant: 'ü' } });
    expect(stored).not.toContain(undefined);
  },

  async 'is not written for a listener of another event, queue or name, or one that has lapsed'(fixture) {
    await listen(fixture, 'expired');
    await listen(fixture, 'cancelled', 'heard');
    await listen(fixture, 'cancelled', 'lapsed', 9 * DEATH_NOTICE_KEPT_MS);
    const jobs = [{ name: 'heard' }, { name: 'other' }, { name: 'lapsed' }, { name: 'heard', queue: 'other' }];
    const ids = await Promise.all(jobs.map((job) => fixture.add(job)));
    await fixture.store.cancel({ ids }, BY);
    expect(await deaths(fixture)).toMatchObject([{ job: { id: ids[0] } }]);
  },

  async 'is written for an expired job that has a listener, and counts the others by name'(fixture) {
    await listen(fixture, 'expired', 'heard');
    const ids: string[] = [];
    for (const names of [
      ['heard', 'a', 'b'],
      ['a', 'a'],
    ]) {
      for (const name of names) ids.push(await fixture.add({ name, expiresInMs: 100 }));
      await fixture.eventually(async () => expect(await fixture.state(ids.at(-1)!)).toBe('cancelled'));
    }
    expect(await deaths(fixture)).toMatchObject([
      { job: { id: ids[4] }, count: 3 },
      { job: { id: ids[2] }, count: 1 },
      { job: { id: ids[0] }, cancellation: { by: 'expiry' } },
    ]);
    expect((await copies(fixture)).map(Boolean)).toEqual([false, false, true]);
  },
};
