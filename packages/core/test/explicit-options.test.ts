import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { backgroundTasksOf, levelsOf, STORE_LIMITS } from '@holdfast/contract/internal';
import { defaultCodec, Flows, openLogStore, Queue, rawCodec, richCodec, Schedules, startWorker } from '@holdfast/core';
import { declareRules, mergedDefaults, publishRules, readRules, systemClock } from '@holdfast/core/internal';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';

const OWN = { timeoutMs: 20_000 };
const JOB = { queue: 'q', name: 'x', payload: '1' };

let store: ReturnType<typeof memoryStore>;
let queue: Queue;
let warnings: string[];
beforeEach(() => {
  store = memoryStore({ clock: systemClock, random: new SeededRandom(1) });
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

describe('the levels of options', () => {
  const BACKOFF = { kind: 'fixed', baseMs: 1 } as const;
  const child = () => new Queue('child', { store });
  const ROUTES = {
    enqueue: (options) => child().enqueue('x', 1, options),
    enqueueMany: (options) => child().enqueueMany([{ name: 'x', payload: 1, ...options }]),
    'a flow': (options) => new Flows({ store }).enqueue({ x: child().draft('x', 1, options) }),
    'a schedule': async (options) => {
      await child().schedule('x', { cron: '0 0 1 1 *', ...options });
      await child().runScheduleNow('x');
    },
    'a spawn': async (options) => {
      work((_, { step }) => step.spawn('s', [{ queue: 'child', name: 'x', payload: 1, ...options }]));
      const { id } = await queue.enqueue('x', 1, { maxAttempts: 1 });
      await expect.poll(async () => (await queue.job(id)).state).toMatch(/scheduled|dead/);
      const { lastError } = await queue.job(id);
      if (lastError) throw new Error(lastError.message);
    },
  };
  const onlyChild = async () => store.job((await store.browse({ queue: 'child' }, { limit: 1 })).rows[0].id);

  describe.each(Object.entries(ROUTES))('in a job from %s', (_, create) => {
    it('name the nearest level that sets each, even if the values are equal', async () => {
      const root = { ...OWN, priority: 1, backoff: BACKOFF, retryForMs: 5000 };
      declareRules(store, 'child', { defaults: mergedDefaults(root, { ...OWN, priority: 1 }) });
      await create(OWN);
      const job = await onlyChild();
      expect(levelsOf(job)).toMatchObject({
        timeoutMs: 'call',
        priority: 'queue',
        backoff: 'application',
        retryForMs: 'application',
        maxAttempts: 'builtIn',
      });
      const shown = await child().job(job.id);
      expect(shown.retryForMs).toBe(5000);
      expect(['levels', 'meta', 'runMeta', 'headers'].filter((field) => field in shown)).toEqual([]);
    });

    it.each([
      ['levels', { levels: 0 }],
      ['meta', { meta: { retryForMs: 1 } }],
      ['holdfast-retry-for', { headers: { 'holdfast-retry-for': '1' } }],
      ['holdfast-schedule', { headers: { 'holdfast-schedule': '1000 nightly' } }],
    ])('cannot be set with %s', async (name, options) => {
      await expect(create(options)).rejects.toThrow(name);
    });
  });

  it('are recorded for a job from outside, with the published defaults', async () => {
    await publishRules(store, 'q', { defaults: mergedDefaults({ maxAttempts: 20 }, { retryForMs: 5000 }) });
    const job = await (await readRules(store, 'q')).apply({ ...JOB, ...OWN });
    expect(levelsOf(job)).toMatchObject({ timeoutMs: 'call', maxAttempts: 'application', retryForMs: 'queue' });
  });

  it('are published without a struggle over the field that only release 0.5.0 writes', async () => {
    const namespace = 'holdfast.queue-rules';
    const entry = async () => (await store.entries({ namespace, keys: ['q'] })).entries[0];
    await publishRules(store, 'q', { codec: defaultCodec });
    const value = JSON.stringify({ ambiguousOptions: ['timeoutMs'], ...JSON.parse((await entry()).value) });
    await store.commit({ writes: [{ namespace, key: 'q', value }] });
    await publishRules(store, 'q', { codec: defaultCodec });
    expect((await entry()).value).toBe(value);
    await publishRules(store, 'q', { defaults: OWN });
    expect(JSON.parse((await entry()).value)).toMatchObject({ defaults: OWN, ambiguousOptions: ['timeoutMs'] });
  });

  it('survive a debounce, a restart and a clone', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'holdfast-options-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    let log = await openLogStore({ directory });
    onTestFinished(() => log.close());
    const dedupe = { key: 'k', onConflict: 'debounce' };
    const { id } = await new Queue('q', { store: log }).enqueue('x', 1, { dedupe, maxAttempts: 2 });
    await new Queue('q', { store: log }).enqueue('x', 1, { dedupe, ...OWN });
    await log.close();
    log = await openLogStore({ directory });
    const clone = await log.clone(id, { actor: 'test' });
    expect(levelsOf(await log.job(clone.id))).toMatchObject({ timeoutMs: 'call', maxAttempts: 'builtIn' });
  });

  it.each([undefined, { tenant: 'a' }])('leave the application with the headers %j', async (headers) => {
    const seen = [];
    work((job) => void seen.push(job)).on('started', ({ job }) => seen.push(job));
    const { id } = await queue.enqueue('x', 1, { ...OWN, headers });
    await queue.waitFor(id);
    await queue.schedule('x', { cron: '0 0 1 1 *', ...OWN, headers });
    seen.push(await queue.job(id), (await queue.getSchedule('x')).job);
    expect(seen.map((job) => job.headers)).toEqual(Array(4).fill(headers));
  });

  it('do not change the fingerprint of a request that was stored without them', async () => {
    const [{ id }] = await store.enqueue([{ ...JOB, ...OWN, levels: 0 }], { requestId: 'r' });
    expect(await queue.enqueue('x', 1, { ...OWN, requestId: 'r' })).toMatchObject({ id });
  });

  it('count against neither the limit of headers nor that of a call', async () => {
    const headers = { a: 'b'.repeat(STORE_LIMITS.headersBytesMax - 1) };
    const { id } = await queue.enqueue('x', 1, { ...OWN, retryForMs: 5000, headers });
    expect(await queue.job(id)).toMatchObject({ retryForMs: 5000, headers });
    const jobs = Array(16).fill({ name: 'x', payload: 'a'.repeat(STORE_LIMITS.payloadBytesMax), ...OWN });
    expect(await new Queue('raw', { store, codec: rawCodec }).enqueueMany(jobs)).toHaveLength(16);
  });

  it.each([['text'], [null], [['a']], [{ a: Symbol() }]])('do not hide the invalid headers %j', async (headers) => {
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
    ['{"userId":8}', { codec: 'rich' }],
  ])('reads %s with the meta %j as JSON, without a warning', async (payload, meta) => {
    expect(await receive(() => store.enqueue([{ ...JOB, payload, meta }]))).toEqual([JSON.parse(payload), false]);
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
