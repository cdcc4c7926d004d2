import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Compaction } from '../../../src/engine/compaction/compaction.js';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const OPTIONS = { segmentBytes: 64 * KIB, reserveBytes: 64 * KIB, completedKept: 0 };
const LONG_ERROR = { class: 'Error', message: 'm', stack: 's'.repeat(3 * KIB) };

/** Builds a store without compaction, then reopens it with this much free space besides the reserve. */
function withRoom(roomBytes: number, make: (rig: EngineHarness) => void): EngineHarness {
  const rig = new EngineHarness({ ...OPTIONS, compactionStepJobs: 0 });
  make(rig);
  rig.advance(1000);
  rig.options = OPTIONS;
  rig.reopen('closed');
  rig.disk.capacityBytes = rig.disk.usedBytes + roomBytes;
  rig.clock.stall(1000);
  return rig;
}

function letCompact(rig: EngineHarness): void {
  for (let step = 0; step < 300; step++) rig.advance(20);
}

describe('compaction with little free space', () => {
  it.each([40, 100, 160])('stops before job histories use up the last %i KiB and the reserve', (roomKib) => {
    const rig = withRoom(roomKib * KIB, (made) => {
      made.enqueue(...Array.from({ length: 150 }, () => ({ payload: '1' })));
      made.fail(made.claim({ limit: 150 }), 'dead', LONG_ERROR);
      made.enqueue({ payload: 'p'.repeat(200 * KIB) });
      made.ack(...made.claim());
    });
    letCompact(rig);
    expect(rig.fatal).toEqual([]);
    expect(rig.engine.storage().compaction!.stoppedBy?.problem).toContain('the disk has space for only');
    rig.disk.capacityBytes += 1024 * KIB;
    letCompact(rig);
    expect(rig.engine.storage().compaction!.freedBytes).toBeGreaterThan(400 * KIB);
  });

  it.each(['before', 'after'])(
    'does not copy errors that would only fill the disk, for jobs that failed %s the open',
    (when) => {
      const failAll = (rig: EngineHarness) => {
        rig.enqueue(...Array.from({ length: 150 }, () => ({ payload: '1' })));
        rig.fail(rig.claim({ limit: 75 }), 'dead', LONG_ERROR);
        rig.fail(rig.claim({ limit: 75 }), { retryInMs: 86_400_000 }, LONG_ERROR);
      };
      const rig = when === 'before' ? withRoom(350 * KIB, failAll) : withRoom(830 * KIB, () => {});
      if (when === 'after') failAll(rig);
      letCompact(rig);
      expect(rig.engine.full).toBeUndefined();
      expect(rig.engine.storage().compaction).toMatchObject({ movedJobs: 0, stoppedBy: expect.anything() });
      rig.disk.capacityBytes += 250 * KIB;
      letCompact(rig);
      expect(rig.engine.storage().compaction!.movedJobs).toBe(150);
    },
  );

  it.each([
    { beside: 'many waiting jobs', segmentBytes: 64 * KIB, waiting: 150, failing: 10, rounds: 600 },
    { beside: 'no other jobs', segmentBytes: 1024 * KIB, waiting: 0, failing: 800, rounds: 150 },
  ])('keeps up with endlessly failing jobs and $beside, on a disk of the recommended size', (load) => {
    const { segmentBytes, waiting, failing, rounds } = load;
    const rig = new EngineHarness({ ...OPTIONS, segmentBytes });
    const error = { class: 'Error', message: 'm', stack: 's'.repeat(250) };
    // A job's retained history has up to fifty errors.
    const liveBytes = waiting * 8 * KIB + failing * 19 * KIB;
    rig.disk.capacityBytes = 2 * liveBytes + 6 * segmentBytes;
    for (let job = 0; job < waiting; job++) rig.enqueue({ payload: 'p'.repeat(8 * KIB), delayMs: 86_400_000 });
    rig.enqueue(...Array.from({ length: failing }, () => ({ shape: { ...SHAPE, maxAttempts: null } })));
    for (let round = 0; round < rounds; round++) {
      rig.fail(rig.claim({ limit: failing }), { retryInMs: 0 }, error);
      for (let ms = 0; ms < 20; ms++) rig.advance(1);
      expect(rig.engine.full).toBeUndefined();
    }
    expect(rig.engine.storage().compaction!.freedBytes).toBeGreaterThan(liveBytes);
  });

  it('does not copy results that would only fill the disk', () => {
    const rig = new EngineHarness({ ...OPTIONS, segmentBytes: 4096 * KIB, completedKept: 1000 });
    rig.enqueue(...Array.from({ length: 100 }, () => ({})));
    rig.ack(...rig.claim().map((lease) => ({ ...lease, result: 'r'.repeat(4 * KIB) })));
    rig.advance(1000);
    rig.disk.capacityBytes = rig.disk.usedBytes + 200 * KIB;
    rig.reopen('closed');
    letCompact(rig);
    expect(rig.engine.storage().compaction!.movedJobs).toBe(0);
    expect(rig.engine.full).toBeUndefined();
  });

  it('does not copy log lines that would only fill the disk', () => {
    const rig = withRoom(350 * KIB, (made) => {
      made.enqueue(...Array.from({ length: 100 }, () => ({})));
      const jobs = made.claim();
      const lines = Array.from({ length: 5 }, () => ({ atMs: 1, text: 'l'.repeat(1000) }));
      for (const job of jobs) made.note({ ...job, note: { progress: undefined, lines, droppedLines: 0 } });
      made.fail(jobs, 'dead');
    });
    letCompact(rig);
    expect(rig.engine.storage().compaction!.movedJobs).toBe(0);
    expect(rig.engine.full).toBeUndefined();
  });

  it('needs space only for the log lines that a job retains', () => {
    const rig = withRoom(350 * KIB, (made) => {
      made.enqueue({});
      const [job] = made.claim();
      const lines = [{ atMs: 1, text: 'l'.repeat(1000) }];
      for (let line = 0; line < 500; line++)
        made.note({ ...job!, note: { progress: undefined, lines, droppedLines: 0 } });
      made.fail(job!, 'dead');
    });
    letCompact(rig);
    expect(rig.engine.storage().compaction!.movedJobs).toBe(1);
  });

  it('does not schedule a step within the pause after the last one, even when a space check is due', () => {
    const step = vi.spyOn(Compaction.prototype, 'step');
    onTestFinished(() => step.mockRestore());
    const rig = withRoom(40 * KIB, (made) => {
      made.enqueue(...Array.from({ length: 150 }, () => ({})));
      made.fail(made.claim({ limit: 150 }), 'dead', LONG_ERROR);
    });
    letCompact(rig);
    const compaction = step.mock.contexts.at(-1) as Compaction;
    // The timer runs a step whatever it fired for. Here that happens just before the next space check.
    rig.clock.stall(compaction.nextMs() - rig.clock.monotonicMs() - 0.5);
    compaction.step();
    rig.clock.stall(0.5);
    compaction.step();
    expect(compaction.nextMs()).toBeGreaterThan(rig.clock.monotonicMs());
  });

  it('leaves enough of the reserve for jobs to be started', () => {
    const rig = withRoom(100 * KIB, (made) => {
      made.enqueue(...Array.from({ length: 150 }, () => ({ payload: '1' })));
      made.fail(made.claim({ limit: 149 }), 'dead', LONG_ERROR);
      made.enqueue({ payload: 'p'.repeat(200 * KIB), shape: { ...SHAPE, queue: 'other' } });
      made.ack(...made.claim({ queues: ['other'] }));
    });
    letCompact(rig);
    expect(rig.engine.storage().compaction!.stoppedBy).toBeDefined();
    expect(rig.claim()).toHaveLength(1);
  });

  it('retires an emptied segment immediately when enqueues are rejected, even if the log is within its bound', () => {
    const rig = new EngineHarness(OPTIONS);
    const payload = 'p'.repeat(4 * KIB);
    for (let job = 0; job < 100; job++) rig.enqueue({ payload });
    rig.ack(...rig.claim({ limit: 17 }));
    letCompact(rig);
    rig.disk.capacityBytes = rig.disk.usedBytes + 90 * KIB;
    expect(() => rig.enqueue({ payload })).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
    letCompact(rig);
    expect(() => rig.enqueue({ payload })).not.toThrow();
  });

  it('frees space for a rejected call, even if smaller ones would fit', () => {
    const payload = 'p'.repeat(4 * KIB);
    const large = { payload: payload.repeat(16) };
    const rig = withRoom(156 * KIB, (made) => {
      for (let round = 0; round < 80; round++) {
        made.enqueue({ payload, delayMs: 86_400_000 }, { payload: payload.slice(KIB) });
        made.ack(...made.claim({ limit: 1 }));
      }
    });
    letCompact(rig);
    expect(() => rig.enqueue(large)).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
    expect(rig.engine.full).toBeUndefined();
    letCompact(rig);
    expect(() => rig.enqueue(large)).not.toThrow();
  });
});
