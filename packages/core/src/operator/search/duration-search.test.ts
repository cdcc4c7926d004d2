import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { exportJobs } from '../export-jobs.js';
import { Operator } from '../start-operator.js';

const ADA = { actor: 'ada', role: 'admin' } as const;
const ERROR = { class: 'Error', message: 'Full' };

/** @param durationsMs One dead job for each, oldest first. Its payload is its duration. */
async function setUp(durationsMs: number[], redaction = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const lease = async (payload = '{}') => {
    await store.enqueue([{ queue: 'mail', name: 'send', payload }]);
    const [{ id, token }] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'web' });
    return { id, token };
  };
  for (const durationMs of durationsMs) {
    const job = await lease(String(durationMs));
    await clock.advance(durationMs);
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
    await store.fail([{ ...job, then: 'dead', error: ERROR }]);
  }
  const operator = new Operator({ store, clock, redaction, warn: expect.fail });
  onTestFinished(() => operator.bulkRunner.stop());
  return { clock, store, lease, operator, list: (query) => operator.views.jobs.list(query) };
}

const durationsOf = ({ rows }) => rows.map(({ durationMs }) => durationMs);

describe('a search by duration', () => {
  it('shows durations, and the redacted progress of a running job, which no bound matches', async () => {
    const { clock, store, lease, list } = await setUp([30]);
    await store.note([{ ...(await lease()), progress: '{"done":3,"token":"hunter2"}' }]);
    await clock.advance(5000);
    const shown = await list({ preview: true });
    expect(durationsOf(shown)).toEqual([undefined, 30]);
    expect(shown.rows.map(({ progress }) => progress)).toEqual(['{"done":3,"token":"[redacted]"}', undefined]);
    expect(durationsOf(await list({ q: 'took:>=0ms' }))).toEqual([30]);
  });

  it('sorts running jobs among the slowest, by the time for which they have run', async () => {
    const { clock, lease, list } = await setUp([30, 9000]);
    await lease();
    await clock.advance(5000);
    await lease();
    await clock.advance(10);
    expect(durationsOf(await list({ sort: 'slowest' }))).toEqual([9000, 5010, 30, 10]);
    expect(durationsOf(await list({ sort: 'slowest', state: 'leased', limit: 1 }))).toEqual([5010]);
    expect(durationsOf(await list({ sort: 'slowest', state: 'dead' }))).toEqual([9000, 30]);
    expect(durationsOf(await list({ sort: 'slowest', q: 'took:<1s' }))).toEqual([30, 10]);
  });

  it('pages through a range, and exports it', async () => {
    const { store, list } = await setUp([2000, 2001, 10, 2500, 3000, 2999]);
    const query = { q: 'took:>2s took:<3s', limit: 2 };
    const first = await list(query);
    const second = await list({ ...query, cursor: first.next });
    expect([durationsOf(first), durationsOf(second), second.next]).toEqual([[2999, 2500], [2001], undefined]);
    const lines: string[] = [];
    for await (const line of await exportJobs(store, first.filter, { format: 'jsonl' })) lines.push(line);
    expect(lines).toHaveLength(3);
  });

  it('finds the slowest jobs in several requests, while the minimum rises', async () => {
    const durationsMs = Array.from({ length: 450 }, (_, index) => (index * 37) % 451);
    const { store, list } = await setUp(durationsMs);
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
    const query = { sort: 'slowest', q: 'took:<449ms', limit: 3, scanMax: 300 };
    const first = await list(query);
    const slowest = (all: number[]) => all.filter((ms) => ms < 449).sort((one, other) => other - one);
    const { scanned } = first.scan;
    expect(first.scan).toEqual({ scanned, exhausted: false, candidates: 451 });
    expect(durationsOf(first)).toEqual(slowest(durationsMs.slice(1 - scanned)).slice(0, 3));
    const second = await list({ ...query, cursor: first.next, durationMinMs: first.rows.at(-1).durationMs });
    expect(second.scan).toEqual({ scanned: 451 - scanned, exhausted: true });
    expect(slowest([...durationsOf(first), ...durationsOf(second)]).slice(0, 3)).toEqual([448, 447, 446]);
  });

  it('applies a bulk action to exactly the listed jobs', async () => {
    const { store, operator, list } = await setUp([10, 3000, 20, 4000]);
    const { filter } = await list({ q: 'took:>2s' });
    const { plan } = await operator.actions.bulk.plan({ act: { kind: 'redrive' }, selection: { filter } });
    expect(plan.planned).toBe(2);
    const { id } = await operator.actions.bulk.start(plan, ADA, { undoWindowMs: 0, ratePerSecond: 10_000 });
    await expect.poll(() => operator.bulkOperations.get(id)).toMatchObject({ status: 'done', done: 2 });
    expect(durationsOf(await list({ state: 'ready', preview: true }))).toEqual([4000, 3000]);
    expect(
      (await store.entries({ namespace: 'holdfast.operations.timed', prefix: '', limit: 1 })).entries,
    ).toHaveLength(1);
  });
});

it('ends a search for the slowest jobs when its time is up, and says that only jobs with a duration match', async () => {
  const { clock, store, list } = await setUp(Array(250).fill(1));
  const browse = store.browse.bind(store);
  vi.spyOn(store, 'browse').mockImplementation((filter, page) => clock.advance(250).then(() => browse(filter, page)));
  const { scan, filter } = await list({ sort: 'slowest' });
  expect([scan, filter]).toEqual([{ scanned: 200, exhausted: false, candidates: 250 }, { durationMinMs: 0 }]);
});

it('leaves out a job that has run again since the store found it', async () => {
  const { store, list } = await setUp([3000, 4000]);
  vi.spyOn(store, 'lastAttempts').mockResolvedValue([{ durationMs: 5 }, { durationMs: 3000 }]);
  expect(durationsOf(await list({ q: 'took:>2s' }))).toEqual([3000]);
});

it('hides the progress that a redact function removes', async () => {
  const { store, lease, list } = await setUp([], { redact: ({ progress: _, ...job }) => job });
  await store.note([{ ...(await lease()), progress: '"secret"' }]);
  expect((await list({ preview: true })).rows[0]).not.toHaveProperty('progress');
});
