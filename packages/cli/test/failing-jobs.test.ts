import { Flows, Limits, openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

const RETRIES = { maxAttempts: 5, backoff: { kind: 'fixed', baseMs: 3_600_000, jitter: 'none' } } as const;
const PAYLOAD = { password: 'hunter2-secret' };
const ERROR = 'Error: No \\u001b[2J login with [redacted]';

function sendMail(): never {
  throw new Error(`No \u001b[2J login with ${PAYLOAD.password}`);
}

/** An application in which every job fails, those named `steps` in a step. */
async function application() {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await new Limits(store).declare({ queues: { mail: { groups: { ordered: true } } } });
  const handler = ({ name }, { step }) => (name === 'steps' ? step.run('send', sendMail, RETRIES) : sendMail());
  const worker = startWorker({ store, queue: 'mail', handler });
  onTestFinished(async () => {
    await worker.close();
    await store.close();
  });
  const run = async (command: string, ...words: string[]) => (await holdfast([command, directory, ...words])).out;
  const failed = (id: string) => expect.poll(async () => (await store.job(id))?.state).toBe('scheduled');
  return { store, run, failed, queue: new Queue('mail', { store, defaults: RETRIES }) };
}

/** Replaces the time of the retry. */
const timeless = (out: string) => out.replace(/retry at \S+Z/g, 'retry at T');
const phrase = (id: string, where = '') => `the failing job ${id} (1 failure${where}, retry at T): ${ERROR}\n`;

it.each([
  ['plain', ''],
  ['steps', ' in the step "send"'],
])('names the failing job that holds a group (%s)', async (name, where) => {
  const { queue, run, failed } = await application();
  const { id } = await queue.enqueue(name, PAYLOAD, { group: 'acme' });
  const behind = await queue.enqueue(name, PAYLOAD, { group: 'acme' });
  await failed(id);
  expect(timeless(await run('limits', 'mail'))).toContain(`held by ${phrase(id, where)}`);
  expect(timeless(await run('show-job', behind.id))).toContain(`Waits for   ${phrase(id, where)}`);
  expect(await run('show-job', id)).toContain(`Last error  ${ERROR}\n`);
});

it('prints the stack of the last error, redacted and escaped', async () => {
  const { queue, run, failed } = await application();
  const { id } = await queue.enqueue('plain', PAYLOAD);
  await failed(id);
  const out = await run('show-job', id);
  expect(out).toContain(`Stack of the last error:\n  ${ERROR}\n      at sendMail (`);
  expect(out).not.toContain(PAYLOAD.password);
});

it('names the failing job that a flow waits for', async () => {
  const { store, queue, run, failed } = await application();
  const drafts = { a: queue.draft('plain', PAYLOAD), b: queue.draft('plain', PAYLOAD, { after: ['a'] }) };
  const { id, jobs } = await new Flows({ store }).enqueue(drafts);
  await failed(jobs.a);
  expect(timeless(await run('flows'))).toContain(`waits for ${phrase(jobs.a)}`);
  const out = timeless(await run('show-flow', id, '--limit', '1'));
  expect(out).toContain(`waits for ${phrase(jobs.a)}`);
  expect(out).toMatch(/^a .* retrying +Error: No /m);
});

it('names the failing job that a schedule waits for', async () => {
  const { queue, run, failed } = await application();
  await queue.schedule('report', { name: 'plain', payload: PAYLOAD, cron: '@yearly' });
  const { id } = await queue.runScheduleNow('report');
  await failed(id);
  expect(timeless(await run('schedules'))).toContain(`waits for ${phrase(id)}`);
  expect(timeless(await run('show-schedule', 'mail', 'report'))).toContain(`Warning: It waits for ${phrase(id)}`);
  expect(JSON.parse(await run('schedules', '--json')).schedules).toMatchObject([{ failing: { id } }]);
});
