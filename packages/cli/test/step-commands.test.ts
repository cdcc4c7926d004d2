import { openLogStore, Queue, type StepContext, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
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
  return {
    store,
    directory,
    until,
    run: (command: string, ...words: string[]) => holdfast([command, directory, id, ...words]),
  };
}

it.each([true, false])('lists steps, and marks them in an export (shared: %s)', async (shared) => {
  const { run } = await startJob(shared);
  const { out } = await run('steps');
  expect(out).toMatch(/^charge +run +completed .* \{"token":"\[redacted\]"\}$/m);
  expect(out).toMatch(/^review +receive +waiting .* for yes or no on key o-7 until \S+Z$/m);
  expect(JSON.parse((await run('export')).out)).toMatchObject({ hasSteps: true });
});

it.each([true, false])('shows a job whose step is being retried (shared: %s)', async (shared) => {
  const backoff = { kind: 'fixed', baseMs: 3_600_000, jitter: 'none' } as const;
  const ship = () => Promise.reject(new Error('No carrier \u001b[2J password=swordfish'));
  const { run, directory } = await startJob(shared, (_, { step }) => step.run('ship', ship, { backoff }));
  const [{ out }, json] = [await run('show-job'), await run('show-job', '--json')];
  expect(out).toMatch(/^State +retrying\nWhy +The step "ship" waits for its retry until/m);
  expect(out).toMatch(/^ATTEMPT .*^ship +run .*No carrier \\u001b/ms);
  expect(JSON.parse(json.out)).toMatchObject({ why: [{ kind: 'waitsInStep' }], steps: [{ name: 'ship' }] });
  expect(out + json.out).not.toContain('swordfish');
  expect((await holdfast(['jobs', directory, 'state:retrying'])).out).toMatch(/retrying \(step ship\).*No carrier/);
  expect((await holdfast(['cancel', directory, 'state:retrying', '--dry-run'])).out).toBe('Would cancel 1 job.\n');
  expect(JSON.parse((await holdfast(['stats', directory, '--json'])).out).queues).toMatchObject([{ retrying: 1 }]);
});

it.each([true, false])(
  'says that a queue has no worker only if it can see the workers (shared: %s)',
  async (shared) => {
    const { store, directory } = await startJob(shared);
    const { id } = await new Queue('mail', { store }).enqueue('send', null);
    expect((await holdfast(['show-job', directory, id])).out).toContain(shared ? 'No worker' : 'It is next');
  },
);

it.each([true, false])('lists the open alerts, and says if no process sends any (shared: %s)', async (shared) => {
  const handler = (_: unknown, { step }: StepContext) =>
    step.run('ship', () => Promise.reject(new Error('No carrier')), { maxAttempts: 1 });
  const { store, directory } = await startJob(shared, handler, 'dead');
  const alerts = (...flags: string[]) => holdfast(['alerts', directory, ...flags]);
  expect((await alerts()).err).toContain('No running process sends alerts');
  const monitor = new Operator({ store, warn: expect.fail }).alerts.monitor({ label: 'shop', deliver() {} });
  onTestFinished(() => monitor.stop());
  await expect
    .poll(() => alerts(), { timeout: 20_000 })
    .toMatchObject({ out: expect.stringContaining('No carrier'), err: '' });
  expect(JSON.parse((await alerts('--json')).out)).toMatchObject({ configured: true, alerts: [{ queue: 'orders' }] });
});

it('sends a message to the key that a step reads', async () => {
  const { run, until } = await startJob(true);
  expect((await run('send', 'yes')).err).toContain('The step "review" reads a key');
  expect((await run('send', 'yes', '{"by":"ada"}', '--step=review')).out).toBe('Sent the message.\n');
  await until('completed');
  expect((await run('steps')).out).toContain('yes {"by":"ada"}');
});

it.each([
  [['retry-from', 'ship', '--only'], /ship \(failed\)\n.*stay in effect.*: report/],
  [['retry', '--reset-failed-step'], /failed step of 1 job again.\n.*stay in effect.*: report/],
])('says why a retry will not help, and retries only that step with %j', async (command, output) => {
  const ship = vi.fn().mockRejectedValueOnce(new Error('No carrier'));
  const handler = (_: unknown, { step }: StepContext) =>
    step.run('ship', ship, { maxAttempts: 1 }).finally(() => step.run('report', () => {}));
  const { run, until } = await startJob(true, handler, 'dead');
  expect((await run('retry')).out).toMatch(/1 job will die again .* ship\n.* --only/s);
  await until('dead');
  expect((await run(...command)).out).toMatch(output);
  await until('completed');
});
