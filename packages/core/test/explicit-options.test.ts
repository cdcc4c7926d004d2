import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { backgroundTasksOf, STORE_LIMITS } from '@holdfast/contract/internal';
import { defaultCodec, Flows, openLogStore, Queue, rawCodec, richCodec, Schedules, startWorker } from '@holdfast/core';
import { declareAmbiguousOptions, readRules, systemClock } from '@holdfast/core/internal';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';

const OWN = { timeoutMs: 20_000 };
const RECORD = { 'holdfast-options': 'timeoutMs' };
const JOB = { queue: 'q', name: 'x', payload: '1' };

let store: ReturnType<typeof memoryStore>;
let queue: Queue;
let warnings: string[];
beforeEach(() => {
  store = memoryStore({ clock: systemClock, random: new SeededRandom(1) });
  declareAmbiguousOptions(store, ['timeoutMs']);
  queue = new Queue('q', { store });
  warnings = [];
  backgroundTasksOf(store).logger = { warn: (line) => warnings.push(line), error() {} };
  onTestFinished(() => store.close());
});

function work(handler, options = {}) {
  const worker = startWorker({ store, queue: 'q', handler, ...options });
  onTestFinished(() => worker.close());
  return worker;
}

const headersOf = async ({ id }) => (await store.job(id)).headers;

describe('the record of explicit options', () => {
  it('is absent from a job that sets no ambiguous option, even if it forwards the header', async () => {
    expect(await headersOf(await queue.enqueue('x', 1, { priority: 1, maxAttempts: 2 }))).toBeUndefined();
    expect(await headersOf(await queue.enqueue('x', 1, { headers: RECORD }))).toBeUndefined();
  });

  it('is written for drafts, schedules, spawned jobs and jobs from outside', async () => {
    work((_, { step }) => step.spawn('s', [{ queue: 'child', name: 'x', payload: 1, ...OWN }]));
    await queue.enqueue('x', 1);
    const children = async () => (await store.browse({ queue: 'child' }, { limit: 1 })).rows;
    await expect.poll(children).toHaveLength(1);
    expect([
      await headersOf((await children())[0]),
      (await queue.draft('x', 1, OWN).toJob(0, 'payload')).headers,
      (await queue.draftSchedule('x', { everyMs: 1000, ...OWN })).job.headers,
      (await (await readRules(store, 'q')).apply({ ...JOB, ...OWN })).headers,
    ]).toEqual(Array(4).fill(RECORD));
  });

  it.each([undefined, RECORD])('stays %j when an exported job is imported', async (headers) => {
    const rules = await readRules(store, 'q');
    expect((await rules.apply({ ...JOB, ...OWN, maxAttempts: 5, headers }, true)).headers).toEqual(headers);
  });

  it('survives a debounce, a restart and a clone', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'holdfast-options-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    let log = await openLogStore({ directory });
    declareAmbiguousOptions(log, ['maxAttempts', 'timeoutMs']);
    onTestFinished(() => log.close());
    const dedupe = { key: 'k', onConflict: 'debounce' };
    const { id } = await new Queue('q', { store: log }).enqueue('x', 1, { dedupe, maxAttempts: 2 });
    await new Queue('q', { store: log }).enqueue('x', 1, { dedupe, ...OWN });
    await log.close();
    log = await openLogStore({ directory });
    const clone = await log.clone(id, { actor: 'test' });
    expect((await log.job(clone.id)).headers).toEqual(RECORD);
  });

  it.each([undefined, { tenant: 'a' }])('leaves the application with the headers %j', async (headers) => {
    const seen = [];
    work((job) => void seen.push(job)).on('started', ({ job }) => seen.push(job));
    const { id } = await queue.enqueue('x', 1, { ...OWN, headers });
    await queue.waitFor(id);
    await queue.schedule('x', { cron: '0 0 1 1 *', ...OWN, headers });
    seen.push(await queue.job(id), (await queue.getSchedule('x')).job);
    expect(seen.map((job) => job.headers)).toEqual(Array(4).fill(headers));
  });

  it('does not change the fingerprint of a request that was stored without it', async () => {
    const [{ id }] = await store.enqueue([{ ...JOB, ...OWN }], { requestId: 'r' });
    expect(await queue.enqueue('x', 1, { ...OWN, requestId: 'r' })).toMatchObject({ id });
  });

  it('counts against neither the limit of headers nor that of a call', async () => {
    const headers = { a: 'b'.repeat(STORE_LIMITS.headersBytesMax - 1) };
    expect(await headersOf(await queue.enqueue('x', 1, { ...OWN, headers }))).toEqual(headers);
    const jobs = Array(16).fill({ name: 'x', payload: 'a'.repeat(STORE_LIMITS.payloadBytesMax), ...OWN });
    expect(await new Queue('raw', { store, codec: rawCodec }).enqueueMany(jobs)).toHaveLength(16);
  });

  it.each([['text'], [null], [['a']], [{ a: Symbol() }]])('does not hide the invalid headers %j', async (headers) => {
    await expect(queue.enqueue('x', 1, { ...OWN, headers })).rejects.toMatchObject({ code: 'INVALID_JOB' });
  });
});

describe('retryForMs', () => {
  const limited = (retryForMs) => new Queue('child', { store, defaults: { retryForMs } });

  it('is an option of a schedule', async () => {
    await limited(5000).schedule('x', { cron: '0 0 1 1 *' });
    const schedules = new Schedules(store);
    const job = { name: 'x', payload: 'null', maxAttempts: 20, retryForMs: 5000 };
    expect([(await schedules.get('child', 'x')).job, (await schedules.list()).schedules[0].job]).toEqual([job, job]);
    await expect(queue.schedule('x', { everyMs: 1000, retryForMs: 5 })).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
      argument: 'retryForMs',
    });
  });

  it("is an option of a flow's jobs, whose request ignores the queue's default", async () => {
    const add = (child, retryForMs) =>
      new Flows({ store }).enqueue(
        { a: child.draft('x', 1), b: child.draft('x', 2, { retryForMs }) },
        { requestId: 'r' },
      );
    await expect(add(limited(5000), 5)).rejects.toMatchObject({ index: 1, field: 'retryForMs' });
    const { id } = await add(limited(5000), 9000);
    expect(await add(limited(6000), 9000)).toMatchObject({ id });
    await expect(add(limited(5000), 8000)).rejects.toMatchObject({ code: 'REQUEST_MISMATCH' });
    const { rows } = await store.browse({ queue: 'child' }, { limit: 3 });
    const jobs = await Promise.all(rows.map((row) => limited().job(row.id)));
    expect(jobs.map(({ retryForMs }) => retryForMs).sort()).toEqual([5000, 9000]);
  });
});

describe('a worker without richCodec', () => {
  async function receive(enqueue, codec = defaultCodec) {
    const received = [];
    work((job) => void received.push(job.payload), { codec });
    await enqueue();
    await expect.poll(() => received).toHaveLength(1);
    return [received[0], warnings.some((line) => line.includes('richCodec'))];
  }
  const rich = (value) => () => new Queue('q', { store, codec: richCodec }).enqueue('x', value);

  it.each([[{ userId: 7 }], [7], [undefined], [new Set([1])]])(
    'rejects the rich payload %o, which a retry with the codec then reads',
    async (value) => {
      const worker = work(() => 'misread');
      const { id } = await rich(value)();
      const lastError = { message: expect.stringContaining('richCodec') };
      await expect.poll(() => store.job(id)).toMatchObject({ state: 'dead', lastError });
      await worker.close();
      expect(await receive(() => queue.redrive([id]), richCodec)).toEqual([value, false]);
    },
  );

  it('leaves the payload to a codec that does not take it for JSON', async () => {
    expect(await receive(rich(7), rawCodec)).toEqual([Buffer.from('[7]'), false]);
  });

  it.each([
    ['[{"userId":1},7]', undefined],
    ['[{"id":1,"quantity":2},{"id":2,"quantity":1},{"id":1,"quantity":1}]', undefined],
    ['[7]', undefined],
    // A clone with an edited payload.
    ['{"userId":8}', { 'holdfast-options': 'richCodec' }],
  ])('reads %s with the headers %j as JSON, without a warning', async (payload, headers) => {
    expect(await receive(() => store.enqueue([{ ...JOB, payload, headers }]))).toEqual([JSON.parse(payload), false]);
  });
});

it.each([
  [{ backoff: { kind: 'fixed', baseMs: 1 } }, [expect.stringContaining('has a backoff')]],
  [{ backoff: { kind: 'fixed', baseMs: 1 }, maxAttempts: 1 }, []],
  [{}, []],
])('warns about a step in a job with one attempt: %j', async (options, expected) => {
  work((_, { step }) => step.run('ship', () => 1, options));
  await queue.waitFor((await queue.enqueue('x', 1, { maxAttempts: 1 })).id);
  expect(warnings).toEqual(expected);
});
