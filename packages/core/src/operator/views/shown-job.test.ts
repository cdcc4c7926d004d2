import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { actingPerson } from '../audit/acting-person.js';
import { Operator } from '../start-operator.js';

const SECRET = 'ada@example.org';
const SOURCES = {
  schedule: { key: 'nightly', tickAtMs: 1000 },
  sqsDeduplicationId: `mail-${SECRET}`,
  beanstalkTtrSeconds: 60,
};
const DETAILS = { origin: 'handler', steps: ['mail', `to ${SECRET}`], code: 'EPIPE', status: 503, chunkSize: 2 };

function setUp(redaction = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const { jobs } = new Operator({ store, clock, warn: expect.fail, redaction }).views;
  const enqueue = async (job = {}) => (await store.enqueue([{ queue: 'q', name: 'n', payload: '{}', ...job }]))[0].id;
  const claim = async () => {
    const [{ id, token }] = await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
    return { id, token };
  };
  const die = async (details, job = {}) => {
    const id = await enqueue(job);
    const error = { class: 'Error', message: 'no', stack: 'Error: no\n    at send (mail.js:1:1)', ...details };
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    await store.fail([{ ...(await claim()), error, then: 'dead' }]);
    return id;
  };
  return { store, jobs, enqueue, claim, die, show: async (id) => (await jobs.show(id)).job };
}

const withErrors = (change) => (job) => ({
  ...job,
  attemptLog: job.attemptLog.map((attempt) => ({ ...attempt, error: change(attempt.error) })),
});

it('shows the stored facts only as readable fields', async () => {
  const { store, enqueue, claim, show } = setUp();
  const id = await enqueue({ timeoutMs: 5000, meta: { ...SOURCES, retryForMs: 60_000, scheduleId: 'x' } });
  await store.note([{ ...(await claim()), runMeta: { lastChanceAttempt: 1 } }]);
  const job = await show(id);
  expect(job).toMatchObject({
    retryForMs: 60_000,
    isLastChance: true,
    optionLevels: { priority: 'builtIn', timeoutMs: 'call', retryForMs: 'call' },
    schedule: { queue: 'q', key: 'nightly', tickAtMs: 1000 },
    gateway: { sqsDeduplicationId: `mail-${SECRET}`, beanstalkTtrSeconds: 60 },
  });
  expect(JSON.stringify(job)).not.toMatch(/"(meta|runMeta|levels|headers|scheduleId)"/);
});

it('warns of a last chance only while that attempt runs', async () => {
  const { store, jobs, enqueue, claim, show } = setUp();
  const id = await enqueue();
  const lease = await claim();
  await store.note([{ ...lease, runMeta: { lastChanceAttempt: 1 } }]);
  expect((await jobs.show(id)).why[0].then).toBe('dead');
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...lease, error: { class: 'Error', message: 'no' }, then: 'backoff' }]);
  expect(await show(id)).not.toHaveProperty('isLastChance');
  await store.runNow({ ids: [id] }, { actor: 'ada' });
  await claim();
  expect(await show(id)).not.toHaveProperty('isLastChance');
});

it('gives no level for an option that the job lacks, or a priority that an operator has set', async () => {
  const { store, enqueue, show } = setUp();
  const id = await enqueue({ priority: 1, maxAttempts: 2 });
  await store.reprioritise({ ids: [id] }, 2, { actor: 'ada' });
  expect((await show(id)).optionLevels).toEqual({ maxAttempts: 'call', backoff: 'builtIn' });
});

it('rejects the actor of steps from the application and from an operator', async () => {
  const { store, enqueue, show } = setUp();
  const id = await enqueue();
  const by = { actor: 'holdfast.steps' };
  await expect(async () => new Queue('q', { store }).cancel([id], by)).rejects.toThrow('reserved for Holdfast');
  expect(() => actingPerson({ ...by, role: 'admin' })).toThrow('reserved for Holdfast');
  expect(await show(id)).toMatchObject({ state: 'ready' });
});

describe('redaction', () => {
  it('hides the secrets that a step or a code quotes', async () => {
    const { die, show, jobs } = setUp();
    const details = { steps: ['use horse_battery', 'GET /?token=abc-secret'], code: 'horse_battery' };
    const id = await die(details, { payload: '{"password":"horse_battery"}' });
    expect((await show(id)).attemptLog[0].error).toMatchObject({
      steps: ['use [redacted]', 'GET /?token=[redacted]'],
      code: '[redacted]',
    });
    expect((await jobs.list({ text: 'horse' })).rows).toEqual([]);
  });

  const { steps, code: _code, status, ...others } = DETAILS;
  it.each([
    ['changes nothing', (job) => job, DETAILS],
    ['removes stacks', withErrors((error) => ({ ...error, stack: undefined })), others],
    ['shortens stacks', withErrors((error) => ({ ...error, stack: error.stack.split('\n')[0] })), others],
    [
      'cleans stacks',
      withErrors((error) => ({ ...error, stack: error.stack.replaceAll(SECRET, '***') })),
      { ...DETAILS, steps: ['mail'] },
    ],
    ['hides the last message', (job) => ({ ...job, lastError: { ...job.lastError, message: 'hidden' } }), others],
    ['removes the code', withErrors(({ code: _, ...error }) => error), { ...others, steps, status }],
  ])('shows only the details that are left by a function that %s', async (_, redact, expected) => {
    const { die, show } = setUp({ redact });
    const { class: _class, message, stack, ...details } = (await show(await die(DETAILS))).attemptLog[0].error;
    expect(details).toEqual(expected);
  });

  it('still names the limit if a function removes the attempts', async () => {
    const { die, show } = setUp({ redact: (job) => ({ ...job, attemptLog: [] }) });
    const id = await die({ endedBy: 'expiry' });
    expect((await show(id)).retryLimit).toMatchObject({ option: 'expiresInMs' });
  });

  it('passes a function no stored facts, and ignores those that it returns', async () => {
    const keys: string[] = [];
    const redact = (job) => {
      keys.push(...Object.keys(job));
      return { ...job, meta: { schedule: { key: 'other', tickAtMs: 0 } }, levels: 0 };
    };
    const { enqueue, show, jobs } = setUp({ redact });
    const [plain, timed] = [await enqueue(), await enqueue({ priority: 1, meta: { retryForMs: 60_000 } })];
    expect(await show(plain)).not.toHaveProperty('schedule');
    expect(await jobs.get(timed)).toMatchObject({ meta: { retryForMs: 60_000 }, levels: expect.toSatisfy(Boolean) });
    expect(keys.filter((key) => /^(meta|levels|runMeta|retryForMs)$/.test(key))).toEqual(['retryForMs']);
  });

  const cleaned = (headers = {}) => JSON.parse(JSON.stringify(headers).replaceAll(SECRET, '***'));
  it.each([
    ['a function that keeps headers', { redact: (job) => job }, true, ['sqsDeduplicationId', 'beanstalkTtrSeconds']],
    ['a function that removes headers', { redact: ({ headers, ...job }) => job }, false, []],
    [
      'a function that cleans headers',
      { redact: (job) => ({ ...job, headers: cleaned(job.headers) }) },
      true,
      ['beanstalkTtrSeconds'],
    ],
    ['a path for all headers', { redactPaths: ['headers.*'] }, false, []],
  ])('treats what a schedule or a gateway supplied like headers, with %s', async (_, rules, hasSchedule, sent) => {
    const { enqueue, show, jobs } = setUp(rules);
    const job = await show(await enqueue({ meta: { ...SOURCES, retryForMs: 60_000 } }));
    expect([job.retryForMs, 'schedule' in job, Object.keys(job.gateway ?? {})]).toEqual([60_000, hasSchedule, sent]);
    expect((await jobs.list({ schedule: 'nightly' })).rows).toHaveLength(Number(hasSchedule));
    const [line] = await Array.fromAsync(await jobs.export({}, 'jsonl', new AbortController().signal));
    const isWhole = sent.includes('sqsDeduplicationId');
    expect([line.includes(SECRET), JSON.parse(line).redacted]).toEqual(isWhole ? [true, undefined] : [false, true]);
  });
});
