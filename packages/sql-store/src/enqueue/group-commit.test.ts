import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { type CallOutcome, type EnqueueCall, enqueueCall, sizeOf } from './enqueue-call.js';
import { GROUP_LIMITS, GROUPS_MAX, GroupCommit, SLOW_GROUP_MS, type WriteMode } from './group-commit.js';
import { checkedJobs } from './new-jobs.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

type Write = (calls: readonly EnqueueCall[], mode: WriteMode) => Promise<CallOutcome[]>;

const STATEMENT_ERROR = new Error('statement');
const stored: Write = async (calls) => calls.map(() => []);
const hanging: Write = () => new Promise(() => {});

function groupCommit(respond: Write, hasSharedLocks = false, options = {}) {
  const write = vi.fn(respond);
  const isStatementError = (error: unknown) => error === STATEMENT_ERROR;
  const groups = new GroupCommit({
    sizeOf,
    write,
    isStatementError,
    hasSharedLocks,
    lockWaitsMax: 1,
    callTimeoutMs: 30_000,
    ...options,
  });
  const enqueue = ({ payload = '', requestId }: { payload?: string; requestId?: string } = {}) => {
    const request = requestId === undefined ? undefined : { id: requestId, fingerprint: '' };
    return groups.enqueue(enqueueCall(checkedJobs([{ queue: 'mail', name: 'send', payload }]), new Map(), request));
  };
  return { enqueue, write, sizes: () => write.mock.calls.map(([calls]) => calls.length) };
}

function times<Result>(count: number, make: (index: number) => Result): Result[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

it('writes a lone call without waiting for a timer', async () => {
  await expect(groupCommit(stored).enqueue()).resolves.toEqual([]);
});

it.each([
  ['jobs', GROUP_LIMITS.rows, () => ({})],
  ['bytes', 4, () => ({ payload: 'x'.repeat(GROUP_LIMITS.bytes / 4) })],
  ['names', GROUP_LIMITS.names, (index: number) => ({ requestId: String(index) })],
])('limits the %s in a group', async (_, most, call) => {
  const { enqueue, sizes } = groupCommit(stored);
  await Promise.all(times(most + 1, (index) => enqueue(call(index))));
  expect(sizes()).toEqual([most, 1]);
});

it('starts no group beside an exclusive one, unless that hangs', async () => {
  const { enqueue, sizes } = groupCommit(hanging, false, { exclusiveCallsMin: 4, namesMax: GROUP_LIMITS.rows });
  let requests = 0;
  for (const count of [3, 4, 1, GROUP_LIMITS.names]) {
    times(count, () => enqueue({ requestId: String(requests++) }));
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(sizes()).toEqual([3, 4]);
  await vi.advanceTimersByTimeAsync(SLOW_GROUP_MS);
  expect(sizes()).toEqual([3, 4, GROUP_LIMITS.names + 1]);
});

it('collects calls while the groups are in flight, and passes groups that hang', async () => {
  const { enqueue, sizes } = groupCommit(hanging);
  for (let count = 0; count < GROUPS_MAX + 5; count++) {
    void enqueue();
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(sizes()).toEqual(times(GROUPS_MAX, () => 1));
  await vi.advanceTimersByTimeAsync(SLOW_GROUP_MS);
  expect(sizes().slice(GROUPS_MAX)).toEqual([5]);
});

it('finds a bad call by halving its group', async () => {
  const { enqueue, sizes } = groupCommit(async (calls, onLocked) => {
    if (calls.some(({ request }) => request?.id === '0')) throw STATEMENT_ERROR;
    return stored(calls, onLocked);
  });
  const settled = await Promise.allSettled(times(8, (index) => enqueue({ requestId: String(index) })));
  expect(settled.map(({ status }) => status)).toEqual(['rejected', ...times(7, () => 'fulfilled')]);
  expect(sizes()).toEqual([8, 4, 4, 2, 2, 1, 1]);
});

it('does not repeat a group after any other error', async () => {
  const reason = new Error('connection');
  const { enqueue, sizes } = groupCommit(() => Promise.reject(reason));
  expect(await Promise.allSettled([enqueue(), enqueue()])).toMatchObject([{ reason }, { reason }]);
  expect(sizes()).toEqual([2]);
});

it('lets one call wait for a lock that is never free, and then groups the calls behind it', async () => {
  let isLocked = true;
  const { enqueue, write } = groupCommit(async (calls, onLocked) => {
    if (onLocked === 'wait') isLocked = false;
    return calls.map(() => (isLocked ? 'deferred' : []));
  });
  const calls = Promise.all(times(10, () => enqueue({ requestId: 'busy' })));
  await vi.advanceTimersByTimeAsync(1000);
  await calls;
  const lastWrites = write.mock.calls.slice(-2).map(([{ length }, onLocked]) => `${length} ${onLocked}`);
  expect(lastWrites).toEqual(['1 wait', '9 defer']);
});

it('checks the calls that keep being deferred as one group, before any of them waits', async () => {
  const { enqueue, write } = groupCommit(async (calls, mode) => {
    const isLocked = (id: string | undefined) => mode === 'defer' || (mode === 'check' && id === 'held');
    return calls.map(({ request }) => (isLocked(request?.id) ? 'deferred' : []));
  }, true);
  const calls = Promise.all(['held', 'free', 'free', 'other'].map((requestId) => enqueue({ requestId })));
  await vi.advanceTimersByTimeAsync(1000);
  await calls;
  const lastWrites = write.mock.calls.slice(-3).map(([{ length }, mode]) => `${length} ${mode}`);
  expect(lastWrites).toEqual(['4 defer', '4 check', '1 wait']);
});
