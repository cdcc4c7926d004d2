import { dirname } from 'node:path';
import type { JobDetail, JobStore } from '@holdfast/contract';
import { openLogStore, Queue } from '@holdfast/core';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ExpectedData, recorded, retentionOf } from './expected-data.js';
import { RELEASES } from './release.js';
import { restoreBackup, restoreLog, unpack } from './restore-log.js';
import { leasesEnded, type RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

describe.each(await sourcesWith('jobs'))('the $name', ({ unavailable, restore }) => {
  if (unavailable === undefined) testStoredData(restore);
  else it('opens', ({ skip }) => skip(unavailable));
});

it.each(RELEASES)(
  'the log of $name keeps its finished jobs on the engine thread, with the real clock',
  async (release) => {
    const { directory, expected, remove } = await restoreLog(release);
    onTestFinished(remove);
    const store = await openLogStore({ directory, ...retentionOf(expected) });
    onTestFinished(() => store.close());
    await expectJobs(store, finishedJobs(expected));
  },
);

describe.each(RELEASES.filter((release) => release.has('backupPointMs')))('the backup of $name', (release) => {
  const expected = release.json<ExpectedData>('log.expected.json');

  async function openRestored(options: Parameters<typeof restoreBackup>[1]): Promise<JobStore> {
    const copy = await restoreBackup(release, options);
    onTestFinished(copy.remove);
    const store = await copy.open();
    onTestFinished(() => store.close());
    return store;
  }

  async function expectEarlierPoint(from?: string): Promise<void> {
    const store = await openRestored({ from, atMs: expected.backupPointMs });
    const laterIds = expected.then.staleLeases.map(({ id }) => id);
    expect(await store.job(expected.jobs['new.leased']!.id)).toBeUndefined();
    await expectJobs(
      store,
      Object.values(expected.jobs).filter(({ id }) => !laterIds.includes(id)),
    );
  }

  it('restores an earlier time with --at', () => expectEarlierPoint());

  it('is continued by the recorded log, and keeps its earlier points', async () => {
    const { directory, remove } = await restoreLog(release);
    onTestFinished(remove);
    // The backup's thread uses the real clock, by which the recorded points can have any age.
    const backup = { to: unpack(release, 'backup', dirname(directory)), keepMs: Number.MAX_SAFE_INTEGER };
    const logger = { warn: vi.fn() };
    const store = await openLogStore({ directory, backup, logger });
    const { id } = await new Queue('upgraded', { store }).enqueue('send', null).finally(() => store.close());
    expect(logger.warn).not.toHaveBeenCalledWith(expect.stringContaining(backup.to));

    const restored = await openRestored({ from: backup.to });
    expect(await restored.job(id)).toMatchObject({ queue: 'upgraded', name: 'send' });
    await expectJobs(restored, finishedJobs(expected));
    await expectEarlierPoint(backup.to);
  });
});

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

  beforeEach(() => leasesEnded(store));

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

function finishedJobs({ jobs }: ExpectedData): JobDetail[] {
  return Object.values(jobs).filter(({ state }) => state !== 'ready' && state !== 'scheduled');
}

async function expectJobs(store: JobStore, jobs: readonly JobDetail[]): Promise<void> {
  expect(jobs).not.toHaveLength(0);
  for (const job of jobs) expect(recorded(await store.job(job.id), job), job.name).toEqual(job);
}
