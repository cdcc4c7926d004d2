import type { JobState } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { inColumns } from '../../../../src/log-store/engine/enqueue/engine-jobs.js';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const RESERVE = 128 * KIB;
const LONG_REASON = { actor: 'olga', reason: 'r'.repeat(8000) };
const LONG_ERROR = { class: 'Error', message: 'm'.repeat(8000), stack: 's'.repeat(8000) };
const FULL = expect.objectContaining({ code: 'STORE_FULL', outcome: 'rejected' });
/** Ordered so that the oldest jobs are removed first. */
const STATES: JobState[] = ['completed', 'dead', 'cancelled', 'ready', 'scheduled'];

const all = (state: JobState) => ({ all: { state } });

/** Fills a store with small jobs until it rejects them. */
function filled(segmentBytes: number, delayMs = 0): { harness: EngineHarness; ids: number[] } {
  const harness = new EngineHarness({ segmentBytes, reserveBytes: RESERVE });
  harness.disk.capacityBytes = 2048 * KIB;
  harness.advance(100);
  const ids: number[] = [];
  const jobs = Array.from({ length: 50 }, () => ({ shape: SHAPE, payload: '1', delayMs }));
  expect(() => {
    for (;;) {
      // Request ids must be rewritten before their segment can be deleted.
      const request = { id: `request ${ids.length}`, fingerprint: '5a'.repeat(16) };
      harness.engine.enqueue(inColumns(jobs.slice(0, 1), request), () => {});
      ids.push(...harness.enqueue(...jobs));
    }
  }).toThrow(FULL);
  return { harness, ids };
}

function othersFill(harness: EngineHarness): void {
  harness.disk.capacityBytes = harness.disk.usedBytes;
}

function wait(harness: EngineHarness): void {
  for (let step = 0; step < 600; step++) harness.advance(20);
}

/** Checks that the store is running, reopens after a kill, and gets its space back when all jobs are removed. */
function expectRecoverable(harness: EngineHarness): void {
  wait(harness);
  expect(harness.fatal).toEqual([]);
  harness.reopen('killed');
  for (let tries = 0; tries < 3; tries++) {
    for (const state of STATES) {
      harness.engine.act({ kind: 'remove' }, all(state), LONG_REASON, () => {});
      harness.settle();
    }
    wait(harness);
  }
  expect(harness.fatal).toEqual([]);
  expect(harness.engine.browse({}, { limit: 1 }).rows).toEqual([]);
  expect(harness.engine.full).toBeUndefined();
  harness.enqueue({});
}

describe.each([64 * KIB, 65_536 * KIB])('a full store with segments of %i bytes', (segmentBytes) => {
  it('reports full even though a few bytes are left', () => {
    expect(filled(segmentBytes).harness.engine.full).toBeDefined();
  });

  it('lets all its jobs be cancelled', () => {
    const { harness, ids } = filled(segmentBytes);
    expect(harness.act('cancel', all('ready'), LONG_REASON).done).toBeGreaterThan(ids.length);
    expectRecoverable(harness);
  });

  it('rejects a redrive that does not fit entirely, and accepts one that does', () => {
    const { harness, ids } = filled(segmentBytes);
    harness.fail(harness.claim({ limit: 1000 }), 'dead');
    expect(() => harness.act('redrive', all('dead'), LONG_REASON)).toThrow(FULL);
    expect(harness.state(ids[0]!)).toBe('dead');
    expect(harness.act('redrive', all('dead')).done).toBe(1000);
    expectRecoverable(harness);
  });

  it.each([{ kind: 'reprioritise', priority: 1 }, { kind: 'runNow' }, { kind: 'transfer', queue: 'other' }] as const)(
    'rejects $kind before it would use the reserve',
    (action) => {
      const { harness, ids } = filled(segmentBytes, 86_400_000);
      expect(() => {
        for (const id of ids) harness.act(action, harness.ids(id), LONG_REASON);
      }).toThrow(FULL);
      expect(harness.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE });
      expectRecoverable(harness);
    },
  );

  it('truncates cancel reasons that do not fit', () => {
    const { harness, ids } = filled(segmentBytes);
    othersFill(harness);
    for (const id of ids.slice(-50)) harness.act('cancel', harness.ids(id), LONG_REASON);
    expect(harness.job(ids.at(-50)!)!.acts[0]!.reason).toBe(LONG_REASON.reason);
    expect(harness.job(ids.at(-1)!)!.acts[0]!.reason).toBe(`${'r'.repeat(80)} [cut: disk full]`);
    expect(harness.fatal).toEqual([]);
  });

  it('rejects pauses before they use the space needed for removals', () => {
    const { harness, ids } = filled(segmentBytes);
    expect(() => {
      for (let round = 0; round < 1000; round++) harness.pause('mail', undefined, LONG_REASON);
    }).toThrow(FULL);
    expect(harness.act('remove', harness.ids(ids[0]!)).done).toBe(1);
    expect(harness.fatal).toEqual([]);
  });

  it('truncates errors that do not fit', () => {
    const { harness } = filled(segmentBytes);
    const jobs = harness.claim({ limit: 900 });
    expect(harness.fail(jobs, 'dead', LONG_ERROR)).toEqual(jobs.map(() => 'ok'));
    const errorOf = (place: number) => harness.job(jobs.at(place)!.id)!.attemptLog[0]!.error;
    expect(errorOf(0)).toEqual(LONG_ERROR);
    expect(errorOf(-1)).toEqual({ class: 'Error', message: `${'m'.repeat(80)} [cut: disk full]` });
    expectRecoverable(harness);
  });

  it('completes jobs but drops the results that do not fit', () => {
    const { harness } = filled(segmentBytes);
    const jobs = harness.claim({ limit: 100 });
    const result = 'r'.repeat(30 * KIB);
    const results = harness.ack(...jobs.map((job, place) => ({ ...job, result: place === 99 ? 'true' : result })));
    expect([results[0], results[98], results[99]]).toEqual(['ok', 'okWithoutResult', 'ok']);
    const ended = [0, 98, 99].map((place) => harness.job(jobs[place]!.id)!);
    expect(ended.map(({ state }) => state)).toEqual(['completed', 'completed', 'completed']);
    expect(ended.map((job) => job.result)).toEqual([result, undefined, 'true']);
    expect(ended.map((job) => job.resultLost)).toEqual([undefined, true, undefined]);
    expect(harness.engine.full).toBeDefined();
    expectRecoverable(harness);
  });

  it('does not allocate space to the results and errors of stale leases', () => {
    const { harness } = filled(segmentBytes);
    const [acked, failed, ...over] = harness.claim({ limit: 200 });
    harness.release(...over);
    const result = 'r'.repeat(30 * KIB);
    harness.ack(...[...over, acked!].map((job) => ({ ...job, result })));
    expect(harness.job(acked!.id)!.result?.length).toBe(result.length);
    harness.fail([...over, failed!], 'dead', LONG_ERROR);
    expect(harness.job(failed!.id)!.attemptLog[0]!.error?.stack?.length).toBe(LONG_ERROR.stack.length);
  });

  it('accepts only jobs for internal queues, as long as it can start them', () => {
    const { harness } = filled(segmentBytes);
    const own = { shape: { ...SHAPE, queue: 'holdfast.operations' }, payload: 'p'.repeat(KIB) };
    othersFill(harness);
    expect(() => harness.enqueue(own, {})).toThrow(FULL);
    const taken: number[] = [];
    expect(() => {
      for (;;) taken.push(...harness.enqueue(own));
    }).toThrow(FULL);
    expect(taken.length).toBeGreaterThan(10);
    expect(harness.claim({ queues: [own.shape.queue], limit: 1 })).toHaveLength(1);
    expect(harness.fatal).toEqual([]);
  });

  it('starts no more jobs than it has space to finish', () => {
    const { harness } = filled(segmentBytes);
    othersFill(harness);
    expect(harness.engine.storage().diskFreeBytes).toBe(0);
    const jobs = [1, 2, 3].flatMap(() => harness.claim({ limit: 1000 }));
    const { result } = harness.startClaim({ waitMs: 60_000 });
    harness.ack(...jobs.splice(0, 150));
    expect(result.called).toBe(1);
    harness.fail(jobs, 'dead', LONG_ERROR);
    expect(harness.fatal).toEqual([]);
  });
});

it('skips the part of a removal that does not fit, and removes it once space has been freed', () => {
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: 64 * KIB });
  for (let call = 0; call < 20; call++) harness.enqueue(...Array.from({ length: 500 }, () => ({})));
  harness.advance(100);
  othersFill(harness);
  const { done, skipped } = harness.act('remove', all('ready'));
  expect(done).toBeGreaterThan(0);
  expect(skipped).toEqual({ ready: 10_000 - done });
  expectRecoverable(harness);
});

it('rejects snapshots before sealing segments uses up the reserve', () => {
  const harness = new EngineHarness({ segmentBytes: 4 * KIB, reserveBytes: 8 * KIB, compactionStepJobs: 0 });
  harness.enqueue({});
  harness.advance(100);
  othersFill(harness);
  const codes: (string | undefined)[] = [];
  while (codes.length < 200 && !codes.includes('STORE_FULL')) {
    const result = newCapture<unknown>();
    harness.engine.snapshot(`/backup-${codes.length}`, captureIn(result));
    harness.settle();
    harness.advance(1);
    codes.push(result.error?.code);
  }
  expect(codes).toContain('STORE_FULL');
  harness.reopen('killed');
  expect(harness.fatal).toEqual([]);
});

describe('the space kept for crash recovery', () => {
  function small(): EngineHarness {
    const harness = new EngineHarness({ segmentBytes: 256 * KIB, reserveBytes: RESERVE });
    harness.disk.capacityBytes = 2048 * KIB;
    harness.advance(100);
    return harness;
  }

  const burst = (harness: EngineHarness) =>
    Array.from({ length: 12 }, () => harness.startEnqueue({ payload: 'p'.repeat(100 * KIB) }));

  it('suffices after a burst of enqueues', () => {
    const harness = small();
    burst(harness);
    harness.engine.endTurn();
    expect(() => harness.reopen('killed')).not.toThrow();
  });

  it('makes the rest of a burst wait for a sync instead of being rejected', () => {
    const harness = small();
    const results = burst(harness);
    harness.settle();
    expect(results).toMatchObject(results.map(() => ({ called: 1, error: undefined })));
  });

  it('does not cause a result to be dropped or a pause to be rejected after a burst of enqueues', () => {
    const harness = small();
    harness.enqueue({});
    const [job] = harness.claim();
    for (let call = 0; call < 600; call++) harness.startEnqueue({ payload: 'p'.repeat(2 * KIB) });
    const result = 'r'.repeat(4 * KIB);
    harness.engine.ack([{ ...job!, result }], () => {});
    expect(() => harness.pause('mail')).not.toThrow();
    expect(harness.engine.full).toBeUndefined();
    expect(harness.job(job!.id)!.result?.length).toBe(result.length);
  });

  it('does not cause results to be dropped that fit on the disk', () => {
    const harness = small();
    harness.enqueue(...Array.from({ length: 12 }, () => ({})));
    const jobs = harness.claim({ limit: 12 });
    harness.ack(...jobs.map((job) => ({ ...job, result: 'r'.repeat(100 * KIB) })));
    expect(jobs.map(({ id }) => harness.job(id)?.result?.length)).toEqual(jobs.map(() => 100 * KIB));
  });

  it('suffices after a burst of errors', () => {
    const harness = small();
    harness.enqueue(...Array.from({ length: 200 }, () => ({})));
    harness.fail(harness.claim({ limit: 200 }), 'dead', LONG_ERROR);
    expect(() => harness.reopen('killed')).not.toThrow();
  });
});
