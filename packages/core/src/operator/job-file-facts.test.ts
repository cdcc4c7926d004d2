/** The levels and the meta of exported and imported jobs. The keys in this file were made by release 0.5.0. */
import { DEFAULT_BACKOFF, levelsOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Queue } from '../producer/queue.js';
import { mergedDefaults } from '../queue-settings/rules/job-defaults.js';
import { publishRules } from '../queue-settings/rules/rule-table.js';
import { exportJobs } from './export-jobs.js';
import { importJobs } from './importing/import-jobs.js';

const NOW_MS = Date.parse('2027-01-01T00:00:00Z');
const JOB = { queue: 'mail', name: 'send', payload: 1 };
const OPTIONS = { maxAttempts: 20, timeoutMs: 5, retryForMs: 60_000 };
const META = {
  codec: 'rich',
  schedule: { key: 'nightly', tickAtMs: 1000 },
  scheduleId: 's1',
  sqsTypes: 'n=Number',
  sqsTraceHeader: 'Root=1',
  sqsDeduplicationId: 'd1',
  beanstalkTtrSeconds: 7,
};
const EARLIER_EXPORT = {
  ...OPTIONS,
  id: 'abcde-1',
  state: 'dead',
  attempts: 1,
  priority: 0,
  headers: {
    tenant: 'a',
    'holdfast-options': 'maxAttempts,timeoutMs,richCodec,expiresInMs=9000',
    'holdfast-schedule': '1000 nightly',
    'holdfast-schedule-id': 's1',
    'holdfast-sqs-types': 'n=Number',
    'holdfast-sqs-trace': 'Root=1',
    'holdfast-sqs-deduplication-id': 'd1',
    'holdfast-beanstalk-ttr': '7',
  },
};
const EARLIER_KEY = 'import:ZFUajHQlo49xJSzXwlP6YIiy';

function setUp() {
  const store = memoryStore({ clock: new VirtualClock({ wallMs: NOW_MS }), random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const load = (fields: object) =>
    importJobs(store, () => [Buffer.from(JSON.stringify({ ...JOB, ...fields }))], { nowMs: NOW_MS, preview: false });
  async function copyOf(fields: object) {
    expect(await load(fields)).toMatchObject({ errors: [], created: 1 });
    return store.job((await store.browse({}, { limit: 1 })).rows[0].id);
  }
  const line = async () => JSON.parse((await Array.fromAsync(await exportJobs(store, {}, { format: 'jsonl' })))[0]);
  return { store, load, copyOf, line };
}

describe('a hand-written line', () => {
  it.each([
    [{}, 'import:VjuetDXrijyfFLZiQ7ONH11g:1'],
    [{ ...OPTIONS, headers: { tenant: 'a' } }, 'import:i34qhxcYVcRZJn91M4-0MDyg:1'],
    [{ retryForMs: null }, 'import:mBjXTpidl2WKeiaEEPPbUfkO:1'],
  ])('with %j keeps its key', async (fields, key) => {
    expect((await setUp().copyOf(fields)).dedupeKey).toBe(key);
  });

  it.each([{}, { id: 'mine' }])('with %j sets its options like a call', async (fields) => {
    const { store, copyOf } = setUp();
    await publishRules(store, 'mail', { defaults: { priority: 3 } });
    expect(levelsOf(await copyOf({ ...OPTIONS, ...fields }))).toMatchObject({
      maxAttempts: 'call',
      timeoutMs: 'call',
      retryForMs: 'call',
      priority: 'queue',
      backoff: 'builtIn',
    });
  });
});

describe('an export of an earlier release', () => {
  it('keeps its key and its facts, and gets the levels of the defaults that fill it in', async () => {
    const { store, copyOf } = setUp();
    await publishRules(store, 'mail', { defaults: { backoff: DEFAULT_BACKOFF } });
    const copy = await copyOf(EARLIER_EXPORT);
    expect([copy.dedupeKey, copy.headers, copy.levels]).toEqual([EARLIER_KEY, { tenant: 'a' }, 0]);
    const levels = { maxAttempts: 'call', timeoutMs: 'call', backoff: 'queue' };
    expect(copy.meta).toEqual({ ...META, retryForMs: 60_000, levels });
  });

  it('has the same key as a new export of its job', async () => {
    const { store, line } = setUp();
    const meta = { ...META, retryForMs: 60_000, expiresInMs: 9000, levels: { maxAttempts: 'call', timeoutMs: 'call' } };
    await store.enqueue([{ ...JOB, payload: '1', timeoutMs: 5, headers: { tenant: 'a' }, levels: 0, meta }]);
    const copy = await setUp().copyOf({ ...(await line()), id: EARLIER_EXPORT.id });
    expect([copy.dedupeKey, copy.levels, copy.meta]).toEqual([EARLIER_KEY, 0, meta]);
  });

  it('is recognized as that of a job which this release has stored', async () => {
    const { store, load, line } = setUp();
    await new Queue('mail', { store }).enqueue('send', 1, { timeoutMs: 5 });
    const earlier = { ...(await line()), levels: undefined, headers: { 'holdfast-options': 'timeoutMs' } };
    expect(await load(earlier)).toMatchObject({ created: 0, duplicates: 1 });
  });
});

describe('an export', () => {
  it('has readable levels, which an import restores', async () => {
    const { store, line } = setUp();
    const defaults = mergedDefaults({ timeoutMs: 5, retryForMs: 60_000 }, { priority: 1 });
    await new Queue('mail', { store, defaults }).enqueue('send', 1, { backoff: DEFAULT_BACKOFF });
    const levels = {
      priority: 'queue',
      maxAttempts: 'builtIn',
      backoff: 'call',
      timeoutMs: 'application',
      retryForMs: 'application',
    };
    expect(await line()).toMatchObject({ levels });
    const target = setUp();
    await publishRules(target.store, 'mail', { defaults: { backoff: { kind: 'fixed', baseMs: 1 } } });
    const copy = await target.copyOf(await line());
    expect([levelsOf(copy), copy.backoff]).toMatchObject([levels, undefined]);
  });

  it('keeps the whole meta, even what only a later release knows', async () => {
    const { store, line } = setUp();
    const meta = { ...META, retryForMs: null, later: [1], levels: { later: 'queue' } };
    await store.enqueue([{ ...JOB, payload: '1', meta }]);
    expect(await line()).not.toHaveProperty('headers');
    expect((await setUp().copyOf(await line())).meta).toEqual(meta);
  });

  it('can be given further options, or lose some', async () => {
    const [plain, limited] = [setUp(), setUp()];
    await new Queue('mail', { store: plain.store }).enqueue('send', 1);
    const added = await setUp().copyOf({ ...(await plain.line()), timeoutMs: 5, retryForMs: 60_000 });
    expect(levelsOf(added)).toMatchObject({ timeoutMs: 'call', retryForMs: 'call' });
    await new Queue('mail', { store: limited.store, defaults: OPTIONS }).enqueue('send', 1);
    const removed = await setUp().copyOf({ ...(await limited.line()), timeoutMs: undefined, retryForMs: undefined });
    expect([removed.meta, levelsOf(removed).timeoutMs]).toEqual([undefined, 'builtIn']);
  });
});

it.each([
  [{ headers: { 'holdfast-retry-for': '1' } }, /^headers.holdfast-retry-for has a name that Holdfast reserves/],
  [{ state: 'dead', levels: {}, headers: { 'holdfast-schedule': '1 a' } }, /^headers.holdfast-schedule has a name/],
  [{ state: 'dead', headers: { 'holdfast-options': 7 } }, /^headers.holdfast-options /],
  [{ levels: 196 }, /^levels must be an object/],
  [{ levels: { maxAtempts: 'call' } }, /^levels.maxAtempts .*maxAttempts/],
  [{ levels: { priority: 'job' } }, /^levels.priority must be .*'call'/],
  [{ meta: [] }, /^meta must be an object/],
  [{ meta: { retryForMs: 1 } }, /^meta.retryForMs is not allowed/],
  [{ meta: { levels: {} } }, /^meta.levels is not allowed/],
  [{ meta: { schedule: { key: 'a' } } }, /^meta.schedule must be/],
  [{ meta: { schedule: { key: 'a\ud800', tickAtMs: 1 } } }, /^meta.schedule must be/],
  [{ meta: { expiresInMs: '1' } }, /^meta.expiresInMs must be a positive number/],
  [{ meta: { codec: 'other' } }, /^meta.codec must be 'rich'/],
  [{ meta: { later: 'x'.repeat(9000) } }, /^meta /],
  [{ retryForMs: 1 }, /^retryForMs must be/],
])('rejects a line with invalid facts (%#)', async (fields, message) => {
  expect((await setUp().load(fields)).errors).toEqual([{ line: 1, message: expect.stringMatching(message) }]);
});
