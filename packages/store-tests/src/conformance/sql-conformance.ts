import type { RetentionOptions } from '@holdfast/contract';
import { withSavedRetention } from '@holdfast/contract/internal';
import { ConnectionHealth, SqlStore, type SqlStoreParts } from '@holdfast/sql-store';
import { VirtualClock } from '@holdfast/testing';
import { exerciseJobStore, type OpenedStore } from '@holdfast/testing/conformance';
import { afterAll, beforeAll, expect, vi } from 'vitest';
import { SkippingTimers } from '../skipping-timers.js';
import type { HarnessOpenOptions } from '../suites/harness.js';
import { PendingCalls } from './pending-calls.js';

/** A migrated schema whose SQL reads the time that `setTime` sets. */
interface VirtualSchema {
  readonly harness: {
    /** Waits until the server has released the locks of all stores. */
    locksAreFree(): Promise<void>;
    empty(): Promise<void>;
    close(): Promise<void>;
  };
  open(options: HarnessOpenOptions): Promise<SqlStore<unknown>>;
  setTime(nowMs: number): Promise<unknown>;
}

type Parts = SqlStoreParts<unknown>;

const SWEEP_MS = 200;

/** Runs the conformance suite on a virtual clock. The stores sweep and poll through their own timers. */
export function exerciseSqlStore(name: string, createSchema: () => Promise<VirtualSchema>): void {
  let stores: VirtualStores | undefined;
  beforeAll(async () => {
    stores = new VirtualStores(await createSchema());
  });
  afterAll(() => stores?.close());
  exerciseJobStore({
    name,
    open: ({ retention }) => stores!.open(retention),
    // As for all other tests. The database is shared with test files that run at the same time.
    timeoutMs: 60_000,
    skip: [
      {
        reason: "the database's wall clock is the only clock that the processes share",
        tests: [
          'lease expiry: is unaffected by changes to the wall clock',
          'the order of jobs: is the enqueue order even if the wall clock is set back',
        ],
      },
    ],
  });
}

/** Gives each test a new store on one schema and one pool, because connecting takes longer than most tests. */
class VirtualStores {
  readonly #schema: VirtualSchema;
  readonly #calls = new PendingCalls();
  /** Statements seem to take no time, so a slow database cannot end a claim's wait or lengthen a poll. */
  readonly #timers = new SkippingTimers(() => this.#calls.idleMs);
  /** The parts of the first store, whose pool stays open until `close`. */
  #shared: Parts | undefined;

  constructor(schema: VirtualSchema) {
    this.#schema = schema;
    this.#timers.install();
    const { begin } = SqlStore;
    vi.spyOn(SqlStore, 'begin').mockImplementation((parts) => begin(this.#watched(parts)));
  }

  async open(retention: RetentionOptions): Promise<OpenedStore> {
    const { harness, open, setTime } = this.#schema;
    const options = { retention, sweepMs: SWEEP_MS };
    const clock = new VirtualClock({ wallMs: Date.now() });
    await setTime(clock.now());
    let store = await (this.#shared === undefined ? open(options) : beginAgain(this.#shared, retention));
    const reopen = async (how: 'closed' | 'killed') => {
      await (how === 'closed' ? store.close() : store.abandon());
      await harness.locksAreFree();
      store = await open(options);
      return store;
    };
    const close = async () => {
      await store.close();
      await this.#calls.idle();
      await harness.empty();
      await harness.locksAreFree();
    };
    return { store, clock, heedsRetention: true, catchUp: this.#follow(clock), reopen, close };
  }

  async close(): Promise<void> {
    vi.mocked(SqlStore.begin).mockRestore();
    this.#timers.uninstall();
    await this.#shared?.ends();
    await this.#schema.harness.close();
  }

  /** Time moves only between statements. Otherwise a call could time out, or see a later time than its caller. */
  #follow(clock: VirtualClock): () => Promise<void> {
    const schema = this.#calls.watch(this.#schema);
    let followedMs = clock.monotonicMs();
    return async () => {
      await this.#calls.idle();
      await schema.setTime(clock.now());
      await this.#calls.idle();
      this.#timers.skip(clock.monotonicMs() - followedMs);
      followedMs = clock.monotonicMs();
      await this.#calls.idle();
    };
  }

  #watched(parts: Parts): Parts {
    this.#shared ??= parts;
    const { database, link, ends } = parts;
    return {
      ...parts,
      database: this.#calls.watch(database),
      link: link && {
        silenceMs: link.silenceMs,
        connect: async (...session) => this.#calls.watch(await link.connect(...session)),
      },
      ends: ends === this.#shared.ends ? async () => {} : ends,
    };
  }
}

async function beginAgain(parts: Parts, retention: RetentionOptions): Promise<SqlStore<unknown>> {
  const store = await SqlStore.begin({ ...parts, condition: new ConnectionHealth(String) });
  return withSavedRetention(store, { retention }, (warning) => expect.fail(warning));
}
