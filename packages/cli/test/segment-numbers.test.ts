import { readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { createSegment, decodeSegmentHeader, NodeFileSystem } from '@holdfast/core/internal/log';
import { describe, expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory, segmentsOf } from './harness/cli.js';
import { jobsOf } from './harness/job-log.js';

const LAST = 2 ** 21 - 1;
const BY = { actor: 'olga' };
const SOON = { timeout: 10_000 };
const JOB = { queue: 'q', name: 'n', payload: '' };
const LARGE_JOB = { queue: 'noise', name: 'n', payload: 'x'.repeat(70_000) };
const ADVICE = /segment numbers are used up.*holdfast repair/;

async function open(directory: string, count = 3): Promise<LogStore> {
  const retention = { completed: { count }, dead: { count } };
  // Saving the retention would start a segment, and these tests count them.
  const store = await openLogStore({ directory, segmentBytes: 64 * 1024, retention, saveRetention: false });
  // Closing a failed store rethrows its error.
  onTestFinished(() => store.close().catch(() => {}));
  return store;
}

/** An empty log that writes to this segment when it is next opened. */
async function logAt(segmentNumber: number): Promise<string> {
  const directory = join(scratchDirectory(), 'log');
  await (await open(directory)).close();
  const file = segmentsOf(directory)[0]!;
  const header = { ...decodeSegmentHeader(readFileSync(file), file), segmentNumber, minSegment: segmentNumber };
  rmSync(file);
  createSegment(new NodeFileSystem(), directory, header).file.close();
  return directory;
}

async function closedLogAt(segmentNumber: number): Promise<string> {
  const directory = await logAt(segmentNumber);
  await (await open(directory)).close();
  return directory;
}

async function repaired(directory: string): Promise<string> {
  const target = join(scratchDirectory(), 'new');
  expect(await holdfast(['repair', directory, '--to', target])).toMatchObject({ code: 0 });
  return target;
}

async function end(store: LogStore, how: 'acked' | 'dead') {
  await store.enqueue([JOB]);
  const [job] = await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
  if (how === 'acked') await store.ack([job!]);
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  else await store.fail([{ ...job!, error: { class: 'Error', message: 'failed' }, then: 'dead' }]);
  return job!;
}

/** Forces compaction of every segment written so far. */
async function compact(store: LogStore): Promise<void> {
  const last = (await store.storage()).segments!.at(-1)!.number;
  for (let round = 0; round < 20; round++) await store.enqueue([LARGE_JOB]);
  await store.remove({ all: { state: 'ready', queue: 'noise' } }, BY);
  await expect.poll(async () => (await store.storage()).segments![0]!.number, SOON).toBeGreaterThan(last);
}

describe('a log whose segment numbers are used up', () => {
  it('fails the store with advice to repair, and the repair keeps every acknowledged job', async () => {
    const directory = await logAt(LAST - 2);
    const store = await open(directory);
    const confirmed: string[] = [];
    const fill = async () => {
      for (;;) confirmed.push((await store.enqueue([LARGE_JOB]))[0]!.id);
    };
    await expect(fill()).rejects.toMatchObject({ code: 'STORE_FAILED', message: expect.stringMatching(ADVICE) });
    // The engine reports its failure in a later message. A close that is sent before that one arrives would fail too.
    await expect.poll(() => store.health()).toMatchObject({ status: 'failed', detail: expect.stringMatching(ADVICE) });
    await store.close();
    expect(confirmed).not.toEqual([]);
    expect([...(await jobsOf(await repaired(directory))).keys()]).toEqual(expect.arrayContaining(confirmed));
  });

  it('cannot be opened or snapshotted, and the error advises a repair', async () => {
    const directory = await closedLogAt(LAST);
    const rejection = { code: 'STORE_OPEN_FAILED', message: expect.stringMatching(ADVICE) };
    await expect(open(directory)).rejects.toMatchObject(rejection);
    const copied = await holdfast(['snapshot', directory, join(scratchDirectory(), 'copy')]);
    expect(copied).toMatchObject({ code: 5, err: expect.stringMatching(ADVICE) });
  });
});

it.each([
  [1_800_000, /closed cleanly\.\n$/],
  [1_900_000, /Only 197,151 segment numbers are left.*\n {2}holdfast repair /],
  [LAST, /segment numbers are used up.*\n {2}holdfast repair /],
])('verify reports the segment numbers left after segment %i', async (segmentNumber, text) => {
  const directory = await closedLogAt(segmentNumber);
  expect(await holdfast(['verify', directory])).toMatchObject({ code: 0, out: expect.stringMatching(text) });
  const { out } = await holdfast(['verify', directory, '--json']);
  expect(JSON.parse(out)).toMatchObject({ segmentNumbersLeft: LAST - segmentNumber });
});

describe('a repair that renumbers the segments', () => {
  it.each(['acked', 'dead'] as const)(
    'keeps the order of %s jobs, and keeps ids and tokens increasing',
    async (how) => {
      const directory = await logAt(LAST - 1000);
      const store = await open(directory);
      const jobs = [await end(store, how), await end(store, how), await end(store, how)];
      await compact(store);
      jobs.push(await end(store, how));
      await expect.poll(() => store.job(jobs[0]!.id), SOON).toBeUndefined();
      await store.close();

      const target = await repaired(directory);
      expect(segmentsOf(target).map((file) => basename(file))).toEqual(['0000000002.segment']);
      const copy = await open(target);
      const kept = async () => (await Promise.all(jobs.map(({ id }) => copy.job(id)))).flatMap((job) => job?.id ?? []);
      for (let round = 0; round < 4; round++) {
        await expect.poll(kept, SOON).toEqual(jobs.slice(-3).map(({ id }) => id));
        const next = await end(copy, how);
        expect(jobs.filter(({ id, token }) => id === next.id || token >= next.token)).toEqual([]);
        jobs.push(next);
      }
    },
  );

  it('keeps request ids, ordered before all new ones', async () => {
    const directory = await logAt(LAST - 1000);
    const store = await open(directory);
    const result = await store.enqueue([JOB], { requestId: 'once' });
    await compact(store);
    await store.close();

    const target = await repaired(directory);
    const { out } = await holdfast(['dump', target]);
    expect(out).toMatch(/"order":1\b/);
    expect(await (await open(target)).enqueue([JOB], { requestId: 'once' })).toMatchObject([{ id: result[0]!.id }]);
  });
});
