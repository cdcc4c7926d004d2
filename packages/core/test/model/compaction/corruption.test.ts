import { type JobDetail, LogCorruptError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import type { EngineHarness } from '../engine-harness.js';
import { allJobs, compact, stage } from './staged-store.js';

/** Appears in the history records of several jobs. */
const STACK = 'at sort (parcels.js:12)';

const DAMAGES = [
  ["a job's home record", '"next year"'],
  ["a job's history record", STACK],
] as const;

function stoppedBy(rig: EngineHarness) {
  return rig.engine.storage().compaction!.stoppedBy;
}

function oldestFile(rig: EngineHarness): string {
  return rig.engine.storage().segments[0]!.file;
}

/** Returns each job, or the error that reading it throws. */
function look(rig: EngineHarness): Map<string, unknown> {
  const { rows } = rig.engine.browse({}, { limit: 200 });
  return new Map(rows.map(({ id }) => [id, tryJob(rig, id)]));
}

function tryJob(rig: EngineHarness, id: string): unknown {
  try {
    return canonical(rig.engine.job(id)!);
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
    const rig = stage();
    const file = oldestFile(rig);
    rig.damage(text);
    const damaged = rig.disk.contents().get(file);
    const before = look(rig);
    compact(rig);
    const stopped = stoppedBy(rig)!;
    expect(stopped.file).toBe(file);
    expect(stopped.problem).toContain('a record does not match its checksum');
    expect(stopped.problem).toMatch(/at byte \d+/);
    expect(rig.disk.contents().get(file)).toBe(damaged);
    expect(look(rig)).toEqual(before);
    expect(rig.fatal).toEqual([]);

    const [id] = rig.enqueue({ payload: '"one more"' });
    const jobs = rig.claim();
    expect(jobs.some((job) => job.id === id)).toBe(true);
    expect(rig.ack(...jobs)).toEqual(jobs.map(() => 'ok'));
    // Compaction must not keep retrying.
    rig.advance(60_000);
    rig.advance(60_000);
    expect(stoppedBy(rig)).toEqual(stopped);
    expect(rig.engine.storage().compaction!.running).toBe(false);
    expect(rig.clock.timers).toBeLessThanOrEqual(1);
  });

  it('makes the next open fail without changing anything', () => {
    const rig = stage();
    rig.damage(text);
    compact(rig);
    const contents = rig.disk.contents();
    expect(() => rig.reopen('killed')).toThrow(LogCorruptError);
    expect(rig.disk.contents()).toEqual(contents);
  });

  it('is cleared by removing the job, after which the segment is deleted', () => {
    const rig = stage();
    const file = oldestFile(rig);
    rig.damage(text);
    compact(rig);
    const isDamaged = (job: unknown) => job instanceof LogCorruptError || (job as JobDetail).payload === text;
    const damaged = [...look(rig)].filter(([, job]) => isDamaged(job)).map(([id]) => id);
    expect(damaged.length).toBeGreaterThan(0);
    rig.act('remove', { ids: damaged });
    const others = look(rig);
    compact(rig);
    expect(stoppedBy(rig)).toBeUndefined();
    expect(oldestFile(rig) > file).toBe(true);
    expect(look(rig)).toEqual(others);
    rig.reopen('killed');
    expect([...look(rig).keys()]).toEqual([...others.keys()]);
  });
});

it('pauses compaction on a read error, and resumes when the segment is readable', () => {
  const rig = stage();
  const before = allJobs(rig);
  const file = oldestFile(rig);
  rig.files.readFailures = 1;
  compact(rig);
  expect(stoppedBy(rig)).toMatchObject({ file, problem: expect.stringContaining('EIO') });
  expect(rig.engine.storage().compaction).toMatchObject({ movedJobs: 0, freedBytes: 0 });
  expect(rig.fatal).toEqual([]);
  rig.files.readFailures = 0;
  expect(allJobs(rig)).toEqual(before);

  rig.advance(60_000);
  compact(rig);
  expect(stoppedBy(rig)).toBeUndefined();
  expect(rig.engine.storage().compaction!.movedJobs).toBeGreaterThan(4);
  expect(oldestFile(rig) > file).toBe(true);
});
