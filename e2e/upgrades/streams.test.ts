import { join } from 'node:path';
import * as current from '@holdfast/core';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { StreamView } from '../../packages/store-tests/src/streams/stream-view.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';

const LINES = Array.from({ length: 120 }, (_, index) => `line ${index}`.padEnd(100_000));
const LARGE = 'large'.padEnd(3_000_000);
const labels = ({ values, incomplete }) => ({ values: values.map((value) => value.trim()), incomplete });

beforeEach(({ skip }) => {
  const unbuildable = whyNotBuildable(release);
  skip(unbuildable !== undefined, unbuildable);
});

/** Both versions share a log. A job's step streams `values`, and each of its runs then adds a page and dies. */
async function share(values: readonly string[]) {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  let runs = 0;
  const handler = async (_, { step, stream }) => {
    await step.run('build', () => values.forEach(stream));
    stream(`run ${++runs}`.padEnd(20_000));
    throw new Error('The upload failed.');
  };
  const open = async (core: typeof current) => {
    const store = await core.openLogStore({ directory: join(path, 'log'), shared: true });
    onTestFinished(() => store.close());
    const queue = new core.Queue('builds', { store });
    const run = async () => {
      await queue.redrive([id]);
      const worker = core.startWorker({ store, queue: queue.name, handler });
      await vi.waitUntil(async () => (await queue.job(id))?.state === 'dead').finally(() => worker.close());
    };
    const parts = async () => {
      const { entries } = await store.entries({ namespace: 'holdfast.streams', prefix: 'p/', limit: 1000 });
      return entries.filter(({ key }) => key.includes('!')).length;
    };
    return { queue, run, parts, read: async () => labels(await new StreamView().follow(queue, id)) };
  };
  const [old, now] = [await open(loadRelease<typeof current>(release, 'core')), await open(current)];
  const { id } = await now.queue.enqueue('build', null, { maxAttempts: 1 });
  return { old, now };
}

it('the previous release sees a split value as missing, and deletes its parts with their generation', async () => {
  const { old, now } = await share(['a', LARGE, 'b']);
  await now.run();
  expect(await now.read()).toEqual({ values: ['a', 'large', 'b', 'run 1'], incomplete: false });
  expect(await old.read()).toEqual({ values: ['a', 'b', 'run 1'], incomplete: true });
  await old.run();
  for (const { read } of [old, now]) expect(await read()).toEqual({ values: ['a', 'b', 'run 2'], incomplete: true });
  expect(await now.parts()).toBe(0);
});

it('the previous release sees a stream with dropped values as incomplete, also after it has taken it over', async () => {
  const { old, now } = await share(LINES);
  await now.run();
  expect(await old.read()).toEqual({ values: [], incomplete: true });
  await old.run();
  for (const { read } of [old, now]) expect(await read()).toEqual({ values: ['run 2'], incomplete: true });
  expect(await now.parts()).toBe(0);
});

it('both releases take turns to replace the end of a stream', async () => {
  const { old, now } = await share(LINES.slice(0, 2));
  for (const [index, { run }] of [old, now, now, old, now].entries()) {
    await run();
    const expected = { values: ['line 0', 'line 1', `run ${index + 1}`], incomplete: false };
    for (const { read } of [old, now]) expect(await read()).toEqual(expected);
  }
});
