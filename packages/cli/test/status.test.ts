import { execFileSync } from 'node:child_process';
import type { JobStore } from '@holdfast/contract';
import { Limits, openLogStore, Queue, startHistory } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory, stateOf } from './harness/cli.js';
import { kill, startSharing } from './harness/sharing-process.js';
import { using } from './harness/using-store.js';
import { DATABASES } from './move/move-harness.js';

const MINUTE = 60_000;
const NAME = "-it's $(due)";
const ERROR = { class: 'SmtpError', message: 'No route to smtp://app:hunter2@mail\u001b[2J' };

/** Runs a command as if `minutes` had passed. */
const run = (words: readonly string[], minutes = 0) => holdfast(words, { now: () => Date.now() + minutes * MINUTE });

/** Three jobs wait for their retry, one of them at the head of a group. Two of the same name are due next week. */
async function addOutage(store: JobStore): Promise<string[]> {
  const queue = new Queue('mail', { store });
  const backoff = { kind: 'fixed', baseMs: 60 * MINUTE };
  await queue.enqueueMany(Array(2).fill({ name: NAME, payload: 1, delayMs: 7 * 24 * 60 * MINUTE }));
  await new Limits(store).declare({ queues: { mail: { groups: { ordered: true } } } });
  for (const group of [undefined, undefined, 'acme', 'acme']) await queue.enqueue(NAME, 1, { group, backoff });
  const claimed = await store.claim({ queues: ['mail'], limit: 3, leaseMs: MINUTE, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail(claimed.map(({ id, token }) => ({ id, token, error: ERROR, then: 'backoff' })));
  return claimed.map(({ id }) => id).sort();
}

async function expectOutageExplained(place: readonly string[], ids: readonly string[]): Promise<void> {
  const { code, out } = await run(['status', ...place], 11);
  expect(code).toBe(0);
  expect(out).toMatch(/^ {2}notice .* has been failing for 11 minutes\. SmtpError: No route to/m);
  expect(out).toMatch(/^ {2}mail +3 +1$/m);
  expect(out).toMatch(/^ {2}mail +acme +2 +\S+ +SmtpError: No route to/m);
  for (const hidden of ['hunter2', '\u001b']) expect(out).not.toContain(hidden);

  const { problems } = JSON.parse((await run(['status', ...place, '--json'], 11)).out);
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${problems[0].command}`], { encoding: 'utf8' });
  const { jobs } = JSON.parse((await run([...words.trim().split('\n').slice(1), '--json'])).out);
  expect(jobs.map(({ id }) => id).sort()).toEqual(ids);
}

it('explains an outage on a stopped log, and writes nothing', async () => {
  const directory = scratchDirectory();
  const ids = await using(openLogStore({ directory }), addOutage);
  const before = stateOf(directory);
  await expectOutageExplained([directory], ids);
  expect(stateOf(directory)).toEqual(before);
});

it.for([true, false])('explains an outage on a running log with shared: %s', async (shared) => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared });
  onTestFinished(() => store.close());
  await expectOutageExplained([directory], await addOutage(store));
});

it.for(DATABASES)('explains an outage on $kind', async (database, context) => {
  const schema = database.schemaFor(context);
  const place = [schema.url, '--schema', schema.name];
  const ids = await using(schema.open(), addOutage);
  await expectOutageExplained(place, ids);
  expect((await run(['status', ...place])).out).toContain('Latency of commits');
});

it('has one exit code for warnings, one for critical problems, and another if it fails', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared: true });
  onTestFinished(() => store.close());
  expect(await run(['status', directory])).toMatchObject({ code: 0, out: expect.stringMatching(/^Nothing needs/) });
  await new Queue('mail', { store }).enqueue('send', 1);
  expect((await run(['status', directory], 2)).code).toBe(6);
  const { code, out } = await run(['status', directory, '--json'], 6);
  expect(code).toBe(7);
  expect(JSON.parse(out)).toMatchObject({ critical: 1, warning: 0, problems: [{ kind: 'nobodyWorks' }] });
  expect((await run(['status', `${directory}/missing`])).code).toBe(3);
});

it('does not take the running jobs of an application with exclusive access for lost leases', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared: false });
  onTestFinished(() => store.close());
  const queue = new Queue('mail', { store });
  await queue.enqueue('send', 1);
  await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60 * MINUTE, worker: 'w' });
  await queue.enqueue('send', 2);
  const { out } = await run(['status', directory, '--json'], 2);
  expect(JSON.parse(out)).toMatchObject({ problems: [], lostLeases: [] });
});

it('examines every queue, although the dashboard lets them take turns', async () => {
  const directory = scratchDirectory();
  const jobs = Array.from({ length: 150 }, (_, index) => ({ queue: `q${index}`, name: 'send', payload: '1' }));
  // If it were known that no worker is running, the queues would be listed as one problem.
  const store = await openLogStore({ directory, shared: false });
  onTestFinished(() => store.close());
  await store.enqueue(jobs);
  const status = JSON.parse((await run(['status', directory, '--json'], 6)).out);
  expect(status).toMatchObject({ critical: 150, omitted: 100 });
});

it('lists the lease of a killed process, and the latency of fsyncs with and without history', async () => {
  const directory = scratchDirectory();
  await kill(await startSharing(directory));
  const store = await openLogStore({ directory, shared: true });
  await new Queue('mail', { store }).enqueue('send', 1);
  const expected = /^ {2}\S+ +\S+ +mail .* process ended +retried\n\nLatency of fsyncs .*: median [\d.]+ (µs|ms|s)/m;
  expect((await run(['status', directory])).out).toMatch(expected);
  const history = startHistory({ store });
  await new Queue('mail', { store }).enqueue('send', 1);
  await history.close();
  await store.close();
  expect((await run(['status', directory])).out).toMatch(expected);
});

it('stats says how many of the scheduled jobs are retrying', async () => {
  const directory = scratchDirectory();
  await using(openLogStore({ directory }), addOutage);
  const { out, err } = await run(['stats', directory]);
  expect(out).toMatch(/^mail +5 +1( +0){4}$/m);
  expect(err).toContain('SCHEDULED includes 3 retrying jobs.');
});
