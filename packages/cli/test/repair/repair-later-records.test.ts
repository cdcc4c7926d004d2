import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { flipByte, holdfast, scratchDirectory, segmentsOf } from '../harness/cli.js';
import { jobsOf } from '../harness/job-log.js';

const JOB = { queue: 'q', name: 'n', payload: '' };
const KEYED = { ...JOB, dedupe: { key: 'k', onConflict: 'replace' } } as const;
const BY = { actor: 'olga' };

/** Corrupts the first occurrence of `text` in the log, then repairs the log. */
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
  ['an action', true],
])('recovers a job from its REPLACE, with %s in between', async (_, isNamed) => {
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
  // Retry if a segment started after the MOVE, because that may have retired the first one.
  const isLast = readFileSync(segmentsOf(directory).at(-1)!).includes('first payload');
  return isLast ? { directory, id } : justMoved(makeJob);
}

it('recovers a job from its MOVE', async () => {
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

it('warns that a lost REPLACE leaves the previous payload, and counts the waiting jobs with a key', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await store.enqueue([{ ...KEYED, dedupe: { key: 'leased', onConflict: 'replace' } }]);
  await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
  await store.enqueue([KEYED, JOB]);
  await store.enqueue([{ ...KEYED, payload: 'second payload' }]);
  await store.enqueue([{ ...KEYED, queue: 'later' }]);
  await store.close();

  const { out, report } = await repairWithout(directory, 'second payload');
  expect(out).toContain('1 job with a dedupe key was waiting');
  expect(out).toContain('A job that was replaced in a damaged range has its previous payload and options.');
  expect(report).toMatchObject({ damage: [{ keyedJobsWaiting: 1 }] });
});
