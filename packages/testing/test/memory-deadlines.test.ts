import { LIMITS_NAMESPACE, limitKey } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { JobTable } from '../src/memory/jobs/job-table.js';
import { MemoryStore } from '../src/memory/memory-store.js';
import { SeededRandom } from '../src/seeded-random.js';
import { VirtualClock } from '../src/virtual-clock.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], worker: 'w', limit: 1, leaseMs: 30_000, waitMs: 0 };

function setUp() {
  const clock = new VirtualClock();
  const store = new MemoryStore({ clock, random: new SeededRandom(1) });
  const limit = (kind, declared) => {
    const key = limitKey({ kind, queue: 'mail' });
    return store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key, value: JSON.stringify({ declared }) }] });
  };
  return { clock, store, limit };
}

it('does not scan the jobs for reads and entry writes before the next deadline', async () => {
  const { clock, store } = setUp();
  const [{ id }] = await store.enqueue([{ ...JOB, delayMs: 1000 }]);
  const scan = vi.spyOn(JobTable.prototype, 'becomeDue');
  onTestFinished(() => scan.mockRestore());

  clock.stall(999);
  await store.commit({ writes: [{ namespace: 'test', key: 'heartbeat', value: '1' }] });
  expect(await store.jobStates([id])).toEqual(['scheduled']);
  expect(scan).not.toHaveBeenCalled();

  clock.stall(1);
  expect(await store.jobStates([id])).toEqual(['ready']);
  expect(scan).toHaveBeenCalledOnce();
});

it('follows each clock separately, before any timer has fired', async () => {
  const { clock, store } = setUp();
  const jobs = await store.enqueue([
    { ...JOB, maxAttempts: 1 },
    { ...JOB, delayMs: 60_000 },
  ]);
  const states = () => store.jobStates(jobs.map(({ id }) => id));
  await store.claim(CLAIM);

  clock.setWall(60_000);
  expect(await states()).toEqual(['leased', 'ready']);
  clock.stall(CLAIM.leaseMs);
  clock.setWall(-CLAIM.leaseMs);
  expect(await states()).toEqual(['dead', 'ready']);
});

it('gives a group its turn once its rate allows it, although no claim was waiting', async () => {
  const { clock, store, limit } = setUp();
  await limit('groups', { rate: { max: 1, perMs: 1000 } });
  await store.enqueue([{ ...JOB, group: 'a' }, { ...JOB, group: 'a' }, JOB, JOB]);
  await store.claim(CLAIM);
  await clock.advance(1000);
  const jobs = await store.claim({ ...CLAIM, limit: 3 });
  expect(jobs.map(({ group }) => group)).toEqual([undefined, 'a', undefined]);
});

it.each(['forgetEntries', 'forgetRequestsAndWindows'])('serves a claim that %s has unblocked', async (forget) => {
  const { store, limit } = setUp();
  await limit('queue', { rate: { max: 1, perMs: 60_000 } });
  const [, { id }] = await store.enqueue([JOB, JOB]);
  await store.claim(CLAIM);
  const waiting = store.claim({ ...CLAIM, waitMs: 10_000 });
  expect(await store.jobStates([id])).toEqual(['ready']);

  store[forget]();
  expect(await store.jobStates([id])).toEqual(['leased']);
  expect(await waiting).toMatchObject([{ id }]);
});
