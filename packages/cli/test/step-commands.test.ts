import { openLogStore, Queue, type StepContext, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

async function review(_: unknown, { step }: StepContext): Promise<unknown> {
  await step.run('charge', () => ({ token: 'swordfish' }));
  return step.receive('review', { key: 'o-7', messages: ['yes', 'no'], timeoutMs: 3_600_000 });
}

async function startJob(shared: boolean, handler = review, firstState = 'scheduled') {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared });
  onTestFinished(() => store.close());
  const worker = startWorker({ store, queue: 'orders', handler });
  onTestFinished(async () => void (await worker.close()));
  const { id } = await new Queue('orders', { store }).enqueue('order', 'o-7');
  const until = (state: string) => expect.poll(() => store.job(id), { timeout: 20_000 }).toMatchObject({ state });
  await until(firstState);
  return { until, run: (command: string, ...words: string[]) => holdfast([command, directory, id, ...words]) };
}

it.each([true, false])('lists steps, and marks them in an export (shared: %s)', async (shared) => {
  const { run } = await startJob(shared);
  const { out } = await run('steps');
  expect(out).toMatch(/^charge +run +completed .* \{"token":"\[redacted\]"\}$/m);
  expect(out).toMatch(/^review +receive +waiting .* for yes or no on key o-7 until \S+Z$/m);
  expect(JSON.parse((await run('export')).out)).toMatchObject({ hasSteps: true });
});

it('sends a message to the key that a step reads', async () => {
  const { run, until } = await startJob(true);
  expect((await run('send', 'yes')).err).toContain('The step "review" reads a key');
  expect((await run('send', 'yes', '{"by":"ada"}', '--step=review')).out).toBe('Sent the message.\n');
  await until('completed');
  expect((await run('steps')).out).toContain('yes {"by":"ada"}');
});

it('says why a retry will not help, and retries only that step', async () => {
  const ship = vi.fn().mockRejectedValueOnce(new Error('No carrier'));
  const handler = (_: unknown, { step }: StepContext) =>
    step.run('ship', ship, { maxAttempts: 1 }).finally(() => step.run('report', () => {}));
  const { run, until } = await startJob(true, handler, 'dead');
  expect((await run('retry')).out).toMatch(/1 job will die again .* ship\n.* --only/s);
  await until('dead');
  expect((await run('retry-from', 'ship', '--only')).out).toMatch(/ship \(failed\)\n.*stay in effect.*: report/);
  await until('completed');
});
