import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { type LogStore, openLogStore } from '@holdfast/core';
import { describe, expect, it, vi } from 'vitest';
import {
  createSampleJobs,
  KEYED,
  REQUEST_ID,
  REQUESTED,
  type SampleJobs,
  WINDOWED,
} from '../harness/all-record-kinds.js';
import { flipByte, holdfast, scratchDirectory, segmentsOf, stateOf, until } from '../harness/cli.js';
import { kill, startSharing } from '../harness/sharing-process.js';
import { DATABASES, move, type Schema, type StoreView, unseal, viewOf } from './move-harness.js';

/** A log with jobs in all states, as left by a process that was killed while two jobs were leased. */
async function makeLog(): Promise<{ directory: string; sample: SampleJobs; view: StoreView }> {
  const live = join(scratchDirectory(), 'live');
  const directory = join(scratchDirectory(), 'log');
  const store = await openLogStore({ directory: live, segmentBytes: 64 * 1024 });
  const sample = await createSampleJobs(store);
  const view = await viewOf(store);
  cpSync(live, directory, { recursive: true });
  await store.close();
  return { directory, sample, view };
}

async function makeDatabase(schema: Schema): Promise<{ sample: SampleJobs; view: StoreView }> {
  const store = await schema.open();
  const sample = await createSampleJobs(store);
  const view = await viewOf(store);
  await store.close();
  await schema.forgetWorkers();
  return { sample, view };
}

/** The moved store looks like the original, except that its leases have ended. */
async function expectMoved(store: JobStore, { sample, view }: { sample: SampleJobs; view: StoreView }): Promise<void> {
  await until(async () => (await store.leases(10)).length === 0);
  const found = await viewOf(store);
  expect([...found.jobs.keys()]).toEqual([...view.jobs.keys()]);
  for (const [id, job] of view.jobs) {
    if (!sample.leased.includes(id)) expect(found.jobs.get(id)).toEqual(job);
  }
  const others = ({ queues }: StoreView) => queues.filter(({ name }) => name !== 'leased');
  expect(others(found)).toEqual(others(view));
  await expectGivenBack(found, view, sample);
}

async function expectGivenBack(found: StoreView, view: StoreView, { leased }: SampleJobs): Promise<void> {
  const [tried, last] = leased.map((id) => found.jobs.get(id));
  expect(tried).toMatchObject({ attempts: 1, queue: 'leased' });
  expect(last).toMatchObject({ state: 'dead', attempts: 1 });
  for (const job of [tried, last]) {
    const before = view.jobs.get(job?.id ?? '')?.attemptLog[0];
    expect(job?.attemptLog).toHaveLength(1);
    expect(job?.attemptLog[0]).toMatchObject({ worker: before?.worker, startedAtMs: before?.startedAtMs });
    expect(['processEnded', 'leaseExpired']).toContain(job?.attemptLog[0]?.outcome);
    expect(job?.attemptLog[0]?.lines).toEqual(before?.lines);
  }
}

/** Request ids, dedupe keys, pauses, ids and tokens continue from the original store. */
async function expectGoesOn(store: JobStore, { sample, view }: { sample: SampleJobs; view: StoreView }): Promise<void> {
  expect(await store.enqueue(REQUESTED, { requestId: REQUEST_ID })).toMatchObject(
    sample.requested.map((id) => ({ id, outcome: 'created' })),
  );
  await expect(store.enqueue([KEYED], { requestId: REQUEST_ID })).rejects.toMatchObject({ code: 'REQUEST_MISMATCH' });
  expect(await store.enqueue([KEYED, WINDOWED])).toMatchObject([
    { id: sample.keyed, outcome: 'duplicate' },
    { id: sample.windowed, outcome: 'duplicate', state: 'completed' },
  ]);
  const [fresh] = await store.enqueue([{ queue: 'new', name: 'n', payload: '' }]);
  expect(view.jobs.has(fresh!.id)).toBe(false);
  expect(await store.claim({ queues: ['keys'], limit: 1, leaseMs: 1000, worker: 'w' })).toEqual([]);
  const [leased] = await store.claim({ queues: ['new'], limit: 1, leaseMs: 60_000, worker: 'w' });
  const tokens = [...view.jobs.values()].flatMap(({ lease }) => (lease === undefined ? [] : [lease.token]));
  for (const token of tokens) expect(leased!.token > token).toBe(true);
  await store.ack([leased!]);
  const groups = await store.deadGroups?.({}, { limit: 10 });
  expect(groups?.groups.reduce((sum, { count }) => sum + count, 0)).toBeGreaterThanOrEqual(2);
}

async function withLog<Result>(directory: string, work: (store: LogStore) => Promise<Result>): Promise<Result> {
  const store = await openLogStore({ directory });
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

async function withDatabase<Result>(schema: Schema, work: (store: JobStore) => Promise<Result>): Promise<Result> {
  const store = await schema.open();
  try {
    return await work(store);
  } finally {
    await store.close();
    await schema.forgetWorkers();
  }
}

describe.each(DATABASES)('moving a log to $kind', ({ schemaFor }) => {
  it('copies everything and leaves the files of the log unchanged', async (context) => {
    const schema = schemaFor(context);
    const written = await makeLog();
    const before = stateOf(written.directory);
    const moved = await move([written.directory, schema.url, '--schema', schema.name]);
    expect(moved).toMatchObject({ code: 0, err: '' });
    // The entry counts the job that has expired.
    expect(moved.out).toContain(`${written.view.jobs.size} jobs and 1 entry (such as schedules), all read back`);
    expect(moved.out).toContain('  leased: 2 leased\n');
    expect(stateOf(written.directory)).toEqual(expect.arrayContaining(before));
    await withDatabase(schema, async (store) => {
      await expectMoved(store, written);
      await expectGoesOn(store, written);
    });
  });

  it('reports a repeated move as already done, until the target is used', async (context) => {
    const schema = schemaFor(context);
    const { directory } = await makeLog();
    const words = [directory, schema.url, '--schema', schema.name, '--json'];
    expect(JSON.parse((await move(words)).out)).toMatchObject({ wasThere: false, cutHistories: 0 });
    const again = await move(words);
    expect(again.code).toBe(0);
    expect(JSON.parse(again.out)).toMatchObject({ wasThere: true });
    await withDatabase(schema, (store) => store.enqueue([{ queue: 'more', name: 'n', payload: '' }]));
    await schema.expireLeases();
    expect(await move(words)).toMatchObject({ code: 5, out: '' });
  });

  it('accepts a log from a killed process, but rejects a damaged one', async (context) => {
    const schema = schemaFor(context);
    const parent = scratchDirectory();
    const live = await openLogStore({ directory: join(parent, 'live') });
    await live.enqueue(Array.from({ length: 50 }, (_, index) => ({ queue: 'q', name: 'n', payload: `${index}` })));
    await live.enqueue([{ queue: 'q', name: 'n', payload: 'last' }]);
    cpSync(join(parent, 'live'), join(parent, 'cut'), { recursive: true });
    await live.close();
    const [segment] = segmentsOf(join(parent, 'live'));
    flipByte(segment!, 600);
    const damaged = await move([join(parent, 'live'), schema.url, '--schema', schema.name]);
    expect(damaged).toMatchObject({ code: 1, out: '' });
    const moved = await move([join(parent, 'cut'), schema.url, '--schema', schema.name, '--json']);
    expect(JSON.parse(moved.out)).toMatchObject({ jobs: 51, counts: { ready: 51 } });
  });

  it('omits jobs beyond --keep, and preserves the order in which jobs finished', async (context) => {
    const [some, all] = [schemaFor(context), schemaFor(context)];
    const directory = join(scratchDirectory(), 'log');
    const ids = await withLog(directory, async (store) => {
      await store.enqueue(Array.from({ length: 10 }, () => ({ queue: 'q', name: 'n', payload: '' })));
      const leased = await store.claim({ queues: ['q'], limit: 10, leaseMs: 60_000, worker: 'w' });
      for (const { id, token } of leased.toReversed()) await store.ack([{ id, token }]);
      return leased.map(({ id }) => id);
    });
    const last = ids.slice(0, 3).reverse();
    expect(await move([directory, some.url, '--schema', some.name, '--keep', '3'])).toMatchObject({ code: 0 });
    expect([...(await withDatabase(some, viewOf)).jobs.keys()]).toEqual(last);
    await unseal(directory);
    expect(await move([directory, all.url, '--schema', all.name])).toMatchObject({ code: 0 });
    const store = await all.open({ retention: { completed: { count: 3 } } });
    const kept = async () => (await store.browse({}, { limit: 1 })).total.value;
    await until(async () => (await kept()) <= 3);
    expect([...(await viewOf(store)).jobs.keys()]).toEqual(last);
    await store.close();
  });

  it('copies the dedupe keys of omitted jobs in both directions', async (context) => {
    const schema = schemaFor(context);
    const directory = join(scratchDirectory(), 'log');
    const keyed = { queue: 'q', name: 'n', payload: '', dedupe: { key: 'g', forMs: 3_600_000 } };
    await withLog(directory, async (store) => {
      await store.enqueue([keyed]);
      const [leased] = await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
      await store.ack([leased!]);
    });
    const back = join(scratchDirectory(), 'back');
    expect(await move([directory, schema.url, '--schema', schema.name, '--keep', '0'])).toMatchObject({ code: 0 });
    expect(await move([schema.url, back, '--schema', schema.name])).toMatchObject({ code: 0 });
    const expectTaken = async (store: JobStore) => {
      expect(await store.enqueue([keyed])).toMatchObject([{ outcome: 'duplicate', state: 'completed' }]);
      expect((await viewOf(store)).jobs.size).toBe(0);
    };
    await unseal(schema.url, '--schema', schema.name);
    await withDatabase(schema, expectTaken);
    await withLog(back, expectTaken);
  });

  it('rejects a shared log until all of its processes have ended', async (context) => {
    const schema = schemaFor(context);
    const directory = scratchDirectory();
    const [owner, other] = [await startSharing(directory), await startSharing(directory)];
    const words = [directory, schema.url, '--schema', schema.name];
    expect(await move(words)).toMatchObject({ code: 5, err: expect.stringContaining('needs exclusive access') });
    await kill(other);
    await kill(owner);
    expect(await move(words)).toMatchObject({ code: 0, err: '' });
    await withDatabase(schema, async (store) => expect((await viewOf(store)).jobs.size).toBe(6));
  });

  it('rejects a log that is open, and a schema that is not empty', async (context) => {
    const schema = schemaFor(context);
    const { directory } = await makeLog();
    const words = [directory, schema.url, '--schema', schema.name];
    await withLog(directory, async () => {
      expect(await move(words)).toMatchObject({ code: 5, err: expect.stringContaining('is in use by process') });
    });
    await withDatabase(schema, async (store) => {
      expect(await move(words)).toMatchObject({
        code: 5,
        err: expect.stringContaining(`open in process ${process.pid}`),
      });
      await store.pause('q', { actor: 'a' });
    });
    expect(await move(words)).toMatchObject({ code: 5, err: expect.stringContaining('is not empty') });
    expect((await withDatabase(schema, viewOf)).jobs.size).toBe(0);
  });

  it('advises export and import if both stores have jobs, which works while the target is in use', async (context) => {
    const schema = schemaFor(context);
    const [directory, file] = [scratchDirectory(), join(scratchDirectory(), 'jobs.jsonl')];
    const job = (name: string, delayMs = 0) => ({ queue: 'q', name, payload: '1', delayMs });
    const expectAdvice = async (...stores: string[]) => {
      const { code, err } = await move([...stores, '--schema', schema.name]);
      expect({ code, err }).toEqual({
        code: 5,
        err: expect.stringMatching(/leased.*holdfast export.*holdfast import/s),
      });
      expect(err).not.toMatch(/drop/i);
    };
    await withLog(directory, (store) => store.enqueue([job('ready'), job('scheduled', 86_400_000)]));
    await withDatabase(schema, async (store) => {
      await store.enqueue([job('new')]);
      await expectAdvice(directory, schema.url);
      for (const state of ['leased', 'ready', 'scheduled']) {
        await holdfast(['export', directory, state, '--output', `${file}.${state}`], { now: Date.now });
        await holdfast(['import', schema.url, `${file}.${state}`, '--schema', schema.name], { now: Date.now });
      }
      expect((await viewOf(store)).queues).toContainEqual(
        expect.objectContaining({ name: 'q', counts: expect.objectContaining({ ready: 2, scheduled: 1 }) }),
      );
    });
    await expectAdvice(schema.url, directory);
  });
});

describe.each(DATABASES)('moving $kind to a log', ({ schemaFor }) => {
  it('copies everything and leaves the jobs of the database unchanged', async (context) => {
    const schema = schemaFor(context);
    const written = await makeDatabase(schema);
    await schema.expireLeases();
    const directory = join(scratchDirectory(), 'moved');
    const moved = await move([schema.url, directory, '--schema', schema.name]);
    expect(moved).toMatchObject({ code: 0, err: '' });
    expect((await holdfast(['verify', directory])).code).toBe(0);
    const others = readdirSync(directory).filter((name) => !name.endsWith('.segment'));
    expect(others.sort()).toEqual(['lock', 'move-report.json']);
    expect(await move([schema.url, directory, '--schema', schema.name])).toMatchObject({ code: 0 });
    await withLog(directory, async (store) => {
      await expectMoved(store, written);
      await expectGoesOn(store, written);
    });
    expect(await move([schema.url, directory, '--schema', schema.name])).toMatchObject({ code: 5 });
    await unseal(schema.url, '--schema', schema.name);
    await withDatabase(schema, (store) => expectMoved(store, written));
  });

  it('rejects a database that may still be in use', async (context) => {
    const schema = schemaFor(context);
    const directory = join(scratchDirectory(), 'moved');
    const words = [schema.url, directory, '--schema', schema.name];
    expect(await move(words)).toMatchObject({ code: 3, err: expect.stringContaining('no store') });
    const store = await schema.open();
    expect(await move(words)).toMatchObject({ code: 5, err: expect.stringContaining('open in process') });
    await store.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
    await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
    await store.close();
    await schema.forgetWorkers();
    expect(await move(words)).toMatchObject({
      code: 5,
      err: expect.stringContaining('an active lease held by worker w'),
    });
    expect(existsSync(directory)).toBe(false);
    await schema.expireLeases();
    expect(await move(words)).toMatchObject({ code: 0 });
  });

  it('rejects a target that is the source under another URL', async (context) => {
    const schema = schemaFor(context);
    await withDatabase(schema, (store) => store.enqueue([{ queue: 'q', name: 'n', payload: '' }]));
    expect(await move([schema.url, schema.otherUrl, '--schema', schema.name])).toMatchObject({
      code: 5,
      out: '',
      err: expect.stringContaining('are the same store'),
    });
  });

  it('detects a process without a session through its workers', async (context) => {
    const schema = schemaFor(context);
    const store = await schema.open({ session: false });
    let worker = 0;
    const report = () => store.claim({ queues: ['q'], limit: 1, leaseMs: 1000, worker: `w${worker++}` });
    await report();
    const reported = () => schema.query(`select 1 from ${schema.name}.crew`);
    await until(async () => (await reported()).length > 0);
    let isOver = false;
    const claiming = (async () => {
      while (!isOver) await report();
    })();
    const directory = join(scratchDirectory(), 'moved');
    expect(await move([schema.url, directory, '--schema', schema.name])).toMatchObject({
      code: 5,
      err: expect.stringContaining('has workers'),
    });
    isOver = true;
    await claiming;
    await store.close();
  });

  it('rejects a directory that a deployment deletes, and leaves the source in use', async (context) => {
    context.skip(process.platform !== 'linux', 'file systems are recognized only on Linux');
    const schema = schemaFor(context);
    await (await schema.open()).close();
    const inMemory = mkdtempSync('/dev/shm/holdfast-');
    context.onTestFinished(() => {
      vi.unstubAllEnvs();
      rmSync(inMemory, { recursive: true });
    });
    const deployed = { NODE_ENV: 'production', VITEST: '', TMPDIR: scratchDirectory() };
    for (const [name, value] of Object.entries(deployed)) vi.stubEnv(name, value);
    const ended = await move([schema.url, join(inMemory, 'queue'), '--schema', schema.name]);
    expect(ended).toMatchObject({ code: 5, err: expect.stringMatching(/is on tmpfs.*persistent volume/s) });
    expect(readdirSync(inMemory)).toEqual([]);
    const store = await schema.open();
    expect(await store.enqueue([KEYED]).finally(() => store.close())).toHaveLength(1);
  });

  it('rejects a directory that is not empty', async (context) => {
    const schema = schemaFor(context);
    await withDatabase(schema, (store) => store.enqueue([{ queue: 'q', name: 'n', payload: '' }]));
    const { directory } = await makeLog();
    const before = stateOf(directory);
    expect(await move([schema.url, directory, '--schema', schema.name])).toMatchObject({ code: 5 });
    expect(stateOf(directory)).toEqual(before);
  });

  it("truncates a long history to the log's limit", async (context) => {
    const schema = schemaFor(context);
    const id = await withDatabase(schema, async (store) => {
      const [job] = await store.enqueue([{ queue: 'q', name: 'n', payload: '', maxAttempts: null }]);
      for (let attempt = 0; attempt < 80; attempt++) {
        const [leased] = await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w', waitMs: 5000 });
        const error = { class: 'E', message: `${attempt}` };
        // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
        await store.fail([{ id: leased!.id, token: leased!.token, error, then: { retryInMs: 0 } }]);
      }
      return job!.id;
    });
    const directory = join(scratchDirectory(), 'moved');
    const moved = await move([schema.url, directory, '--schema', schema.name]);
    expect(moved).toMatchObject({
      code: 0,
      out: expect.stringContaining('The oldest attempts of 1 job were omitted'),
    });
    const job = await withLog(directory, (store) => store.job(id));
    expect(job).toMatchObject({ attempts: 80 });
    const further = schemaFor(context);
    expect(await move([directory, further.url, '--schema', further.name])).toMatchObject({ code: 0 });
    expect(await withDatabase(further, (store) => store.job(id))).toMatchObject({
      attempts: 80,
      attemptLog: job?.attemptLog,
    });
    expect(job?.attemptLog.map(({ error }) => error?.message)).toEqual(
      Array.from({ length: 50 }, (_, n) => `${n + 30}`),
    );
  });
});

it.for(DATABASES)('round-trips a log through $kind, preserving the claim order', async ({ schemaFor }, context) => {
  const schema = schemaFor(context);
  const written = await makeLog();
  const copy = join(scratchDirectory(), 'copy');
  cpSync(written.directory, copy, { recursive: true });
  const directory = join(scratchDirectory(), 'back');
  expect(await move([written.directory, schema.url, '--schema', schema.name])).toMatchObject({ code: 0 });
  expect(await move([schema.url, directory, '--schema', schema.name])).toMatchObject({ code: 0 });
  await withLog(directory, (store) => expectMoved(store, written));
  const queues = ['ready', 'acted', 'ended', 'elsewhere'];
  const order = async (store: LogStore) => {
    const jobs = await store.claim({ queues, limit: 100, leaseMs: 1000, worker: 'w' });
    return jobs.map(({ id }) => id);
  };
  const claimed = await withLog(directory, order);
  expect(claimed.length).toBeGreaterThan(8);
  expect(claimed).toEqual(await withLog(copy, order));
  expect(readFileSync(join(directory, 'move-report.json'), 'utf8')).toContain('storeId');
});

it.each([
  ['postgres://user:secret@127.0.0.1:99999/test', []],
  ['postgres://user:secret@[::1/test', []],
  ['postgres://user:secret@127.0.0.1/test', ['--schema', 'A"b']],
  ['postgres://user:secret@127.0.0.1/test', ['--schema', '']],
  ['mysql://user:secret@127.0.0.1:99999/test', []],
  ['mysql://user:secret@[::1/test', []],
  ['mariadb://user:secret@127.0.0.1/test', ['--schema', 'A`b']],
])('reports %s %j as a usage error, without a password or stack trace', async (to, more) => {
  const { code, err } = await holdfast(['move', scratchDirectory(), to, ...more]);
  expect([code, err]).toEqual([2, expect.not.stringMatching(/secret|\n +at /)]);
});
