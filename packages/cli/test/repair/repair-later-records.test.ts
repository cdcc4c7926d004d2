import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { flipByte, holdfast, scratchDirectory, segmentsOf } from '../harness/cli.js';
import { jobsOf } from '../harness/job-log.js';

const JOB = { queue: 'q', name: 'n', payload: '' };
const KEYED = { ...JOB, dedupe: { key: 'k', onConflict: 'replace' } } as const;
const BY = { actor: 'olga' };

/** Repairs the log after one byte of the text in it was changed. */
async function repairWithout(directory: string, text: string) {
  const [file] = segmentsOf(directory);
  flipByte(file!, readFileSync(file!).indexOf(text));
  const target = join(scratchDirectory(), 'new');
  const { out } = await holdfast(['repair', directory, '--to', target]);
  const report: unknown = JSON.parse(readFileSync(join(target, 'repair-report.json'), 'utf8'));
  return { out, report, target, jobs: await jobsOf(target) };
}

it.each([
  ['nothing', false],
  ['an act', true],
])('does not call a job lost that a REPLACE holds whole, with %s between', async (_, isNamed) => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  const [job] = await store.enqueue([{ ...KEYED, payload: 'first payload' }]);
  await store.enqueue([JOB]);
  if (isNamed) await store.reprioritise({ ids: [job!.id] }, 7, BY);
  await store.enqueue([KEYED]);
  await store.close();

  const { report, jobs } = await repairWithout(directory, 'first payload');
  expect(jobs.get(job!.id)).toBe('waiting');
  expect(report).toMatchObject({ jobsLost: [], jobsNeverSeen: [], completedJobsWithoutBeginning: 0 });
});

async function reprioritised(store: LogStore): Promise<string> {
  const [job] = await store.enqueue([{ ...JOB, payload: 'first payload' }]);
  await store.reprioritise({ ids: [job!.id] }, 7, BY);
  return job!.id;
}

/** A log that has both the ENQUEUE and the MOVE of a job. */
async function justMoved(makeJob = reprioritised): Promise<{ directory: string; id: string }> {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, segmentBytes: 64 * 1024 });
  const id = await makeJob(store);
  while ((await store.storage()).compaction?.movedJobs === 0) {
    const [noise] = await store.enqueue([{ ...JOB, payload: 'x'.repeat(3000) }]);
    await store.remove({ ids: [noise!.id] }, BY);
  }
  await store.close();
  // A segment that was begun after the MOVE may have retired the first one.
  const isLast = readFileSync(segmentsOf(directory).at(-1)!).includes('first payload');
  return isLast ? { directory, id } : justMoved(makeJob);
}

it('does not call a job lost that a MOVE holds whole', async () => {
  const { directory, id } = await justMoved();
  const { report, jobs } = await repairWithout(directory, 'first payload');
  expect(jobs.get(id)).toBe('waiting');
  expect(report).toMatchObject({ jobsLost: [], jobsNeverSeen: [] });
});

it('takes the payload of a lost REPLACE from the MOVE that followed it', async () => {
  const { directory, id } = await justMoved(async (store) => {
    await store.enqueue([{ ...KEYED, payload: 'former payload' }]);
    const [job] = await store.enqueue([{ ...KEYED, payload: 'first payload' }]);
    return job!.id;
  });
  const { target } = await repairWithout(directory, 'first payload');
  const store = await openLogStore({ directory: target });
  const job = await store.job(id);
  await store.close();
  expect(job).toMatchObject({ state: 'ready', payload: 'first payload' });
});

it('says that a lost REPLACE leaves the former payload, and how many jobs with a key were waiting', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await store.enqueue([{ ...KEYED, dedupe: { key: 'leased', onConflict: 'replace' } }]);
  await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
  await store.enqueue([KEYED, JOB]);
  await store.enqueue([{ ...KEYED, payload: 'second payload' }]);
  await store.enqueue([{ ...KEYED, queue: 'later' }]);
  await store.close();

  const { out, report } = await repairWithout(directory, 'second payload');
  expect(out).toContain('1 job with a key was waiting');
  expect(out).toContain('A job that was replaced in a lost part has its former payload and options.');
  expect(report).toMatchObject({ damage: [{ keyedJobsWaiting: 1 }] });
});
