import type { JobStore, LeasedJob } from '@holdfast/contract';
import { createScheduler, Flows, Limits, Queue, startWorker } from '@holdfast/core';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { AGES, type Age, type ExpectedFeatures, recorded, TYPED } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

const WAIT_MS = 30_000;
const sources = await sourcesWith('features');

let copy: RestoredStore;
let expected: ExpectedFeatures;
let store: JobStore;
let flows: Flows;

// The tests share one store. The first reads everything, and each of the others changes its own queue.
describe.each(sources)('schedules, limits and flows in the $name', ({ unavailable, restore }) => {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedFeatures;
    store = await copy.open();
    flows = new Flows({ store, clock: copy.clock });
    return () => store.close().finally(copy.remove);
  });

  it.each(AGES)('%s: returns what the release returned', async (age) => {
    for (const [label, shown] of Object.entries(expected[`${age}Shown`])) {
      expect(recorded(await read(age, label), shown), label).toEqual(shown);
    }
  });

  it.each(AGES)('%s: handles the missed ticks as each schedule specifies', async (age) => {
    const { declared, ticks } = expected.features[age];
    const queue = queueOf(`${age}-ticks`);
    const scheduler = createScheduler({ store, clock: copy.clock });
    onTestFinished(() => scheduler.close());
    await scheduler.declare(queue, 'declared', declared);
    await scheduler.start();
    const ticksOf = async (key: string, kind: string) =>
      (await queue.getSchedule(key))?.outcomes.filter((one) => one.kind === kind).map(({ tickAtMs }) => tickAtMs);
    await vi.waitFor(async () => {
      expect(await ticksOf('catchUp', 'enqueued')).toEqual(ticks.toReversed());
      expect(await ticksOf('overdue', 'enqueued')).toEqual(ticks.slice(-1));
      expect(await ticksOf('declared', 'enqueued')).toEqual(ticks.slice(-1));
      expect(await ticksOf('overlapping', 'skipped')).toEqual(ticks.slice(-1));
    }, WAIT_MS);
    // The job of `overlapping` is the recorded one that caused the skip.
    await expectClaim(queue.name, ['catchUp', 'catchUp', 'catchUp', 'declared', 'overdue', 'overlapping']);
  });

  it.each(AGES)('%s: starts only the jobs that the rest of the rate allows', async (age) => {
    await ack(await expectClaim(`${age}-rated`, ['r2', 'r3']));
    await expectClaim(`${age}-rated`, []);
  });

  it.each(AGES)('%s: applies the limits, override, pause and hold of groups', async (age) => {
    await expectClaim(`${age}-tenants`, ['large1', 'large2', 'small1']);
  });

  it.each(AGES)('%s: keeps an ordered group behind its dead job until that is retried', async (age) => {
    await ack(await expectClaim(`${age}-ordered`, ['b1']));
    await store.redrive({ ids: [expected.features[age].jobs.deadHead!] }, { actor: 'test' });
    await ack(await expectClaim(`${age}-ordered`, ['a1', 'b2']));
    await expectClaim(`${age}-ordered`, ['a2']);
  });

  it.each(AGES)('%s: releases a follower when the job before it ends', async (age) => {
    await store.runNow({ ids: [expected.features[age].jobs.followed!] }, { actor: 'test' });
    await ack(await expectClaim(`${age}-debounced`, ['first']));
    await expectClaim(`${age}-debounced`, ['follower']);
  });

  it.each(AGES)('%s: finishes a half-finished flow with the stored results', async (age) => {
    expect(await finishFlow(age, 'half')).toMatchObject([
      { name: 'c', payload: TYPED, dependencies: { a: { result: { ...TYPED, long: 'x'.repeat(300) } } } },
      { name: 'd', payload: TYPED, dependencies: { b: { result: TYPED }, c: { result: 'c' } } },
    ]);
  });

  it.each(AGES)('%s: returns the original flow for a repeated request id', async (age) => {
    const draft = (name: string, ...after: string[]) => queueOf(`${age}-half`).draft(name, TYPED, { after });
    const drafts = { a: draft('a'), b: draft('b', 'a'), c: draft('c', 'a'), d: draft('d', 'b', 'c') };
    const { id } = await flows.enqueue(drafts, { name: 'half', requestId: `${age}-flow` });
    expect(id).toBe(expected.features[age].flows.half);
  });

  it.each(AGES)('%s: runs only the dead jobs of a retried flow', async (age) => {
    await flows.retry(expected.features[age].flows.dead!);
    expect(await finishFlow(age, 'dead')).toMatchObject([
      { name: 'b' },
      { name: 'd', dependencies: { b: { result: 'b' }, c: { result: TYPED.at } } },
    ]);
  });

  it.each(AGES)('%s: adds to an open batch, seals it and runs its callback once', async (age) => {
    const batch = flows.batch(expected.features[age].flows.batch!);
    await batch.add([queueOf(`${age}-batch`).draft('row4', 4)]);
    await batch.seal();
    expect(await finishFlow(age, 'batch')).toMatchObject([{ name: 'row3' }, { name: 'row4' }, { name: 'report' }]);
    expect((await flows.get(batch.id))?.counts).toMatchObject({ total: 4, completed: 3, dead: 1 });
  });
});

function queueOf(name: string): Queue {
  return new Queue(name, { store });
}

/** @param label a key of `oldShown` or `newShown`, such as `schedule paused` */
async function read(age: Age, label: string): Promise<unknown> {
  const [kind, name] = label.split(' ') as [string, string];
  const ids = expected.features[age];
  if (kind === 'schedule') return queueOf(`${age}-ticks`).getSchedule(name);
  if (kind === 'limits') return new Limits(store).ofQueue(`${age}-${name}`);
  if (kind === 'groups') return (await new Limits(store).groups({ queue: `${age}-${name}`, limit: 100 })).groups;
  if (kind === 'flow') return flows.get(ids.flows[name]!);
  const job = await store.job(ids.jobs[name]!);
  return job && queueOf(job.queue).job(job.id);
}

/** Claims until the named jobs have started, and checks that no other job can start. */
async function expectClaim(queue: string, sortedNames: readonly string[]): Promise<LeasedJob[]> {
  const claim = () => store.claim({ queues: [queue], limit: 100, leaseMs: 600_000, worker: 'upgraded' });
  const jobs: LeasedJob[] = [];
  await vi.waitFor(async () => {
    jobs.push(...(await claim()));
    expect(jobs.length).toBeGreaterThanOrEqual(sortedNames.length);
  }, WAIT_MS);
  expect([...jobs, ...(await claim())].map(({ name }) => name).sort()).toEqual(sortedNames);
  return jobs;
}

async function ack(jobs: readonly LeasedJob[]): Promise<void> {
  expect(await store.ack(jobs.map(({ id, token }) => ({ id, token })))).toEqual(jobs.map(() => 'ok'));
}

/** Runs a worker until every member of the flow has completed, and returns what its handler received. */
async function finishFlow(age: Age, flow: string): Promise<object[]> {
  const runs: object[] = [];
  const worker = startWorker({
    store,
    clock: copy.clock,
    queue: `${age}-${flow}`,
    concurrency: 1,
    async handler({ name, payload }, context) {
      runs.push({ name, payload, dependencies: await context.dependencies() });
      return name;
    },
  });
  onTestFinished(() => worker.close());
  await vi.waitFor(async () => {
    const { state, members } = (await flows.get(expected.features[age].flows[flow]!))!;
    expect(members.filter((member) => member.state !== 'completed')).toEqual([]);
    expect(state).not.toBe('running');
  }, WAIT_MS);
  return runs;
}
