import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Compaction } from '../../../../src/log-store/engine/compaction/compaction.js';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const OPTIONS = { segmentBytes: 64 * KIB, reserveBytes: 64 * KIB, completedKept: 0 };
const LONG_ERROR = { class: 'Error', message: 'm', stack: 's'.repeat(3 * KIB) };

/** Builds a store without compaction, then reopens it with this much free space besides the reserve. */
function withFreeSpace(availableBytes: number, make: (harness: EngineHarness) => void): EngineHarness {
  const harness = new EngineHarness({ ...OPTIONS, compactionStepJobs: 0 });
  make(harness);
  harness.advance(1000);
  harness.options = OPTIONS;
  harness.reopen('closed');
  harness.disk.capacityBytes = harness.disk.usedBytes + availableBytes;
  harness.clock.stall(1000);
  return harness;
}

function letCompact(harness: EngineHarness): void {
  for (let step = 0; step < 300; step++) harness.advance(20);
}

describe('compaction with little free space', () => {
  it.each([40, 100, 160])('stops before job histories use up the last %i KiB and the reserve', (freeKib) => {
    const harness = withFreeSpace(freeKib * KIB, (made) => {
      made.enqueue(...Array.from({ length: 150 }, () => ({ payload: '1' })));
      made.fail(made.claim({ limit: 150 }), 'dead', LONG_ERROR);
      made.enqueue({ payload: 'p'.repeat(200 * KIB) });
      made.ack(...made.claim());
    });
    letCompact(harness);
    expect(harness.fatal).toEqual([]);
    expect(harness.engine.storage().compaction!.stoppedBy?.problem).toContain('the disk has space for only');
    harness.disk.capacityBytes += 1024 * KIB;
    letCompact(harness);
    expect(harness.engine.storage().compaction!.freedBytes).toBeGreaterThan(400 * KIB);
  });

  it.each(['before', 'after'])(
    'does not copy errors that would only fill the disk, for jobs that failed %s the open',
    (when) => {
      const failAll = (harness: EngineHarness) => {
        harness.enqueue(...Array.from({ length: 150 }, () => ({ payload: '1' })));
        harness.fail(harness.claim({ limit: 75 }), 'dead', LONG_ERROR);
        harness.fail(harness.claim({ limit: 75 }), { retryInMs: 86_400_000 }, LONG_ERROR);
      };
      const harness = when === 'before' ? withFreeSpace(350 * KIB, failAll) : withFreeSpace(830 * KIB, () => {});
      if (when === 'after') failAll(harness);
      letCompact(harness);
      expect(harness.engine.full).toBeUndefined();
      expect(harness.engine.storage().compaction).toMatchObject({ movedJobs: 0, stoppedBy: expect.anything() });
      harness.disk.capacityBytes += 250 * KIB;
      letCompact(harness);
      expect(harness.engine.storage().compaction!.movedJobs).toBe(150);
    },
  );

  it.each([
    { beside: 'many waiting jobs', segmentBytes: 64 * KIB, waiting: 150, failing: 10, rounds: 600 },
    { beside: 'no other jobs', segmentBytes: 1024 * KIB, waiting: 0, failing: 800, rounds: 150 },
  ])('keeps up with endlessly failing jobs and $beside, on a disk of the recommended size', (load) => {
    const { segmentBytes, waiting, failing, rounds } = load;
    const harness = new EngineHarness({ ...OPTIONS, segmentBytes });
    const error = { class: 'Error', message: 'm', stack: 's'.repeat(250) };
    // A job's retained history has up to fifty errors.
    const liveBytes = waiting * 8 * KIB + failing * 19 * KIB;
    harness.disk.capacityBytes = 2 * liveBytes + 6 * segmentBytes;
    for (let job = 0; job < waiting; job++) harness.enqueue({ payload: 'p'.repeat(8 * KIB), delayMs: 86_400_000 });
    harness.enqueue(...Array.from({ length: failing }, () => ({ shape: { ...SHAPE, maxAttempts: null } })));
    for (let round = 0; round < rounds; round++) {
      harness.fail(harness.claim({ limit: failing }), { retryInMs: 0 }, error);
      for (let ms = 0; ms < 20; ms++) harness.advance(1);
      expect(harness.engine.full).toBeUndefined();
    }
    expect(harness.engine.storage().compaction!.freedBytes).toBeGreaterThan(liveBytes);
  });

  it('does not copy results that would only fill the disk', () => {
    const harness = new EngineHarness({ ...OPTIONS, segmentBytes: 4096 * KIB, completedKept: 1000 });
    harness.enqueue(...Array.from({ length: 100 }, () => ({})));
    harness.ack(...harness.claim().map((lease) => ({ ...lease, result: 'r'.repeat(4 * KIB) })));
    harness.advance(1000);
    harness.disk.capacityBytes = harness.disk.usedBytes + 200 * KIB;
    harness.reopen('closed');
    letCompact(harness);
    expect(harness.engine.storage().compaction!.movedJobs).toBe(0);
    expect(harness.engine.full).toBeUndefined();
  });

  it('does not copy log lines that would only fill the disk', () => {
    const harness = withFreeSpace(350 * KIB, (made) => {
      made.enqueue(...Array.from({ length: 100 }, () => ({})));
      const jobs = made.claim();
      const lines = Array.from({ length: 5 }, () => ({ atMs: 1, text: 'l'.repeat(1000) }));
      for (const job of jobs) made.note({ ...job, note: { progress: undefined, lines, droppedLines: 0 } });
      made.fail(jobs, 'dead');
    });
    letCompact(harness);
    expect(harness.engine.storage().compaction!.movedJobs).toBe(0);
    expect(harness.engine.full).toBeUndefined();
  });

  it('needs space only for the log lines that a job retains', () => {
    const harness = withFreeSpace(350 * KIB, (made) => {
      made.enqueue({});
      const [job] = made.claim();
      const lines = [{ atMs: 1, text: 'l'.repeat(1000) }];
      for (let line = 0; line < 500; line++)
        made.note({ ...job!, note: { progress: undefined, lines, droppedLines: 0 } });
      made.fail(job!, 'dead');
    });
    letCompact(harness);
    expect(harness.engine.storage().compaction!.movedJobs).toBe(1);
  });

  it('does not schedule a step within the pause after the last one, even when a space check is due', () => {
    const step = vi.spyOn(Compaction.prototype, 'step');
    onTestFinished(() => step.mockRestore());
    const harness = withFreeSpace(40 * KIB, (made) => {
      made.enqueue(...Array.from({ length: 150 }, () => ({})));
      made.fail(made.claim({ limit: 150 }), 'dead', LONG_ERROR);
    });
    letCompact(harness);
    const compaction = step.mock.contexts.at(-1) as Compaction;
    // The timer runs a step whatever it fired for. Here that happens just before the next space check.
    harness.clock.stall(compaction.nextMs() - harness.clock.monotonicMs() - 0.5);
    compaction.step();
    harness.clock.stall(0.5);
    compaction.step();
    expect(compaction.nextMs()).toBeGreaterThan(harness.clock.monotonicMs());
  });

  it('leaves enough of the reserve for jobs to be started', () => {
    const harness = withFreeSpace(100 * KIB, (made) => {
      made.enqueue(...Array.from({ length: 150 }, () => ({ payload: '1' })));
      made.fail(made.claim({ limit: 149 }), 'dead', LONG_ERROR);
      made.enqueue({ payload: 'p'.repeat(200 * KIB), shape: { ...SHAPE, queue: 'other' } });
      made.ack(...made.claim({ queues: ['other'] }));
    });
    letCompact(harness);
    expect(harness.engine.storage().compaction!.stoppedBy).toBeDefined();
    expect(harness.claim()).toHaveLength(1);
  });

  it('retires an emptied segment immediately when enqueues are rejected, even if the log is within its bound', () => {
    const harness = new EngineHarness(OPTIONS);
    const payload = 'p'.repeat(4 * KIB);
    for (let job = 0; job < 100; job++) harness.enqueue({ payload });
    harness.ack(...harness.claim({ limit: 17 }));
    letCompact(harness);
    harness.disk.capacityBytes = harness.disk.usedBytes + 90 * KIB;
    expect(() => harness.enqueue({ payload })).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
    letCompact(harness);
    expect(() => harness.enqueue({ payload })).not.toThrow();
  });

  it('frees space for a rejected call, even if smaller ones would fit', () => {
    const payload = 'p'.repeat(4 * KIB);
    const large = { payload: payload.repeat(16) };
    const harness = withFreeSpace(156 * KIB, (made) => {
      for (let round = 0; round < 80; round++) {
        made.enqueue({ payload, delayMs: 86_400_000 }, { payload: payload.slice(KIB) });
        made.ack(...made.claim({ limit: 1 }));
      }
    });
    letCompact(harness);
    expect(() => harness.enqueue(large)).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
    expect(harness.engine.full).toBeUndefined();
    letCompact(harness);
    expect(() => harness.enqueue(large)).not.toThrow();
  });
});
