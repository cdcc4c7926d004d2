import { expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';

const hang = () => new Promise(() => {});

it.each([
  ['returns', () => {}],
  ['throws', fail],
  ['sleeps', ({ sleep }) => sleep('trial', '14d')],
  [
    'waits for a retry',
    ({ run }) => run('a', fail, { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 9000, jitter: 'none' } }),
  ],
  ['misuses a step', ({ sleep }) => sleep('nap', 'soon')],
  ['ignores its timeout', hang],
])('cleans up in reverse order, and before the outcome is stored, when a handler %s', async (_, script) => {
  const did = [];
  const f = stepFixture(
    (step, { id }, { defer }) => {
      defer(async () => did.push((await f.queue.job(id)).state));
      defer(async () => did.push(await f.slowly(100, 'last')()));
      return script(step);
    },
    { timeoutMs: 300 },
  );
  const id = await f.start();
  await f.advance(2000);
  expect(did).toEqual(['last', 'leased']);
  expect((await f.queue.job(id)).state).not.toBe('leased');
});

it.each([false, true])('cleans up once after a handler that outlives the worker (cancelled: %s)', async (cancels) => {
  const cleanup = vi.fn();
  const f = stepFixture((_step, _job, { defer }) => f.slowly(5000, defer(cleanup))());
  const id = await f.start();
  if (cancels) await f.queue.cancel([id]);
  await Promise.all([f.worker.close({ graceMs: 100 }), f.advance(3000)]);
  expect(cleanup).toHaveBeenCalledOnce();
  await f.advance(3000);
  expect(cleanup).toHaveBeenCalledOnce();
});

it('reports cleanups that throw or hang, and keeps the result', async () => {
  const cleanup = vi.fn();
  const f = stepFixture((_step, _job, { defer }) => [cleanup, hang, fail].map((one) => defer(one)).length);
  const id = await f.start({ timeoutMs: 100 });
  await f.advance(5000);
  expect(await f.queue.job(id)).toMatchObject({ result: 3 });
  expect(f.errors).toEqual(['cleanup', 'cleanup']);
  expect(cleanup).toHaveBeenCalledOnce();
});

it('runs a cleanup that is added after the run has ended', async () => {
  const cleanup = vi.fn();
  const f = stepFixture(async (_step, _job, context) => {
    await f.slowly(2000)();
    context.defer(cleanup);
  });
  await f.start({ timeoutMs: 100 });
  await f.advance(2000);
  expect(cleanup).toHaveBeenCalledOnce();
});

it('rejects a cleanup that is not a function', async () => {
  const f = stepFixture((_step, _job, { defer }) => defer(Promise.resolve()));
  expect((await f.queue.job(await f.start())).lastError.message).toContain('cleanup must be a function');
});
