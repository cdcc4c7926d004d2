import { expect, it } from 'vitest';
import { EngineHarness, type HarnessOptions, SHAPE } from '../engine-harness.js';

/** Fills segments with garbage and lets compaction run. */
function churn(harness: EngineHarness, rounds = 30): void {
  const noise = { shape: { ...SHAPE, queue: 'noise' }, payload: `"${'n'.repeat(300)}"` };
  for (let round = 0; round < rounds; round++) {
    harness.enqueue(noise);
    harness.ack(...harness.claim({ queues: ['noise'] }));
    for (let tick = 0; tick < 8; tick++) harness.advance(10);
  }
}

function start(options: HarnessOptions = {}): EngineHarness {
  return new EngineHarness({ segmentBytes: 1000, completedKept: 2, ...options });
}

function firstSegment(harness: EngineHarness): number {
  return harness.engine.storage().segments[0]!.number;
}

it('does not resurrect a finished job that was evicted by one whose records are gone', () => {
  const harness = start();
  const [last] = harness.enqueue({});
  const first = firstSegment(harness);
  // Only the first job is in the first segment.
  harness.enqueue({ shape: { ...SHAPE, queue: 'noise' }, payload: `"${'n'.repeat(1000)}"` });
  harness.ack(...harness.claim({ queues: ['noise'] }));
  const older = harness.enqueue({}, {});
  // With this much live data only empty segments are deleted, so the records of the older jobs stay in place.
  const alive = { shape: { ...SHAPE, queue: 'idle' }, payload: `"${'a'.repeat(300)}"` };
  harness.enqueue(...Array.from({ length: 40 }, () => alive));
  const jobs = harness.claim();
  harness.ack(...jobs.filter(({ id }) => id !== last));
  harness.ack(jobs.find(({ id }) => id === last)!);
  harness.act('remove', harness.ids(last!));
  const known = () => older.map((id) => harness.state(id));
  expect(known()).toEqual([undefined, 'completed']);
  for (let tick = 0; tick < 20 && firstSegment(harness) === first; tick++) churn(harness, 1);
  harness.reopen('closed');
  expect(firstSegment(harness)).toBe(first + 1);
  expect(known()).toEqual([undefined, 'completed']);
});

it('preserves resultLost when a job is moved', () => {
  const harness = start({ reserveBytes: 64 * 1024 });
  const [id] = harness.enqueue({});
  const first = firstSegment(harness);
  const [job] = harness.claim();
  harness.advance(100);
  const { capacityBytes } = harness.disk;
  harness.disk.capacityBytes = harness.disk.usedBytes;
  expect(harness.ack({ ...job!, result: 'r'.repeat(100_000) })).toEqual(['okWithoutResult']);
  harness.disk.capacityBytes = capacityBytes;
  harness.advance(5000);
  churn(harness);
  expect(firstSegment(harness)).toBeGreaterThan(first);
  harness.reopen('killed');
  expect(harness.job(id!)).toMatchObject({ state: 'completed', resultLost: true });
});

it('preserves the retention order of finished jobs when they are moved', () => {
  const harness = start({ completedKept: 3 });
  const ids = harness.enqueue({}, {}, {});
  const first = firstSegment(harness);
  for (const job of harness.claim().toReversed()) harness.ack(job);
  churn(harness);
  expect(firstSegment(harness)).toBeGreaterThan(first);
  harness.reopen('killed');
  const [next] = harness.enqueue({});
  harness.ack(...harness.claim());
  const known = [...ids, next!].filter((id) => harness.state(id) !== undefined);
  expect(known).toEqual([ids[0], ids[1], next]);
});

it('preserves the job order after the original records are gone, even if the wall clock is set back', () => {
  const harness = start();
  const [old] = harness.enqueue({});
  const first = firstSegment(harness);
  // No later job is enqueued, so only the segment headers record the latest rank.
  for (let round = 0; round < 60; round++) {
    harness.pause('idle', undefined, { actor: 'olga', reason: 'r'.repeat(300) });
    harness.resume('idle');
    for (let tick = 0; tick < 8; tick++) harness.advance(10);
  }
  expect(firstSegment(harness)).toBeGreaterThan(first);
  harness.reopen('closed');
  harness.clock.setWall(-86_400_000);
  const [young] = harness.enqueue({});
  expect(harness.claim().map(({ id }) => id)).toEqual([old, young]);
});

it('preserves the lease and worker of a moved job', () => {
  const harness = start();
  harness.enqueue({});
  const [job] = harness.claim({ worker: 'patient', leaseMs: 3_600_000 });
  const first = firstSegment(harness);
  churn(harness);
  expect(firstSegment(harness)).toBeGreaterThan(first);
  expect(harness.extend({ ...job!, leaseMs: 3_600_000 })).toEqual(['ok']);
  harness.reopen('killed');
  expect(harness.engine.storage().recovery.leasesEnded).toEqual({ retried: 1, dead: 0 });
  const { attemptLog, lastError } = harness.job(job!.id)!;
  expect(attemptLog).toMatchObject([{ attempt: 1, worker: 'patient', outcome: 'processEnded' }]);
  expect(lastError?.message).toContain('patient');
  harness.advance(1000);
  expect(harness.claim()[0]!.token).toBeGreaterThan(job!.token);
});

it('pauses and reports it when there is no space for the copies, then resumes', () => {
  const harness = start();
  let freeBytes = 10;
  harness.files.freeBytes = () => freeBytes;
  const [stays] = harness.enqueue({});
  const first = firstSegment(harness);
  churn(harness);
  const { compaction } = harness.engine.storage();
  expect(compaction).toMatchObject({ movedJobs: 0, stoppedBy: { problem: expect.stringContaining('10 bytes') } });
  expect(firstSegment(harness)).toBe(first);
  freeBytes = 1e9;
  harness.act('remove', harness.ids(stays!));
  churn(harness);
  expect(firstSegment(harness)).toBeGreaterThan(first);
});

it('stops partway when another process fills the disk, leaving the reserve for finishing jobs', () => {
  const KIB = 1024;
  const reserveBytes = 64 * KIB;
  const harness = start({ segmentBytes: 256 * KIB, reserveBytes, completedKept: 0, compactionStepJobs: 5 });
  harness.advance(1000);
  const idle = { shape: { ...SHAPE, queue: 'idle' }, payload: `"${'i'.repeat(500)}"` };
  harness.enqueue(...Array.from({ length: 400 }, () => idle));
  harness.enqueue({});
  const [job] = harness.claim({ leaseMs: 3_600_000 });
  const moved = () => harness.engine.storage().compaction!.movedJobs;
  for (let round = 0; moved() === 0; round++) {
    expect(round).toBeLessThan(200);
    harness.enqueue({ shape: { ...SHAPE, queue: 'noise' }, payload: 'n'.repeat(20_000) });
    harness.ack(...harness.claim({ queues: ['noise'] }));
    harness.advance(10);
  }
  const first = firstSegment(harness);
  harness.disk.capacityBytes = harness.disk.usedBytes + 1000;
  harness.advance(4000);
  const { compaction, diskReserve } = harness.engine.storage();
  expect(harness.fatal).toEqual([]);
  expect(compaction).toMatchObject({
    running: false,
    stoppedBy: { problem: expect.stringContaining('the disk has space for only') },
  });
  expect(moved()).toBeLessThan(400);
  expect(diskReserve!.heldBytes).toBeGreaterThanOrEqual(reserveBytes / 4);
  expect(harness.ack(job!)).toEqual(['ok']);
  harness.disk.capacityBytes += 1e7;
  for (let tick = 0; firstSegment(harness) === first; tick++) {
    expect(tick).toBeLessThan(100);
    harness.advance(1000);
  }
  expect(harness.engine.full).toBeUndefined();
});

it('preserves the history of a job that logged a hundred separate lines', () => {
  const harness = start();
  const [id] = harness.enqueue({});
  const [lease] = harness.claim();
  for (let atMs = 0; atMs < 100; atMs++) {
    harness.note({
      ...lease!,
      note: { progress: undefined, lines: [{ atMs, text: 'x'.repeat(50) }], droppedLines: 0 },
    });
  }
  harness.fail(lease!, 'dead');
  const before = harness.job(id!)!;
  churn(harness);
  expect(harness.job(id!)?.record).not.toEqual(before.record);
  expect(harness.job(id!)?.attemptLog).toEqual(before.attemptLog);
});
