import { UnrecoverableError } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { Operator } from '../operator/start-operator.js';
import { Flows } from '../producer/start-flows.js';

const LATER = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 10_000, jitter: 'none' } };
const failsOnce = () => vi.fn().mockImplementationOnce(fail);

/** The job `settle` runs after some jobs that die in their first run. */
async function setUp(settle, { count = 1, isBatch = false, messageOf = (_) => 'No carrier.' } = {}) {
  const died = new Set();
  const f = stepFixture((step, { id, name, payload }, context) => {
    if (name === 'settle') return settle(step, context, f);
    if (died.size < died.add(id).size) throw new Error(messageOf(payload));
  });
  const flows = new Flows({ store: f.store });
  const ships = Object.fromEntries(Array.from({ length: count }, (_, at) => [`ship${at}`, f.queue.draft('ship', at)]));
  let id: string;
  if (isBatch) {
    const batch = await flows.openBatch({ callback: f.queue.draft('settle', null, { ifFailed: 'run' }) });
    await batch.add(Object.values(ships));
    await batch.seal();
    id = batch.callbackId;
  } else {
    const draft = f.queue.draft('settle', null, { after: Object.keys(ships), ifFailed: 'run' });
    id = (await flows.enqueue({ ...ships, settle: draft })).jobs.settle;
  }
  await f.advance(1000);
  const retryShips = async (ms = 20_000) => {
    await f.queue.redrive([...died]);
    await f.advance(ms);
  };
  return { ...f, id, retryShips };
}

const isShipped = async ({ dependencies }) => (await dependencies()).ship0.state === 'completed';

describe('a replay takes the branch of the first run, although a dependency has been retried', () => {
  const settling = (did, read, apologize) => async (step, context) => {
    if (await read(context)) return step.run('invoice', () => did.push('invoiced'));
    await step.run('refund', () => did.push('refunded'));
    await step.run('apologize', apologize, LATER);
  };

  it.each([
    ['in a flow', isShipped, {}],
    ['in a batch', async ({ batch }) => (await batch()).dead === 0, { isBatch: true }],
  ])('%s', async (_, read, options) => {
    const did = [];
    const f = await setUp(settling(did, read, failsOnce()), options);
    await f.retryShips();
    expect([did, await f.queue.job(f.id)]).toMatchObject([['refunded'], { state: 'completed' }]);
    expect((await f.queue.steps(f.id))[0]).not.toHaveProperty('seenFlow');
  });

  it('inside a step that is retried', async () => {
    const [did, close] = [[], failsOnce()];
    const settle = settling(did, isShipped, () => {});
    const f = await setUp((step, context) => step.run('all', () => settle(step, context).then(close), LATER));
    await f.retryShips();
    expect([did, await f.queue.job(f.id)]).toMatchObject([['refunded'], { state: 'completed' }]);
  });

  it('until an operator retries the job from that step', async () => {
    const did = [];
    const f = await setUp(settling(did, isShipped, () => Promise.reject(new UnrecoverableError('No address.'))));
    const { actions, bulkRunner } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
    onTestFinished(() => bulkRunner.stop());
    const retryFrom = (step) => actions.job.retryFrom(f.id, { step }, { actor: 'ada', role: 'admin' });
    await f.retryShips();
    await f.redrive(f.id);
    await retryFrom('apologize').then(() => f.advance(1000));
    expect(did).toEqual(['refunded']);
    await retryFrom('refund').then(() => f.advance(1000));
    expect(did).toEqual(['refunded', 'invoiced']);
  });
});

it('records the outcomes before the next step has any effect', async () => {
  const f = await setUp(
    async (step, context) => (await isShipped(context)) || step.run('refund', () => new Promise(() => {})),
  );
  expect(await f.queue.steps(f.id)).toMatchObject([{ name: 'refund', state: 'started' }]);
});

it('replays the outcomes of many pages, with the first errors of each', async () => {
  const seen = [];
  const settle = async ({ sleep }, { dependencies }) => {
    seen.push(Object.values(await dependencies()));
    await sleep('nap', 10_000);
  };
  const f = await setUp(settle, { count: 260, messageOf: (at) => `Parcel ${at % 20}` });
  await f.retryShips();
  const [first, replayed] = seen;
  const hasError = (_, at) => at % 20 < 10 || at >= 250;
  expect(replayed.filter(hasError)).toEqual(first.filter(hasError));
  expect(replayed[10]).toMatchObject({ state: 'dead', error: { class: 'ErrorLost' } });
});

describe('a job still sees a retried dependency', () => {
  it('if it polls between steps', async () => {
    const f = await setUp(async ({ sleep }, context) => {
      let polls = 0;
      while (!(await isShipped(context))) await sleep(`wait-${polls++}`, 2000);
      return polls;
    });
    await f.advance(4000);
    await f.retryShips();
    expect(await f.queue.job(f.id)).toMatchObject({ result: 3 });
  });

  it('in the retry of the step that reads it', async () => {
    const f = await setUp(({ run }, context) => run('check', async () => (await isShipped(context)) || fail(), LATER));
    await f.retryShips();
    expect(await f.queue.job(f.id)).toMatchObject({ result: true });
  });

  it('if no step has followed the read', async () => {
    const f = await setUp(async ({ run }, context) =>
      run('log', () => {}).then(async () => (await isShipped(context)) || fail()),
    );
    await f.retryShips();
    await f.redrive(f.id);
    expect(await f.queue.job(f.id)).toMatchObject({ result: true });
  });
});
