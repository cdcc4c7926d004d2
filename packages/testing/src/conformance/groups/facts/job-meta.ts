import type { JobMeta, LeasedJob, NewJob } from '@holdfast/contract';
import { levelsOf, STORE_LIMITS, UNRECORDED_LEVELS, withLevel } from '@holdfast/contract/internal';
import { BUILT_IN_LEVELS } from '@holdfast/contract/rules';
import { expect } from 'vitest';
import { type Fixture, JOB, present, type TestGroup } from '../../fixture.js';
import { BY, FlowFixture, HOUR_MS } from '../flows/flow-fixture.js';
import { jsonOfSize, UNKNOWN_KEYS } from './odd-json.js';

type Facts = Pick<NewJob, 'levels' | 'meta' | 'headers'>;

const CLONED_META: JobMeta = {
  retryForMs: 60_000,
  levels: { retryForMs: 'application' },
  codec: 'rich',
  schedule: { key: '"née" report', tickAtMs: 1000 },
  sqsTypes: 'size=Number',
  sqsTraceHeader: 'Root=1',
  sqsDeduplicationId: 'once',
  beanstalkTtrSeconds: 30,
  ...UNKNOWN_KEYS,
};
const META: JobMeta = { ...CLONED_META, expiresInMs: 5000, scheduleId: 'abc' };
const LEVELS = withLevel(withLevel(BUILT_IN_LEVELS, 'maxAttempts', 'queue'), 'backoff', 'application');
const FACTS = { levels: LEVELS, meta: META, headers: { tenant: 'a' } };

/** Neighbours differ in one field, because a store may share what the jobs of a call have in common. */
const VARIANTS: readonly Facts[] = [
  FACTS,
  { levels: LEVELS, meta: META },
  { levels: LEVELS, meta: { retryForMs: null } },
  { levels: LEVELS },
  { levels: 0xff },
  {},
  { meta: META },
  { levels: UNRECORDED_LEVELS, meta: META },
  { levels: UNRECORDED_LEVELS },
  { levels: UNRECORDED_LEVELS, headers: { tenant: 'a' } },
];
/** A store returns no `levels` for these, but would infer others if they were not passed. */
const PLAIN = { levels: BUILT_IN_LEVELS };
const VARIANT_JOBS = VARIANTS.map((facts) => ({ ...JOB, ...PLAIN, ...facts }));

function factsOf({ levels, meta, headers }: Pick<LeasedJob, keyof Facts>) {
  return { levels, meta, headers };
}

async function storedFacts(fixture: Fixture, ids: readonly string[]) {
  return (await Promise.all(ids.map((id) => fixture.job(id)))).map(factsOf);
}

async function enqueueVariants(fixture: Fixture): Promise<string[]> {
  return (await fixture.store.enqueue(VARIANT_JOBS)).map(({ id }) => id);
}

async function claimedFacts(fixture: Fixture) {
  return (await fixture.claim({ limit: 100 })).map(factsOf);
}

async function cloneOf(fixture: Fixture, job: Partial<NewJob>, changes?: { payload: string }): Promise<string> {
  return present(await fixture.store.clone(await fixture.add(job), BY, changes)).id;
}

async function areReplaced(fixture: Fixture, onConflict: 'replace' | 'debounce'): Promise<void> {
  const dedupe = { key: 'k', onConflict };
  const id = await fixture.add({ dedupe });
  for (const facts of [...VARIANTS, FACTS, {}]) {
    expect(await fixture.enqueue({ ...PLAIN, ...facts, dedupe })).toMatchObject([{ id, outcome: 'replaced' }]);
    expect(await storedFacts(fixture, [id])).toEqual([facts]);
  }
  await fixture.enqueue({ ...FACTS, dedupe });
  await fixture.reopen('killed');
  expect(await claimedFacts(fixture)).toEqual([FACTS]);
}

export const jobMetaRules: TestGroup = {
  async 'are returned whole by job, jobDetails and claim, for each job of a call'(fixture) {
    const ids = await enqueueVariants(fixture);
    expect(await storedFacts(fixture, ids)).toEqual(VARIANTS);
    const details = await fixture.store.jobDetails?.(ids);
    if (details !== undefined) expect(details.map((job) => factsOf(present(job)))).toEqual(VARIANTS);
    expect(await claimedFacts(fixture)).toEqual(VARIANTS);
  },

  async 'are kept for single jobs, with or without a request id or a dedupe key'(fixture) {
    const ids: string[] = [];
    for (const [index, job] of VARIANT_JOBS.entries()) {
      const key = String(index);
      ids.push(await fixture.add(job), await fixture.add({ ...job, dedupe: { key } }));
      ids.push(present((await fixture.store.enqueue([job], { requestId: key }))[0]).id);
    }
    expect(await storedFacts(fixture, ids)).toEqual(VARIANTS.flatMap((facts) => [facts, facts, facts]));
  },

  async 'are kept for concurrent calls'(fixture) {
    const ids = await Promise.all(VARIANT_JOBS.map((job) => fixture.add(job)));
    expect(await storedFacts(fixture, ids)).toEqual(VARIANTS);
  },

  async 'are kept for the jobs of a commit, through its decisions'(fixture) {
    const flows = new FlowFixture(fixture);
    const [written] = await flows.entries.write([{ key: 'all', jobs: VARIANT_JOBS }]);
    expect(await storedFacts(fixture, present(written).jobIds)).toEqual(VARIANTS);
    const id = await flows.failed({ ...FACTS, queue: 'other', noticeTag: 'a' });
    await flows.decide('resume', id);
    expect(factsOf(await fixture.claimOne({ queues: ['other'] }))).toEqual(FACTS);
  },

  async 'are omitted for a job without options'(fixture) {
    await fixture.store.enqueue([{ queue: JOB.queue, name: JOB.name, payload: '', meta: {} }]);
    const job = await fixture.claimOne();
    for (const shown of [job, await fixture.job(job.id)]) {
      for (const field of ['levels', 'meta', 'runMeta', 'headers']) expect(shown).not.toHaveProperty(field);
    }
  },

  async 'attribute each option to the call if no levels are passed, even one that equals the default'(fixture) {
    const { queue, name, payload } = JOB;
    const options = { priority: 0, maxAttempts: 5, backoff: present(JOB.backoff), timeoutMs: 1000 };
    const entries = Object.entries(options);
    await fixture.store.enqueue(entries.map(([option, value]) => ({ queue, name, payload, [option]: value })));
    const jobs = await fixture.claim();
    const ofCall = jobs.map((job) => Object.entries(levelsOf(job)).filter(([, level]) => level !== 'builtIn'));
    expect(ofCall).toEqual(entries.map(([option]) => [[option, 'call']]));
    expect(jobs.filter(({ headers, meta }) => headers ?? meta)).toEqual([]);
  },

  async 'can have their full size beside the largest headers'(fixture) {
    const headers = { h: 'v'.repeat(STORE_LIMITS.headersBytesMax - 1) };
    const variants = [jsonOfSize(STORE_LIMITS.metaBytesMax), META].map((meta) => ({ ...FACTS, meta, headers }));
    await fixture.enqueue(...variants);
    expect(await claimedFacts(fixture)).toEqual(variants);
  },

  async 'are not changed through the objects that were passed or returned'(fixture) {
    const meta = structuredClone(META);
    const { id, meta: claimed } = await fixture.leased({ ...FACTS, meta });
    for (const copy of [meta, claimed, (await fixture.job(id)).meta]) Reflect.set(present(copy?.schedule), 'key', 'b');
    expect(await storedFacts(fixture, [id])).toEqual([FACTS]);
  },

  'are replaced with the job': (fixture) => areReplaced(fixture, 'replace'),
  'are replaced by a debounced call': (fixture) => areReplaced(fixture, 'debounce'),

  async 'are not changed by a duplicate, and a follower has its own'(fixture) {
    const dedupe = { key: 'k', onConflict: 'debounce' } as const;
    const holder = await fixture.leased({ ...FACTS, dedupe });
    const other = { levels: 0xff, meta: { retryForMs: 2000 } };
    expect(await fixture.add({ ...other, dedupe: { key: 'k' } })).toBe(holder.id);
    await fixture.add({ ...other, dedupe });
    expect(await storedFacts(fixture, [holder.id])).toEqual([FACTS]);
    await fixture.ack(holder);
    await fixture.eventually(async () => expect(await claimedFacts(fixture)).toEqual([other]));
  },

  async 'are copied to a clone, without the expiry and the id of the schedule'(fixture) {
    const unrecorded = { levels: UNRECORDED_LEVELS };
    const ids = [
      await cloneOf(fixture, FACTS),
      await cloneOf(fixture, FACTS, { payload: 'new' }),
      await cloneOf(fixture, { ...PLAIN, priority: 3, timeoutMs: 7 }),
      await cloneOf(fixture, { ...unrecorded, meta: { expiresInMs: 5000, scheduleId: 'abc' } }),
    ];
    const cloned = { ...FACTS, meta: CLONED_META };
    expect(await storedFacts(fixture, ids)).toEqual([cloned, cloned, {}, unrecorded]);
    await fixture.reopen('killed');
    expect(await storedFacts(fixture, ids)).toEqual([cloned, cloned, {}, unrecorded]);
  },

  async 'are kept through attempts and operator actions'(fixture) {
    const { store } = fixture;
    const ids = await enqueueVariants(fixture);
    for (const job of await fixture.claim({ limit: 100 })) await fixture.release(job, HOUR_MS);
    await store.reprioritise({ ids }, 9, BY);
    await store.transfer({ ids }, 'other', BY);
    await store.runNow({ ids }, BY);
    for (const job of await fixture.claim({ limit: 100, queues: ['other'] })) await fixture.fail(job, 'dead');
    expect(await storedFacts(fixture, ids)).toEqual(VARIANTS);
    expect((await store.redrive({ ids }, BY)).done).toBe(ids.length);
    const again = await fixture.claim({ limit: 100, queues: ['other'] });
    expect(ids.map((id) => factsOf(present(again.find((job) => job.id === id))))).toEqual(VARIANTS);
    await store.ack(again.map(({ id, token }) => ({ id, token })));
    expect(await storedFacts(fixture, ids)).toEqual(VARIANTS);
  },

  async 'survive restarts and compaction'(fixture) {
    const ids = await enqueueVariants(fixture);
    await fixture.afterEachRestart(async () => expect(await storedFacts(fixture, ids)).toEqual(VARIANTS));
    expect(await claimedFacts(fixture)).toEqual(VARIANTS);
  },
};
