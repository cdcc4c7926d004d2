import { randomUUID } from 'node:crypto';
import type { Commit, EntriesByPrefix, Entry, EntryWrite, JobStore, LeaseRef } from '@holdfast/contract';
import { compareKeys, matchesVersion, STORE_LIMITS } from '@holdfast/contract/internal';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';
import { startWaitingClaim } from './waiting-claim.js';

const namespace = 'things';
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };
const BY = { actor: 'olga' };
const WITHIN = { timeout: 15_000, interval: 20 };
const NEVER_MS = 60_000;
const BATCH = 250;
const PROCESSES = 4;
const SEED = chooseSeed();

export interface EntriesSuite {
  /** Whether the database supports notifications between processes. */
  readonly notifies: boolean;
  /** The default port, for URLs without one. */
  readonly port: number;
  readonly roundTrips: Readonly<Record<'twoListings' | 'creation' | 'decision', number>>;
}

type Test = (harness: SqlStoreHarness<unknown>, suite: EntriesSuite) => Promise<void>;

function put(key: string, more: Partial<EntryWrite> = {}): Commit {
  return { writes: [{ namespace, key, value: '', ...more }] };
}

function openAll(harness: SqlStoreHarness<unknown>) {
  return Promise.all(Array.from({ length: PROCESSES }, () => harness.open()));
}

async function keysOf(store: JobStore, query: Omit<EntriesByPrefix, 'namespace' | 'limit'>): Promise<string[]> {
  return (await store.entries({ namespace, limit: 1000, ...query })).entries.map(({ key }) => key);
}

/** Returns a function that waits until the listener has been called again. */
function listenTo(store: JobStore): () => Promise<void> {
  const listener = vi.fn();
  store.onEntriesChanged(namespace, listener);
  return async () => {
    await vi.waitFor(() => expect(listener).toHaveBeenCalled(), WITHIN);
    listener.mockClear();
  };
}

const TESTS: Readonly<Record<string, Test>> = {
  async [`exactly one of several overlapping batches wins (HOLDFAST_SEED=${SEED})`](harness) {
    const random = new SeededRandom(SEED);
    const stores = await openAll(harness);
    const keys = Array.from({ length: BATCH + PROCESSES }, (_, index) => `key ${index}`);
    const rounds = 6;
    for (let round = 0; round < rounds; round++) {
      const { entries } = await stores[0]!.entries({ namespace, keys });
      const versions = new Map(entries.map(({ key, version }) => [key, version]));
      const commits = stores.map((store, index) => {
        const own = keys.slice(index, index + BATCH).map((key) => ({ key, order: random.below(1_000_000) }));
        const writes = own
          .sort((one, other) => one.order - other.order)
          .map(({ key }) => ({ namespace, key, value: `${index}`, ifVersion: versions.get(key) ?? null, jobs: [JOB] }));
        return store.commit({ writes });
      });
      const outcomes = (await Promise.all(commits)).map(({ outcome }) => outcome);
      expect(outcomes.toSorted()).toEqual(['committed', 'conflict', 'conflict', 'conflict']);
      const [shared] = (await stores[0]!.entries({ namespace, keys: [keys[PROCESSES]!] })).entries;
      expect(shared?.value).toBe(`${outcomes.indexOf('committed')}`);
    }
    expect(await stores[0]!.queues()).toMatchObject([{ counts: { ready: rounds * BATCH } }]);
  },

  async 'only one process creates an entry that must not exist, also after it was deleted'(harness) {
    const stores = await openAll(harness);
    for (let round = 0; round < 20; round++) {
      const key = `key ${round % 10}`;
      const results = await Promise.all(stores.map((store) => store.commit(put(key, { ifVersion: null }))));
      expect(results.filter(({ outcome }) => outcome === 'committed')).toHaveLength(1);
      await stores[0]!.commit(put(key, { value: null }));
    }
  },

  async 'a commit cancels jobs that another process is claiming and releasing'(harness) {
    const [worker, operator] = [await harness.open(), await harness.open()];
    for (let round = 0; round < 10; round++) {
      const ids = (await worker.enqueue([JOB, JOB, JOB])).map(({ id }) => id);
      const churn = async () => {
        for (let jobs = await worker.claim(CLAIM); jobs.length > 0; jobs = await worker.claim(CLAIM)) {
          await worker.release(jobs.map(({ id, token }) => ({ id, token })));
        }
      };
      await Promise.all([churn(), operator.commit({ ...put('key'), cancel: { ids, by: BY } })]);
      expect(await worker.jobStates(ids)).toEqual(['cancelled', 'cancelled', 'cancelled']);
    }
  },

  async 'a commit wakes the claims, listeners and lease holders of another process'(harness, { notifies }) {
    const pollMs = notifies ? NEVER_MS : 100;
    const [one, other] = [await harness.open({ pollMs }), await harness.open({ pollMs })];
    const called = listenTo(one);
    const cancelled: LeaseRef[] = [];
    one.onLeasesCancelled((leases) => cancelled.push(...leases));
    const waiting = await startWaitingClaim(one, { ...CLAIM, waitMs: 30_000 });
    await other.commit(put('key', { jobs: [JOB] }));
    const leases = (await waiting.jobs).map(({ id, token }) => ({ id, token }));
    expect(leases).toHaveLength(1);
    await called();
    await other.commit({ ...put('key', { value: null }), cancel: { ids: leases.map(({ id }) => id), by: BY } });
    await called();
    if (notifies) await vi.waitFor(() => expect(cancelled).toEqual(leases), WITHIN);
    expect(await one.ack(leases)).toEqual(['cancelled']);
  },

  async 'listeners are called if either process has no session'(harness) {
    const stores = [await harness.open({ pollMs: 50 }), await harness.open({ pollMs: 50, session: false })];
    for (const [index, store] of stores.entries()) {
      const called = listenTo(store);
      for (const key of ['one', 'two', 'three']) {
        await stores[1 - index]!.commit(put(key));
        await called();
      }
    }
  },

  async 'listeners are called after a reconnect'(harness, { port }) {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    try {
      const store = await harness.open({ connectionString: url, pollMs: NEVER_MS });
      const called = listenTo(store);
      proxy.down();
      await vi.waitFor(() => expect(store.health().status).toBe('failed'), WITHIN);
      proxy.up();
      await called();
      await store.close();
    } finally {
      await proxy.close();
    }
  },

  async [`concurrent commits and reads get the results of consecutive ones (HOLDFAST_SEED=${SEED})`](harness) {
    const random = new SeededRandom(SEED);
    const store = await harness.open();
    const keys = ['a', 'b', 'c', 'd', 'e'];
    const model = new Map<string, Entry>();
    const payloads = new Map<string, unknown>();
    const randomWrite = (key: string): EntryWrite => {
      const ifVersion = [undefined, undefined, null, model.get(key)?.version][random.below(4)];
      const value = random.below(3) === 0 ? null : `${random.below(1_000_000)}`;
      const jobs = value === null ? {} : { jobs: [{ ...JOB, payload: value }] };
      return { namespace, key, value, ...jobs, ...(ifVersion !== undefined && { ifVersion }) };
    };
    for (let round = 0; round < 30; round++) {
      const firsts = Array.from({ length: 12 }, () => random.below(keys.length));
      const commits = firsts.map((first) => keys.slice(first, first + 1 + random.below(2)).map(randomWrite));
      const results = await Promise.all(commits.map((writes) => store.commit({ writes })));
      for (const writes of commits) {
        const result = results.shift()!;
        const matches = writes.every((write) => matchesVersion(write, model.get(write.key)?.version));
        expect(result.outcome).toBe(matches ? 'committed' : 'conflict');
        if (result.outcome === 'conflict') continue;
        writes.forEach(({ key, value }, index) => {
          const { version = '', jobIds } = result.written[index]!;
          if (value === null) model.delete(key);
          else model.set(key, { key, value, version, jobIds });
          for (const id of jobIds) payloads.set(id, value);
        });
      }
      const lists = firsts.map((first) => keys.slice(first).reverse());
      const queries = [{ prefix: '', limit: 10 }, ...lists.map((list) => ({ keys: list }))];
      const pages = await Promise.all(queries.map((query) => store.entries({ namespace, ...query })));
      const expected = [keys, ...lists].map((list) => list.flatMap((key) => model.get(key) ?? []));
      expect(pages.map(({ entries }) => entries)).toEqual(expected);
    }
    const jobs = await store.claim({ ...CLAIM, limit: 1000 });
    expect(new Map(jobs.map(({ id, payload }) => [id, payload]))).toEqual(payloads);
  },

  async 'concurrent reads do not share the size limit of a page'(harness) {
    const store = await harness.open();
    const keys = [...'abcdefghi'];
    const value = 'x'.repeat(STORE_LIMITS.entryValueBytesMax);
    await store.commit({ writes: keys.map((key) => ({ namespace, key, value })) });
    const pages = await Promise.all([keys, ['a'], ['i']].map((list) => store.entries({ namespace, keys: list })));
    expect(pages.map(({ entries, more }) => `${entries.length} ${more}`)).toEqual(['8 true', '1 false', '1 false']);
  },

  async 'a commit that waits for a transaction blocks neither its group nor its stripe'(harness) {
    const store = await harness.open();
    const { transaction, commit } = await harness.begin();
    const creation = put('taken', { ifVersion: null });
    await store.commit(creation, { transaction });
    const waiting = store.commit(creation);
    // This many keys cover every stripe.
    const writes = Array.from({ length: 150 }, (_, index) => ({ namespace, key: `${index}`, value: '' }));
    expect(await store.commit({ writes })).toMatchObject({ outcome: 'committed' });
    await commit();
    expect(await waiting).toEqual({ outcome: 'conflict' });
  },

  async 'a commit that waits for a transaction beyond callTimeoutMs is rejected'(harness) {
    const store = await harness.open();
    const impatient = await harness.open({ callTimeoutMs: 2500 });
    const { transaction, rollback } = await harness.begin();
    const creation = put('taken', { ifVersion: null });
    await store.commit(creation, { transaction });
    await expect(impatient.commit(creation)).rejects.toMatchObject({ outcome: 'rejected' });
    await rollback();
    expect(await keysOf(store, { prefix: '' })).toEqual([]);
  },

  async 'concurrent calls share their round trips'(harness, { port, roundTrips }) {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    try {
      const store = await harness.open({ connectionString: url, session: false });
      await store.sweepNow();
      const count = async (calls: number, call: (key: string) => Promise<unknown>) => {
        const run = () => Promise.all(Array.from({ length: calls }, (_, index) => call(`${index}`)));
        // A run may also have to open or check a connection.
        return Math.min(await proxy.roundTrips(run), await proxy.roundTrips(run));
      };
      expect(await count(100, (key) => store.entries({ namespace, keys: [key] }))).toBe(1);
      expect(await count(2, () => store.entries({ namespace, due: true, limit: 1 }))).toBe(roundTrips.twoListings);
      const create = () => store.commit(put(randomUUID(), { ifVersion: null }));
      const few = await count(2, create);
      expect(few).toBeLessThanOrEqual(roundTrips.creation);
      expect(await count(1, create)).toBeLessThanOrEqual(few);
      expect(await count(100, create)).toBe(few);
      await store.commit(put('flow', { jobs: [1, 2].map(() => ({ ...JOB, suspended: true })) }));
      const ids = [...(await store.entries({ namespace, keys: ['flow'] })).entries[0]!.jobIds];
      const check = put('absent', { value: null, ifVersion: null });
      const resume = () => store.commit({ ...check, decide: [{ id: ids.pop()!, to: 'resume' }] });
      expect(await count(1, resume)).toBeLessThanOrEqual(roundTrips.decision);
      await store.close();
    } finally {
      await proxy.close();
    }
  },

  async 'a conflict creates no queue'(harness) {
    const store = await harness.open();
    expect(await store.commit(put('key', { ifVersion: 'other', jobs: [JOB] }))).toEqual({ outcome: 'conflict' });
    expect(await store.queues()).toEqual([]);
  },

  async 'ranges are exact for the longest keys and for characters that SQL treats specially'(harness) {
    const store = await harness.open();
    const longest = ['\0', '\u0001', 'a', '\u{10FFFF}'].map((character) =>
      character.repeat(STORE_LIMITS.entryKeyBytesMax / Buffer.byteLength(character)),
    );
    const special = [
      '\0',
      '\u00010',
      '%',
      '_',
      '\\',
      "'",
      '?',
      'A',
      'a',
      'a ',
      'a\0',
      'hf.job',
      '\uFFFF',
      '\u{10FFFF}',
    ];
    const keys = [...longest, ...special].sort(compareKeys);
    await store.commit({ writes: keys.map((key) => ({ namespace, key, value: key })) });
    const { entries } = await store.entries({ namespace, keys });
    expect(entries.map(({ key, value }) => [key, value])).toEqual(keys.map((key) => [key, key]));
    for (const [index, key] of keys.entries()) {
      expect(await keysOf(store, { prefix: key })).toEqual(keys.filter((other) => other.startsWith(key)));
      expect(await keysOf(store, { prefix: '', after: key })).toEqual(keys.slice(index + 1));
      expect(await keysOf(store, { prefix: '', after: key, descending: true })).toEqual(keys.slice(0, index).reverse());
    }
  },
};

/** Registers the tests of entries that need several processes, or that depend on how SQL stores them. */
export function exerciseEntries<Transaction>(databaseTest: DatabaseTest<Transaction>, suite: EntriesSuite): void {
  for (const [title, test] of Object.entries(TESTS)) databaseTest(title, (harness) => test(harness, suite));
}
