import { StoreFailedError, StoreFullError } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { expectWarnings } from '../../../test/expect-warnings.js';
import { fail } from '../../../test/steps/step-fixture.js';
import { nextBatch, RETRIES, streamFixture, words } from '../../../test/streams/stream-fixture.js';
import { startWorker } from '../../start-worker.js';
import { runOf } from '../../worker/handlers/handler-context.js';
import { STREAM_LIMITS, STREAMS_NAMESPACE } from '../storage/stream-records.js';

const isOfStreams = ({ writes }) => writes[0].namespace === STREAMS_NAMESPACE;

it('makes no store call for a job that streams nothing', async () => {
  const f = streamFixture(({ step, stream }) => step.run('work', () => stream(undefined)));
  await f.advance();
  f.faults.calls.length = 0;
  expect(await f.finish(await f.start())).toMatchObject({ values: [], end: 'completed', incomplete: false });
  expect(JSON.stringify(f.faults.calls)).not.toContain(STREAMS_NAMESPACE);
});

it('leaves a stream complete if a batch begins while its run ends', async () => {
  const f = streamFixture(({ stream }) => stream('value'), { leaseMs: 3000 });
  const commits = f.faults.hold('commit');
  const id = await f.start();
  await nextBatch();
  // The batch must first confirm its lease, and the run ends meanwhile.
  const renewals = f.faults.hold('extend', { when: 'after' });
  await f.advance(3100);
  commits.release();
  await f.advance();
  renewals.release();
  await f.advance();
  expect(await f.finish(id)).toMatchObject({ values: ['value'], incomplete: false });
});

describe('a value that cannot be stored', () => {
  it.each([
    ['the codec rejects it', { price: Number.NaN }, 'stream.price'],
    ['it is too large', 'x'.repeat(STREAM_LIMITS.valueBytesMax), '4194304'],
  ])('is left out and reported once if %s', async (_, invalid, message) => {
    const f = streamFixture(({ stream }) => ['a', invalid, 'b', invalid, 'c'].forEach(stream));
    const onError = vi.fn();
    f.worker.on('error', ({ failure }) => onError(failure.message));
    const read = await f.finish(await f.start());
    expect(read).toMatchObject({ values: ['a', 'b', 'c'], end: 'completed', incomplete: true });
    expect(f.errors).toEqual(['note']);
    expect(onError).toHaveBeenCalledWith(expect.stringContaining(message));
    expect(await f.follow((await f.queue.jobs().next()).value.id, read.cursor).ended).toMatchObject({
      incomplete: true,
    });
  });

  it('is forgotten when a retry replaces it', async () => {
    const f = streamFixture(({ stream }, run) => (run === 1 ? [stream(Number.NaN), fail()] : stream(1)));
    expect(await f.finish(await f.start(RETRIES))).toMatchObject({ values: [1], incomplete: false });
  });

  it('includes any value of a chunk', async () => {
    const handler = ([job], context) => void context.of(job).stream('value');
    const f = streamFixture(() => {}, { chunks: { main: { size: 1, handler } } });
    expect(await f.finish(await f.start())).toMatchObject({ values: [], end: 'completed', incomplete: true });
    expect(f.errors).toEqual(['note']);
  });
});

describe('a failing store', () => {
  it.each(['before', 'after'] as const)('delays the job if commits fail %s they take effect', async (when) => {
    const f = streamFixture(async ({ step, stream }) => {
      await step.run('first', () => words('a', 3000).forEach(stream));
      words('b', 3000).forEach(stream);
    });
    let commits = 0;
    f.faults.override('commit', async (proceed, change) => {
      if (!isOfStreams(change) || ++commits % 3 === 0) return proceed(change);
      if (when === 'after') await proceed(change);
      throw new StoreFailedError('unknown', 'Connection lost.');
    });
    const values = [...words('a', 3000), ...words('b', 3000)];
    expect(await f.finish(await f.start())).toMatchObject({ values, end: 'completed', incomplete: false });
    expect(f.errors).not.toContain('note');
  });

  it.each([
    ['has', true],
    ['has no', false],
  ])('that is full and %s reserve stops the stream, and the job completes', async (_, hasReserve) => {
    const f = streamFixture(async ({ step, stream }) => {
      await step.run('first', () => stream('stored'));
      f.faults.override('commit', (proceed, change) =>
        isOfStreams(change) && !(change.essential && hasReserve)
          ? Promise.reject(new StoreFullError('The disk is full.'))
          : proceed(change),
      );
      await step.run('second', () => stream('lost'));
      stream('lost too');
    });
    expect(await f.finish(await f.start())).toMatchObject({ values: ['stored'], end: 'completed', incomplete: true });
    expect(f.errors).toEqual(['note']);
  });

  it('that was full at a checkpoint still lets later attempts replace the values after it', async () => {
    const f = streamFixture(({ step, stream }, run) =>
      step.run('rows', async ({ cursor, checkpoint }) => {
        if (cursor === undefined) {
          await Promise.all([stream('stored'), checkpoint(1)]);
          const full = f.faults.override('commit', (proceed, change) =>
            isOfStreams(change) && !change.essential ? Promise.reject(new StoreFullError('full')) : proceed(change),
          );
          await Promise.all([stream('lost'), checkpoint(2)]);
          full.remove();
        }
        stream(`unsaved ${run}`);
        if (run < 3) fail();
      }),
    );
    expect(await f.finish(await f.start(RETRIES))).toMatchObject({ values: ['stored', 'unsaved 3'], incomplete: true });
  });

  it.each([
    [true, ['stored', 'retry'], true],
    [false, ['retry'], false],
  ])('that outlasts the lease marks the stream if its lost values have keep: %s', async (keep, values, incomplete) => {
    expectWarnings(...Array(3).fill('has failed'), ...Array(3).fill('has recovered'));
    const f = streamFixture(
      async ({ stream }, run) => {
        if (run > 1)
          return f
            .slowly(10_000)()
            .then(() => stream('retry', { keep }));
        stream('stored', { keep });
        await f.slowly(1000)();
        stream('lost', { keep });
      },
      { leaseMs: 3000 },
    );
    const id = await f.start(RETRIES);
    await f.follow(id).has(1);
    f.faults.fail(['commit', 'extend', 'claim'], new StoreFailedError('rejected', 'Connection refused.'));
    await f.advance(1000).then(nextBatch);
    await f.advance(10_000);
    f.faults.clear();
    expect(await f.finish(id)).toMatchObject({ values, end: 'completed', incomplete });
  });

  it('does not keep a worker from closing', async () => {
    const f = streamFixture(({ stream }) => stream('value'), { graceMs: 1000 });
    f.faults.fail('commit', new StoreFailedError('rejected', 'Connection refused.'));
    const id = await f.start();
    const closing = f.worker.close();
    await f.advance(5000);
    await closing;
    expect((await f.queue.job(id))?.state).toBe('ready');
  });
});

describe('a worker that has lost its lease without knowing it', () => {
  const options = { concurrency: 1, leaseMs: 600_000 };
  async function takeOver(f, id, handler) {
    // A later note of the stream's size would reveal the loss.
    await f.advance(500);
    await f.store.release((await f.store.leases(1)).map(({ token }) => ({ id, token })));
    const next = startWorker({ store: f.store, clock: f.clock, queue: 'work', handler, scheduler: false });
    onTestFinished(() => void next.close());
    await f.advance();
  }

  it('writes nothing once its successor has', async () => {
    const f = streamFixture(async ({ stream }) => {
      stream('old');
      await f.slowly(1000)();
      stream('older', { keep: true });
    }, options);
    const id = await f.start();
    await f.follow(id).has(1);
    await takeOver(f, id, (_, { stream }) => stream('new'));
    await f.advance(1000);
    expect((await f.finish(id)).values).toEqual(['new']);
  });

  it.each([0, 1])('adds nothing to the %i values that a reader of its cancelled job has had', async (count) => {
    const f = streamFixture(async (context) => {
      // The notification of the cancellation is late.
      Object.assign(runOf(context)!, { loseLease: () => false });
      if (count > 0) context.stream('before');
      await f.slowly(1000)();
      context.stream('after');
    }, options);
    const id = await f.start();
    const live = f.follow(id);
    await live.has(count);
    await f.queue.cancel([id]);
    await live.ended;
    await f.advance(1000);
    expect(await f.finish(id)).toMatchObject({ values: live.values, end: 'cancelled', incomplete: false });
  });

  it('writes nothing after its lease has expired', async () => {
    expectWarnings('"lease renewal" has failed');
    const f = streamFixture(
      ({ stream }) =>
        f
          .slowly(5000)()
          .then(() => stream('late')),
      { concurrency: 1, leaseMs: 3000 },
    );
    f.faults.fail('extend', new StoreFailedError('unknown', 'Timed out.'));
    const id = await f.start();
    await f.advance(5000);
    await nextBatch();
    expect(await f.follow(id).ended).toMatchObject({ values: [], end: 'dead' });
  });

  it.each([
    ['before', 'old'],
    ['after', 'new'],
  ])('that records a step %s its successor streams leaves the values of that result', async (when, expected) => {
    const answer = (version, { step, stream }) =>
      step.run('answer', async () => {
        await f.slowly(version === 'new' ? 1000 : 0)();
        stream(version);
        await f.slowly(version === 'new' ? 1000 : 0)();
        return version;
      });
    const f = streamFixture((context) => answer('old', context).then(f.slowly(60_000)), options);
    const held = deferred();
    f.faults.override('commit', async (proceed, change) => {
      if (!isOfStreams(change)) await held.promise;
      return proceed(change);
    });
    const id = await f.start();
    await f.follow(id).has(1);
    await takeOver(f, id, (_, context) => answer('new', context));
    if (when === 'after') await f.advance(1000).then(nextBatch);
    held.resolve();
    await f.advance();
    expect(await f.finish(id)).toMatchObject({ values: [expected], incomplete: false });
    expect((await f.queue.job(id))?.result).toBe(expected);
  });
});

function deferred() {
  let resolve = () => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}
