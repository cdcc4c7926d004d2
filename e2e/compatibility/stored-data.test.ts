import type { JobDetail, JobStore } from '@holdfast/contract';
import { openLogStore, Queue } from '@holdfast/core';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../demo/eventually.js';
import { type ExpectedData, recorded, retentionOf } from './expected-data.js';
import { RELEASES } from './release.js';
import { MARIADB, POSTGRES, restoreDatabase, skipReason } from './restore-database.js';
import { restoreLog } from './restore-log.js';
import type { RestoredStore } from './restored-store.js';

const SKIP_REASONS = new Map([
  [POSTGRES, await skipReason(POSTGRES)],
  [MARIADB, await skipReason(MARIADB)],
]);

for (const release of RELEASES) {
  describe(`log data of ${release.name}`, () => {
    testStoredData(() => restoreLog(release));

    it('opens on the engine thread with the real clock, and keeps the finished jobs', async () => {
      const { directory, expected, remove } = await restoreLog(release);
      onTestFinished(remove);
      const store = await openLogStore({ directory, ...retentionOf(expected) });
      onTestFinished(() => store.close());
      const finished = Object.values(expected.jobs).filter(({ state }) => state !== 'ready' && state !== 'scheduled');
      await expectJobs(store, finished);
    });
  });

  for (const [database, reason] of SKIP_REASONS) {
    describe(`${database.name} data of ${release.name}`, () => {
      if (reason === undefined) testStoredData(() => restoreDatabase(database, release));
      else it('opens', ({ skip }) => skip(reason));
    });
  }
}

/** The tests share one copy, and each opens it again. Only the last two tests change jobs. */
function testStoredData(restore: () => Promise<RestoredStore>): void {
  let copy: RestoredStore;
  let expected: ExpectedData;
  let store: JobStore;

  beforeAll(async () => {
    copy = await restore();
    expected = copy.expected;
    return copy.remove;
  });

  beforeEach(async () => {
    store = await copy.open();
    return () => store.close();
  });

  beforeEach(async () => {
    await eventually('the recorded leases end', 60_000, async () =>
      (await store.queues()).every(({ counts }) => counts.leased === 0) ? true : undefined,
    );
  });

  it('has every job with its payload, result and history, and none that was removed', async () => {
    await expectJobs(store, Object.values(expected.jobs));
    for (const id of expected.gone) expect(await store.job(id), id).toBeUndefined();
  });

  it('has every queue with its counts and its pause', async () => {
    const queues = (await store.queues()).filter(({ counts }) => Object.values(counts).some((count) => count > 0));
    expect(recorded(queues, expected.queues)).toEqual(expected.queues);
  });

  it('decodes JSON payloads with the default codec', async () => {
    const mail = new Queue('mail', { store });
    const jobs = Object.values(expected.jobs).filter(({ queue }) => queue === mail.name);
    const payloads = await Promise.all(jobs.map(async ({ id }) => (await mail.job(id))?.payload));
    expect(payloads).toEqual(jobs.map(({ payload }) => JSON.parse(payload as string)));
  });

  it('reports a duplicate for each dedupe key that is taken', async () => {
    for (const { job, answer } of expected.then.duplicates) expect(await store.enqueue([job])).toMatchObject([answer]);
  });

  it('returns the original result for a repeated request id', async () => {
    for (const { requestId, jobs, answers } of expected.then.requests) {
      expect(await store.enqueue(jobs, { requestId })).toMatchObject(answers);
    }
  });

  it('rejects acks with the tokens of the killed process', async () => {
    const { staleLeases } = expected.then;
    expect(await store.ack(staleLeases)).toEqual(staleLeases.map(() => 'stale'));
  });

  it('hands out the ready jobs in order, with greater tokens than before, and completes them', async () => {
    const { claimOrder, lastToken } = expected.then;
    for (const [queue, labels] of Object.entries(claimOrder)) {
      const jobs = await store.claim({ queues: [queue], limit: 100, leaseMs: 600_000, worker: 'upgraded' });
      expect(jobs.map(({ id }) => id)).toEqual(labels.map((label) => expected.jobs[label]?.id));
      expect(jobs.filter(({ token }) => token <= lastToken)).toEqual([]);
      expect(await store.ack(jobs.map(({ id, token }) => ({ id, token })))).toEqual(labels.map(() => 'ok'));
    }
  });

  it('has no entries, and commits one with a job', async () => {
    const namespace = 'upgraded';
    expect(await store.entries?.({ namespace, prefix: '', limit: 1 })).toMatchObject({ entries: [] });
    const jobs = [{ queue: 'upgraded', name: 'send', payload: '{}' }];
    await store.commit?.({ writes: [{ namespace, key: 'key', value: 'value', ifVersion: null, jobs }] });
    const page = await store.entries?.({ namespace, keys: ['key'] });
    expect(await store.jobStates?.(page?.entries[0]?.jobIds ?? [])).toEqual(['ready']);
  });
}

async function expectJobs(store: JobStore, jobs: readonly JobDetail[]): Promise<void> {
  expect(jobs).not.toHaveLength(0);
  for (const job of jobs) expect(recorded(await store.job(job.id), job), job.name).toEqual(job);
}
