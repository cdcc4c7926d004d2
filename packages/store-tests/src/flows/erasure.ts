/** The acceptance cases of `Queue.erase`. The data of the erased customer contains `SECRET`. */
import { EventEmitter, once } from 'node:events';
import { type JobId, type JobStore, UnrecoverableError } from '@holdfast/contract';
import { DEATHS_NAMESPACE, readPrefix, storeView } from '@holdfast/contract/internal';
import { createCoordinator, eraseDeletedData, type Job, Queue, type StreamContext } from '@holdfast/core';
import { FaultInjector } from '@holdfast/testing';
import { expect } from 'vitest';
import type { FlowTest } from './acceptance.js';
import { BY, countJobs, Deployment, LEASE_MS } from './deployment.js';

const SECRET = 'lovelace';
const OTHER = 'hopper';
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NAMESPACES = [
  'steps',
  'steps.spawns',
  'steps.dead-spawns',
  'streams',
  'flows',
  'notices',
  'deaths',
  'erasures',
].map((name) => `holdfast.${name}`);

type Handler = (job: Job, context: StreamContext) => unknown;

export function exerciseErasure(test: FlowTest): void {
  const add = (title: string, run: (deployment: Deployment) => Promise<void>, retention = {}) =>
    test(`erase ${title}`, (createStorage) => Deployment.run(createStorage, run, retention));
  add('deletes spawned jobs at any depth, with steps, streams and messages', eraseFamily);
  add('finds what is left of jobs that retention has deleted', eraseFamily, { completed: { count: 0 } });
  add('finds spawned jobs after their flows have been deleted', eraseAfterFlows, { completed: { ageMs: null } });
  add('leaves a parent running, without the result and the error of its children', eraseChildren, {
    completed: { ageMs: null },
  });
  add('ends the wait of a parent and of dependants', eraseAwaited);
  add('deletes the copies in notices, in a flow and in the steps of a dependant', eraseDependencies);
  add('keeps a handler that has not noticed it from writing or spawning', eraseUnnoticed);
  add('deletes a pending replacement, and the copy for a death notice', erasePending, { dead: { count: 10 } });
}

/** Lists where a word is stored. It reads through the store's interface, and also reads the tables of a database. */
async function placesOf(deployment: Deployment, word: string): Promise<string[]> {
  const { store } = deployment;
  const texts: [place: string, text: string][] = [];
  for (const [table, rows] of Object.entries(await deployment.tables())) {
    const values = rows.flatMap((row) => Object.values(row));
    texts.push([table, values.map((value) => (Buffer.isBuffer(value) ? value : JSON.stringify(value))).join()]);
  }
  for (const namespace of NAMESPACES) {
    for await (const { entries } of readPrefix(store, namespace, ''))
      for (const { key, value } of entries) texts.push([`${namespace} ${key}`, value]);
  }
  for (const { id } of (await store.browse({}, { limit: 200 })).rows)
    texts.push([`job ${id}`, JSON.stringify((await store.job(id)) ?? '')]);
  return texts.filter(([, text]) => text.includes(word)).map(([place]) => place);
}

function work(deployment: Deployment, queue: string, handler: Handler): void {
  deployment.startWorkers({ queue, handler, concurrency: 10 }, deployment.stores.slice(1));
}

function untilCounts(deployment: Deployment, expected: Record<string, number>): Promise<void> {
  return deployment.eventually(async () => expect(await countJobs(deployment.store)).toEqual(expected));
}

function untilWaiting(deployment: Deployment, queue: Queue, id: JobId, name: string): Promise<void> {
  return deployment.eventually(async () => {
    expect((await queue.steps(id))?.at(-1)).toMatchObject({ name, state: 'waiting' });
    expect((await queue.job(id))?.state).toBe('scheduled');
  });
}

/** An order spawns a label, which spawns a print job that completes and one that dies. The order then sleeps. */
async function startFamilies(deployment: Deployment): Promise<{ orders: Queue; id: JobId; otherId: JobId }> {
  const [orders, labels, prints] = ['orders', 'labels', 'prints'].map((name) => deployment.queue(name));
  work(deployment, 'orders', async ({ payload }, { step, stream }) => {
    await step.run('look up', () => `address of ${payload} `.repeat(400));
    await step.run('write', () => stream(`letter to ${payload} `.repeat(2000)));
    await step.spawn('label', [labels!.draft('label', payload)]);
    await step.sleep('wait', 30 * DAY_MS);
  });
  work(deployment, 'labels', async ({ payload }, { step }) => {
    await step.spawn('print', [prints!.draft('front', payload), prints!.draft('back', payload)]);
    return `label of ${payload}`;
  });
  work(deployment, 'prints', ({ name, payload }) => {
    if (name === 'back') throw new UnrecoverableError(`No space for "${payload}".`);
    return `print of ${payload} `.repeat(50);
  });
  const jobs = await orders!.enqueueMany([SECRET, OTHER].map((payload) => ({ name: 'ship', payload })));
  const [id, otherId] = jobs.map((job) => job.id);
  for (const job of jobs) await untilWaiting(deployment, orders!, job.id, 'wait');
  await orders!.send(id!, 'note', `note of ${SECRET}`);
  return { orders: orders!, id: id!, otherId: otherId! };
}

async function eraseFamily(deployment: Deployment): Promise<void> {
  const { orders, id, otherId } = await startFamilies(deployment);
  const [before, others] = [await countJobs(deployment.store), await placesOf(deployment, OTHER)];
  const spawned = (before.completed ?? 0) / 2 + 1;

  expect(await orders.erase([id, id], BY)).toEqual({ matched: 1, done: 1, skipped: {}, spawned });
  expect(await placesOf(deployment, SECRET)).toEqual([]);
  expect(await placesOf(deployment, OTHER)).toEqual(others);
  expect(await orders.erase([id], BY)).toEqual({ matched: 1, done: 0, skipped: { missing: 1 }, spawned: 0 });

  await orders.remove([otherId], BY);
  await deployment.queue('labels').erase([otherId], BY);
  expect(await countJobs(deployment.store)).toMatchObject({ dead: 1 });
  expect(await orders.erase([otherId], BY)).toMatchObject({ done: 0, spawned });
  expect(await placesOf(deployment, OTHER)).toEqual([]);

  await deployment.stopWorkers();
  for (let round = 0; round < 2; round++) {
    await deployment.advance(HOUR_MS);
    await createCoordinator({ store: deployment.store, clock: deployment.clock }).runUntilIdle();
  }
  for (const namespace of NAMESPACES)
    expect((await deployment.store.entries({ namespace, prefix: '', limit: 5 })).entries).toEqual([]);
}

/** Lets retention delete the flows that have completed. */
async function deleteFlows(deployment: Deployment, remaining: number): Promise<void> {
  for (const { id, state } of (await deployment.flows.list()).flows)
    if (state === 'completed') await deployment.store.commit({ writes: await flowDeletions(deployment.store, id) });
  expect((await deployment.flows.list()).flows).toHaveLength(remaining);
}

async function flowDeletions(store: JobStore, id: string) {
  const namespace = 'holdfast.flows';
  const { entries } = await store.entries({ namespace, prefix: '', limit: 1000 });
  return entries.filter(({ key }) => key.includes(id)).map(({ key }) => ({ namespace, key, value: null }));
}

async function eraseAfterFlows(deployment: Deployment): Promise<void> {
  const { orders, id } = await startFamilies(deployment);
  await deleteFlows(deployment, 2);
  expect(await orders.erase([id], BY)).toMatchObject({ done: 1, spawned: 3 });
  expect(await placesOf(deployment, SECRET)).toEqual([]);
}

async function eraseChildren(deployment: Deployment): Promise<void> {
  const [batches, items] = [deployment.queue('batches'), deployment.queue('items')];
  work(deployment, 'batches', async (_, { step }) => {
    const drafts = (name: string) => [SECRET, OTHER].map((payload) => items.draft(name, payload));
    const outcomes = [...(await step.spawn('send', drafts('send'))), ...(await step.spawn('bill', drafts('bill')))];
    await step.receive('approval', { messages: ['approved'], timeoutMs: 30 * DAY_MS });
    return outcomes.map((one) =>
      one.state === 'dead' ? one.error?.class : one.state === 'completed' && one.resultLost,
    );
  });
  work(deployment, 'items', ({ name, payload }) => {
    if (name === 'bill') throw new UnrecoverableError(`No card for "${payload}".`);
    return `receipt of ${payload} `.repeat(300);
  });
  const { id } = await batches.enqueue('run', null);
  await untilWaiting(deployment, batches, id, 'approval');
  await deleteFlows(deployment, 1);

  const ids = (await Array.fromAsync(items.jobs())).filter(({ payload }) => payload === SECRET).map((job) => job.id);
  await expect(batches.erase([id, ...ids], BY)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  await items.remove(ids.slice(1), BY);
  expect(await items.erase(ids, BY)).toEqual({ matched: 2, done: 1, skipped: { missing: 1 }, spawned: 0 });
  expect(await placesOf(deployment, SECRET)).toEqual([]);
  await batches.send(id, 'approved');
  expect(await batches.waitFor(id)).toEqual([true, null, 'JobErased', 'UnrecoverableError']);
}

async function eraseAwaited(deployment: Deployment): Promise<void> {
  const [parents, idle, next] = ['parents', 'idle', 'next'].map((name) => deployment.queue(name));
  work(deployment, 'parents', async (_, { step }) => (await step.spawn('child', [idle!.draft('x', SECRET)]))[0]!.state);
  work(deployment, 'next', async (_, context) => (await context.dependencies()).first?.state);
  const parent = await parents!.enqueue('run', null);
  const { jobs } = await deployment.flows.enqueue({
    first: idle!.draft('x', SECRET),
    stops: next!.draft('x', null, { after: ['first'] }),
    runs: next!.draft('x', null, { after: ['first'], ifFailed: 'run' }),
  });
  const batch = await deployment.flows.openBatch({ callback: next!.draft('x', null) });
  await batch.add([idle!.draft('x', SECRET)]);
  await batch.seal();
  await untilWaiting(deployment, parents!, parent.id, 'child');

  const ids = (await Array.fromAsync(idle!.jobs())).map(({ id }) => id);
  expect(await idle!.erase(ids, BY)).toMatchObject({ done: 3 });
  expect([await parents!.waitFor(parent.id), await next!.waitFor(jobs.runs)]).toEqual(['cancelled', 'cancelled']);
  await untilCounts(deployment, { completed: 3, cancelled: 1 });
}

async function eraseDependencies(deployment: Deployment): Promise<void> {
  const { store } = deployment;
  const [sources, next] = [deployment.queue('sources'), deployment.queue('next')];
  const after = ['short', 'long', 'dead', 'other'] as const;
  const enqueue = async () => {
    const { jobs } = await deployment.flows.enqueue({
      short: sources.draft('short', null),
      long: sources.draft('long', null),
      dead: sources.draft('dead', null),
      other: sources.draft('other', null),
      stops: next.draft('x', null, { after: ['dead'] }),
      runs: next.draft('x', null, { after, ifFailed: 'run' }),
    });
    const claimed = await store.claim({ queues: ['sources'], limit: 4, leaseMs: LEASE_MS, worker: 'w' });
    const [short, long, dead, other] = after.map((key) => claimed.find(({ name }) => name === key)!);
    await store.ack([
      { ...short!, result: `"${SECRET}"` },
      { ...long!, result: `"${SECRET.repeat(100)}"` },
    ]);
    for (const [job, word] of [
      [dead!, SECRET],
      [other!, OTHER],
    ] as const) {
      // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
      await store.fail([{ ...job, error: { class: 'Error', message: `No "${word}".` }, then: 'dead' }]);
    }
    return { ids: [short!.id, long!.id, dead!.id], runs: jobs.runs };
  };
  const unrecorded = await enqueue();
  await sources.erase(unrecorded.ids, BY);
  expect(await placesOf(deployment, SECRET)).toEqual([]);

  const recorded = await enqueue();
  work(deployment, 'next', async (_, context) => {
    const outcomes = Object.values(await context.dependencies());
    await context.step.receive('approval', { messages: ['approved'], timeoutMs: DAY_MS });
    return outcomes.map((one) =>
      one.state === 'dead' ? one.error?.message : one.state === 'completed' && one.resultLost,
    );
  });
  await untilWaiting(deployment, next, recorded.runs, 'approval');
  await sources.erase(recorded.ids, BY);
  expect(await placesOf(deployment, SECRET)).toEqual([]);
  for (const { runs } of [unrecorded, recorded]) {
    await next.send(runs, 'approved');
    expect(await next.waitFor(runs)).toEqual([true, true, 'The job was erased.', `No "${OTHER}".`]);
  }
  await untilCounts(deployment, { completed: 2, dead: 2, cancelled: 2 });
}

async function eraseUnnoticed(deployment: Deployment): Promise<void> {
  const [orders, labels] = [deployment.queue('orders'), deployment.queue('labels')];
  const deaf = storeView(new FaultInjector(deployment.store).store, { onLeasesCancelled: () => () => {} });
  const events = new EventEmitter();
  const counts = { started: 0, ended: 0 };
  // After a failure, the worker could not close otherwise.
  using _ = { [Symbol.dispose]: () => ['later', 'much later'].map((name) => events.emit(name)) };
  const handler: Handler = async ({ name, payload }, { step, stream }) => {
    const pause = () => {
      counts.started++;
      return once(events, name === 'slow' ? 'much later' : 'later');
    };
    try {
      if (name === 'second') await step.run('first', () => stream(payload));
      if (name === 'spawn' || name === 'stream') await pause();
      else await step.run('look up', () => pause().then(() => payload));
      if (name === 'stream') await step.run('write', () => stream(payload));
      await step.spawn('label', [labels.draft('label', payload)]);
    } finally {
      counts.ended++;
    }
  };
  deployment.startWorkers({ queue: 'orders', handler, concurrency: 10 }, [deaf]);
  const names = ['first', 'second', 'spawn', 'stream', 'slow'];
  const jobs = await orders.enqueueMany(names.map((name) => ({ name, payload: SECRET })));
  await deployment.eventually(async () => expect(counts.started).toBe(5));

  await orders.erase(
    jobs.map(({ id }) => id),
    BY,
  );
  // A log would compact only while the virtual clock moves.
  const uncompacted = { compact: async () => ({ skippedFiles: [] }) };
  await eraseDeletedData(storeView<JobStore & Partial<typeof uncompacted>>(deployment.store, uncompacted));
  events.emit('later');
  await deployment.eventually(async () => expect(counts.ended).toBe(4));
  expect(await placesOf(deployment, SECRET)).toEqual([]);

  for (let round = 0; round < 2; round++) {
    await deployment.advance(HOUR_MS);
    await createCoordinator({ store: deployment.store, clock: deployment.clock }).runUntilIdle();
  }
  events.emit('much later');
  await deployment.eventually(async () => expect(counts.ended).toBe(5));
  expect(await placesOf(deployment, SECRET)).toEqual([]);
}

async function erasePending(deployment: Deployment): Promise<void> {
  const { store } = deployment;
  const queue = new Queue('mail', { store });
  const claim = (leaseMs: number) => store.claim({ queues: ['mail'], limit: 1, leaseMs, worker: 'w' });
  const deaths = async () => (await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', limit: 10 })).entries;
  const dying = await queue.enqueue('send', SECRET, { maxAttempts: 1 });
  await claim(1000);
  await deployment.advance(HOUR_MS);
  await deployment.eventually(async () => expect(await deaths()).toHaveLength(2));

  const dedupe = { key: 'customer-7', onConflict: 'replace' } as const;
  const running = await queue.enqueue('send', 'draft', { dedupe });
  await claim(LEASE_MS);
  await queue.enqueue('send', SECRET, { dedupe });
  expect(await queue.erase([dying.id, running.id], BY)).toMatchObject({ done: 2 });
  const words = [SECRET, Buffer.from(`"${SECRET}"`).toString('base64')];
  for (const word of words) expect(await placesOf(deployment, word)).toEqual([]);
  expect([await deaths(), await countJobs(store)]).toEqual([[], {}]);
}
