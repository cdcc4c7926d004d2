import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const SEGMENT_BYTES = 256 * KIB;
/** The limits of one step, as in src/log-store/engine/compaction/compaction-pace.ts. */
const STEP_MS = 0.25;
const STEP_BYTES_MIN = 7 * KIB;
const STEP_BYTES_MAX = 256 * KIB;
const QUIET_STEP_BYTES = 128 * KIB;
const READ_MS = 0.05;
/** A step finishes its current job: the home record, its history records, and one extra read for an unknown length. */
const READS_PER_JOB_MAX = 5;
const FAILED_JOBS = 1500;
const ATTEMPTS = 5;
const PAYLOAD = JSON.stringify('p'.repeat(200));

/** Builds a log that is mostly garbage, then reopens it with compaction enabled. */
function withGarbage(make: (harness: EngineHarness) => void): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, compactionStepJobs: 0, completedKept: 0 });
  make(harness);
  harness.advance(1000);
  harness.options = { segmentBytes: SEGMENT_BYTES, completedKept: 0 };
  harness.reopen('closed');
  return harness;
}

/** Runs compaction to the end and returns the bytes written by each step. `meanwhile` runs before each step. */
function stepBytes(harness: EngineHarness, meanwhile: () => void = () => {}): number[] {
  const written: number[] = [];
  let isOver = 0;
  let bytes = 0;
  harness.files.wrote = (count) => {
    bytes += count;
  };
  meanwhile();
  harness.advance(0);
  while (isOver < 100) {
    meanwhile();
    bytes = 0;
    harness.advance(1);
    written.push(bytes);
    isOver = harness.engine.storage().compaction!.running ? 0 : isOver + 1;
  }
  return written;
}

/** One job in three stays live, spread evenly over all segments. */
function twoThirdsEnd(harness: EngineHarness): void {
  const shapes = ['kept', 'done', 'done'].map((queue) => ({ ...SHAPE, queue }));
  for (let call = 0; call < 150; call++) {
    harness.enqueue(...Array.from({ length: 90 }, (_, index) => ({ shape: shapes[index % 3]!, payload: PAYLOAD })));
  }
  for (let jobs = harness.claim({ queues: ['done'] }); jobs.length > 0; jobs = harness.claim({ queues: ['done'] })) {
    harness.ack(...jobs);
  }
}

/** Creates jobs whose histories are much larger than their payloads. */
function longHistories(harness: EngineHarness): void {
  const shape = { ...SHAPE, maxAttempts: ATTEMPTS };
  for (let call = 0; call < FAILED_JOBS / 100; call++) {
    harness.enqueue(...Array.from({ length: 100 }, () => ({ shape, payload: PAYLOAD })));
  }
  for (let call = 0; call < (ATTEMPTS * FAILED_JOBS) / 100; call++) {
    harness.fail(
      harness.claim({ limit: 100 }),
      { retryInMs: 1 },
      { class: 'Error', message: 'm', stack: 's'.repeat(300) },
    );
    harness.advance(1);
  }
}

describe('a compaction step', () => {
  it('stays small under a light write load, however much there is to do', () => {
    const harness = withGarbage(twoThirdsEnd);
    const started = harness.engine.storage();
    const live = started.segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
    expect(started.bytes - 2 * live).toBeGreaterThan(4 * SEGMENT_BYTES);
    const written = stepBytes(harness, () => harness.enqueue({ payload: '"one"' }));
    const { movedBytes, movedJobs } = harness.engine.storage().compaction!;
    expect(movedJobs).toBeGreaterThan(1000);
    expect(Math.max(...written)).toBeLessThan(STEP_BYTES_MIN + 2 * KIB);
    expect(written.filter((bytes) => bytes > STEP_BYTES_MIN / 2).length).toBeGreaterThan(
      movedBytes / STEP_BYTES_MIN / 2,
    );
  });

  it('grows when the application has not written for a while', () => {
    const harness = withGarbage(twoThirdsEnd);
    const most = Math.max(...stepBytes(harness));
    expect(most).toBeGreaterThan(QUIET_STEP_BYTES / 2);
    expect(most).toBeLessThan(QUIET_STEP_BYTES + 2 * KIB);
  });

  it('keeps pace with heavy writes, up to a limit', () => {
    const harness = withGarbage(twoThirdsEnd);
    const large = JSON.stringify('p'.repeat(100 * KIB));
    const moved: number[] = [];
    for (let ms = 0; ms < 40; ms++) {
      harness.enqueue({ payload: large, shape: { ...SHAPE, queue: 'kept' } });
      // The first step is due immediately, and the others follow at intervals of 1 ms.
      if (ms === 0) harness.advance(0);
      const before = harness.engine.storage().compaction!.movedBytes;
      harness.advance(1);
      moved.push(harness.engine.storage().compaction!.movedBytes - before);
    }
    expect(Math.max(...moved)).toBeGreaterThan(4 * STEP_BYTES_MIN);
    expect(Math.max(...moved)).toBeLessThan(STEP_BYTES_MAX + 2 * KIB);
  });

  it('ends after a quarter of a millisecond even if reads are slow', () => {
    const harness = withGarbage((made) => {
      made.enqueue(...Array.from({ length: 300 }, () => ({ payload: PAYLOAD })));
      made.fail(made.claim({ limit: 300 }), 'dead', { class: 'Error', message: 'm', stack: 's'.repeat(10) });
      twoThirdsEnd(made);
    });
    let reads = 0;
    let most = 0;
    harness.files.reading = () => {
      reads++;
      harness.clock.stall(READ_MS);
    };
    stepBytes(harness, () => {
      harness.enqueue({ payload: '"one"' });
      most = Math.max(most, reads);
      reads = 0;
    });
    expect(harness.engine.storage().compaction!.movedJobs).toBeGreaterThan(1000);
    expect(most).toBeGreaterThanOrEqual(STEP_MS / READ_MS);
    expect(most).toBeLessThanOrEqual(STEP_MS / READ_MS + READS_PER_JOB_MAX);
  });

  it('reads a record shared by many jobs only once', () => {
    const harness = withGarbage(longHistories);
    let reads = 0;
    harness.files.reading = () => void reads++;
    stepBytes(harness);
    expect(harness.engine.storage().compaction!.movedJobs).toBeGreaterThanOrEqual(FAILED_JOBS);
    expect(reads).toBeLessThan(FAILED_JOBS * (ATTEMPTS + 1));
  });

  it.each([
    ['come in bursts', twoThirdsEnd, 0, 2 * SEGMENT_BYTES, 3],
    ['outrun the reading of histories', longHistories, READ_MS, SEGMENT_BYTES / 4, 20],
  ])('catches up on the work of earlier steps when writes %s', (_, make, readMs, burstBytes, burstsMax) => {
    const harness = withGarbage(make);
    harness.files.reading = () => harness.clock.stall(readMs);
    const last = harness.engine.storage().segments.findLast(({ liveBytes }) => liveBytes! > 0)!.number;
    let bursts = 0;
    for (; harness.engine.storage().segments[0]!.number < last && bursts <= burstsMax; bursts++) {
      harness.enqueue({ payload: 'p'.repeat(burstBytes), shape: { ...SHAPE, queue: 'done' } });
      harness.ack(...harness.claim({ queues: ['done'] }));
      for (let ms = 0; ms < 30; ms++) harness.advance(1);
    }
    expect(bursts).toBeLessThanOrEqual(burstsMax);
  });

  it('runs four times as long as the calls before it, once the log is outgrowing its bound', () => {
    const LATE_MS = 5;
    const harness = withGarbage(longHistories);
    const { clock } = harness;
    const times: number[] = [];
    harness.files.reading = () => clock.stall(READ_MS);
    for (let turn = 0; turn < 4; turn++) {
      harness.enqueue({ payload: 'p'.repeat(2 * SEGMENT_BYTES), shape: { ...SHAPE, queue: 'done' } });
      harness.ack(...harness.claim({ queues: ['done'] }));
      clock.stall(1 + LATE_MS);
      const startMs = clock.monotonicMs();
      harness.engine.catchUp();
      times.push(clock.monotonicMs() - startMs);
    }
    expect(times.at(-1)).toBeGreaterThanOrEqual(4 * (1 + LATE_MS));
    expect(times.at(-1)).toBeLessThan(4 * (1 + LATE_MS) + 1);
  });

  it("rewrites a segment's metadata in chunks", () => {
    const QUEUES = 3000;
    const harness = withGarbage((made) => {
      for (let from = 0; from < QUEUES; from += 100) {
        const names = Array.from({ length: 100 }, (_, index) => `queue ${from + index}`);
        made.enqueue(...names.map((queue) => ({ shape: { ...SHAPE, queue }, payload: PAYLOAD })));
        for (const queue of names) made.pause(queue);
        for (let jobs = made.claim({ queues: names }); jobs.length > 0; jobs = made.claim({ queues: names })) {
          made.ack(...jobs);
        }
        for (const queue of names.slice(0, 50)) made.resume(queue);
        made.ack(...made.claim({ queues: names }));
      }
    });
    const first = harness.engine.storage().segments[0]!.number;
    const written = stepBytes(harness, () => harness.enqueue({ payload: '"one"' }));
    expect(harness.engine.storage().segments[0]!.number).toBeGreaterThan(first + 1);
    expect(Math.max(...written)).toBeLessThan(STEP_BYTES_MIN + 8 * KIB);
    harness.reopen('crashed');
    expect(harness.engine.queues().filter(({ paused }) => paused !== undefined)).toHaveLength(QUEUES / 2);
  });
});
