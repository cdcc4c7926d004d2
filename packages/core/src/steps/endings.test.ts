import { Readable } from 'node:stream';
import { CancelJob, UnrecoverableError } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';

const RETRIES = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 100, jitter: 'none' } };
const reject = () => Promise.reject(new UnrecoverableError('The key is revoked.'));

async function finish(f) {
  const id = await f.start(RETRIES);
  await f.advance(5000);
  const job = await f.queue.job(id);
  return { ...job, error: job.attemptLog.at(-1).error };
}

function ignoreWarnings() {
  const spy = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => spy.mockRestore());
}

describe.each([
  ['the handler', ({ run }, charge) => void run('charge', charge)],
  ['a handler that goes on', ({ run }, charge) => run('charge', charge) && run('mail', () => {})],
  ['a callback', ({ run }, charge) => run('order', () => void run('charge', charge)).catch(() => 'caught')],
])('a step that %s does not await', (_, script) => {
  it.each([
    ['revoked', reject, /unrecoverable/],
    ['declined', fail, /maxAttempts|unrecoverable/],
  ])('makes its job dead if it is %s, and runs again in a retry', async (cause, failure, reason) => {
    const endedBy = expect.stringMatching(reason);
    const charge = vi.fn(failure);
    const f = stepFixture((step) => script(step, charge));
    const { id, ...job } = await finish(f);
    const message = expect.stringMatching(`"charge" failed, but was never awaited. Await every step.*${cause}`);
    expect(job).toMatchObject({ state: 'dead', attempts: 1, error: { endedBy, message, steps: ['charge'] } });
    charge.mockReset().mockReturnValue('charged');
    await f.redrive(id);
    expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
    expect(charge).toHaveBeenCalledOnce();
  });

  it('is retried before its job completes', async () => {
    const charge = vi.fn().mockImplementationOnce(fail);
    expect(await finish(stepFixture((step) => script(step, charge)))).toMatchObject({ state: 'completed' });
    expect(charge).toHaveBeenCalledTimes(2);
  });

  it('can cancel its job', async () => {
    const cancel = () => Promise.reject(new CancelJob());
    expect(await finish(stepFixture((step) => script(step, cancel)))).toMatchObject({ state: 'cancelled' });
  });
});

describe('a generator makes its job dead at once', () => {
  async function* rows() {
    yield 'row';
  }

  it.each([
    ['as a handler', rows, {}],
    ['behind a wrapper', async () => rows(), {}],
    ['that is not async', function* () {}, {}],
    ['as the handler of a chunk', expect.fail, { chunks: { main: { size: 2, handler: rows } } }],
    ['as the callback of a step', ({ run }) => run('rows', rows).catch(() => 'caught'), {}],
  ])('%s', async (_, script, options) => {
    const error = { endedBy: 'unrecoverable', message: expect.stringContaining('a generator, whose code never runs') };
    expect(await finish(stepFixture(script, options))).toMatchObject({ state: 'dead', attempts: 1, error });
  });
});

it.each([
  ['returns a stream', () => ({ rows: 1, body: Readable.from(['row']) })],
  ['returns a response', () => new Response('accepted')],
  ["catches a step's failure", ({ run }) => run('optional', reject).catch(() => 'skipped')],
  ['races a good step against a bad one', ({ run }) => Promise.any([run('good', () => 1), run('bad', reject)])],
  ['does so in a step', ({ run }) => run('any', () => Promise.any([run('good', () => 1), run('bad', reject)]))],
])('completes a job whose handler %s', async (_, script) => {
  ignoreWarnings();
  expect(await finish(stepFixture(script))).toMatchObject({ state: 'completed', attempts: 1 });
});

it("lets neither later steps nor a catch act on a step's result that cannot be stored", async () => {
  const [charge, mail, cancel] = [vi.fn(() => 'x'.repeat(300_000)), vi.fn(), vi.fn()];
  const f = stepFixture(({ run }) =>
    run('charge', charge).then(
      (receipt) => run('mail', () => mail(receipt)),
      () => run('cancel', cancel),
    ),
  );
  const { id, ...job } = await finish(f);
  expect(job).toMatchObject({ state: 'dead', error: { class: 'StepUsageError', endedBy: 'unrecoverable' } });
  charge.mockReturnValue('link');
  await f.redrive(id);
  expect([mail.mock.calls, cancel.mock.calls]).toEqual([[['link']], []]);
});
