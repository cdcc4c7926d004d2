import { describe, expect, it } from 'vitest';
import { EngineHarness, type HarnessOptions, SHAPE } from '../engine-harness.js';

const SEGMENT_BYTES = 1024 * 1024;
const BACKLOG_JOBS = 600;
const PAYLOAD = JSON.stringify('p'.repeat(10_000));

/** Six segments of waiting jobs, followed by even more garbage, so that compaction is due. */
function withBacklog(scheduledBefore = 0, options: HarnessOptions = {}): EngineHarness {
  const rig = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0, ...options });
  for (let job = 0; job < scheduledBefore; job++) rig.enqueue({ payload: PAYLOAD, delayMs: 86_400_000 });
  for (let job = 0; job < BACKLOG_JOBS; job++) rig.enqueue({ payload: PAYLOAD });
  for (let job = 0; job < 1.5 * BACKLOG_JOBS; job++) {
    rig.enqueue({ shape: { ...SHAPE, queue: 'other' }, payload: PAYLOAD });
    rig.ack(...rig.claim({ queues: ['other'] }));
  }
  return rig;
}

function workOff(rig: EngineHarness, jobs: number, everyMs: number): void {
  for (let job = 0; job < jobs; job++) {
    rig.ack(...rig.claim({ limit: 1 }));
    for (let ms = 0; ms < everyMs; ms++) rig.advance(1);
  }
}

function expectWithinBound(rig: EngineHarness): void {
  const { segments, bytes } = rig.engine.storage();
  const live = segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
  expect(bytes).toBeLessThanOrEqual(2 * live + 2 * SEGMENT_BYTES);
}

describe('compaction while workers drain a backlog', () => {
  it('leaves the jobs to the workers', () => {
    const rig = withBacklog();
    workOff(rig, BACKLOG_JOBS, 2);
    expect(rig.engine.storage().compaction!.movedJobs).toBeLessThan(BACKLOG_JOBS / 5);
  });

  it('does not wait for the workers while the disk is full', () => {
    const [roomy, full] = [false, true].map((isFull) => {
      const rig = withBacklog(0, { reserveBytes: 4 * SEGMENT_BYTES });
      rig.disk.capacityBytes = 100 * SEGMENT_BYTES;
      workOff(rig, 30, 2);
      if (isFull) rig.disk.capacityBytes -= rig.disk.freeBytes!;
      // The store checks the free space at most once a second, on an enqueue.
      rig.clock.stall(1000);
      rig.startEnqueue({ payload: PAYLOAD });
      workOff(rig, 15, 2);
      const before = rig.engine.storage().compaction!.movedJobs;
      workOff(rig, 30, 2);
      expect(rig.engine.full !== undefined).toBe(isFull);
      return rig.engine.storage().compaction!.movedJobs - before;
    });
    expect(roomy).toBe(0);
    expect(full).toBeGreaterThan(0);
  });

  it('resumes when the workers stop', () => {
    const rig = withBacklog();
    workOff(rig, BACKLOG_JOBS / 2, 2);
    for (let ms = 0; ms < 2000; ms++) rig.advance(1);
    expectWithinBound(rig);
  });

  it('empties a segment whose jobs the workers do not take', () => {
    const rig = withBacklog(110);
    workOff(rig, (2 * BACKLOG_JOBS) / 3, 2);
    expect(rig.engine.storage().compaction!.freedBytes).toBeGreaterThan(SEGMENT_BYTES);
  });

  it('does not wait for slow workers', () => {
    const rig = withBacklog();
    workOff(rig, BACKLOG_JOBS / 6, 20);
    expectWithinBound(rig);
  });
});
