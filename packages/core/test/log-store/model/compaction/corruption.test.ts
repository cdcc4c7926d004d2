import { type JobDetail, LogCorruptError } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { SegmentedLog } from '../../../../src/log-store/log/segmented-log.js';
import type { EngineHarness } from '../engine-harness.js';
import { allJobs, compact, stage } from './staged-store.js';

/** Appears in the history records of several jobs. */
const STACK = 'at sort (parcels.js:12)';

const DAMAGES = [
  ["a job's home record", '"next year"'],
  ["a job's history record", STACK],
] as const;

function stoppedBy(harness: EngineHarness) {
  return harness.engine.storage().compaction!.stoppedBy;
}

function oldestFile(harness: EngineHarness): string {
  return harness.engine.storage().segments[0]!.file;
}

/** Returns each job, or the error that reading it throws. */
function inspect(harness: EngineHarness): Map<string, unknown> {
  const { rows } = harness.engine.browse({}, { limit: 200 });
  return new Map(rows.map(({ id }) => [id, tryJob(harness, id)]));
}

function tryJob(harness: EngineHarness, id: string): unknown {
  try {
    return canonical(harness.engine.job(id)!);
  } catch (error) {
    if (error instanceof LogCorruptError) return error;
    throw error;
  }
}

/** Omits the record location and the lease times, which change on their own. */
function canonical({ record: _, lease, ...job }: JobDetail): unknown {
  return { ...job, ...(lease === undefined ? {} : { token: lease.token, worker: lease.worker }) };
}

describe.each(DAMAGES)('corruption in %s', (_, text) => {
  it('stops compaction with the file and offset, and leaves the file and other jobs untouched', () => {
    const harness = stage();
    const file = oldestFile(harness);
    harness.damage(text);
    const damaged = harness.disk.contents().get(file);
    const before = inspect(harness);
    compact(harness);
    const stopped = stoppedBy(harness)!;
    expect(stopped.file).toBe(file);
    expect(stopped.problem).toContain('a record does not match its checksum');
    expect(stopped.problem).toMatch(/at byte \d+/);
    expect(harness.disk.contents().get(file)).toBe(damaged);
    expect(inspect(harness)).toEqual(before);
    expect(harness.fatal).toEqual([]);

    const [id] = harness.enqueue({ payload: '"one more"' });
    const jobs = harness.claim();
    expect(jobs.some((job) => job.id === id)).toBe(true);
    expect(harness.ack(...jobs)).toEqual(jobs.map(() => 'ok'));
    // Compaction must not keep retrying.
    harness.advance(60_000);
    harness.advance(60_000);
    expect(stoppedBy(harness)).toEqual(stopped);
    expect(harness.engine.storage().compaction!.running).toBe(false);
    expect(harness.clock.timers).toBeLessThanOrEqual(1);
  });

  it('makes the next open fail without changing anything', () => {
    const harness = stage();
    harness.damage(text);
    compact(harness);
    const contents = harness.disk.contents();
    expect(() => harness.reopen('killed')).toThrow(LogCorruptError);
    expect(harness.disk.contents()).toEqual(contents);
  });

  it('is cleared by removing the job, after which the segment is deleted', () => {
    const harness = stage();
    const file = oldestFile(harness);
    harness.damage(text);
    compact(harness);
    const isDamaged = (job: unknown) => job instanceof LogCorruptError || (job as JobDetail).payload === text;
    const damaged = [...inspect(harness)].filter(([, job]) => isDamaged(job)).map(([id]) => id);
    expect(damaged.length).toBeGreaterThan(0);
    harness.act('remove', { ids: damaged });
    const others = inspect(harness);
    compact(harness);
    expect(stoppedBy(harness)).toBeUndefined();
    expect(oldestFile(harness) > file).toBe(true);
    expect(inspect(harness)).toEqual(others);
    harness.reopen('killed');
    expect([...inspect(harness).keys()]).toEqual([...others.keys()]);
  });
});

it('pauses compaction on a read error, and resumes when the segment is readable', () => {
  const harness = stage();
  const before = allJobs(harness);
  const file = oldestFile(harness);
  harness.files.readFailures = 1;
  compact(harness);
  expect(stoppedBy(harness)).toMatchObject({ file, problem: expect.stringContaining('EIO') });
  expect(harness.engine.storage().compaction).toMatchObject({ movedJobs: 0, freedBytes: 0 });
  expect(harness.fatal).toEqual([]);
  harness.files.readFailures = 0;
  expect(allJobs(harness)).toEqual(before);

  harness.advance(60_000);
  compact(harness);
  expect(stoppedBy(harness)).toBeUndefined();
  expect(harness.engine.storage().compaction!.movedJobs).toBeGreaterThan(4);
  expect(oldestFile(harness) > file).toBe(true);
});

it('reports a segment that cannot be deleted', () => {
  const harness = stage();
  const file = oldestFile(harness);
  const remove = vi.spyOn(SegmentedLog.prototype, 'removeRetired').mockImplementation(() => {
    throw new Error('EACCES');
  });
  onTestFinished(() => remove.mockRestore());
  compact(harness);
  expect(stoppedBy(harness)).toEqual({ file, problem: 'it cannot be deleted (Error: EACCES)' });
});
