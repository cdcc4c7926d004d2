import { InvalidArgumentError, Snooze } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail } from '../../../test/steps/step-fixture.js';
import { RETRIES, streamFixture } from '../../../test/streams/stream-fixture.js';

const HOUR_MS = 3_600_000;
const backoff = { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } as const;

/** Returns a function that resolves with the next update. */
function open(queue, id, options?) {
  const updates = queue.stream(id, options);
  onTestFinished(() => updates.return());
  return async () => (await updates.next()).value;
}

describe('the first update', () => {
  it.each([
    ['a failed attempt', 'retrying', fail],
    ["a step's backoff", 'retrying', ({ step }) => step.run('call', fail, { maxAttempts: 2, backoff })],
    ['a sleep', 'waiting', ({ step }) => step.sleep('pause', HOUR_MS)],
    [
      'a wait for a message',
      'waiting',
      ({ step }) => step.receive('approval', { messages: ['approval'], timeoutMs: HOUR_MS }),
    ],
    ['a snooze', 'waiting', () => Promise.reject(new Snooze(HOUR_MS))],
  ])('after %s says %s, and nothing else about the job', async (_, status, script) => {
    const f = streamFixture((context) => [context.progress('private'), script(context)][1]);
    const id = await f.start({ maxAttempts: 2, backoff }, 'private');
    const retryAtMs = status === 'retrying' ? f.clock.now() + HOUR_MS : undefined;
    expect(await open(f.queue, id)()).toEqual({ values: [], reset: false, cursor: '0', status, retryAtMs });
  });

  it('says waiting for a sleep that follows a failed attempt', async () => {
    const f = streamFixture(({ step }, run) => (run === 1 ? fail() : step.sleep('pause', HOUR_MS)));
    const id = await f.start(RETRIES);
    await f.advance(1000);
    expect(await open(f.queue, id)()).toMatchObject({ status: 'waiting' });
  });

  it('says waiting once a deployment has removed the step that was retried', async () => {
    const f = streamFixture(({ step }, run) =>
      run === 1 ? step.run('call', fail, { maxAttempts: 2, backoff }) : step.sleep('pause', HOUR_MS),
    );
    const id = await f.start();
    await f.advance(HOUR_MS);
    expect(await open(f.queue, id)()).toMatchObject({ status: 'waiting' });
  });

  it('says retrying, without a time, while a due retry waits for a worker', async () => {
    const f = streamFixture(fail);
    const id = await f.start(RETRIES);
    await f.worker.close();
    await f.advance(1000);
    expect(await open(f.queue, id)()).toEqual({ values: [], reset: false, cursor: '0', status: 'retrying' });
  });
});

describe('a live reader', () => {
  it('learns of an attempt that has failed between two polls', async () => {
    const f = streamFixture(fail);
    const next = open(f.queue, await f.start({ maxAttempts: 3, backoff }));
    const { retryAtMs } = await next();
    await f.advance(HOUR_MS);
    expect(await next()).toMatchObject({ status: 'retrying', retryAtMs: retryAtMs + HOUR_MS });
  });

  it('gets no values of a new run with the old status', async () => {
    const f = streamFixture(({ stream }, run) => (run === 1 ? fail() : [stream('new'), f.slowly(HOUR_MS)()][1]));
    const next = open(f.queue, await f.start(RETRIES));
    expect(await next()).toMatchObject({ status: 'retrying' });
    await f.advance(1000);
    expect(await next()).toMatchObject({ values: ['new'], status: 'running' });
  });

  it('follows a dead job that was retried while the reader was stalled', async () => {
    const f = streamFixture(({ stream }, run) =>
      f
        .slowly(1000)()
        .then(() => (run === 1 ? fail() : stream('new'))),
    );
    const id = await f.start();
    const next = open(f.queue, id);
    await next();
    await f.advance(1000);
    await f.redrive(id);
    const last = next();
    await f.advance();
    await f.advance(1000);
    expect(await last).toMatchObject({ values: ['new'], end: 'completed' });
  });

  it('costs no read of a running job, unless it asks for progress', async () => {
    const f = streamFixture(() => f.slowly(HOUR_MS)());
    const id = await f.start();
    const readers = Array.from({ length: 20 }, () => open(f.queue, id));
    await Promise.all(readers.map((next) => next()));
    const [jobs, states] = [vi.spyOn(f.store, 'job'), vi.spyOn(f.store, 'jobStates')];
    for (const next of readers) void next();
    await vi.waitUntil(() => states.mock.calls.length >= 2);
    expect([jobs.mock.calls, states.mock.calls[1]]).toEqual([[], [[id]]]);
  });
});

describe('tail', () => {
  it('skips no value that is written after the first update, nor after a reconnect from it', async () => {
    const f = streamFixture(({ stream }) => ['a', 'b', 'c'].forEach(stream));
    const id = await f.start({ delayMs: 1000 });
    const next = open(f.queue, id, { tail: 1 });
    const { cursor } = await next();
    await f.finish(id);
    for (const update of [await next(), await open(f.queue, id, { tail: 1, after: cursor })()])
      expect([update.values, update.dropped]).toEqual([['a', 'b', 'c'], undefined]);
  });
});

it.each([
  [{ tail: -1 }, /tail.* must be a whole number of at least 0, but received -1/],
  [{ tail: 1.5 }, /tail.* but received 1.5/],
  [{ tail: '5' }, /tail.* but received .5./],
  [{ progress: 'yes' }, /progress.* must be a boolean/],
])('rejects the option %o', async (options, message) => {
  const error = await open(streamFixture(fail).queue, 'id', options)().catch((thrown) => thrown);
  expect(error).toBeInstanceOf(InvalidArgumentError);
  expect(error.message).toMatch(message);
});
