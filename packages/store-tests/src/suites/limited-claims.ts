import { setTimeout as pause } from 'node:timers/promises';
import type { ClaimRequest, GroupDefaults, LeasedJob, LimitSettings, LimitTarget, NewJob } from '@holdfast/contract';
import { LIMITS_NAMESPACE, LINE_PATIENCE_MS, limitKey } from '@holdfast/contract/internal';
import type { SqlStore } from '@holdfast/sql-store';
import { expect, onTestFinished } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import { findInconsistencies } from '../table-checks.js';
import type { ReadableHarness } from './concurrent-calls.js';
import { startWaitingClaim } from './waiting-claim.js';

type Store = Pick<SqlStore<never>, 'commit' | 'claim' | 'ack'>;
type Test = <Transaction>(harness: ReadableHarness<Transaction>, suite: LimitedClaimsSuite) => Promise<void>;

export interface LimitedClaimsSuite {
  /** Whether the database has notifications. Without them, other processes find out by polling. */
  readonly notifies: boolean;
  /** The server's default port. */
  readonly port: number;
}

const BY = { actor: 'operator' };
/** Only `sweepNow()` sweeps, and nothing polls. */
const MANUAL = { sweepMs: 60_000, pollMs: 60_000 };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'worker' };
const MAIL = { kind: 'queue', queue: 'mail' } as const;
const CRM = { kind: 'limiter', limiter: 'crm' } as const;

/** A label that starts with a capital letter, such as `A1`, puts the job in that letter's group. */
function jobsOf(labels: string, more: Partial<NewJob> = {}): NewJob[] {
  return labels.split(' ').map((payload) => ({
    queue: 'mail',
    name: 'send',
    payload,
    ...(/^[A-Z]/.test(payload) && { group: payload[0]! }),
    ...more,
  }));
}

async function declare(store: Store, target: LimitTarget, declared: LimitSettings['declared']): Promise<void> {
  const value = JSON.stringify({ declared });
  await store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key: limitKey(target), value }] });
}

function limitGroups(store: Store, defaults: GroupDefaults): Promise<void> {
  return declare(store, { kind: 'groups', queue: 'mail' }, defaults);
}

function claim(store: Store, request: Partial<ClaimRequest> = {}): Promise<LeasedJob[]> {
  return store.claim({ ...CLAIM, ...request });
}

function labelsOf(jobs: readonly LeasedJob[]): string {
  return jobs.map(({ payload }) => payload).join(' ');
}

const allowsOneAtOnce: Test = async (harness) => {
  const stores = await Promise.all([1, 2, 3].map(() => harness.open({ sweepMs: 10 })));
  const [first] = stores;
  await declare(first!, CRM, { concurrency: 1, perGroup: true });
  await declare(first!, MAIL, { concurrency: 2, limiters: ['crm'] });
  await declare(first!, { kind: 'queue', queue: 'print' }, { limiters: ['crm'] });
  const labels = Array.from({ length: 24 }, (_, index) => `${'ABC'[index % 3]}${index}`).join(' ');
  await first!.enqueue([...jobsOf(labels), ...jobsOf(labels, { queue: 'print' })]);
  const running = new Set<LeasedJob>();
  let left = 48;
  const work = async (store: Store, queue: string) => {
    while (left > 0) {
      const jobs = await claim(store, { queues: [queue], limit: 2 });
      for (const job of jobs) running.add(job);
      expect(new Set([...running].map(({ group }) => group)).size).toBe(running.size);
      expect([...running].filter((job) => job.queue === 'mail').length).toBeLessThanOrEqual(2);
      await pause(5);
      for (const job of jobs) running.delete(job);
      await store.ack(jobs);
      left -= jobs.length;
    }
  };
  await Promise.all(stores.flatMap((store) => [work(store, 'mail'), work(store, 'print')]));
  expect(await findInconsistencies(harness)).toEqual([]);
};

const obeysUnannouncedLimit: Test = async (harness) => {
  const [worker, operator] = [await harness.open({ ...MANUAL, session: false }), await harness.open(MANUAL)];
  await worker.enqueue(jobsOf('j1 j2 j3 j4'));
  expect(labelsOf(await claim(worker, { limit: 1 }))).toBe('j1');
  await declare(operator, MAIL, { concurrency: 2 });
  expect(labelsOf(await claim(worker))).toBe('j2');
};

const waitsForNoTransaction: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  await limitGroups(store, { concurrency: 1 });
  await store.enqueue(jobsOf('A1 A2'));
  const leases = await claim(store);
  const { transaction, commit } = await harness.begin();
  await store.enqueue(jobsOf('A3 B1'), { transaction });
  await store.ack(leases, { transaction });
  await store.enqueue(jobsOf('C1'));
  await store.sweepNow();
  expect(labelsOf(await claim(store))).toBe('C1');
  await commit();
  expect(labelsOf(await claim(store))).toBe('A2 B1');
};

const keepsLaneOfLockedJob: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  const dedupe = { key: 'key', onConflict: 'replace' } as const;
  for (const ordered of [false, true]) {
    await limitGroups(store, { ordered });
    await store.enqueue([...jobsOf('A1', { dedupe }), ...jobsOf('A2')]);
    const { transaction, rollback } = await harness.begin();
    await store.enqueue(jobsOf('B1', { dedupe }), { transaction });
    const overtaking = await claim(store);
    expect(labelsOf(overtaking)).toBe(ordered ? '' : 'A2');
    await store.ack(overtaking);
    expect(await claim(store)).toEqual([]);
    // A rollback leaves no wake-up.
    await rollback();
    const leases = await claim(store);
    expect(labelsOf(leases)).toBe('A1');
    await store.ack(leases);
  }
};

const wakesAfterCommittedAck: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  await declare(store, MAIL, { concurrency: 1 });
  await store.enqueue(jobsOf('j1 j2'));
  const { transaction, commit } = await harness.begin();
  await store.ack(await claim(store), { transaction });
  const waiting = await startWaitingClaim(store, { ...CLAIM, waitMs: 20_000 });
  expect(await claim(store)).toEqual([]);
  await commit();
  expect(labelsOf(await waiting.jobs)).toBe('j2');
};

const wakesOtherProcess: Test = async (harness, { notifies }) => {
  const options = notifies ? MANUAL : { ...MANUAL, pollMs: 50 };
  const [one, other] = [await harness.open(options), await harness.open(options)];
  await declare(one, CRM, { concurrency: 1, perGroup: true });
  for (const queue of ['mail', 'print']) await declare(one, { kind: 'queue', queue }, { limiters: ['crm'] });
  await one.enqueue([...jobsOf('A1'), ...jobsOf('A2', { queue: 'print' })]);
  const leases = await claim(one);
  const waiting = claim(other, { queues: ['print'], waitMs: 20_000 });
  // Lets the announcements of the calls above pass.
  expect(await claim(other, { queues: ['print'], waitMs: 300 })).toEqual([]);
  await one.ack(leases);
  expect(labelsOf(await waiting)).toBe('A2');
};

const leavesNoRows: Test = async (harness) => {
  const producer = await harness.open(MANUAL);
  await producer.sweepNow();
  await limitGroups(producer, { concurrency: 1, rate: { max: 5, perMs: 1 } });
  const enqueued = await producer.enqueue(jobsOf('A1 A2 B1 C1'));
  const [a1, b1, c1] = await claim(producer);
  await producer.ack([a1!, b1!]);
  await producer.release([{ ...c1!, hold: { forMs: 1 } }]);
  await producer.cancel({ ids: enqueued.map(({ id }) => id) }, BY);
  // The first sweep of a process includes the cleanup.
  await (await harness.open(MANUAL)).sweepNow();
  for (const table of ['wakeup', 'lane', 'limit_scope']) {
    expect(await harness.query(`select * from ${harness.schema}.${table}`), table).toEqual([]);
  }
};

const catchesUpFirst: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  await store.sweepNow();
  await store.enqueue(
    Array.from({ length: 1500 }, (_, index) => jobsOf('j', { group: `${index}`, priority: 5 })).flat(),
  );
  await store.enqueue(jobsOf('Z1', { priority: 1 }));
  expect((await claim(store, { limit: 3 })).map(({ group }) => group)).toEqual(['Z', '0', '1']);
};

const narrowsManyQueues: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  const queues = ['mail', ...Array.from({ length: 70 }, (_, index) => `queue ${index}`)];
  await limitGroups(store, { concurrency: 1 });
  await store.enqueue(jobsOf('A1 A2'));
  await store.enqueue(queues.slice(1, 4).flatMap((queue, index) => jobsOf(`j${index}`, { queue })));
  await store.enqueue(jobsOf('B1'));
  const labels: string[] = [];
  for (let count = 0; count < 6; count++) labels.push(labelsOf(await claim(store, { queues, limit: 1 })));
  // A2 is blocked, and must not pull B1 ahead of the other queues.
  expect(labels).toEqual(['A1', 'j0', 'j1', 'j2', 'B1', '']);
};

const outlastsFrozenProcess: Test = async (harness, { port }) => {
  const store = await harness.open(MANUAL);
  await declare(store, MAIL, { concurrency: 1, rate: { max: 10, perMs: 1000 } });
  await store.enqueue(jobsOf('j1'));
  /** Returns the result of `call` in a healthy process, and in one that was stuck in it at a statement with `text`. */
  const race = async <Result>(text: string, call: (on: Store) => Promise<Result>) => {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    const frozen = await harness.open({ ...MANUAL, connectionString: url, session: false, callTimeoutMs: 60_000 });
    onTestFinished(() => proxy.close());
    const isSilent = proxy.swallowFrom(text);
    const stalled = call(frozen);
    await isSilent;
    proxy.resume();
    return Promise.all([call(store), stalled]);
  };
  const write = {
    namespace: 'app',
    key: 'k',
    ifVersion: null,
    value: 'v',
    jobs: jobsOf('once', { queue: 'other' }),
  };
  const [claims, commits] = await Promise.all([
    // A claim counts the leases in the round trip after the one that takes its locks.
    race(' g.ord, ', async (on) => labelsOf(await claim(on))),
    race('once', async (on) => (await on.commit({ writes: [write] })).outcome),
  ]);
  expect(claims.sort()).toEqual(['', 'j1']);
  expect(commits.sort()).toEqual(['committed', 'conflict']);
  expect(labelsOf(await claim(store, { queues: ['other'] }))).toBe('once');
};

const startsAfterFreedSlot: Test = async (harness, { port }) => {
  const store = await harness.open(MANUAL);
  await limitGroups(store, { ordered: true });
  await store.enqueue([...jobsOf('A1 A2'), ...jobsOf('B1 B2', { group: 'read later' })]);
  const [, first] = await claim(store, { limit: 2 });
  const { proxy, url } = await TcpProxy.before(harness.url, port);
  const slow = await harness.open({ ...MANUAL, connectionString: url, session: false });
  onTestFinished(() => proxy.close());
  // The claim finds group A blocked, and only then reads the other group.
  proxy.delayAt('read later', () => pause(20).then(() => store.ack([first!])));
  const [second] = await claim(slow, { limit: 1 });
  expect(second?.payload).toBe('B2');
  const attemptOf = async ({ id }: LeasedJob) => (await store.job(id))!.attemptLog[0]!;
  expect((await attemptOf(second!)).startedAtMs).toBeGreaterThanOrEqual((await attemptOf(first!)).endedAtMs!);
};

const sharesAmongNames: Test = async (harness) => {
  const [busy, other] = [await harness.open(MANUAL), await harness.open(MANUAL)];
  await declare(busy, CRM, { concurrency: 1 });
  const share = async (queue: string, limits: LimitSettings['declared'], more: Partial<NewJob> = {}) => {
    await declare(busy, { kind: 'queue', queue }, limits);
    const take = (store: Store, name: string) =>
      claim(store, { queues: [queue], names: [name], limit: 1, worker: `${queue} ${name}` });
    const sendNext = async () => {
      await busy.enqueue(jobsOf('sent', { queue, ...more }));
      return take(busy, 'send');
    };
    await other.enqueue(jobsOf('p1 p2', { queue, name: 'print' }));
    let sending = await sendNext();
    /** The other process claims only after the busy one has had the chance to take the slot that it freed. */
    const overtakeUntil = async (isOver: (printing: LeasedJob[]) => boolean) => {
      for (;;) {
        const printing = await take(other, 'print');
        if (isOver(printing)) return printing;
        await pause(50);
        await busy.ack(sending);
        sending = await sendNext();
      }
    };
    const printing = await overtakeUntil((jobs) => jobs.length > 0);
    expect([labelsOf(printing), labelsOf(sending)]).toEqual(['p1', '']);
    await other.ack(printing);
    sending = await sendNext();
    expect(labelsOf(sending)).toBe('sent');
    // The other process stops claiming while it is in line.
    await overtakeUntil(() => true);
    await busy.ack(sending);
    await pause(LINE_PATIENCE_MS);
    expect(labelsOf(await sendNext())).toBe('sent');
  };
  await Promise.all([
    share('plain', { concurrency: 1 }),
    share('grouped', { concurrency: 1 }, { group: 'A' }),
    share('shared', { limiters: ['crm'] }),
  ]);
};

const sharesGroupAmongNames: Test = async (harness) => {
  const [busy, other] = [await harness.open(MANUAL), await harness.open(MANUAL)];
  await declare(busy, CRM, { concurrency: 1, perGroup: true });
  const share = async (queue: string, target: LimitTarget, limits: LimitSettings['declared']) => {
    await declare(busy, target, limits);
    const add = (labels: string, name: string) => busy.enqueue(jobsOf(labels, { queue, name, group: queue }));
    const take = (store: Store, name: string, waitMs = 0) =>
      claim(store, { queues: [queue], names: [name], worker: `${queue} ${name}`, waitMs });
    await add('sent', 'send');
    let sending = await take(busy, 'send');
    await add('printed', 'print');
    await add('ignored', 'unhandled');
    let printing = await take(other, 'print');
    // The other process claims only after the busy one has had the chance to take the slot that it freed.
    while (printing.length === 0) {
      await add('sent', 'send');
      await pause(50);
      await busy.ack(sending);
      sending = await take(busy, 'send');
      printing = await take(other, 'print');
    }
    expect([labelsOf(printing), labelsOf(sending)]).toEqual(['printed', '']);
    await other.ack(printing);
    // A job that nobody claims does not block the group, whether the busy process waits or returns much later.
    await add('sent', 'send');
    sending = await take(busy, 'send', 20_000);
    expect(labelsOf(sending)).toBe('sent');
    await pause(LINE_PATIENCE_MS);
    await busy.ack(sending);
    expect(await take(busy, 'send')).toEqual([]);
    await pause(1.5 * LINE_PATIENCE_MS);
    await busy.sweepNow();
    expect(labelsOf(await take(busy, 'send'))).toBe('sent');
  };
  await Promise.all([
    share('all', { kind: 'groups', queue: 'all' }, { concurrency: 1 }),
    share('one', { kind: 'group', queue: 'one', group: 'one' }, { concurrency: 1 }),
    share('shared', { kind: 'queue', queue: 'shared' }, { limiters: ['crm'] }),
  ]);
};

/** Tests limits against concurrent processes and transactions. The conformance suite covers their rules. */
export function exerciseLimitedClaims<Transaction>(
  databaseTest: (
    name: string,
    test: (harness: ReadableHarness<Transaction>) => Promise<void>,
    timeoutMs: number,
  ) => void,
  suite: LimitedClaimsSuite,
): void {
  const tests: Readonly<Record<string, Test>> = {
    'concurrent claims of several processes stay within their limits': allowsOneAtOnce,
    'a process obeys a limit that it has not heard of': obeysUnannouncedLimit,
    'an open transaction blocks no claim, and its commit is not missed': waitsForNoTransaction,
    'a group keeps its lane while a transaction locks its job': keepsLaneOfLockedJob,
    'an ack in a transaction wakes a waiting claim when it commits': wakesAfterCommittedAck,
    'a freed slot wakes a claim on another queue in another process': wakesOtherProcess,
    'idle groups leave no rows, although nobody claims': leavesNoRows,
    'a claim finds the best priority behind a backlog of wake-ups': catchesUpFirst,
    'a claim on many queues keeps its order if one of them is limited': narrowsManyQueues,
    'a job that gets a slot freed during its claim starts after the job that held it': startsAfterFreedSlot,
    'a process with a backlog does not starve one that handles other job names': sharesAmongNames,
    'a process with a backlog in a full group does not starve one with other job names': sharesGroupAmongNames,
    'a process that freezes during a claim or a commit loses its locks, and repeats the call': outlastsFrozenProcess,
  };
  for (const [name, test] of Object.entries(tests)) databaseTest(name, (harness) => test(harness, suite), 45_000);
}
