import {
  AFTER_DEATH_COPIES,
  DEATH_NOTICE_KEPT_MS,
  DEATHS_NAMESPACE,
  type DeathCopy,
  type DeathNotice,
  parseDeath,
  readDeathCopy,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, present, SWEEP_MS, type TestGroup } from '../../fixture.js';
import { jsonOfSize, UNKNOWN_KEYS } from '../facts/odd-json.js';
import { BY, DEPENDENCY_DEAD, FlowFixture } from '../flows/flow-fixture.js';
import { EntryFixture } from './entry-fixture.js';

async function deaths(fixture: Fixture): Promise<(DeathNotice & { dueAtMs: number | undefined })[]> {
  const { entries } = await new EntryFixture(fixture).list({ namespace: DEATHS_NAMESPACE, after: AFTER_DEATH_COPIES });
  return entries.map(({ value, dueAtMs }) => ({ ...present(parseDeath(value)), dueAtMs }));
}

async function copies(fixture: Fixture): Promise<(DeathCopy | undefined)[]> {
  const entries = new EntryFixture(fixture);
  const notices = await entries.list({ namespace: DEATHS_NAMESPACE, after: AFTER_DEATH_COPIES });
  return Promise.all(notices.entries.map(({ key }) => readDeathCopy(entries.store, key)));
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
};
