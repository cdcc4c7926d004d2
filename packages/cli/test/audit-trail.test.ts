import type { JobStore } from '@holdfast/contract';
import { Flows, openLogStore, Queue, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';
import { using } from './harness/using-store.js';
import { DATABASES } from './move/move-harness.js';

const READING = [
  'steps',
  'status',
  'stats',
  'jobs',
  'limits',
  'export',
  'schedules',
  'show-schedule',
  'flows',
  'show-flow',
  'show-job',
  'alerts',
];
/** These copy, check or serve a store as a whole. */
const MAINTENANCE = [
  'verify',
  'dump',
  'repair',
  'compact',
  'snapshot',
  'restore',
  'move',
  'unseal',
  'skip-ids',
  'dashboard',
  'serve',
];

const queue = 'mail';
const SCHEDULE = { queue, schedule: 'nightly' };
const LINE = '{"queue":"mail","name":"imported","payload":1}';

/** Each command that changes a store, with the entry that it must leave. */
function changes({ flow = '', job = '', stepped = '' }): [words: string[], entry: object][] {
  return [
    [['retry', 'queue:mail'], { act: 'redrive', target: { filter: { queue } }, outcome: { done: 1 } }],
    [['reschedule', 'queue:mail', '--delay=1h'], { act: 'reschedule', outcome: { done: 3 } }],
    [['cancel', 'queue:mail', '--reason=Cleanup'], { act: 'cancel', reason: 'Cleanup', outcome: { done: 3 } }],
    [['pause', queue], { act: 'pause', target: { queue } }],
    [['resume', queue], { act: 'resume', target: { queue } }],
    [['pause', 'future', '--group=acme'], { act: 'pauseGroup', target: { queue: 'future', group: 'acme' } }],
    [['resume', 'future', '--group=acme'], { act: 'resumeGroup', target: { queue: 'future', group: 'acme' } }],
    [['enqueue', queue, 'send', '{}'], { act: 'enqueue', target: { queue, ids: [expect.any(String)] } }],
    [['import', '-'], { act: 'import', target: { queue }, outcome: { done: 1 } }],
    [['pause-schedule', queue, 'nightly'], { act: 'pauseSchedule', target: SCHEDULE }],
    [['resume-schedule', queue, 'nightly'], { act: 'resumeSchedule', target: SCHEDULE }],
    [['run-schedule', queue, 'nightly'], { act: 'runScheduleNow', target: SCHEDULE }],
    [['backfill', queue, 'nightly', '2025-03-01', '2025-03-03'], { act: 'backfill', outcome: { done: 2 } }],
    [['remove-schedule', queue, 'nightly'], { act: 'removeSchedule', target: SCHEDULE }],
    [['send', job, 'yes'], { act: 'sendMessage', target: { ids: [job], message: 'yes' } }],
    [['retry-from', stepped, 'check'], { act: 'retryFromStep', target: { ids: [stepped], step: 'check' } }],
    [['retry-flow', flow], { act: 'retryFlow', target: { flow } }],
    [['cancel-flow', flow], { act: 'cancelFlow', target: { flow }, outcome: { done: 1 } }],
    [['remove-flow', flow], { act: 'removeFlow', target: { flow } }],
    [['erase', stepped], { act: 'erase', target: { ids: [stepped] }, outcome: { done: 1 }, spawned: 0 }],
  ];
}

/** Adds three jobs, of which one is dead, a schedule and a flow. @returns the ids of the flow and its job */
async function addSamples(store: JobStore): Promise<{ flow: string; job: string }> {
  await store.enqueue(Array(3).fill({ queue, name: 'send', payload: '{"token":"hunter2"}' }));
  const [job] = await store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...job!, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
  await new Queue(queue, { store }).schedule('nightly', { cron: '30 0 * * *' });
  const { id, jobs } = await new Flows({ store }).enqueue({ only: new Queue('media', { store }).draft('resize', {}) });
  return { flow: id, job: jobs.only };
}

async function addDeadStep(store: JobStore): Promise<string> {
  const { id } = await new Queue('orders', { store }).enqueue('order', null, { maxAttempts: 1 });
  const handler = (_, { step }) => step.run('check', () => 1).then(() => Promise.reject(new Error('no')));
  const worker = startWorker({ store, queue: 'orders', handler });
  await expect.poll(() => store.job(id)).toMatchObject({ state: 'dead' });
  await worker.close();
  return id;
}

function run(place: readonly string[], [name, ...words]: readonly string[]) {
  return holdfast([name!, ...place, ...words], { env: { USER: 'ada' }, now: Date.now, input: LINE });
}

async function auditTrail(store: JobStore) {
  return (await new Operator({ store, warn: expect.fail }).activity.list(100, undefined)).entries.toReversed();
}

async function expectEveryChangeAudited(place: readonly string[], open: () => Promise<JobStore>): Promise<void> {
  const commands = changes({ ...(await using(open(), addSamples)), stepped: await using(open(), addDeadStep) });
  for (const [words] of commands) expect(await run(place, words), words[0]).toMatchObject({ code: 0, err: '' });
  const expected = commands.map(([, entry]) => ({ actor: 'cli:ada', status: 'done', ...entry }));
  expect(await using(open(), auditTrail)).toMatchObject(expected);
}

async function application() {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared: true });
  onTestFinished(() => store.close());
  await addSamples(store);
  return { store, place: [directory] };
}

it('covers every command', async () => {
  const listed = (await holdfast(['--help'])).out.match(/(?<=^ {2})(?!holdfast|help)[a-z][a-z-]+/gm);
  const changing = changes({}).map(([[name]]) => name);
  // The entry of import-bullmq is checked in bullmq/, which has a Redis server.
  expect(new Set(listed)).toEqual(new Set([...READING, ...MAINTENANCE, ...changing, 'import-bullmq']));
});

it('records every change to a log', { timeout: 180_000 }, async () => {
  const directory = scratchDirectory();
  await expectEveryChangeAudited([directory], () => openLogStore({ directory }));
});

it.for(DATABASES)('records every change on $kind', async (database, context) => {
  const schema = database.schemaFor(context);
  await expectEveryChangeAudited([schema.url, '--schema', schema.name], () => schema.open());
});

it('records nothing for a dry run or for invalid input', async () => {
  const { store, place } = await application();
  const commands: [string[], number][] = [
    [['cancel', 'queue:mail', '--dry-run'], 0],
    [['import', '-', '--dry-run'], 0],
    [['pause', 'Mail'], 2],
    [['pause', queue, '--reason', 'x'.repeat(100_000)], 2],
    [['resume', 'Mail', '--group=acme'], 2],
    [['enqueue', queue, 'send', '{}', '--attempts=0'], 2],
  ];
  for (const [words, code] of commands) expect((await run(place, words)).code, words[0]).toBe(code);
  expect(await auditTrail(store)).toEqual([]);
});

it('does not let a command list, export or cancel the audit trail by accident', async () => {
  const { store, place } = await application();
  await run(place, ['pause', queue]);
  // The CLI of 0.5.0 stored its entries as jobs.
  const payload = JSON.stringify({ atMs: 1, actor: 'cli', act: 'resume', target: { queue }, status: 'done' });
  const [entry] = await store.enqueue([{ queue: 'holdfast.activity', name: 'resume', payload, delayMs: 86_400_000 }]);
  for (const name of ['stats', 'jobs', 'export']) expect((await run(place, [name])).out).not.toContain('holdfast.');
  expect((await run(place, ['cancel', entry!.id])).err).toContain('reserved');
  await run(place, ['cancel', '--all']);
  expect(await auditTrail(store)).toMatchObject([
    { act: 'resume' },
    { act: 'pause' },
    { act: 'cancel', outcome: { done: 3 } },
  ]);
});

it('hides a secret by which a command selected jobs', async () => {
  const { store, place } = await application();
  await run(place, ['cancel', 'payload.token=hunter2']);
  const [entry] = await auditTrail(store);
  expect(entry?.target).toEqual({ filter: { payload: { path: 'token', value: '[redacted]' } } });
});
