import { StoreFailedError } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { stepFixture } from '../../test/steps/step-fixture.js';
import { replaceSteps } from './storage/journal.js';
import { readStored } from './storage/read-steps.js';

const TWICE = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } } as const;
const hang = () => new Promise(() => {});
const untilAborted = ({ signal }) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

describe.each([
  ['ignores', hang],
  ['obeys', untilAborted],
])('a callback that %s its signal', (_, callback) => {
  it.each([
    ['STEP_TIMEOUT', { steps: { ...TWICE, timeoutMs: 300 } }],
    ['JOB_TIMEOUT', { steps: TWICE, timeoutMs: 300 }],
  ])('is compensated after its last attempt has ended with %s', async (code, options) => {
    const ship = vi.fn(callback);
    const f = stepFixture(
      ({ run }) => run('ship', ship).catch(({ cause }) => run('refund', () => cause.code)),
      options,
    );
    const id = await f.start({ ...TWICE, maxAttempts: 5 });
    await f.advance(10_000);
    expect(await f.queue.job(id)).toMatchObject({ result: code });
    expect(ship.mock.calls.map(([{ signal }]) => signal.aborted)).toEqual([true, true]);
  });
});

it('lets a callback that has timed out neither record nor start anything', async () => {
  const [inner, outcomes] = [vi.fn(), []];
  const f = stepFixture(async ({ run }) => {
    const late = async ({ checkpoint }) => {
      await f.slowly(200)();
      outcomes.push(...(await Promise.allSettled([checkpoint(1), run('inner', inner)])));
    };
    await run('late', late, { timeoutMs: 100 }).catch(f.slowly(500));
  });
  await f.start();
  await f.advance(200);
  expect(outcomes).toMatchObject(Array(2).fill({ reason: { code: 'STEP_TIMEOUT' } }));
  expect(inner).not.toHaveBeenCalled();
});

it('ends and retries the inner steps of a step that has timed out', async () => {
  const inner = vi.fn(() => 'done').mockImplementationOnce(hang);
  const f = stepFixture(({ run }) => run('outer', () => run('inner', inner), { timeoutMs: 100 }), { steps: TWICE });
  const id = await f.start();
  await f.advance(5000);
  expect(await f.queue.job(id)).toMatchObject({ result: 'done' });
});

it('applies the default timeout to a step only while it has no inner steps running', async () => {
  const inner = vi.fn(() => f.slowly(200)());
  const f = stepFixture(
    ({ run }) =>
      run('outer', async () => {
        for (const name of 'abc') await run(name, inner);
        await hang();
      }),
    { steps: { maxAttempts: 1, timeoutMs: 300 } },
  );
  const id = await f.start();
  await f.advance(2000);
  expect((await f.queue.steps(id)).map(({ state }) => state)).toEqual([
    'failed',
    'completed',
    'completed',
    'completed',
  ]);
  expect(inner).toHaveBeenCalledTimes(3);
});

it('gives a step new attempts when a job that died of timeouts is retried', async () => {
  const ship = vi.fn(() => 'shipped').mockImplementationOnce(hang);
  const f = stepFixture(({ run }) => run('ship', ship, { maxAttempts: 1 }));
  const id = await f.start({ timeoutMs: 100 });
  await f.advance(1000);
  await f.redrive(id);
  expect(await f.queue.job(id)).toMatchObject({ result: 'shipped' });
});

it('does not time out while a result waits for the store', async () => {
  const send = vi.fn();
  const f = stepFixture(({ run }) => run('send', send));
  f.faults.fail('commit', new StoreFailedError('rejected', 'Connection lost.'), { times: 8 });
  const id = await f.start({ timeoutMs: 1000 });
  await f.advance(30_000);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
  expect(send).toHaveBeenCalledOnce();
});

it('releases a job between top-level steps after half of the grace period', async () => {
  const f = stepFixture(async ({ run }) => {
    for (const page of [1, 2, 3])
      await run(`page ${page}`, () =>
        f
          .slowly(1000)()
          .then(() => run(`mail ${page}`, () => {})),
      );
  });
  const id = await f.start();
  await Promise.all([f.worker.close({ graceMs: 2500 }), f.advance(2000)]);
  expect(await f.queue.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
  expect(await f.queue.steps(id)).toMatchObject(Array(4).fill({ state: 'completed' }));
});

it('lists a step whose result cannot be stored', async () => {
  const f = stepFixture(({ run }) => run('post', () => new Map()));
  const id = await f.start();
  expect((await f.queue.job(id)).lastError.message).toContain('callback succeeded, and retrying the job repeats it');
  expect(await f.queue.steps(id)).toMatchObject([{ name: 'post', error: { class: 'StepUsageError' } }]);
});

it('does not record a late result once an operator has discarded its step', async () => {
  const f = stepFixture(({ run }) => run('label', f.slowly(2000, 'outdated')));
  const id = await f.start({ timeoutMs: 100 });
  await f.advance(1000);
  await replaceSteps(f.store, (await readStored(f.store, id, identityOf(await f.store.job(id)))).head, []);
  await f.advance(1000);
  expect(await f.queue.steps(id)).toEqual([]);
});
