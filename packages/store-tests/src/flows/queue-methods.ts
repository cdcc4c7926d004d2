/** `Queue.jobs`, `clean`, `isPaused` and `waitFor`, together with the features whose jobs they meet. */
import { type JobStore, UnrecoverableError } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { Limits, Queue } from '@holdfast/core';
import { expect } from 'vitest';
import type { FlowTest } from './acceptance.js';
import { Deployment, LEASE_MS } from './deployment.js';

const QUEUE = 'mail';
const HOUR_MS = 3_600_000;
const ERROR = { class: 'Error', message: 'No route.' };
/** More than one page. */
const MANY = Array.from({ length: 230 }, (_, payload) => ({ name: 'send', payload }));

export function exerciseQueueMethods(test: FlowTest): void {
  const add = (title: string, run: (deployment: Deployment) => Promise<void>, retention = {}) =>
    test(title, (createStorage) => Deployment.run(createStorage, run, retention));
  add('jobs() yields each job once while the queue changes', listWhileChanging);
  add('jobs() lists one group, whose jobs can then be rescheduled', rescheduleGroup);
  add('clean() measures age from the end of a job', cleanByAge);
  add('clean() spares a job that is retried or replaced meanwhile', cleanWhileChanging);
  add('clean() releases keys, ordered groups and flows, also of jobs with steps', cleanFeatures);
  add('isPaused() follows the pauses of another process', followPauses);
  add('waitFor() reports a job that another process has just ended, although none is kept', waitLate, {
    completed: { count: 0 },
    cancelled: { count: 0 },
    dead: { count: 0 },
  });
}

function claim(store: JobStore, limit = 1) {
  return store.claim({ queues: [QUEUE], limit, leaseMs: LEASE_MS, worker: 'test' });
}

async function killNext(store: JobStore): Promise<void> {
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail((await claim(store)).map((job) => ({ ...job, error: ERROR, then: 'dead' })));
}

async function payloadsOf(jobs: AsyncIterable<{ readonly payload: unknown }>): Promise<unknown[]> {
  const payloads: unknown[] = [];
  for await (const { payload } of jobs) payloads.push(payload);
  return payloads;
}

async function rescheduleGroup(deployment: Deployment): Promise<void> {
  const queue = deployment.queue(QUEUE);
  await queue.enqueueMany(MANY.map((job) => ({ ...job, group: job.payload === 7 ? 'Acme' : 'acme' })));
  await queue.enqueue('send', 'no group');
  const ids: string[] = [];
  for await (const { id } of queue.jobs({ group: 'acme' })) ids.push(id);
  expect(await queue.reschedule(ids, { delayMs: HOUR_MS })).toEqual({ matched: 229, done: 229, skipped: {} });
  expect(await payloadsOf(queue.jobs({ states: ['ready'] }))).toEqual(['no group', 7]);
  for (const group of [undefined, ''])
    await expect(payloadsOf(queue.jobs({ group: group as string }))).rejects.toThrow('group');
}

async function listWhileChanging(deployment: Deployment): Promise<void> {
  const queue = deployment.queue(QUEUE);
  const ids = (await queue.enqueueMany(MANY)).map(({ id }) => id);
  await queue.enqueue('digest', 'another name');
  const running = await claim(deployment.store, 5);
  const seen: unknown[] = [];
  for await (const { payload } of queue.jobs({ states: ['ready', 'leased'], name: 'send' })) {
    if (seen.push(payload) > 1) continue;
    await claim(deployment.store, 5);
    await deployment.store.release(running);
    // The last job of the first page, from which the next page continues.
    await queue.remove([ids[30]!]);
    await queue.cancel([ids[31]!]);
    await queue.transfer([ids[32]!], 'post');
    await queue.enqueue('send', 'too late');
  }
  expect(seen.reverse()).toEqual([...MANY.keys()].toSpliced(30, 3));
  expect(await payloadsOf(queue.jobs({ states: ['cancelled'] }))).toEqual([31]);
}

async function cleanByAge(deployment: Deployment): Promise<void> {
  const [{ store }, queue] = [deployment, deployment.queue(QUEUE)];
  const ids = (await queue.enqueueMany(MANY)).map(({ id }) => id);
  await deployment.queue('post').enqueue('send', 0);
  await store.ack(await claim(store, MANY.length - 2));
  await deployment.advance(HOUR_MS);
  await store.ack(await claim(store));
  expect(await queue.clean({ state: 'completed', olderThanMs: HOUR_MS + 1 })).toMatchObject({ done: 0 });
  expect(await queue.clean({ state: 'completed', olderThanMs: HOUR_MS })).toMatchObject({ done: MANY.length - 2 });
  expect(await payloadsOf(queue.jobs())).toEqual([229, 228]);
  expect(await queue.clean({ state: 'completed', olderThanMs: 0 })).toMatchObject({ done: 1 });
  await expect(queue.waitFor(ids[0]!)).rejects.toMatchObject({ state: 'missing' });
  expect(await queue.clean({ state: 'ready' })).toEqual({ matched: 1, done: 1, skipped: {} });
}

async function cleanWhileChanging(deployment: Deployment): Promise<void> {
  const [{ store }, queue] = [deployment, deployment.queue(QUEUE)];
  const racing = (change: () => Promise<unknown>) =>
    new Queue(QUEUE, { store: storeView(store, { remove: (...call) => change().then(() => store.remove(...call)) }) });
  const save = (text: string) => queue.enqueue('save', text, { dedupe: { key: 'k', onConflict: 'replace' } });
  await queue.enqueue('send', 'retried');
  await killNext(store);
  await save('old');
  await deployment.advance(HOUR_MS);
  await racing(() => save('new')).clean({ state: 'ready', olderThanMs: HOUR_MS });
  await racing(() => queue.redrive('allDead')).clean({ state: 'dead', olderThanMs: HOUR_MS });
  expect(await payloadsOf(queue.jobs())).toEqual(['new', 'retried']);
}

async function cleanFeatures(deployment: Deployment): Promise<void> {
  const [queue, post] = [deployment.queue(QUEUE), deployment.queue('post')];
  await new Limits(deployment.store).declare({ queues: { [QUEUE]: { groups: { ordered: true, onDead: 'hold' } } } });
  await queue.enqueue('fail', 1, { group: 'g', dedupe: { key: 'k', until: 'deleted' } });
  const held = await queue.enqueue('send', 2, { group: 'g' });
  const { jobs } = await deployment.flows.enqueue({
    A: queue.draft('fail', 3),
    B: post.draft('send', 4, { after: ['A'] }),
  });
  deployment.work(QUEUE, async ({ name }, { step }) => {
    await step.run('render', () => 1);
    if (name === 'fail') throw new UnrecoverableError(ERROR.message);
  });
  await deployment.eventually(async () => expect(await payloadsOf(queue.jobs({ states: ['dead'] }))).toEqual([3, 1]));
  await deployment.coordinated();
  expect(await queue.clean({ state: 'dead' })).toMatchObject({ done: 2 });
  expect(await queue.jobByKey('k')).toBeUndefined();
  await deployment.eventually(async () =>
    expect(await deployment.store.jobStates([held.id, jobs.B])).toEqual(['completed', 'cancelled']),
  );
}

async function followPauses(deployment: Deployment): Promise<void> {
  const [queue, other] = [deployment.queue(QUEUE), new Queue(QUEUE, { store: deployment.stores[1]! })];
  await other.pauseGroup('g');
  expect(await queue.isPaused()).toBe(false);
  await other.pause({ forMs: 1000 });
  expect(await queue.isPaused()).toBe(true);
  await deployment.advance(1000);
  expect(await queue.isPaused()).toBe(false);
}

async function waitLate(deployment: Deployment): Promise<void> {
  const [queue, other] = [deployment.queue(QUEUE), deployment.stores[1]!];
  const [completed, dead, cancelled] = await queue.enqueueMany(MANY.slice(0, 3));
  await other.ack((await claim(other)).map((job) => ({ ...job, result: '"sent"' })));
  await killNext(other);
  await queue.cancel('allReady');
  await deployment.advance(900);
  expect(await queue.waitFor(completed!.id)).toBe('sent');
  await expect(queue.waitFor(dead!.id)).rejects.toMatchObject({ state: 'dead', lastError: ERROR });
  await expect(queue.waitFor(cancelled!.id)).rejects.toMatchObject({ state: 'cancelled' });
  await expect(deployment.queue('post').waitFor(completed!.id)).rejects.toMatchObject({ state: 'missing' });
  await deployment.advance(15_000);
  await deployment.eventually(async () => expect(await payloadsOf(queue.jobs())).toEqual([]));
  await expect(queue.waitFor(completed!.id)).rejects.toMatchObject({ state: 'missing' });
}
