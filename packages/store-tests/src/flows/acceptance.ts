/** The acceptance cases of flows and batches. */
import process from 'node:process';
import { type FlowCounts, InvalidArgumentError, UnrecoverableError } from '@holdfast/contract';
import { createCoordinator, type Queue } from '@holdfast/core';
import { expect } from 'vitest';
import { BY, type CreateFlowStorage, countJobs, Deployment, LEASE_MS } from './deployment.js';
import { diamond, sumOfDependencies } from './diamond.js';

/** HOLDFAST_FULL_FLOWS=1 runs the large cases in their full sizes. */
export const IS_FULL_SIZE = process.env.HOLDFAST_FULL_FLOWS === '1';
export const FLOW_TEST_TIMEOUT_MS = IS_FULL_SIZE ? 600_000 : 90_000;

const QUEUE = 'sums';
const FAN_IN = IS_FULL_SIZE ? 5000 : 300;
const DIAMONDS = IS_FULL_SIZE ? 1000 : 30;
const DAY_MS = 86_400_000;
const SEAL_WITHIN_MS = 3_600_000;

export type FlowTest = (title: string, run: (createStorage: CreateFlowStorage) => Promise<void>) => void;

export function exerciseFlows(test: FlowTest): void {
  const add = (title: string, run: (deployment: Deployment) => Promise<void>, retention = {}) =>
    test(title, (createStorage) => Deployment.run(createStorage, run, retention));
  add('each job of a diamond runs once, with the results of its dependencies', completeDiamond);
  add('a cycle, an unknown key and too many jobs are rejected, and store nothing', rejectFlows);
  add('a dead job ends its dependant, and its redrive resumes the flow', redriveCause);
  add('a retried callback waits for the retried jobs, and an expired job stays expired', checkStarts);
  add('removing a dependency cancels its dependant, unless that runs in any case', removeDependency);
  add('a flow ends when a dependency of a failed job is cancelled', cancelAfterFailure);
  add('a batch ends when it is sealed after its dead callback was removed', sealWithoutCallback);
  add(`a job reads ${FAN_IN} results although no completed job is kept`, fanIn, { completed: { count: 0 } });
  add(`in ${DIAMONDS} diamonds, D is released once when B and C are acked at once`, ackSiblingsAtOnce);
  add('the callback of a batch runs once, after the seal, with the counts', sealBatch);
  add('an empty batch runs its callback, and one that is never sealed dies', neverSeal);
  add('retention keeps what a retry needs, and then deletes everything', retryUnderRetention, {
    completed: { count: 0 },
    dead: { count: 1, ageMs: 30 * DAY_MS },
    flows: { completed: { count: 0 }, dead: { count: 0 } },
  });
}

async function retryUnderRetention(deployment: Deployment): Promise<void> {
  workOnSums(deployment, (name) => name === 'cause');
  const queue = deployment.queue(QUEUE);
  const enqueueDying = async () => {
    const flow = await deployment.flows.enqueue({
      input: queue.draft('input', 1),
      cause: queue.draft('cause', 2, { after: ['input'] }),
      dependant: queue.draft('dependant', 4, { after: ['cause'] }),
    });
    await deployment.reached(flow.id, 'dead');
    return flow;
  };
  const displaced = await enqueueDying();
  const { id, jobs } = await enqueueDying();
  await deployment.eventually(async () => expect(await deployment.flows.get(displaced.id)).toBeUndefined());
  await deployment.restart();
  await deployment.advance(20 * DAY_MS);
  await createCoordinator({ store: deployment.store }).runUntilIdle();
  expect(await deployment.store.jobStates([displaced.jobs.dependant, jobs.dependant])).toEqual(['missing', 'dead']);

  const sums: number[] = [];
  await deployment.flows.retry(id);
  deployment.work<number>(QUEUE, async ({ payload }, context) => {
    sums.push(payload + (await sumOfDependencies(context)));
    return sums.at(-1);
  });
  await deployment.eventually(async () => {
    expect(await deployment.store.entries({ namespace: 'holdfast.flows', prefix: '', limit: 1 })).toMatchObject({
      entries: [],
    });
  });
  expect(sums).toEqual([3, 7]);
}

/**
 * Starts workers that add each payload to the results of the dependencies.
 * @returns the names of the jobs, in the order in which they start
 */
function workOnSums(deployment: Deployment, dies: (name: string) => boolean = () => false): string[] {
  const runs: string[] = [];
  deployment.work<number>(QUEUE, async ({ name, payload }, context) => {
    runs.push(name);
    if (dies(name)) throw new UnrecoverableError(`${name} failed`);
    return payload + (await sumOfDependencies(context));
  });
  return runs;
}

/** Starts workers for batch callbacks, and returns the counts that each run saw. */
function workOnCallbacks(deployment: Deployment): (FlowCounts | undefined)[] {
  const seen: (FlowCounts | undefined)[] = [];
  deployment.work('reports', async (_, context) => void seen.push(await context.batch()));
  return seen;
}

async function completeDiamond(deployment: Deployment): Promise<void> {
  const queue = deployment.queue(QUEUE);
  const { id, jobs } = await deployment.flows.enqueue(diamond(queue));
  expect(await countJobs(deployment.store)).toEqual({ ready: 1, suspended: 3 });
  const runs = workOnSums(deployment);
  const { counts } = await deployment.reached(id, 'completed');
  expect(counts).toEqual({ total: 4, completed: 4, dead: 0, cancelled: 0 });
  expect([await queue.waitFor(jobs.D), runs.toSorted()]).toEqual([5, ['A', 'B', 'C', 'D']]);
}

async function rejectFlows(deployment: Deployment): Promise<void> {
  const queue = deployment.queue(QUEUE);
  const after = (key: string) => queue.draft('job', 0, { after: [key] });
  const flows: [Record<string, ReturnType<typeof after>>, RegExp][] = [
    [{ a: after('b'), b: after('c'), c: after('a') }, /cycle/],
    [{ a: after('nothing') }, /nothing/],
    [numberedDrafts(queue, 10_001), /10,?000/],
  ];
  for (const [drafts, message] of flows) {
    const error: unknown = await deployment.flows.enqueue(drafts).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(InvalidArgumentError);
    expect(String(error)).toMatch(message);
  }
  expect([await countJobs(deployment.store), (await deployment.flows.list()).flows]).toEqual([{}, []]);
}

async function redriveCause(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  const { id, jobs } = await flows.enqueue(diamond(deployment.queue(QUEUE)));
  let isBroken = true;
  const runs = workOnSums(deployment, (name) => isBroken && name === 'B');
  const { members } = await deployment.reached(id, 'dead');
  expect(members.map(({ state }) => state)).toEqual(['completed', 'dead', 'completed', 'dead']);
  expect(members[3]).toMatchObject({ key: 'D', cause: 'B' });
  expect(await store.job(jobs.D)).toMatchObject({
    attempts: 0,
    lastError: { class: 'DependencyDead', message: expect.stringContaining(jobs.B) },
  });
  expect((await store.redrive({ ids: [jobs.D] }, BY)).done).toBe(0);

  isBroken = false;
  await store.redrive({ ids: [jobs.B] }, BY);
  await deployment.reached(id, 'completed');
  expect([await deployment.queue(QUEUE).waitFor(jobs.D), runs.toSorted()]).toEqual([5, ['A', 'B', 'B', 'C', 'D']]);
}

async function checkStarts(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  const [queue, reports] = [deployment.queue(QUEUE), deployment.queue('reports')];
  const batch = await flows.openBatch({ callback: reports.draft('report', null) });
  await batch.add([queue.draft('row', 1)]);
  await batch.seal();
  const late = reports.draft('late', null, { after: ['first'], expiresInMs: 60_000 });
  const flow = await flows.enqueue({ first: queue.draft('first', 1), late });
  for (const name of [QUEUE, 'reports']) deployment.work(name, () => Promise.reject(new UnrecoverableError('Outage')));
  for (const { id } of [batch, flow]) await deployment.reached(id, 'dead');
  await deployment.stopWorkers();
  await deployment.advance(60_000);

  for (const { id } of [batch, flow]) await flows.retry(id);
  const seen = workOnCallbacks(deployment);
  await deployment.eventually(async () => expect((await store.job(batch.callbackId))?.state).toBe('scheduled'));
  workOnSums(deployment);
  await deployment.reached(flow.id, 'cancelled');
  await deployment.eventually(async () => {
    await deployment.advance(250);
    expect(seen).toEqual([{ total: 1, completed: 1, dead: 0, cancelled: 0 }]);
  });
}

async function removeDependency(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  for (const ifFailed of ['stop', 'run'] as const) {
    const { id, jobs } = await flows.enqueue(diamond(deployment.queue(QUEUE), ifFailed));
    deployment.coordinate();
    const [first] = await store.claim({ queues: [QUEUE], limit: 1, leaseMs: LEASE_MS, worker: 'test' });
    await store.ack([{ ...first!, result: '1' }]);
    await deployment.coordinated();
    expect(await store.jobStates([jobs.B, jobs.C])).toEqual(['ready', 'ready']);
    await store.remove({ ids: [jobs.B] }, BY);
    await deployment.coordinated();
    const waiting = ifFailed === 'run' ? { suspended: true } : { state: 'cancelled', cancelCause: 'dependency' };
    expect(await store.job(jobs.D)).toMatchObject(waiting);
    const runs = workOnSums(deployment);
    await deployment.reached(id, 'cancelled');
    expect(runs).toEqual(ifFailed === 'run' ? ['C', 'D'] : ['C']);
    await deployment.stopWorkers();
  }
}

async function cancelAfterFailure(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  const [queue, other] = [deployment.queue(QUEUE), deployment.queue('other')];
  const { id, jobs } = await flows.enqueue({
    dies: queue.draft('dies', 0),
    waits: other.draft('waits', 0),
    last: queue.draft('last', 0, { after: ['dies', 'waits'] }),
  });
  workOnSums(deployment, () => true);
  await deployment.eventually(async () => expect((await flows.get(id))?.counts.dead).toBe(2));
  await store.cancel({ ids: [jobs.waits] }, BY);
  await deployment.reached(id, 'dead');
  expect(await store.job(jobs.last)).toMatchObject({ state: 'cancelled', cancelCause: 'dependency' });
}

async function sealWithoutCallback(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  const batch = await flows.openBatch({ callback: deployment.queue('reports').draft('report', null), sealWithinMs: 1 });
  await deployment.advance(1);
  deployment.coordinate();
  await deployment.reached(batch.id, 'dead');
  await store.remove({ ids: [batch.callbackId] }, BY);
  await deployment.stopWorkers();
  await batch.seal();
  await createCoordinator({ store }).runUntilIdle();
  expect((await flows.get(batch.id))?.state).toBe('dead');
}

/** The store is restarted halfway. The log store's tiny segments make it compact all the time. */
async function fanIn(deployment: Deployment): Promise<void> {
  const parts = numberedDrafts(deployment.queue(QUEUE), FAN_IN);
  const total = deployment.queue('totals').draft('total', 0, { after: Object.keys(parts) });
  const { id } = await deployment.flows.enqueue({ ...parts, total });
  const sums: number[] = [];
  let runs = 0;
  for (const runsMin of [FAN_IN / 2, FAN_IN]) {
    await deployment.restart();
    const returnPayload = ({ payload }: { payload: number }) => {
      runs++;
      return payload;
    };
    deployment.work(QUEUE, returnPayload, FAN_IN / 10);
    await deployment.eventually(async () => expect(runs).toBeGreaterThanOrEqual(runsMin), FLOW_TEST_TIMEOUT_MS / 6);
  }
  await deployment.eventually(async () => {
    // The SQL stores keep a completed job for a moment, whatever the retention.
    await deployment.advance(1000);
    expect(await countJobs(deployment.store)).toEqual({ ready: 1 });
  }, FLOW_TEST_TIMEOUT_MS / 6);
  deployment.work('totals', async (_, context) => void sums.push(await sumOfDependencies(context)));
  await deployment.reached(id, 'completed');
  expect([runs, sums]).toEqual([FAN_IN, [(FAN_IN * (FAN_IN + 1)) / 2]]);
}

async function ackSiblingsAtOnce(deployment: Deployment): Promise<void> {
  const { store, stores, flows } = deployment;
  const queue = deployment.queue(QUEUE);
  const diamonds = await Promise.all(Array.from({ length: DIAMONDS }, () => flows.enqueue(diamond(queue))));
  const claim = (name: string) =>
    store.claim({ queues: [QUEUE], names: [name], limit: 1000, leaseMs: LEASE_MS, worker: 'test' });
  deployment.coordinate();
  await store.ack(await claim('A'));
  await deployment.coordinated();
  const leases = new Map([...(await claim('B')), ...(await claim('C'))].map((job) => [job.id, job]));
  for (const { jobs } of diamonds) {
    await Promise.all([jobs.B, jobs.C].map((id, index) => stores[index]!.ack([leases.get(id)!])));
  }
  await deployment.coordinated();
  expect(await countJobs(store)).toEqual({ completed: expect.any(Number), ready: DIAMONDS });
  const released = await claim('D');
  expect(released.map(({ id }) => id).sort()).toEqual(diamonds.map(({ jobs }) => jobs.D).sort());
  await store.ack(released);
  await deployment.coordinated();
  expect(await countJobs(store)).toEqual({ completed: expect.any(Number) });
}

async function sealBatch(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  const queue = deployment.queue(QUEUE);
  const batch = await flows.openBatch({ callback: deployment.queue('reports').draft('report', null) });
  workOnSums(deployment, (name) => name === 'broken');
  const seen = workOnCallbacks(deployment);
  for (const [names, counts] of [
    [['row', 'row', 'row'], { total: 3, completed: 3, dead: 0, cancelled: 0 }],
    [['row', 'broken'], { total: 5, completed: 4, dead: 1, cancelled: 0 }],
  ] as const) {
    await batch.add(names.map((name) => queue.draft(name, 1)));
    await deployment.eventually(async () => expect((await flows.get(batch.id))?.counts).toEqual(counts));
    expect(await store.job(batch.callbackId)).toMatchObject({ suspended: true });
  }
  await batch.seal();
  await deployment.reached(batch.id, 'dead');
  expect(seen).toMatchObject([{ completed: 4, dead: 1, cancelled: 0 }]);
}

async function neverSeal(deployment: Deployment): Promise<void> {
  const { store, flows } = deployment;
  const open = () => flows.openBatch({ callback: deployment.queue('reports').draft('report', null) });
  const unsealed = await open();
  expect((await flows.get(unsealed.id))?.sealByMs).toBe(deployment.clock.now() + SEAL_WITHIN_MS);
  await deployment.advance(SEAL_WITHIN_MS - 1);
  const empty = await open();
  const seen = workOnCallbacks(deployment);
  await empty.seal();
  await deployment.reached(empty.id, 'completed');
  expect(seen).toEqual([{ total: 0, completed: 0, dead: 0, cancelled: 0 }]);
  expect(await store.job(unsealed.callbackId)).toMatchObject({ suspended: true });
  await deployment.advance(1);
  await deployment.reached(unsealed.id, 'dead');
  expect(await store.job(unsealed.callbackId)).toMatchObject({ attempts: 0, lastError: { class: 'BatchNotSealed' } });
  expect(seen).toHaveLength(1);
}

/** Drafts whose keys and payloads are the numbers from 1 to `count`. */
function numberedDrafts(queue: Queue, count: number) {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => [index + 1, queue.draft('part', index + 1)]));
}
