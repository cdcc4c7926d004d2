/** The details of errors need a feature of the log that release 0.5.0 lacks. */
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { JobError, JobStore } from '@holdfast/contract';
import { levelOf } from '@holdfast/contract/internal';
import * as current from '@holdfast/core';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';
import { keepingFormat } from './deployment.js';
import { Traffic } from './traffic.js';

/** What the earlier format can hold of `ERROR`. */
const EARLIER = { class: 'Error', message: 'No.', stack: 'Error: No.', status: 503, endedBy: 'retryForMs' } as const;
const ERROR: JobError = { ...EARLIER, origin: 'handler', deadlineMs: 7 };
const FACTS = { timeoutMs: 7000, meta: { retryForMs: 9000 } };
const BY = { actor: 'ada' };
/** Longer than the interval in which an owner checks for processes of the previous release. */
const CHECKED_MS = 1200;

let released: typeof current;
let directory: string;

beforeEach(async ({ skip }) => {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  released = loadRelease(release, 'core');
  const { path, remove } = await temporaryDirectory();
  directory = join(path, 'log');
  onTestFinished(remove);
});

async function open(core: typeof current): Promise<JobStore> {
  const store = await core.openLogStore({ directory, shared: true });
  onTestFinished(() => store.close());
  return store;
}

/** Makes a new job dead with `ERROR`. */
async function failJob(store: JobStore): Promise<string> {
  await store.enqueue([{ queue: 'failing', name: 'send', payload: '{}', ...FACTS }]);
  const [job] = await store.claim({ queues: ['failing'], limit: 1, leaseMs: 60_000, worker: 'one' });
  await store.note([{ id: job!.id, token: job!.token, runMeta: { lastChanceAttempt: 1 } }]);
  // biome-ignore lint/suspicious/noThenProperty: The contract has this field.
  expect(await store.fail([{ id: job!.id, token: job!.token, error: ERROR, then: 'dead' }])).toEqual(['ok']);
  return job!.id;
}

async function errorOf(store: JobStore, id: string): Promise<JobError | undefined> {
  return (await store.job(id))!.attemptLog[0]!.error;
}

it('the previous release opens the log again if one of its processes had it open until the end', async () => {
  const old = await open(released);
  const store = await open(current);
  const keyed = { queue: 'mail', name: 'send', payload: '{}', dedupe: { key: 'one', onConflict: 'replace' } } as const;
  const ids = [await failJob(store)];
  {
    await using _ = await keepingFormat(directory);
    await old.close();
    ids.push(await failJob(store));
    await store.enqueue([{ ...keyed, ...FACTS }]);
    await setTimeout(CHECKED_MS);
    ids.push(await failJob(store));
    for (const id of ids) expect(await errorOf(store, id)).toEqual(EARLIER);
    await store.close();
  }

  const rolledBack = await open(released);
  const stack =
    'Error: No.\nnot retried, because its time for retries would have been exceeded (retryForMs)\nerror codes: status 503';
  for (const id of ids) {
    expect(await errorOf(rolledBack, id)).toEqual({ class: 'Error', message: 'No.', stack });
    expect(await new released.Queue('failing', { store: rolledBack }).job(id)).toMatchObject(FACTS.meta);
  }

  // The current code stored these two jobs while it was the owner.
  const redriven = ids.at(-1)!;
  const clone = await rolledBack.clone(redriven, BY);
  await rolledBack.redrive({ ids: [redriven] }, BY);
  const [replaced] = await rolledBack.enqueue([{ ...keyed, timeoutMs: 8000 }]);
  expect(replaced).toMatchObject({ outcome: 'replaced' });
  await rolledBack.close();
  const upgraded = await open(current);
  const jobs = await Promise.all([clone!.id, redriven, replaced!.id].map((id) => upgraded.job(id)));
  expect(jobs.map((job) => [job!.meta?.retryForMs, levelOf(job!, 'timeoutMs'), job!.runMeta, job!.headers])).toEqual([
    [9000, 'call', undefined, undefined],
    [9000, 'call', undefined, undefined],
    [undefined, undefined, undefined, undefined],
  ]);
});

it('the log changes its format under traffic once the previous release has left, which then rejects it', async () => {
  const old = await open(released);
  const store = await open(current);
  const earlier = await failJob(store);
  const traffic = new Traffic(store);
  onTestFinished(() => traffic.stop());
  await traffic.completes(20);
  {
    await using _ = await keepingFormat(directory);
    await old.close();
    await traffic.completes(20);
  }
  await expect.poll(async () => errorOf(store, await failJob(store))).toEqual(ERROR);
  await traffic.completes(20);
  await traffic.stop();
  expect(traffic.errors).toEqual([]);
  expect(traffic.completed.toSorted()).toEqual(traffic.enqueued.toSorted());

  const later = await failJob(store);
  const late = await open(released);
  expect(await errorOf(late, later)).toMatchObject({ stack: expect.stringContaining('error codes: status 503') });
  await late.close();
  await store.close();
  await expect(open(released)).rejects.toMatchObject({ code: 'LOG_VERSION' });
  const reopened = await open(current);
  expect([await errorOf(reopened, earlier), await errorOf(reopened, later)]).toEqual([EARLIER, ERROR]);
});
