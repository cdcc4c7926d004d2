import type { JobFilter, JobRow, JobStore, NewJob, PageRequest } from '@holdfast/contract';
import { payloadHas, TextSearch } from '@holdfast/contract/internal';
import { Queue } from '@holdfast/core';
import { expect, onTestFinished } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import { expectBoundedGroupReads } from './error-groups.js';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';
import { openCounted } from './round-trips.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1000, leaseMs: 600_000, worker: 'one' };
const MIB = 1024 * 1024;

/** Each is used as a payload and as an error message. Most spell a term in a way that a database would not find. */
const TEXTS = [
  '{"to":"KIOSK-7"}',
  '{"to":"\u212aios\u212a-7"}',
  '{"to":"tax\u0130"}',
  String.raw`{"to":"\u006biosk-7"}`,
  String.raw`{"to":"say \"hi\"\nto a\/b"}`,
  '{"to":"Mu\u0308ller\u037e 100%_"}',
  '{"to":"東京 100"}',
  '{"to":100}',
  'C:\\new\0kiosk\u0001',
  `{"to":"kiosk-7","html":"${'a'.repeat(20_000)}"}`,
];
const TERMS = [
  'kiosk-7',
  'KIOSK',
  'taxi',
  'say "hi"',
  'a/b',
  'müller;',
  '100%_',
  '100',
  '東京',
  'C:\\new',
  'r: {',
  'absent',
];

/** Tests searches, and the number and size of the responses to reads. */
export function exerciseReads<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  databaseTest('a search finds exactly the jobs that match, however they spell the term', expectExactSearches);
  databaseTest('a search counts and pages past the jobs that the database rules out', expectExactCursors);
  databaseTest('no response holds many large payloads', (harness) => expectBoundedReads(harness, port));
  databaseTest('no response grows with the number of error groups', (harness) =>
    expectBoundedGroupReads(harness, port),
  );
  databaseTest('a list of jobs ends early if their errors are large', expectBoundedHistories);
  databaseTest('a job keeps only its latest 100 changes of time, and its other actions', async (harness) => {
    const queue = new Queue('mail', { store: await harness.open() });
    const { id } = await queue.enqueue('send', null);
    await queue.reprioritise([id], 1, { reason: 'first' });
    const reasons = Array.from({ length: 102 }, (_, index) => `${index}`);
    for (const reason of reasons) await queue.store.reschedule({ ids: [id] }, 0, { actor: 'ada', reason });
    expect((await queue.job(id))?.acts.map(({ reason }) => reason)).toEqual(['first', ...reasons.slice(2)]);
  });

  databaseTest('queue.jobs() reads a page in a few round trips', async (harness) => {
    const { store, fewestTrips } = await openCounted(harness, port);
    await store.enqueue(Array.from({ length: 200 }, (_, index) => ({ ...JOB, dedupe: { key: `${index}` } })));
    const list = async (): Promise<void> => {
      const ids = [];
      for await (const { id } of new Queue('mail', { store }).jobs()) ids.push(id);
      expect(ids).toHaveLength(200);
    };
    expect(await fewestTrips(list)).toBeLessThan(50);
  });
}

async function add(store: JobStore, jobs: readonly Partial<NewJob>[]): Promise<string[]> {
  return (await store.enqueue(jobs.map((job) => ({ ...JOB, ...job })))).map(({ id }) => id);
}

async function search(store: JobStore, filter: JobFilter, page: PageRequest = { limit: 200 }) {
  const rows: JobRow[] = [];
  let [cursor, scanned]: [string | undefined, number] = [undefined, 0];
  do {
    const found = await store.browse(filter, { ...page, ...(cursor && { cursor }) });
    rows.push(...found.rows);
    [cursor, scanned] = [found.next, scanned + found.scan!.scanned];
  } while (cursor !== undefined);
  return { rows, ids: rows.map(({ id }) => id).reverse(), scanned };
}

async function expectExactSearches(harness: SqlStoreHarness<unknown>): Promise<void> {
  const store = await harness.open();
  const errors = TEXTS.map((text) => ({ class: 'Error', message: text.slice(0, 8000) }));
  const dead = await add(store, Array(errors.length).fill({}));
  const leases = await store.claim(CLAIM);
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail(leases.map(({ id, token }) => ({ id, token, error: errors[dead.indexOf(id)]!, then: 'dead' })));
  const others = [...TEXTS.map((payload) => ({ payload })), { name: 'Kiosk' }, { payload: Buffer.from('kiosk') }];
  const ids = [...dead, ...(await add(store, others))];
  const jobs = [...errors.map((lastError) => ({ lastError })), ...others].map((job) => ({
    lastError: undefined,
    ...JOB,
    ...job,
  }));

  for (const term of TERMS) {
    const [text, field] = [new TextSearch(term), { path: 'to', value: term }];
    for (const [filter, matches] of [
      [{ text: term }, jobs.map((job) => text.inJob(job))],
      [{ errorText: term }, jobs.map(({ lastError }) => text.inError(lastError))],
      [{ payload: field }, jobs.map(({ payload }) => payloadHas(payload, field))],
    ] as const) {
      const expected = ids.filter((_, index) => matches[index]);
      expect(await search(store, filter), JSON.stringify(filter)).toMatchObject({ ids: expected, scanned: ids.length });
      const scope = { ...filter, queue: 'mail', name: 'send', state: 'dead' } as const;
      expect((await search(store, scope)).ids).toEqual(expected.filter((id) => dead.includes(id)));
    }
  }
}

async function expectExactCursors(harness: SqlStoreHarness<unknown>): Promise<void> {
  const store = await harness.open();
  // The newest jobs are mostly ruled out, and the oldest all match.
  const isMatch = (index: number): boolean => index < 700 || index % 400 === 0;
  const ids = await add(
    store,
    Array.from({ length: 3000 }, (_, index) => ({ payload: isMatch(index) ? '"kiosk"' : '"door"' })),
  );
  const [filter, expected] = [{ text: 'kiosk' }, ids.filter((_, index) => isMatch(index))];
  for (const page of [{ limit: 200 }, { limit: 150, scanMax: 777 }]) {
    expect(await search(store, filter, page)).toMatchObject({ ids: expected, scanned: ids.length });
  }
  expect(await store.browse(filter, { limit: 5, scanMax: 100 })).toMatchObject({
    next: ids[2900],
    scan: { scanned: 100 },
  });
  expect((await store.plan({ all: filter })).matched).toEqual({ value: expected.length, relation: 'exact' });
}

async function expectBoundedReads(harness: SqlStoreHarness<unknown>, port: number): Promise<void> {
  const { proxy, url } = await TcpProxy.before(harness.url, port);
  onTestFinished(() => proxy.close());
  const store = await harness.open({ connectionString: url });
  const ids = await add(
    store,
    Array.from({ length: 24 }, (_, user) => ({ payload: JSON.stringify({ user, html: 'é'.repeat(MIB / 4) }) })),
  );
  const small = await add(store, [{ payload: '"é"' }]);
  const previews = { limit: 200, withPayload: true, payloadBytesMax: 1000 };
  const payloads = [small.map(() => '"é"'), ids.map(() => undefined)].flat();

  expect((await search(store, { payload: { path: 'user', value: '3' } })).ids).toEqual([ids[3]]);
  expect((await store.browse({}, previews)).rows.map(({ payload }) => payload)).toEqual(payloads);
  for (const filter of [{ text: 'é' }, { attemptsMin: 0 }]) {
    expect((await search(store, filter, previews)).rows.map(({ payload }) => payload)).toEqual(payloads);
  }
  const { rows } = await search(store, { attemptsMin: 0 }, { limit: 200, withPayload: true });
  expect(rows.map(({ payload }) => Buffer.byteLength(payload!))).toEqual(rows.map(({ payloadBytes }) => payloadBytes));
  expect((await store.plan({ all: { text: 'html' } })).matched.value).toBe(ids.length);
  const listed = [];
  for await (const { id } of new Queue('mail', { store }).jobs()) listed.unshift(id);
  expect(listed).toEqual([...ids, ...small]);
  expect(proxy.largestResponse).toBeLessThan(5 * MIB);
}

async function expectBoundedHistories(harness: SqlStoreHarness<unknown>): Promise<void> {
  const store = await harness.open();
  const ids = await add(store, Array(300).fill({}));
  const error = { class: 'Error', message: 'm'.repeat(8000), stack: 's'.repeat(8000) };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail((await store.claim(CLAIM)).map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  const jobs = await store.jobDetails(ids);
  expect(jobs.map((job) => job?.id)).toEqual(ids.slice(0, Math.floor((4 * MIB) / 16_002)));
}
