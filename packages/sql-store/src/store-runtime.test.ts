import type { JobStore } from '@holdfast/contract';
import { DEFAULT_RETENTION, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { ConnectionHealth } from './connection/connection-health.js';
import type { SessionConnection } from './connection/session-link.js';
import { SqlStore } from './sql-store.js';
import type { MetaRow, Queries, SqlDatabase } from './statements.js';

const META: MetaRow = { store_id: '0'.repeat(32), at_ms: 1_700_000_000_000, is_new: false };
const SHUTDOWN_STEPS = ['session ended', 'pool ended'];

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

/** A database that lets the store open, and stops responding when `isGone` is set. */
class UnresponsiveDatabase implements SqlDatabase {
  readonly silenceMs = 30_000;
  isGone = false;
  readonly done: string[] = [];

  run(name: string): Promise<never[]> {
    if (this.isGone) return new Promise(() => {});
    const rows: Record<string, readonly object[]> = {
      meta: [META],
      nextProcess: [{ id: 1 }],
      entriesInRange: [{ entries: [], matched: 0 }],
    };
    return Promise.resolve((rows[name] ?? []) as never[]);
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result> {
    return work(this);
  }

  async connect(): Promise<SessionConnection> {
    const never = () => new Promise<never>(() => {});
    const end = () => this.done.push('session ended');
    return { lostProcesses: 0, queries: this, leads: never, ping: never, leave: never, end };
  }

  async open(): Promise<JobStore> {
    return SqlStore.begin({
      kind: 'test',
      location: 'a test',
      database: this,
      condition: new ConnectionHealth(String),
      errors: { isRefusal: () => false },
      connectionsMax: 1,
      callTimeoutMs: 30_000,
      retention: DEFAULT_RETENTION,
      pollMs: 1000,
      pollMsMin: 1000,
      sweepMs: 1000,
      link: this,
      transactions: {
        queriesIn: () => this,
        inTurn: (_transaction, _locksNames, call) => call(),
        look: async () => async () => 'ended',
      },
      idle: () => new Promise(() => {}),
      ends: () => {
        this.done.push('pool ended');
        return new Promise(() => {});
      },
    });
  }
}

it('closes within seconds and releases its connections if the database is unresponsive', async () => {
  const database = new UnresponsiveDatabase();
  const store = await database.open();
  database.isGone = true;
  void store.queues();
  let isClosed = false;
  void store.close().then(() => {
    isClosed = true;
  });
  await vi.advanceTimersByTimeAsync(21_000);
  expect(isClosed).toBe(true);
  expect(database.done).toEqual(SHUTDOWN_STEPS);
  expect(store.health().status).toBe('closed');
});
