import { type JobStore, StoreFailedError } from '@holdfast/contract';
import { createScheduler, openLogStore, Queue } from '@holdfast/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { backfill } from '../src/schedules/backfill.js';
import { holdfast, scratchDirectory, stateOf, until } from './harness/cli.js';
import { DATABASES } from './move/move-harness.js';

const NIGHTLY = ['reports', 'nightly'] as const;
/** The clocks in Berlin go forward on the second of these days. */
const THREE_DAYS = ['2025-03-29', '2025-04-01'] as const;

async function defineSamples(store: JobStore): Promise<void> {
  await new Queue('reports', { store }).schedule('nightly', { cron: '30 0 * * *', zone: 'Europe/Berlin', priority: 3 });
  const mail = new Queue('mail', { store });
  const job = { name: 'send', payload: '\u202eabc', retryForMs: 5000 };
  await mail.schedule('digest\u001b[2J', { everyMs: 5_400_000, offsetMs: 1000, ...job });
}

async function sampleLog(): Promise<string> {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await defineSamples(store);
  await store.close();
  return directory;
}

function run(...words: string[]) {
  return holdfast(words, { env: { USER: 'ada' }, now: Date.now });
}

async function json(...words: string[]) {
  const { code, out, err } = await run(...words, '--json');
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

/** Runs every command on a store that has the samples. */
async function expectEveryCommand(place: string, ...flags: string[]): Promise<void> {
  const on = (name: string, ...words: string[]) => json(name, place, ...words, ...flags);
  expect(await on('schedules')).toMatchObject({ schedules: [{ queue: 'mail' }, { key: 'nightly' }], total: 2 });
  const paused = { actor: 'cli:ada', reason: 'outage' };
  expect(await on('pause-schedule', ...NIGHTLY, '--reason', 'outage')).toMatchObject({ wasPaused: false, paused });
  expect(await on('pause-schedule', ...NIGHTLY)).toMatchObject({ wasPaused: true, paused });
  const { id } = await on('run-schedule', ...NIGHTLY);
  expect(await on('resume-schedule', ...NIGHTLY)).toMatchObject({ wasPaused: true, nextAtMs: expect.any(Number) });
  const { ids } = await on('backfill', ...NIGHTLY, ...THREE_DAYS, '--request-id', 'march');
  expect(await on('backfill', ...NIGHTLY, ...THREE_DAYS, '--request-id', 'march')).toMatchObject({ ids });
  const shown = await on('show-schedule', ...NIGHTLY);
  expect(shown).toMatchObject({ outcomes: [{ kind: 'manual', jobId: id }], nextTicks: { length: 10 } });
  expect(shown.actions.map(({ kind }) => kind)).toEqual(['backfill', 'resume', 'runNow', 'pause', 'create']);
  expect(await on('remove-schedule', ...NIGHTLY, '--reason', 'obsolete')).toMatchObject({ removed: true });
  expect((await on('stats')).total).toMatchObject({ ready: 4 });
  expect(await run('remove-schedule', place, ...NIGHTLY, ...flags)).toMatchObject({
    code: 5,
    err: expect.stringMatching(/"cli:ada" removed it at .*obsolete/),
  });
}

describe('every command works', () => {
  it('on a closed directory', async () => {
    await expectEveryCommand(await sampleLog());
  });

  it('through an application that shares its directory', async () => {
    const directory = await sampleLog();
    const application = await openLogStore({ directory, shared: true });
    onTestFinished(() => application.close());
    await expectEveryCommand(directory);
  });

  it.for(DATABASES)('on $kind', async (database, context) => {
    const schema = database.schemaFor(context);
    const store = await schema.open();
    await defineSamples(store).finally(() => store.close());
    await expectEveryCommand(schema.url, '--schema', schema.name);
  });
});

it('only reads while an application has exclusive access, and cannot remove what it declares', async () => {
  const directory = await sampleLog();
  const exclusive = await openLogStore({ directory });
  expect(await json('show-schedule', directory, ...NIGHTLY)).toMatchObject({ status: 'active' });
  const rejected = await run('pause-schedule', directory, ...NIGHTLY).finally(() => exclusive.close());
  expect(rejected).toMatchObject({ code: 5, err: expect.stringContaining('has it open') });

  const store = await openLogStore({ directory, shared: true });
  onTestFinished(() => store.close());
  const scheduler = createScheduler({ store });
  await scheduler.declare(new Queue('reports', { store }), 'yearly', { cron: '@yearly' });
  await scheduler.start();
  const removal = await run('remove-schedule', directory, 'reports', 'yearly').finally(() => scheduler.close());
  expect(removal).toMatchObject({ code: 5, err: expect.stringContaining('is declared by a running process') });
  expect(await json('schedules', directory, '--warnings')).toMatchObject({ schedules: [{ key: 'yearly' }], total: 1 });
  expect((await run('show-schedule', directory, 'reports', 'yearly')).out).toContain('Warning: No running process');
});

it('prints text, escapes what users stored, and writes nothing when it reads', async () => {
  const directory = await sampleLog();
  const digest = [directory, 'mail', 'digest\u001b[2J'];
  const { out: id } = await run('run-schedule', ...digest);
  const paused = await run('pause-schedule', ...digest, '--reason', 'a\nb');
  expect(paused.out).toBe('Paused the schedule "digest\\u001b[2J" of the queue "mail".\n');
  const before = stateOf(directory);
  const [list, shown] = [await run('schedules', directory), await run('show-schedule', ...digest)];
  expect(list.out).toMatch(/^mail +digest\\u001b\[2J +every 1 h 30 min, offset 1 s +paused +enqueued \S+ on request$/m);
  expect(list.out).toMatch(/^reports +nightly +30 0 \* \* \* \(Europe\/Berlin\) +active +20\S+:30:00Z$/m);
  expect(shown.out).toMatch(/^Status: +paused since \S+ by cli:ada \(a\\u000ab\)$/m);
  expect(shown.out).toMatch(/^Options: +maxAttempts: 20, retryForMs: 5000$/m);
  expect(shown.out).toContain(`enqueued ${id.trim()} on request`);
  expect(list.out + shown.out).not.toMatch(/[^\P{Cc}\n]|\p{Cf}/u);
  expect((await run('show-schedule', directory, ...NIGHTLY)).out.match(/Z {2}.* 00:30:00 /g)).toHaveLength(10);
  expect(stateOf(directory)).toEqual(before);
});

it('lists across pages, by queue and by prefix', async () => {
  const directory = await sampleLog();
  const store = await openLogStore({ directory });
  const queue = new Queue('tenants', { store, codec: { encode: () => Uint8Array.of(255), decode: () => null } });
  await Promise.all(Array.from({ length: 210 }, (_, n) => queue.schedule(`t-${n}`, { cron: '@yearly' })));
  await store.close();
  expect(await json('schedules', directory, 'tenants', '--limit', '205')).toMatchObject({
    schedules: Array(205).fill({ job: { payloadBase64: '/w==' } }),
    total: 210,
    hasMore: true,
  });
  expect(await json('schedules', directory, 'tenants', '--prefix', 't-20')).toMatchObject({
    total: 11,
    hasMore: false,
  });
  expect((await run('schedules', directory)).err).toBe('Showing 50 of 212 schedules. Use --limit to see more.\n');
  expect(await run('schedules', directory, 'none')).toEqual({ code: 0, out: '', err: 'No schedule matches.\n' });
});

it("reads the range of a backfill in the schedule's time zone, unless --tz is given", async () => {
  const directory = await sampleLog();
  const words = ['backfill', directory, ...NIGHTLY, ...THREE_DAYS, '--request-id=r'];
  const ticks = '3 jobs for the ticks from 2025-03-28T23:00:00Z until before 2025-03-31T22:00:00Z.\n';
  expect((await run(...words)).out).toBe(`Enqueued ${ticks}`);
  expect((await run(...words)).out).toBe(`An earlier run enqueued ${ticks}`);
  expect(await run(...words, '--tz=UTC')).toMatchObject({ code: 2, err: expect.stringContaining('already used') });
  const store = await openLogStore({ directory });
  onTestFinished(() => store.close());
  const jobs = await store.claim({ queues: ['reports'], limit: 10, leaseMs: 60_000, worker: 'w' });
  expect(jobs.map(({ meta }) => meta?.schedule?.tickAtMs)).toEqual(
    ['2025-03-28T23:30Z', '2025-03-29T23:30Z', '2025-03-30T22:30Z'].map(Date.parse),
  );
});

it('says how to repeat a backfill whose outcome is unknown', async () => {
  const directory = await sampleLog();
  const store = await openLogStore({ directory, shared: true });
  onTestFinished(() => store.close());
  const enqueue = store.enqueue.bind(store);
  const offline = new StoreFailedError('rejected', 'There is no connection.');
  vi.spyOn(store, 'enqueue')
    .mockImplementationOnce(async (...call) => {
      await enqueue(...call);
      vi.spyOn(store, 'commit').mockRejectedValue(offline);
      throw new StoreFailedError('unknown', 'The connection was lost.');
    })
    .mockRejectedValue(offline);
  const words = ['backfill', directory, ...NIGHTLY, ...THREE_DAYS];
  const [queue, key, from, to] = words.slice(2);
  const context = { now: Date.now, err: { line() {} } };
  const failure = await backfill({ queue, key, from, to }, store, context).catch((error) => error);
  await json(...words, ...failure.nextStep.split(' ').slice(-2));
  expect((await json('stats', directory)).total).toMatchObject({ ready: 3 });
});

it('changes nothing when the arguments are invalid, and handles no due tick', async () => {
  const directory = await sampleLog();
  const store = await openLogStore({ directory });
  const { nextAtMs } = await new Queue('fast', { store }).schedule('tick', { everyMs: 1000 });
  await store.close();
  await until(() => Date.now() > nextAtMs!);
  const before = await json('schedules', directory);
  const mistakes: [string[], number, string][] = [
    [['schedules', '--prefix', 'n'], 2, 'Give the queue too'],
    [['schedules', ''], 2, '<queue> is missing'],
    [['show-schedule', 'reports'], 2, '<key> is missing'],
    [['show-schedule', 'reports', 'k'.repeat(201)], 2, '200'],
    [['pause-schedule', 'reports', 'Nightly'], 5, 'has no schedule "Nightly"'],
    [['run-schedule', 'report', 'nightly'], 5, 'has no schedule "nightly"'],
    [['backfill', ...NIGHTLY, '2025-02-30', 'now'], 2, '<from> must be a date or time'],
    [['backfill', ...NIGHTLY, 'today', 'today'], 2, 'must be later than <from>'],
    [['backfill', ...NIGHTLY, 'yesterday', '2999-01-01'], 2, 'in the future. End the range'],
    [['backfill', ...NIGHTLY, '1969-12-01', 'now'], 2, '<from> must be a date or time since 1970'],
    [['backfill', 'fast', 'tick', 'yesterday', 'now'], 2, 'more than 10000 ticks'],
    [['backfill', ...NIGHTLY, ...THREE_DAYS, '--tz', 'Mars'], 2, '--tz must be a time zone'],
  ];
  for (const [[name, ...words], code, message] of mistakes) {
    expect(await run(name!, directory, ...words)).toEqual({ code, out: '', err: expect.stringContaining(message) });
  }
  expect(await json('schedules', directory)).toEqual(before);
  expect((await json('stats', directory)).queues).toEqual([]);
});
