import { compareKeys, NOTICES_NAMESPACE, parseNotice, STORE_LIMITS } from '@holdfast/contract/internal';
import type { ExportedJob, MovableStore, MovedEntry, StoreContents } from '@holdfast/contract/moving';
import { expect } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { HarnessOpenOptions, SqlStoreHarness } from './harness.js';

const JOBS = 700;
const KEPT_MS = 3_600_000;

export interface MovingHarness<Transaction> extends SqlStoreHarness<Transaction> {
  readonly schema: string;
  query(text: string): Promise<unknown[]>;
}

export interface MovingSuite<Harness> {
  /** The default port, for URLs without one. */
  readonly port: number;
  /** @param url An alternative URL of the server, such as a proxy. */
  movable(harness: Harness, url?: string): MovableStore;
  /** Updates the row of a ready job. Throws after a short wait if it is locked. */
  change(harness: Harness): Promise<unknown>;
  /** Interferes with a store while it is being read, in whatever way the database allows. */
  disturb(harness: Harness): Promise<unknown>;
  /** The error code that `disturb` causes. */
  readonly disturbed: 'MOVE_REFUSED' | 'MOVE_INTERRUPTED';
}

async function jobsOf(contents: StoreContents): Promise<ExportedJob[]> {
  const jobs: ExportedJob[] = [];
  for await (const some of contents.jobs()) jobs.push(...some);
  return jobs;
}

async function entriesOf(contents: StoreContents): Promise<MovedEntry[]> {
  const entries: MovedEntry[] = [];
  for await (const some of contents.entries()) entries.push(...some);
  return entries;
}

async function fill(harness: SqlStoreHarness<unknown>): Promise<void> {
  const store = await harness.open();
  await store.enqueue(Array.from({ length: JOBS }, (_, index) => ({ queue: 'q', name: 'n', payload: `${index}` })));
  await store.close();
}

/** Opens and closes movable stores for the tests. */
class Mover<Harness extends MovingHarness<unknown>> {
  readonly suite: MovingSuite<Harness>;

  constructor(suite: MovingSuite<Harness>) {
    this.suite = suite;
  }

  /** Opens each store, through `url` if given, runs `work` and closes them. */
  async moving<Result>(
    harnesses: readonly { readonly harness: Harness; readonly url?: string }[],
    work: (...stores: MovableStore[]) => Promise<Result>,
  ): Promise<Result> {
    const stores = harnesses.map(({ harness, url }) => this.suite.movable(harness, url));
    try {
      return await work(...stores);
    } finally {
      for (const store of stores) await store.close();
    }
  }

  between<Result>(
    source: Harness,
    target: Harness,
    work: (from: MovableStore, to: MovableStore) => Promise<Result>,
  ): Promise<Result> {
    return this.moving([{ harness: source }, { harness: target }], (from, to) => work(from!, to!));
  }
}

type Test = <Harness extends MovingHarness<unknown>>(
  mover: Mover<Harness>,
  source: Harness,
  target: Harness,
) => Promise<void>;

const blocksWriters: Test = async (mover, source, target) => {
  await fill(source);
  await mover.between(source, target, async (from) => {
    await from.readWhole(() => expect(mover.suite.change(source)).rejects.toThrow());
    await mover.suite.change(source);
  });
};

const readsSnapshot: Test = async (mover, source, target) => {
  await fill(source);
  await mover.between(source, target, (from) =>
    from.readWhole(async (contents) => {
      const jobs = await jobsOf(contents);
      expect(jobs.map(({ payload }) => payload)).toEqual(Array.from({ length: JOBS }, (_, index) => `${index}`));
      await contents.requireUnchanged();
      await mover.suite.disturb(source);
      await expect(contents.requireUnchanged()).rejects.toMatchObject({ code: mover.suite.disturbed });
    }),
  );
};

const readsAllRequests: Test = async (mover, source, target) => {
  const store = await source.open({ retention: { requestIds: { ageMs: 100 * KEPT_MS } } });
  const ids = Array.from({ length: 250 }, (_, index) => `order ${index}`);
  await Promise.all(ids.map((requestId) => store.enqueue([{ queue: 'q', name: 'n', payload: '' }], { requestId })));
  await store.close();
  await source.query(`update ${source.schema}.request set at_ms = at_ms - ${48 * KEPT_MS}`);
  const read: string[] = [];
  await mover.between(source, target, (from) =>
    from.readWhole(async (contents) => {
      for await (const requests of contents.requests()) read.push(...requests.map(({ id }) => id));
    }),
  );
  expect(read.sort()).toEqual(ids.sort());
};

const movesEntries: Test = async (mover, source, target) => {
  const store = await source.open();
  const jobs = [{ queue: 'q', name: 'n', payload: '' }];
  const large = 'x'.repeat(STORE_LIMITS.entryValueBytesMax);
  const odd = ['\0', '\u0001', 'A', 'a', 'a ', '\uFFFF', '\u{10000}'];
  const expected: MovedEntry[] = [];
  for (const writes of [
    odd.map((text) => ({ namespace: text, key: text, value: text, dueAtMs: 0, jobs })),
    Array.from({ length: 5 }, (_, index) => ({ namespace: 'large', key: `${index}`, value: large })),
    Array.from({ length: 1000 }, (_, index) => ({ namespace: 'many', key: `${index}`, value: '' })),
  ]) {
    const result = await store.commit({ writes });
    if (result.outcome !== 'committed') throw new Error('An unconditional commit conflicted.');
    for (const [index, write] of writes.entries()) {
      const { jobs: _, ...entry } = { jobs, ...write };
      expected.push({ ...entry, jobIds: result.written[index]!.jobIds });
    }
  }
  await store.close();
  expected.sort((one, other) => compareKeys(one.namespace, other.namespace) || compareKeys(one.key, other.key));
  await mover.between(source, target, async (from, to) => {
    expect(await from.readWhole((contents) => to.take(contents, entriesOf))).toEqual(expected);
  });
  const copy = await target.open();
  const [entry] = (await copy.entries({ namespace: '\0', due: true, limit: 1 })).entries;
  expect(await copy.jobStates(entry!.jobIds)).toEqual(['ready']);
  const write = { namespace: '\0', key: '\0', value: null, ifVersion: entry!.version };
  expect(await copy.commit({ writes: [write] })).toMatchObject({ outcome: 'committed' });
};

const movesLastingKeys: Test = async (mover, source, target) => {
  const before = await source.open();
  const job = { queue: 'q', name: 'n', payload: '' };
  const jobs = [
    { ...job, dedupe: { key: 'a', until: 'deleted' as const } },
    { ...job, dedupe: { key: 'b', windowMs: 3_600_000 } },
  ];
  const ids = (await before.enqueue(jobs)).map(({ id }) => id);
  await before.close();
  await mover.between(source, target, (from, to) => from.readWhole((all) => to.take(all, jobsOf)));
  const after = await target.open();
  await after.ack(await after.claim({ queues: ['q'], limit: 2, leaseMs: 60_000, worker: 'one' }));
  expect(await after.enqueue(jobs)).toEqual(ids.map((id) => ({ id, state: 'completed', outcome: 'duplicate' })));
  await after.remove({ ids }, { actor: 'olga' });
  expect(await after.enqueue(jobs)).toMatchObject([{ outcome: 'created' }, { outcome: 'duplicate' }]);
};

const movesTaggedJobs: Test = async (mover, source, target) => {
  const before = await source.open();
  const write = { namespace: 'flows', key: 'one', value: '' };
  const job = { queue: 'q', name: 'n', payload: '', suspended: true } as const;
  const jobs = ['waits', 'fails'].map((noticeTag) => ({ ...job, noticeTag }));
  await before.commit({ writes: [{ ...write, jobs }] });
  const ids = (await before.entries({ namespace: 'flows', keys: ['one'] })).entries[0]!.jobIds;
  const error = { class: 'DependencyDead', message: 'A dependency is dead.' };
  await before.commit({ writes: [write], decide: [{ id: ids[1]!, to: 'fail', error }] });
  const details = await Promise.all(ids.map((id) => before.job(id)));
  await before.close();
  const moved = await mover.between(source, target, (from, to) => from.readWhole((all) => to.take(all, jobsOf)));
  expect(moved).toMatchObject([
    { noticeTag: 'waits', suspended: true },
    { noticeTag: 'fails', attemptLog: [], end: { error } },
  ]);
  const after = await target.open();
  expect(await Promise.all(ids.map((id) => after.job(id)))).toEqual(details);
  expect((await after.deadGroups({}, { limit: 10 })).groups).toMatchObject([{ count: 1 }]);
  await after.commit({ writes: [write], decide: ids.map((id) => ({ id, to: 'resume' })) });
  expect(await after.jobStates(ids)).toEqual(['ready', 'ready']);
  const { entries } = await after.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 10 });
  expect(entries.map(({ value }) => parseNotice(value)?.event)).toEqual(['dead', 'revived']);
};

const movesGroupsAndFollowers: Test = async (mover, source, target) => {
  const before = await source.open({ sweepMs: KEPT_MS / 60 });
  const job = { queue: 'q', name: 'n', payload: '', group: 'tenant\0 ', cost: 7 };
  const debounced = ['followed', 'ended'].map((key) => ({ ...job, dedupe: { key, onConflict: 'debounce' as const } }));
  await before.enqueue(debounced);
  const [followed, ended] = await before.claim({ queues: ['q'], limit: 2, leaseMs: KEPT_MS, worker: 'w' });
  const [follower] = await before.enqueue(debounced);
  await before.release([followed!]);
  // Leaves the second follower suspended with its key check pending.
  const { transaction, commit } = await source.begin();
  await before.ack([ended!], { transaction });
  await before.close();
  await commit();
  await source.query(`delete from ${source.schema}.crew`);
  await source.query(`update ${source.schema}.ready set group_position = 4`);
  await mover.between(source, target, async (from, to) => {
    const jobs = await from.readWhole(jobsOf);
    const grouped = { group: job.group, cost: job.cost };
    expect(jobs).toMatchObject([{ ...grouped, groupPosition: 4 }, grouped, grouped, grouped]);
    expect(jobs.map(({ suspended }) => suspended)).toEqual([undefined, undefined, true, undefined]);
    const sinceMs = jobs[2]!.enqueuedAtMs;
    expect(jobs.map(({ dedupe }) => dedupe?.debouncedSinceMs)).toEqual([undefined, undefined, sinceMs, sinceMs]);
    expect(jobs[2]!.runAtMs).toBe(sinceMs);
    expect(await from.readWhole((contents) => to.take(contents, jobsOf))).toEqual(jobs);
  });
  const after = await target.open();
  await after.sweepNow();
  expect(await after.queues()).toMatchObject([{ counts: { scheduled: 1, ready: 2 }, suspended: 1 }]);
  await after.cancel({ ids: [followed!.id] }, { actor: 'a' });
  expect(await after.jobStates([follower!.id])).toEqual(['ready']);
};

const rejectsTargetWithEntries: Test = async (mover, source, target) => {
  await fill(source);
  const store = await target.open();
  await store.commit({ writes: [{ namespace: 'things', key: 'key', value: '' }] });
  await store.close();
  await mover.between(source, target, async (from, to) => {
    await expect(from.readWhole((contents) => to.take(contents, async () => {}))).rejects.toMatchObject({
      problem: 'is not empty',
    });
  });
};

const discardsRejectedCopy: Test = async (mover, source, target) => {
  await fill(source);
  const reason = new Error('verification failed');
  const reject = async (copy: StoreContents) => {
    expect(await jobsOf(copy)).toHaveLength(JOBS);
    throw reason;
  };
  await mover.between(source, target, async (from, to) => {
    await expect(from.readWhole((contents) => to.take(contents, reject))).rejects.toBe(reason);
    expect(await to.storeId()).toBeUndefined();
    const counted = await from.readWhole((contents) => to.take(contents, (copy) => copy.counts()));
    expect(counted.get('q')).toMatchObject({ ready: JOBS });
    expect(await to.storeId()).toBe(await from.storeId());
    await expect(from.readWhole((contents) => to.take(contents, reject))).rejects.toMatchObject({
      code: 'MOVE_REFUSED',
      problem: 'is not empty',
    });
  });
};

const rejectsConcurrentMove: Test = async (mover, source, target) => {
  await fill(source);
  await mover.moving([{ harness: source }, { harness: target }, { harness: target }], (from, to, other) =>
    from!.readWhole((contents) =>
      to!.take(contents, async () => {
        await expect(other!.take(contents, async () => {})).rejects.toMatchObject({ code: 'MOVE_REFUSED' });
      }),
    ),
  );
};

const rejectsOpenTarget: Test = async (mover, source, target) => {
  await fill(source);
  const withoutSession: HarnessOpenOptions = { session: false };
  await mover.between(source, target, async (from, to) => {
    const open = await target.open(withoutSession);
    await expect(from.readWhole((contents) => to.take(contents, async () => {}))).rejects.toMatchObject({
      code: 'MOVE_REFUSED',
      problem: expect.stringContaining('was opened before'),
    });
    const [job] = await open.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
    expect(await open.job(job!.id)).toMatchObject({ id: job!.id });
    const later = await target.open(withoutSession);
    expect(await later.job(job!.id)).toMatchObject({ id: job!.id });
  });
};

const reportsMissingIdentity: Test = async (mover, harness, target) => {
  await (await harness.open()).close();
  await harness.query(`update ${harness.schema}.meta set store_id = 'abc'`);
  await expect(harness.open()).rejects.toMatchObject({
    code: 'STORE_OPEN_FAILED',
    message: expect.stringContaining('Drop the schema'),
  });
  await harness.query(`delete from ${harness.schema}.meta`);
  const gone = { code: 'STORE_OPEN_FAILED', message: expect.stringContaining('drop the schema') };
  await expect(harness.open()).rejects.toMatchObject(gone);
  await mover.between(harness, target, (from) => expect(from.readWhole(async () => {})).rejects.toMatchObject(gone));
};

const continuesCounters: Test = async (mover, source, target) => {
  const before = await source.open();
  const jobs = await before.enqueue(Array.from({ length: 5 }, () => ({ queue: 'q', name: 'n', payload: '' })));
  const claim = { queues: ['q'], limit: 2, leaseMs: KEPT_MS, worker: 'w' };
  const leased = await before.claim(claim);
  await before.ack(leased);
  await before.remove({ ids: jobs.map(({ id }) => id) }, { actor: 'a' });
  await before.close();
  await source.query(`delete from ${source.schema}.crew`);
  await mover.between(source, target, async (from, to) => {
    await from.readWhole((contents) => to.take(contents, async () => {}));
    // The copy's counters must equal the source's, so that a later move of the copy preserves them too.
    const reach = async (store: MovableStore) => {
      const { rankFloorMs: _, ...counted } = await store.readWhole(async ({ identity }) => identity);
      return counted;
    };
    expect(await reach(to)).toEqual(await reach(from));
  });
  const after = await target.open();
  const fresh = await after.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
  expect(jobs.map(({ id }) => id)).not.toContain(fresh[0]!.id);
  const [again] = await after.claim(claim);
  for (const { token } of leased) expect(again!.token > token).toBe(true);
  expect(await after.ack([again!])).toEqual(['ok']);
};

const reportsLostConnection: Test = async (mover, source, target) => {
  await fill(source);
  const { proxy, url } = await TcpProxy.before(source.url, mover.suite.port);
  const lost = { code: 'MOVE_INTERRUPTED', message: expect.stringContaining('was lost during the move') };
  const direct = [{ harness: source }, { harness: target }];
  try {
    await mover.moving([{ harness: source, url }, { harness: target }], async (from, to) => {
      const loseSource = async () => {
        proxy.down();
      };
      const failed = from!.readWhole((contents) =>
        to!.take(contents, async () => {
          await loseSource();
          await contents.requireUnchanged();
        }),
      );
      await expect(failed).rejects.toMatchObject(lost);
      await expect(from!.place()).rejects.toMatchObject(lost);
      expect(await to!.storeId()).toBeUndefined();
    });
    await mover.moving([{ harness: source, url }], (from) =>
      expect(from!.place()).rejects.toMatchObject({ code: 'STORE_FAILED' }),
    );
    proxy.up();
    await mover.moving([{ harness: source }, { harness: target, url }], async (from, to) => {
      const failed = from!.readWhole((contents) =>
        to!.take(contents, async (copy) => {
          proxy.down();
          await copy.counts();
        }),
      );
      await expect(failed).rejects.toMatchObject(lost);
      await expect(to!.storeId()).rejects.toMatchObject(lost);
    });
    await mover.moving(direct, async (from, to) => {
      expect(await to!.storeId()).toBeUndefined();
      const again = from!.readWhole((contents) => to!.take(contents, (copy) => copy.counts()));
      expect((await again).get('q')).toMatchObject({ ready: JOBS });
    });
  } finally {
    await proxy.close();
  }
};

const TESTS: readonly (readonly [name: string, test: Test])[] = [
  ['blocks changes to jobs while reading, even from a process without a session', blocksWriters],
  ['reads a consistent snapshot in job order and detects concurrent use', readsSnapshot],
  ['an export includes request ids that are older than the default age', readsAllRequests],
  ['a move copies all entries with their jobs and due times', movesEntries],
  ['a move keeps groups, costs, followers and the times of debounced calls', movesGroupsAndFollowers],
  ['a move keeps keys with until and windowMs', movesLastingKeys],
  ['a move keeps notices, tags, suspended jobs and the errors of failed jobs', movesTaggedJobs],
  ['a target that has only entries is not empty', rejectsTargetWithEntries],
  ['discards a copy that fails verification and rethrows the error', discardsRejectedCopy],
  ['rejects a concurrent move into the same schema', rejectsConcurrentMove],
  ['rejects an empty target that a process has open without a session', rejectsOpenTarget],
  ['explains what to do if the meta row is missing or invalid', reportsMissingIdentity],
  ['continues the counters of the source, including those of deleted jobs', continuesCounters],
  ['distinguishes a connection lost midway from an unreachable address', reportsLostConnection],
];

/** @param databasePairTest Registers a test that receives two empty schemas. */
export function exerciseMoving<Harness extends MovingHarness<unknown>>(
  databasePairTest: (name: string, test: (source: Harness, target: Harness) => Promise<void>) => void,
  suite: MovingSuite<Harness>,
): void {
  const mover = new Mover(suite);
  for (const [name, test] of TESTS) databasePairTest(name, (source, target) => test(mover, source, target));
}
