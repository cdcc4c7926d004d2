import { closeSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { join as joinPath } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { inColumns } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import { decodeSegmentHeader } from '../../../src/log-store/log/format/segment-header.js';
import { tryLockFile } from '../../../src/log-store/log/locking/file-lock.js';
import { LOG_FEATURE } from '../../../src/log-store/log/log-record.js';
import { ProcessDirectory } from '../../../src/log-store/processes/process-directory.js';
import { readClaimed } from '../../../src/log-store/protocol/claimed-batch.js';
import { convertedArgs, FOR_PREVIOUS } from '../../../src/log-store/protocol/socket/previous-release.js';
import { SHAPE } from '../model/engine-harness.js';
import { ERROR, LEVELS, META } from '../model/fact-harness.js';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { CLAIM, EVENTUALLY, JOB, join } from './members.js';
import { RawClient } from './raw-client.js';

const { levels: _, ...PREVIOUS_SHAPE } = SHAPE;
const HEADERS = { 'holdfast-retry-for': '5000', 'holdfast-schedule': '1700000000000 größe' };
const LINES =
  '\nnot retried, because its time for retries would have been exceeded (retryForMs)\nin the step "charge"' +
  '\nerror codes: code ECONNRESET';
const PREVIOUS_ERROR = { class: ERROR.class, message: ERROR.message, stack: ERROR.stack + LINES };

function hasBit(directory: string): boolean {
  const segments = readdirSync(directory).filter((name) => name.endsWith('.segment'));
  const last = segments.sort().at(-1)!;
  const { incompatibleFeatures } = decodeSegmentHeader(readFileSync(joinPath(directory, last)), last);
  return (incompatibleFeatures & LOG_FEATURE.errorDetails) !== 0;
}

/** Starts a session as release 0.5.0 does, without connecting. Returns a function that ends it as a kill would. */
function startPreviousSession(directory: string): () => void {
  const processes = new ProcessDirectory(directory, () => {});
  processes.register(false).release();
  const descriptor = openSync(joinPath(processes.path, '1-0123456789ab'), 'w');
  expect(tryLockFile(descriptor, 'exclusive')).toBe(true);
  const end = vi.fn().mockImplementationOnce(() => closeSync(descriptor));
  onTestFinished(end);
  return end;
}

it.each([true, false])(
  'waits with the feature bit for a process that is not connected (shared: %s)',
  async (shared) => {
    const directory = scratchDirectory();
    const end = startPreviousSession(directory);
    await join(directory, { shared });
    expect(hasBit(directory)).toBe(false);
    end();
    await vi.waitUntil(() => hasBit(directory), EVENTUALLY);
  },
);

it('does not wait for the processes of this release', async () => {
  const directory = scratchDirectory();
  const session = new ProcessDirectory(directory, () => {}).register(false);
  onTestFinished(() => session.release());
  await join(directory);
  expect(hasBit(directory)).toBe(true);
});

it('reads the jobs and errors of a connected process of the previous release', async () => {
  const directory = scratchDirectory();
  const store = await join(directory);
  const previous = await RawClient.greeted(directory, { knowsFacts: false });
  const jobs = inColumns([{ shape: PREVIOUS_SHAPE, payload: '{}', extras: { headers: { ...HEADERS, a: 'b' } } }]);
  await previous.call('enqueue', jobs);
  const { result } = await previous.call('claim', { ...CLAIM, waitMs: 0 });
  const [ids, tokens] = [result.numbers.slice(0, 1), result.numbers.slice(1, 2)];
  await previous.call('fail', { ids, tokens, errors: [PREVIOUS_ERROR], thens: ['dead'] });
  const job = await store.job((await store.browse({}, { limit: 1 })).rows[0]!.id);
  const { origin: _origin, ...error } = ERROR;
  expect([job?.levels, job?.headers, job?.meta, job?.attemptLog[0]?.error]).toEqual([0, { a: 'b' }, META, error]);
});

it('gives a process of the previous release its headers and stack lines', async () => {
  const directory = scratchDirectory();
  const store = await join(directory);
  const previous = await RawClient.greeted(directory, { knowsFacts: false });
  await store.enqueue([JOB, { ...JOB, backoff: undefined, maxAttempts: 5 }, { ...JOB, meta: META }]);
  const { result } = await previous.call('claim', { ...CLAIM, limit: 3, waitMs: 0 });
  const tag = (await store.browse({}, { limit: 1 })).rows[0]!.id.split('-')[0]!;
  const claimed = readClaimed(result, tag, CLAIM.leaseMs);
  expect(claimed.map(({ headers }) => headers)).toEqual([undefined, { 'holdfast-options': 'maxAttempts' }, HEADERS]);
  const { id, token } = claimed[2]!;
  // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
  await store.fail([{ id, token, error: ERROR, then: 'dead' }]);
  const { result: job } = await previous.call('job', [id]);
  expect([job.levels, job.meta, job.headers]).toEqual([undefined, undefined, HEADERS]);
  expect(job.attemptLog[0].error).toEqual(PREVIOUS_ERROR);
  const { result: end } = await previous.call('waitForEnd', [{ queue: JOB.queue, id }]);
  expect(end).toEqual({ state: 'dead', lastError: PREVIOUS_ERROR });
});

it('converts every call with facts for an owner of the previous release, and keeps the original for the next', () => {
  const jobs = inColumns([
    { shape: { ...SHAPE, maxAttempts: 7, levels: LEVELS }, payload: '', extras: { meta: META } },
  ]);
  const calls = {
    enqueue: jobs,
    fail: { errors: [ERROR] },
    commit: [{ writes: [], jobs, decide: [{ id: 'a', to: 'fail', error: ERROR }] }],
    act: [{ kind: 'end', ending: { state: 'dead', errors: { a: ERROR } } }, { ids: ['a'] }],
  };
  const original = structuredClone(calls);
  const converted = Object.entries(calls).map(([method, args]) => convertedArgs(method, args, FOR_PREVIOUS));
  expect(converted).toMatchObject([
    { extras: [{ headers: HEADERS }] },
    { errors: [PREVIOUS_ERROR] },
    [{ jobs: { extras: [{ headers: HEADERS }] }, decide: [{ error: PREVIOUS_ERROR }] }],
    [{ ending: { errors: { a: PREVIOUS_ERROR } } }, { ids: ['a'] }],
  ]);
  expect(calls).toEqual(original);
});
