import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { holdfast, jsonLines, scratchDirectory } from './harness/cli.js';
import { using } from './harness/using-store.js';
import { move, POSTGRES } from './move/move-harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const AT = ['--at', '2200-01-01 09:00', '--tz', 'Asia/Tokyo'];
/** The feature bits. The audit trail sets the first. */
const [ENTRIES, RESCHEDULE, ERROR_DETAILS] = [1, 32, 64];
const RESCHEDULED = { state: 'scheduled', runAtMs: Date.UTC(2200, 0), acts: [{ act: 'reschedule' }] };

async function sampleLog() {
  const directory = scratchDirectory();
  const jobs = [JOB, { ...JOB, delayMs: 60_000 }, { ...JOB, expiresInMs: 600_000 }];
  const stored = await using(openLogStore({ directory }), (store) => store.enqueue(jobs));
  return { directory, ids: stored.map(({ id }) => id) };
}

const jobIn = (directory: string, id: string) => using(openLogStore({ directory }), (store) => store.job(id));

async function featuresOf(directory: string) {
  const lines = jsonLines((await holdfast(['dump', directory])).out);
  return lines.findLast(({ type }) => type === 'segment').incompatibleFeatures;
}

it('reschedules the matching jobs once each, and says why it skips one', async () => {
  const { directory, ids } = await sampleLog();
  const { code, out } = await holdfast(['reschedule', directory, 'queue:mail', ...AT]);
  expect([code, out]).toEqual([0, expect.stringMatching(/^Rescheduled 2 jobs to 2200-01-01/)]);
  expect(out).toContain(`Skipped ${ids[2]}, because it would expire before the new time.`);
  for (const id of ids.slice(0, 2)) expect(await jobIn(directory, id)).toMatchObject(RESCHEDULED);
});

it('does not set its feature bit until a job is rescheduled', async () => {
  const { directory, ids } = await sampleLog();
  for (const time of [[], ['--at', 'soon'], ['--at', '2020-01-01'], ['--delay', '9999d'], [...AT, '--delay', '1h']])
    expect((await holdfast(['reschedule', directory, ids[0], ...time])).code).toBe(2);
  expect((await holdfast(['reschedule', directory, '--all', '--dry-run', ...AT])).out).toContain(
    'Would reschedule 2 jobs',
  );
  const { code, out } = await holdfast(['reschedule', directory, ids[2], '--delay', '1h', '--json']);
  expect([code > 0, JSON.parse(out).reasons]).toEqual([true, { [ids[2]]: 'expiry' }]);
  expect(await featuresOf(directory)).toBe(ERROR_DETAILS);
});

it('keeps the time and its feature bit through repairs and moves', async (context) => {
  const { url, name } = POSTGRES.schemaFor(context);
  const { directory, ids } = await sampleLog();
  const [repaired, moved, both] = [scratchDirectory(), scratchDirectory(), scratchDirectory()];
  await holdfast(['reschedule', directory, ids[0], ...AT]);
  await holdfast(['repair', directory, '--to', repaired]);
  await move([directory, url, '--schema', name]);
  await move([url, moved, '--schema', name]);
  await holdfast(['repair', moved, '--to', both]);
  for (const log of [repaired, moved, both]) {
    expect(await featuresOf(log)).toBe(ENTRIES | RESCHEDULE | ERROR_DETAILS);
    expect(await jobIn(log, ids[0])).toMatchObject(RESCHEDULED);
  }
});
