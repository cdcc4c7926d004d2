import { StoreClosedError, StoreOpenError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { captureIn, EngineHarness, newCapture } from '../../../test/log-store/model/engine-harness.js';
import { SegmentedLog } from '../log/segmented-log.js';

describe('time', () => {
  it('notices within a minute that the wall clock was set forward', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ delayMs: 3_600_000 });
    // Advance until the job's start time is the only deadline.
    harness.advance(300);
    harness.clock.setWall(3_600_000);
    harness.advance(60_000);
    expect(harness.state(id!)).toBe('ready');
  });

  it('sets no timer when there is nothing to wait for', () => {
    const harness = new EngineHarness();
    expect(harness.clock.timers).toBe(0);
    harness.enqueue({});
    harness.ack(...harness.claim());
    expect(harness.clock.timers).toBe(1);
    harness.advance(200);
    harness.advance(200);
    expect(harness.clock.timers).toBe(0);
    harness.enqueue({ delayMs: 10_000 });
    harness.advance(300);
    expect(harness.clock.timers).toBe(1);
    // The timer fires up to about 1.5 s early, when the job's one-second bucket is split up.
    expect(harness.clock.nextTimerMs).toBeGreaterThan(9700 - 1536);
    expect(harness.clock.nextTimerMs).toBeLessThanOrEqual(9700);
  });

  it('confirms the last commit with one idle frame', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const before = Number(harness.engine.storage().durableSeq);
    harness.advance(99);
    expect(Number(harness.engine.storage().durableSeq)).toBe(before);
    harness.advance(10_000);
    expect(Number(harness.engine.storage().durableSeq)).toBe(before + 1);
  });
});

describe('a failure in the middle of a call', () => {
  it('fails that call once, with an unknown outcome', () => {
    const harness = new EngineHarness();
    const large = Array.from({ length: 9 }, () => ({ payload: 'p'.repeat(1_000_000) }));
    const before = harness.startEnqueue(...large);
    // The second call does not fit into the pending frame, so that frame is written immediately.
    harness.files.plan = { atStep: harness.files.steps, fault: 'EIO' };
    const calls = [before, harness.startEnqueue(...large), newCapture<unknown>()] as const;
    harness.engine.pause({ queue: 'mail', by: { actor: 'olga' } }, captureIn(calls[2]));
    harness.settle();
    expect(calls.map(({ called, error }) => [called, error?.outcome])).toEqual([
      [1, 'unknown'],
      [1, 'unknown'],
      [1, 'rejected'],
    ]);
    expect(harness.fatal).toHaveLength(1);
  });
});

describe('ids and tokens', () => {
  it('are never reused, even after all jobs were acked and deleted', () => {
    const harness = new EngineHarness({ completedKept: 0 });
    let lastId = 0;
    let lastToken = 0;
    for (const how of ['closed', 'killed', 'crashed', 'closed'] as const) {
      const ids = harness.enqueue({}, {});
      expect(ids[0]).toBeGreaterThan(lastId);
      lastId = ids[1]!;
      const jobs = harness.claim();
      expect(jobs[0]!.token).toBeGreaterThan(lastToken);
      lastToken = jobs[1]!.token;
      harness.ack(...jobs);
      harness.advance(200);
      expect(harness.engine.browse({}, { limit: 10 }).rows).toEqual([]);
      harness.reopen(how);
    }
  });
});

describe('an id floor in the log', () => {
  it('applies even if no record of those ids remains', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    harness.close();
    const { clock, random, files: fileSystem } = harness;
    const times = { now: () => clock.now(), monotonicMs: () => clock.monotonicMs() };
    const options = { directory: '/store', fileSystem, random, segmentBytes: 65_536, ...times };
    SegmentedLog.open(options, { record: () => {}, nextId: () => 500 }).close();
    harness.reopen();
    expect(harness.enqueue({})).toEqual([500]);
  });
});

describe('closing and failure', () => {
  it('completes pending calls on close and rejects later ones', () => {
    const harness = new EngineHarness();
    const enqueued = harness.startEnqueue({});
    const { result: waiting } = harness.startClaim({ waitMs: 1000 });
    let closed = 0;
    harness.engine.close(() => closed++);
    const late = harness.startEnqueue({});
    harness.engine.endTurn();
    expect(closed).toBe(0);
    harness.files.finishSyncs();
    expect(closed).toBe(1);
    expect(enqueued).toMatchObject({ called: 1, error: undefined });
    expect(waiting).toMatchObject({ called: 1, value: [] });
    expect(late.error).toBeInstanceOf(StoreClosedError);
    expect(() => harness.engine.queues()).toThrow(StoreClosedError);
    expect(harness.clock.timers).toBe(0);
    harness.reopen();
    expect(harness.engine.storage().recovery.kind).toBe('clean');
    expect(harness.claim()).toHaveLength(1);
  });

  it('fails pending writes as unknown when the disk fails, and rejects later calls', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    harness.files.plan = { atStep: harness.files.steps + 1, fault: 'EIO' };
    const enqueued = harness.startEnqueue({});
    const { result: waiting } = harness.startClaim({ queues: ['web'], waitMs: 1000 });
    harness.engine.endTurn();
    expect(enqueued.called).toBe(0);
    harness.files.finishSyncs();
    expect(enqueued.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    expect(waiting.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    expect(harness.fatal).toHaveLength(1);
    const late = newCapture<unknown>();
    harness.engine.ack([], captureIn(late));
    harness.engine.endTurn();
    expect(late.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    expect(() => harness.engine.leases(1)).toThrow();
    expect(harness.clock.timers).toBe(0);
    let closed = 0;
    harness.engine.close(() => closed++);
    harness.engine.endTurn();
    expect(closed).toBe(1);
    harness.reopen();
    expect(harness.claim().length).toBeGreaterThan(0);
  });

  it('marks a job with a corrupt payload as dead and keeps running', () => {
    const harness = new EngineHarness();
    const ids = harness.enqueue({ payload: '"first"' }, { payload: '"second"' });
    harness.reopen('closed');
    harness.damage('"first"');
    expect(harness.claim().map(({ id }) => id)).toEqual([ids[1]]);
    const { rows } = harness.engine.browse({ state: 'dead' }, { limit: 10 });
    expect(rows).toMatchObject([{ id: harness.text(ids[0]!), lastError: { class: 'PayloadUnreadable' } }]);
    expect(harness.fatal).toEqual([]);
  });

  it('retries a job after a payload read error, without costing later jobs an attempt', () => {
    const harness = new EngineHarness();
    const ids = harness.enqueue({}, {}, {});
    harness.reopen('closed');
    harness.files.readFailures = 1;
    expect(harness.claim({ limit: 2 })).toEqual([]);
    const tried = harness.engine.browse({ state: 'scheduled' }, { limit: 10 }).rows;
    expect(tried.map(({ id, attempts }) => [id, attempts])).toEqual([
      [harness.text(ids[1]!), 1],
      [harness.text(ids[0]!), 1],
    ]);
    expect(harness.engine.browse({ state: 'ready' }, { limit: 10 }).rows).toMatchObject([{ attempts: 0 }]);
    harness.files.readFailures = 0;
    const error = { class: 'PayloadUnreadable', message: expect.stringContaining('EIO') };
    expect(harness.engine.job(harness.text(ids[0]!))).toMatchObject({ lastError: error });
    expect(harness.claim().map(({ id }) => id)).toEqual([ids[2]]);
    harness.advance(29_000);
    expect(harness.claim().map(({ id, attempt }) => [id, attempt])).toEqual([
      [ids[0], 2],
      [ids[1], 2],
    ]);
  });
});

describe('an open that fails interrupted leases', () => {
  it('throws StoreOpenError whichever disk operation fails', () => {
    for (let step = 0, isOver = false; !isOver; step++) {
      const harness = new EngineHarness();
      harness.enqueue({});
      harness.claim();
      let failure: unknown;
      try {
        harness.reopen('killed', { atStep: step, fault: 'EIO' });
      } catch (error) {
        failure = error;
      }
      isOver = harness.files.steps <= step;
      if (isOver) expect(step).toBeGreaterThan(8);
      else expect(failure, `step ${step}`).toBeInstanceOf(StoreOpenError);
    }
  });
});
