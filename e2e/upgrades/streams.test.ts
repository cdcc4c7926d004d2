import { join } from 'node:path';
import * as current from '@holdfast/core';
import { expect, it, onTestFinished, type TestContext, vi } from 'vitest';
import { storedStreams } from '../../packages/store-tests/src/streams/acceptance.js';
import { StreamView, words } from '../../packages/store-tests/src/streams/stream-view.js';
import { Release } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, whyNotBuildable } from './build-release.js';

/** The last release without streams. */
const release = new Release('48296b05');
const PLAN = words('plan', 200);

/** A release without streams has no `stream` in its context. */
async function handler(_, { step, stream = (_value: string) => {} }) {
  const planner = await step.run('plan', () => {
    for (const value of PLAN) stream(value);
    return 'planned';
  });
  stream('waiting');
  await step.receive('review', { messages: ['go'], timeoutMs: 600_000 });
  return step.run('answer', () => planner);
}

/** The current version begins a job on a new log. Then each version can open that log in turn. */
async function beginJob({ skip }: TestContext) {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  async function using<Result>(core: typeof current, use: (queue: current.Queue, store) => Promise<Result>) {
    const store = await core.openLogStore({ directory: join(path, 'log') });
    return use(new core.Queue('answers', { store }), store).finally(() => store.close());
  }
  const id = await using(current, async (queue, store) => {
    const { id } = await queue.enqueue('answer', null);
    const worker = current.startWorker({ store, queue: queue.name, steps: true, handler });
    await vi.waitFor(async () => expect((await queue.job(id))?.state).toBe('scheduled')).finally(() => worker.close());
    return id;
  });
  return { id, using, released: loadRelease<typeof current>(release, 'core') };
}

it(`${release.name} finishes a job that has streamed, and its values stay`, async (context) => {
  const { id, using, released } = await beginJob(context);
  await using(released, async (queue, store) => {
    const worker = released.startWorker({ store, queue: queue.name, steps: true, handler });
    await queue.send(id, 'go');
    expect(await queue.waitFor(id).finally(() => worker.close())).toBe('planned');
  });
  const view = await using(current, (queue) => new StreamView().follow(queue, id));
  expect(view).toMatchObject({ values: [...PLAN, 'waiting'], end: 'completed', incomplete: false });
}, 120_000);

it(`the stream of a job that ${release.name} has removed is erased`, async (context) => {
  const { id, using, released } = await beginJob(context);
  await using(released, (queue) => queue.remove([id]));
  await using(current, async (queue, store) => {
    expect(await new StreamView().follow(queue, id)).toMatchObject({ values: [], end: 'missing' });
    expect(await storedStreams(store)).toContain(PLAN[0]);
    await current.eraseDeletedData(store);
    expect(await storedStreams(store)).toBe('');
  });
}, 120_000);
