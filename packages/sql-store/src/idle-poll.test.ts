import { DEFAULT_RETENTION, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { ConnectionHealth } from './connection/connection-health.js';
import { SqlStore } from './sql-store.js';

const NOTHING_DUE = { at_ms: 0, due_in_ms: null, lease_ends_in_ms: null, job_expires_in_ms: null };

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

/** Opens a store with a waiting claim and an entry listener, on a fake database that counts its statements. */
async function idleStore({ leads = false, sweepMs = 1000 } = {}) {
  const state = { queues: [], due: NOTHING_DUE, commits: [], hasLeader: true, onPoll: () => {} };
  let counts = {};
  const run = async (name) => {
    counts[name] = (counts[name] ?? 0) + 1;
    await new Promise((resolve) => setTimeout(resolve, 2));
    const rows = {
      meta: [{ store_id: '0'.repeat(32) }],
      nextProcess: [{ id: 1 }],
      entriesInRange: [{ entries: [], matched: 0 }],
      queueIds: [{ id: 1, name: 'mail' }],
      look: [state.due],
    };
    return rows[name] ?? [];
  };
  const pollIdle = async (_, namespaces, readsDue, readsLeader) => {
    await Promise.all([run('pollIdle'), state.onPoll()]);
    const commits = namespaces.length > 0 ? state.commits : [];
    const has_leader = readsLeader ? state.hasLeader : null;
    return { queues: state.queues, commits, due: readsDue ? state.due : null, has_leader };
  };
  const session = { leads: () => run('lead').then(() => leads), ping: () => run('ping'), tell: run, end() {} };
  const opening = SqlStore.begin({
    database: { run, pollIdle, transaction: (work) => work({ run }) },
    link: { silenceMs: 30_000, connect: async () => session },
    condition: new ConnectionHealth(String),
    retention: DEFAULT_RETENTION,
    pollMs: 1000,
    pollMsMin: 1000,
    sweepMs,
  });
  const countFor = async (ms) => {
    counts = {};
    await vi.advanceTimersByTimeAsync(ms);
    return counts;
  };
  await countFor(300);
  const [store, changed, claim] = [await opening, vi.fn(), new AbortController()];
  store.onEntriesChanged('notes', changed);
  const request = { queues: ['mail'], limit: 1, leaseMs: 1000, waitMs: 300_000, worker: 'one' };
  void store.claim({ ...request, signal: claim.signal });
  await countFor(5500);
  return { state, countFor, changed, claim };
}

it('sends one statement a second on an idle follower, and four more every ten seconds', async () => {
  const { countFor } = await idleStore();
  expect(await countFor(60_000)).toEqual({ pollIdle: 60, ping: 6, protectIds: 6, entriesInRange: 6, tellWorkers: 6 });
});

it('needs no separate check for due work on an idle leader', async () => {
  const { countFor } = await idleStore({ leads: true });
  const { pollIdle, look, claim, entryCommits } = await countFor(60_000);
  expect({ pollIdle, look, claim, entryCommits }).toEqual({ pollIdle: 60 });
});

it.each([
  ['a ready job', false, { queues: ['mail'] }, 'claim', 1000],
  ['a due job on the leader', true, { due: { ...NOTHING_DUE, due_in_ms: 0 } }, 'promote', 1000],
  ['a due job that the leader has left', false, { due: { ...NOTHING_DUE, due_in_ms: 0 } }, 'promote', 4000],
  ['the end of the leader', false, { hasLeader: false }, 'lead', 2000],
])('notices %s without a notification', async (_, leads, change, statement, withinMs) => {
  const { state, countFor } = await idleStore({ leads });
  Object.assign(state, change);
  expect(await countFor(withinMs)).toHaveProperty(statement);
});

it('notices a changed entry without a notification', async () => {
  const { state, countFor, changed } = await idleStore();
  state.commits = [{ namespace: 'notes', commits: 1 }];
  await countFor(5000);
  expect(changed).toHaveBeenCalledOnce();
});

it.each([
  ['fails', { onPoll: () => Promise.reject(new Error('permission denied')) }],
  ['finds jobs', { queues: ['mail'] }],
])('returns to separate statements if the poll %s', async (_, change) => {
  const { state, countFor } = await idleStore({ leads: true });
  Object.assign(state, change);
  await countFor(1000);
  const { pollIdle, claim, look, entryCommits } = await countFor(5000);
  expect({ pollIdle, claim, look, entryCommits }).toEqual({ claim: 5, look: 5, entryCommits: 1 });
});

it('keeps claiming and sweeping while the poll hangs', async () => {
  const { state, countFor } = await idleStore({ leads: true });
  state.onPoll = () => new Promise(() => {});
  await countFor(20_000);
  const { pollIdle, claim, look } = await countFor(5000);
  expect({ pollIdle, claim, look }).toEqual({ claim: 5, look: 5 });
});

it('keeps up the other checks when no claim waits any more', async () => {
  const { countFor, claim } = await idleStore();
  claim.abort();
  expect(await countFor(2600)).toMatchObject({ lead: 1 });
  expect(await countFor(60_000)).toMatchObject({ lead: 20, look: 15, entryCommits: 12 });
});

it('sweeps no more often than `sweepMs`', async () => {
  const { state, countFor } = await idleStore({ leads: true, sweepMs: 60_000 });
  state.due = { ...NOTHING_DUE, due_in_ms: 0 };
  expect(await countFor(50_000)).not.toHaveProperty('promote');
});
