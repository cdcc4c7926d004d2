import { describe, expect, it } from 'vitest';
import { EngineHarness, type HarnessOptions, SHAPE } from '../engine-harness.js';

const SEGMENT_BYTES = 1024 * 1024;
const BACKLOG_JOBS = 600;
const PAYLOAD = JSON.stringify('p'.repeat(10_000));

/** Six segments of waiting jobs, followed by even more garbage, so that compaction is due. */
function withBacklog(scheduledBefore = 0, options: HarnessOptions = {}): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0, ...options });
  for (let job = 0; job < scheduledBefore; job++) harness.enqueue({ payload: PAYLOAD, delayMs: 86_400_000 });
  for (let job = 0; job < BACKLOG_JOBS; job++) harness.enqueue({ payload: PAYLOAD });
  for (let job = 0; job < 1.5 * BACKLOG_JOBS; job++) {
    harness.enqueue({ shape: { ...SHAPE, queue: 'other' }, payload: PAYLOAD });
    harness.ack(...harness.claim({ queues: ['other'] }));
  }
  return harness;
}

function drain(harness: EngineHarness, jobs: number, everyMs: number): void {
  for (let job = 0; job < jobs; job++) {
    harness.ack(...harness.claim({ limit: 1 }));
    for (let ms = 0; ms < everyMs; ms++) harness.advance(1);
  }
}

function expectWithinBound(harness: EngineHarness): void {
  const { segments, bytes } = harness.engine.storage();
  const live = segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
  expect(bytes).toBeLessThanOrEqual(2 * live + 2 * SEGMENT_BYTES);
}

describe('compaction while workers drain a backlog', () => {
  it('leaves the jobs to the workers', () => {
    const harness = withBacklog();
    drain(harness, BACKLOG_JOBS, 2);
    expect(harness.engine.storage().compaction!.movedJobs).toBeLessThan(BACKLOG_JOBS / 5);
  });

  it('does not wait for the workers while the disk is full', () => {
    const [withSpace, full] = [false, true].map((isFull) => {
      const harness = withBacklog(0, { reserveBytes: 4 * SEGMENT_BYTES });
      harness.disk.capacityBytes = 100 * SEGMENT_BYTES;
      drain(harness, 30, 2);
      if (isFull) harness.disk.capacityBytes -= harness.disk.freeBytes!;
      // The store checks the free space at most once a second, on an enqueue.
      harness.clock.stall(1000);
      harness.startEnqueue({ payload: PAYLOAD });
      drain(harness, 15, 2);
      const before = harness.engine.storage().compaction!.movedJobs;
      drain(harness, 30, 2);
      expect(harness.engine.full !== undefined).toBe(isFull);
      return harness.engine.storage().compaction!.movedJobs - before;
    });
    expect(withSpace).toBe(0);
    expect(full).toBeGreaterThan(0);
  });

  it('resumes when the workers stop', () => {
    const harness = withBacklog();
    drain(harness, BACKLOG_JOBS / 2, 2);
    for (let ms = 0; ms < 2000; ms++) harness.advance(1);
    expectWithinBound(harness);
  });

  it('empties a segment whose jobs the workers do not take', () => {
    const harness = withBacklog(110);
    drain(harness, (2 * BACKLOG_JOBS) / 3, 2);
    expect(harness.engine.storage().compaction!.freedBytes).toBeGreaterThan(SEGMENT_BYTES);
  });

  it('does not wait for slow workers', () => {
    const harness = withBacklog();
    drain(harness, BACKLOG_JOBS / 6, 20);
    expectWithinBound(harness);
  });
});
