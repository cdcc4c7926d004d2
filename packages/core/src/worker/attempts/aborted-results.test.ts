import { describe, expect, it, vi } from 'vitest';
import { expectWarnings } from '../../../test/expect-warnings.js';
import { type Script, stepFixture } from '../../../test/steps/step-fixture.js';
import type { ChunkHandler } from '../handlers/handler.js';

const OFF = { discardAbortedResults: false };

/** Like the streams of many SDKs, it ends without an error when it is aborted. */
function readStream(signal: AbortSignal): Promise<string> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve('a fragment')));
}

function deploy(f: ReturnType<typeof stepFixture>): Promise<unknown> {
  return Promise.all([f.worker.close({ graceMs: 100 }), f.advance(400)]);
}

const STREAMS: Record<string, Script> = {
  'the handler': (_step, _job, { signal }) => readStream(signal),
  'a copy of the context': (_step, _job, context) => readStream({ ...context }.signal),
  'a step': ({ run }) => run('answer', ({ signal }) => readStream(signal)),
  'a step with the signal of its handler': ({ run }, _job, { signal }) => run('answer', () => readStream(signal)),
  'a step with the signal of its outer step': ({ run }) =>
    run('outer', ({ signal }) => run('answer', () => readStream(signal))),
  'a step whose error is caught': ({ run }) => run('answer', ({ signal }) => readStream(signal)).catch(() => 'none'),
};

describe.each(Object.entries(STREAMS))('a stream that %s reads', (_, script) => {
  it('is read again after a shutdown, which costs no attempt', async () => {
    const f = stepFixture(script);
    const id = await f.start();
    await deploy(f);
    expect(await f.queue.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
    expect(JSON.stringify(await f.queue.steps(id))).not.toContain('fragment');
  });

  it('fails the attempt at a timeout', async () => {
    const f = stepFixture(script);
    const id = await f.start({ timeoutMs: 100 });
    await f.advance(200);
    await expect(f.queue.waitFor(id)).rejects.toThrow('100 ms');
    expect(JSON.stringify(await f.store.job(id)).match(/discardAbortedResults: false/g)).toHaveLength(1);
    expect(JSON.stringify(await f.queue.steps(id))).not.toContain('fragment');
  });

  it('leaves no result for the retry of a cancelled job', async () => {
    const f = stepFixture(script);
    const id = await f.start();
    await f.queue.cancel([id]);
    await f.advance(100);
    expect(JSON.stringify([await f.queue.job(id), await f.queue.steps(id)])).not.toContain('fragment');
  });
});

it('keeps the late results of a handler and a step that have not read a signal', async () => {
  const f = stepFixture(async ({ run }) => {
    await run('quote', ({ signal }) => signal.aborted);
    return run('charge', f.slowly(200, 'paid'));
  });
  const id = await f.start();
  await deploy(f);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed', result: 'paid' });
});

it('keeps the late result of a step when only a parallel step has read its signal', async () => {
  const f = stepFixture(({ run }) =>
    Promise.all([run('answer', ({ signal }) => readStream(signal)), run('charge', f.slowly(200, 'paid'))]),
  );
  const id = await f.start();
  await deploy(f);
  expect(await f.queue.job(id)).toMatchObject({ state: 'ready' });
  expect(await f.queue.steps(id)).toMatchObject([{ name: 'charge', result: 'paid' }]);
});

it('keeps a result that is returned during the grace period', async () => {
  const f = stepFixture((_step, _job, { signal }) => f.slowly(50, signal.aborted)());
  const id = await f.start();
  await deploy(f);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed', result: false });
});

it('stores no checkpoint behind a batch that the abort has cut short', async () => {
  expectWarnings('repeats the work since the last stored checkpoint');
  const f = stepFixture(({ run }) =>
    run('import', async ({ signal, checkpoint }) => {
      await checkpoint(1);
      await readStream(signal);
      await checkpoint(2);
    }),
  );
  const id = await f.start();
  await deploy(f);
  expect(await f.queue.steps(id)).toMatchObject([{ name: 'import', cursor: 1 }]);
});

describe('a checkpoint after an abort', () => {
  let late: () => Promise<unknown>;
  const saveAtAbort: Script = ({ run }) => run('send', ({ signal, checkpoint }) => readStream(signal).then(checkpoint));

  it('causes one warning for all jobs, at a timeout or a shutdown', async () => {
    expectWarnings('The step "send" of work/main called checkpoint() after its signal was aborted');
    const f = stepFixture(saveAtAbort, { concurrency: 3 });
    await f.start({ timeoutMs: 100 });
    await f.advance(200);
    expect(process.emitWarning).toHaveBeenCalledOnce();
    await f.start();
    await f.start();
    await deploy(f);
  });

  it('causes no warning in a cancelled job, which has no next attempt', async () => {
    expectWarnings();
    const f = stepFixture(saveAtAbort);
    await f.queue.cancel([await f.start()]);
    await f.advance(100);
  });

  it.each<[string, Script, object]>([
    ['with discardAbortedResults: false', saveAtAbort, OFF],
    ['if no signal was read', ({ run }) => run('send', ({ checkpoint }) => late().then(checkpoint)), {}],
  ])('is stored without a warning %s', async (_, script, options) => {
    expectWarnings();
    const f = stepFixture(script, options);
    late = f.slowly(200, 'a fragment');
    const id = await f.start();
    await deploy(f);
    expect(await f.queue.steps(id)).toMatchObject([{ name: 'send', cursor: 'a fragment' }]);
  });
});

describe('a chunk', () => {
  async function startChunk(handler: ChunkHandler, firstTimeoutMs?: number) {
    const f = stepFixture(vi.fn(), { chunks: { main: { size: 2, waitMs: 1000, handler } } });
    const ids = [await f.start(firstTimeoutMs ? { timeoutMs: firstTimeoutMs } : {}), await f.start()];
    return { f, states: () => Promise.all(ids.map(async (id) => (await f.queue.job(id))?.state)) };
  }

  it.each<ChunkHandler>([
    async (_jobs, { signal }) => void (await readStream(signal)),
    (jobs, { signal }) => jobs.map(() => readStream(signal)),
    (jobs, { of }) => jobs.map((job) => readStream(of(job).signal)),
  ])('is released if it returns after a shutdown has aborted its signal (%#)', async (handler) => {
    const { f, states } = await startChunk(handler);
    await deploy(f);
    expect(await states()).toEqual(['ready', 'ready']);
  });

  it('keeps its results if one job has timed out, which does not abort the signal of the call', async () => {
    let finish = () => {};
    const handler: ChunkHandler = (_jobs, { signal: _ }) =>
      new Promise<void>((resolve) => {
        finish = resolve;
      });
    const { f, states } = await startChunk(handler, 100);
    await f.advance(200);
    finish();
    await f.advance();
    expect(await states()).toEqual(['completed', 'completed']);
  });
});

it('keeps a result without a warning with discardAbortedResults: false', async () => {
  expectWarnings();
  const f = stepFixture(STREAMS['the handler']!, OFF);
  const id = await f.start();
  await deploy(f);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed', result: 'a fragment' });
});

it('rejects a value that is not a boolean', () => {
  expect(() => stepFixture(vi.fn(), { discardAbortedResults: 'yes' as never })).toThrow('must be a boolean');
});
