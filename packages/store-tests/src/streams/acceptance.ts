/** The acceptance cases of streams. The reader and the worker are in different processes. */
import { EventEmitter, once } from 'node:events';
import { type JobId, type JobStore, Snooze } from '@holdfast/contract';
import {
  createCoordinator,
  eraseDeletedData,
  type Job,
  type JobOptions,
  type Queue,
  type StreamContext,
} from '@holdfast/core';
import { expect, vi } from 'vitest';
import type { FlowTest } from '../flows/acceptance.js';
import { BY, countJobs, Deployment } from '../flows/deployment.js';
import { StreamView, words } from './stream-view.js';

export const STREAMS_NAMESPACE = 'holdfast.streams';

const QUEUE = 'answers';
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const KEEPS_NONE = { completed: { count: 0 } };
const WHOLE = { end: 'completed', incomplete: false };

export function exerciseStreams(test: FlowTest): void {
  const add = (title: string, run: (deployment: Deployment) => Promise<void>, retention = {}) =>
    test(title, (createStorage) => Deployment.run(createStorage, run, retention));
  add('values arrive while the job runs, and a reader resumes from every cursor after a restart', resume);
  add('a run that completes without streaming takes back the values of a failed one', (it) =>
    completeSilently(it, new Error('Overloaded.')),
  );
  add('a run that completes without streaming takes back the values of a snoozed one', (it) =>
    completeSilently(it, new Snooze(HOUR_MS)),
  );
  add('readers see whether a job waits, runs or is retried, and its progress if they ask', reportStatus);
  add('a tail has the newest values, also after a reset, and counts the others as dropped', readTail);
  add('the largest values arrive whole, and a long stream keeps its end', keepEnd);
  add('a transferred job continues its stream, which both queues can read', transfer);
  add('a clone starts with an empty stream', clone);
  add('an erasure deletes the streams of removed and replaced jobs, and no other', erase);
  add('a stream is kept as long as its job, and then deleted', retain, { completed: { ageMs: 10 * DAY_MS } });
  add('a connected reader gets all values although no completed job is kept', keepNone, KEEPS_NONE);
  add('the reader of a replacement that is deleted at once gets nothing of the replaced job', replace, KEEPS_NONE);
}

/** The text of all stored streams. */
async function storedStreams(store: JobStore): Promise<string> {
  const { entries } = await store.entries({ namespace: STREAMS_NAMESPACE, prefix: '', limit: 1000 });
  return entries.map(({ key, value }) => `${key} ${value}`).join('\n');
}

function work(deployment: Deployment, handler: (job: Job, context: StreamContext) => unknown, queue = QUEUE): void {
  deployment.startWorkers({ queue, handler }, deployment.stores.slice(1));
}

async function enqueue(queue: Queue, payload: unknown = null, options?: JobOptions): Promise<JobId> {
  const backoff = { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } as const;
  return (await queue.enqueue('answer', payload, { maxAttempts: 2, backoff, ...options })).id;
}

function untilCounts(deployment: Deployment, expected: Record<string, number>): Promise<void> {
  return deployment.eventually(async () => expect(await countJobs(deployment.store)).toEqual(expected));
}

async function resume(deployment: Deployment): Promise<void> {
  const batches = [1, 2, 200, 3].map((count) => words(`batch of ${count}`, count));
  const [values, events] = [batches.flat(), new EventEmitter()];
  work(deployment, async (_, { stream }) => {
    for (const batch of batches) {
      for (const value of batch) stream(value);
      await once(events, batch.at(-1)!);
    }
  });
  const id = await enqueue(deployment.queue(QUEUE));
  const earlier: StreamView<string>[] = [];
  const live = await new StreamView<string>().follow(deployment.queue(QUEUE), id, (view) => {
    earlier.push(view.copy());
    events.emit(view.values.at(-1) ?? '');
    return false;
  });
  expect(live).toMatchObject({ ...WHOLE, values, resets: 0 });

  await deployment.restart();
  const queue = deployment.queue(QUEUE);
  for (const view of earlier) expect(await view.follow(queue, id)).toMatchObject({ ...WHOLE, values, resets: 0 });
  for (const cursor of ['1', 'nonsense', live.cursor!.replace(/\.\d+/, '$&0'), 'x'.repeat(5000)]) {
    expect(await new StreamView(['old'], cursor).follow(queue, id)).toMatchObject({ ...WHOLE, values, resets: 1 });
  }
  expect(await new StreamView().follow(deployment.queue('other'), id)).toMatchObject({ values: [], end: 'missing' });
}

async function completeSilently(deployment: Deployment, error: Error): Promise<void> {
  const errors = [error];
  work(deployment, (_, { stream }) => {
    if (errors.length === 0) return;
    stream('log', { keep: true });
    for (const value of [...words('draft', 200), 'last']) stream(value);
    throw errors.pop();
  });
  const queue = deployment.queue(QUEUE);
  const id = await enqueue(queue);
  const live = new StreamView();
  const ended = live.follow(queue, id);
  const away = await new StreamView().followTo(queue, id, 'last');
  await untilCounts(deployment, { scheduled: 1 });
  await queue.runNow([id]);
  expect(await ended).toMatchObject({ ...WHOLE, values: ['log'] });
  for (const view of [away, new StreamView(), live.copy()]) {
    expect(await view.follow(queue, id)).toMatchObject({ ...WHOLE, values: ['log'] });
  }
}

async function reportStatus(deployment: Deployment): Promise<void> {
  const events = new EventEmitter();
  const backoff = { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } as const;
  const errors = [new Error('In the step.'), new Error('In the handler.')];
  work(deployment, async (_, { step, stream, progress }) => {
    await step.run('call', () => errors.length === 2 && Promise.reject(errors.shift()), { maxAttempts: 2, backoff });
    await step.receive('approval', { messages: ['approval'], timeoutMs: DAY_MS });
    if (errors.length > 0) throw errors.shift();
    stream('answer');
    progress('half');
    await once(events, 'seen');
    progress('all');
  });
  const queue = deployment.queue(QUEUE);
  const id = await enqueue(queue, null, { delayMs: HOUR_MS });
  const live = StreamView.with({ progress: true });
  const ended = live.follow(queue, id);
  const expectStatus = async (status: string) => {
    await deployment.eventually(async () => {
      const { runAtMs } = (await queue.job(id))!;
      const expected = [status, status === 'retrying' ? runAtMs : undefined];
      const late = await new StreamView().follow(queue, id, () => true);
      for (const { last } of [late, live]) expect([last?.status, last?.retryAtMs]).toEqual(expected);
      expect(late.last).not.toHaveProperty('progress');
    });
  };
  await expectStatus('waiting');
  await queue.runNow([id]);
  await expectStatus('retrying');
  await queue.runNow([id]);
  await deployment.eventually(async () => expect(await queue.steps(id)).toMatchObject([{}, { state: 'waiting' }]));
  await untilCounts(deployment, { scheduled: 1 });
  await expectStatus('waiting');
  await queue.send(id, 'approval');
  await expectStatus('retrying');
  await queue.runNow([id]);
  await deployment.eventually(async () => expect(live.last).toMatchObject({ status: 'running', progress: 'half' }));
  events.emit('seen');
  expect(await ended).toMatchObject({ ...WHOLE, values: ['answer'], last: { status: 'completed', progress: 'all' } });
}

async function readTail(deployment: Deployment): Promise<void> {
  const [draft, answer] = [words('draft', 200), words('answer', 300)];
  work(deployment, ({ attempt }, { stream }) => {
    for (const value of attempt === 1 ? draft : answer) stream(value);
    if (attempt === 1) throw new Error('Overloaded.');
  });
  const queue = deployment.queue(QUEUE);
  const id = await enqueue(queue);
  await untilCounts(deployment, { scheduled: 1 });
  const away = await StreamView.with({ tail: 150 }).followTo(queue, id, draft.at(-1));
  expect(away).toMatchObject({ values: draft.slice(50), dropped: 50, resets: 0 });
  await queue.runNow([id]);
  await untilCounts(deployment, { completed: 1 });
  expect(await away.follow(queue, id)).toMatchObject({ ...WHOLE, values: answer.slice(150), dropped: 150, resets: 1 });
  for (const [tail, dropped] of [0, 1, 300, 301].map((length) => [length, Math.max(0, 300 - length)])) {
    const view = await StreamView.with({ tail }).follow(queue, id);
    expect(view).toMatchObject({ ...WHOLE, values: answer.slice(dropped), dropped, resets: 0 });
  }
}

async function keepEnd(deployment: Deployment): Promise<void> {
  // JSON escapes every character of the last value, and SQL would escape it again.
  const all = [...words('line', 120).map((word) => word.padEnd(100_000, "'")), '\\'.repeat(2 * 1024 * 1024 - 1)];
  work(deployment, (_, { stream }) => {
    for (const value of all) stream(value);
  });
  const queue = deployment.queue(QUEUE);
  const view = await new StreamView().follow(queue, await enqueue(queue));
  expect([view.end, view.incomplete, view.dropped + view.values.length]).toEqual(['completed', false, all.length]);
  expect(view.dropped).toBeGreaterThan(0);
  expect(view.values.findIndex((value, index) => value !== all[view.dropped + index])).toBe(-1);
}

async function transfer(deployment: Deployment): Promise<void> {
  const handler = async ({ queue }: Job, { step, stream }: StreamContext) => {
    await step.run('plan', () => stream(`plan in ${queue}`));
    stream(`answer in ${queue}`);
    if (queue === QUEUE) throw new Error('Overloaded.');
  };
  const [source, target] = [deployment.queue(QUEUE), deployment.queue('spare')];
  for (const { name } of [source, target]) work(deployment, handler, name);
  const id = await enqueue(source);
  const live = new StreamView().follow(source, id);
  const away = await new StreamView().followTo(source, id, `answer in ${QUEUE}`);
  await untilCounts(deployment, { scheduled: 1 });
  await source.transfer([id], target.name);
  await target.runNow([id]);
  const expected = { ...WHOLE, values: [`plan in ${QUEUE}`, 'answer in spare'] };
  expect(await live).toMatchObject(expected);
  for (const queue of [source, target]) expect(await away.copy().follow(queue, id)).toMatchObject(expected);
}

async function clone(deployment: Deployment): Promise<void> {
  const handler = ({ id }: Job, { stream }: StreamContext) => stream(id, { keep: true });
  const queue = deployment.queue(QUEUE);
  const id = await enqueue(queue);
  work(deployment, handler);
  const original = await new StreamView().follow(queue, id);
  await deployment.stopWorkers();
  const cloneId = (await deployment.store.clone(id, BY))!.id;
  expect(await new StreamView().follow(queue, cloneId, () => true)).toMatchObject({ values: [], end: undefined });
  work(deployment, handler);
  expect(await original.follow(queue, cloneId)).toMatchObject({ ...WHOLE, values: [cloneId] });
  expect(await new StreamView().follow(queue, id)).toMatchObject({ ...WHOLE, values: [id] });
}

async function erase(deployment: Deployment): Promise<void> {
  work(deployment, ({ payload, attempt }, { stream }) => {
    for (const value of words(`${payload} ${attempt}`, 200)) stream(value);
    if (attempt === 1) throw new Error('Overloaded.');
  });
  const queue = deployment.queue(QUEUE);
  const dedupe = { key: 'k', onConflict: 'replace' } as const;
  const [removed, kept] = [await enqueue(queue, 'removed'), await enqueue(queue, 'kept')];
  await enqueue(queue, 'replaced', { dedupe });
  await untilCounts(deployment, { scheduled: 3 });
  await queue.runNow([removed, kept]);
  await untilCounts(deployment, { scheduled: 1, completed: 2 });
  await deployment.stopWorkers();
  const owners = async () => new Set((await storedStreams(deployment.store)).match(/(removed|replaced|kept) \d/g));
  expect([...(await owners())]).toEqual(expect.arrayContaining(['removed 2', 'replaced 1', 'kept 2']));

  await queue.remove([removed]);
  await enqueue(queue, 'anonymous', { dedupe });
  // The log's compaction needs time to pass.
  const onErased = vi.fn();
  const erasing = eraseDeletedData(deployment.store).finally(onErased);
  await deployment.eventually(() => deployment.advance(100).then(() => expect(onErased).toHaveBeenCalled()));
  await erasing;
  expect([...(await owners())]).toEqual(['kept 2']);
  expect(await new StreamView().follow(queue, kept)).toMatchObject({ ...WHOLE, values: words('kept 2', 200) });
  expect(await new StreamView().follow(queue, removed)).toMatchObject({ values: [], end: 'missing' });
}

async function retain(deployment: Deployment): Promise<void> {
  const values = words('answer', 200);
  work(deployment, (_, { stream }) => {
    for (const value of values) stream(value);
  });
  const queue = deployment.queue(QUEUE);
  const id = await enqueue(queue);
  await untilCounts(deployment, { completed: 1 });
  await deployment.stopWorkers();
  await cleanUpAfter(deployment, 9 * DAY_MS, { completed: 1 });
  expect(await new StreamView().follow(queue, id)).toMatchObject({ ...WHOLE, values });
  await cleanUpAfter(deployment, 2 * DAY_MS, {});
  expect(await storedStreams(deployment.store)).toBe('');
}

async function keepNone(deployment: Deployment): Promise<void> {
  const [values, events] = [['first', ...words('answer', 200)], new EventEmitter()];
  work(deployment, async (_, { stream }) => {
    stream(values[0]);
    await once(events, 'first');
    for (const value of values.slice(1)) stream(value);
  });
  const queue = deployment.queue(QUEUE);
  const id = await enqueue(queue);
  const live = await new StreamView<string>().follow(queue, id, (view) => {
    events.emit(view.values.at(-1) ?? '');
    return false;
  });
  expect(live).toMatchObject({ values, incomplete: false });
  // A reader in another process may learn only that the job is gone.
  expect(['completed', 'missing']).toContain(live.end);
  await deployment.stopWorkers();
  await cleanUpAfter(deployment, 60_000, {});
  expect(await new StreamView().follow(queue, id)).toMatchObject({ values: [], end: 'missing' });
  expect(await storedStreams(deployment.store)).toBe('');
}

async function replace(deployment: Deployment): Promise<void> {
  work(deployment, ({ payload }, { stream }) => {
    if (payload === 'new') return;
    stream(payload);
    throw new Error('Overloaded.');
  });
  const queue = deployment.queue(QUEUE);
  const dedupe = { key: 'k', onConflict: 'replace' } as const;
  const id = await enqueue(queue, 'old', { dedupe });
  await untilCounts(deployment, { scheduled: 1 });
  await enqueue(queue, 'new', { dedupe });
  await queue.waitFor(id);
  expect((await new StreamView().follow(queue, id)).values).toEqual([]);
}

/** Waits for retention to leave the given jobs, and then runs the passes of a coordinator. */
async function cleanUpAfter(deployment: Deployment, ms: number, jobs: Record<string, number>): Promise<void> {
  deployment.clock.stall(ms - 60_000);
  await deployment.advance(60_000);
  await untilCounts(deployment, jobs);
  await createCoordinator({ store: deployment.store }).runUntilIdle();
}
