import type { JobState } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { inColumns } from '../../../src/engine/enqueue/engine-jobs.js';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const RESERVE = 128 * KIB;
const WORDY = { actor: 'olga', reason: 'r'.repeat(8000) };
const LONG_ERROR = { class: 'Error', message: 'm'.repeat(8000), stack: 's'.repeat(8000) };
const FULL = expect.objectContaining({ code: 'STORE_FULL', outcome: 'rejected' });
/** Ordered so that the oldest jobs are removed first. */
const STATES: JobState[] = ['completed', 'dead', 'cancelled', 'ready', 'scheduled'];

const all = (state: JobState) => ({ all: { state } });

/** Fills a store with small jobs until it rejects them. */
function filled(segmentBytes: number, delayMs = 0): { rig: EngineHarness; ids: number[] } {
  const rig = new EngineHarness({ segmentBytes, reserveBytes: RESERVE });
  rig.disk.capacityBytes = 2048 * KIB;
  rig.advance(100);
  const ids: number[] = [];
  const jobs = Array.from({ length: 50 }, () => ({ shape: SHAPE, payload: '1', delayMs }));
  expect(() => {
    for (;;) {
      // Request ids must be rewritten before their segment can be deleted.
      const request = { id: `request ${ids.length}`, fingerprint: '5a'.repeat(16) };
      rig.engine.enqueue(inColumns(jobs.slice(0, 1)), () => {}, request);
      ids.push(...rig.enqueue(...jobs));
    }
  }).toThrow(FULL);
  return { rig, ids };
}

function othersFill(rig: EngineHarness): void {
  rig.disk.capacityBytes = rig.disk.usedBytes;
}

function wait(rig: EngineHarness): void {
  for (let step = 0; step < 600; step++) rig.advance(20);
}

/** Checks that the store is running, reopens after a kill, and gets its space back when all jobs are removed. */
function expectWayOut(rig: EngineHarness): void {
  wait(rig);
  expect(rig.fatal).toEqual([]);
  rig.reopen('killed');
  for (let tries = 0; tries < 3; tries++) {
    for (const state of STATES) {
      rig.engine.act({ kind: 'remove' }, all(state), WORDY, () => {});
      rig.settle();
    }
    wait(rig);
  }
  expect(rig.fatal).toEqual([]);
  expect(rig.engine.browse({}, { limit: 1 }).rows).toEqual([]);
  expect(rig.engine.full).toBeUndefined();
  rig.enqueue({});
}

describe.each([64 * KIB, 65_536 * KIB])('a full store with segments of %i bytes', (segmentBytes) => {
  it('reports full even though a few bytes are left', () => {
    expect(filled(segmentBytes).rig.engine.full).toBeDefined();
  });

  it('lets all its jobs be cancelled', () => {
    const { rig, ids } = filled(segmentBytes);
    expect(rig.act('cancel', all('ready'), WORDY).done).toBeGreaterThan(ids.length);
    expectWayOut(rig);
  });

  it('rejects a redrive that does not fit entirely, and accepts one that does', () => {
    const { rig, ids } = filled(segmentBytes);
    rig.fail(rig.claim({ limit: 1000 }), 'dead');
    expect(() => rig.act('redrive', all('dead'), WORDY)).toThrow(FULL);
    expect(rig.state(ids[0]!)).toBe('dead');
    expect(rig.act('redrive', all('dead')).done).toBe(1000);
    expectWayOut(rig);
  });

  it.each([{ kind: 'reprioritise', priority: 1 }, { kind: 'runNow' }, { kind: 'transfer', queue: 'other' }] as const)(
    'rejects $kind before it would use the reserve',
    (act) => {
      const { rig, ids } = filled(segmentBytes, 86_400_000);
      expect(() => {
        for (const id of ids) rig.act(act, rig.ids(id), WORDY);
      }).toThrow(FULL);
      expect(rig.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE });
      expectWayOut(rig);
    },
  );

  it('truncates cancel reasons that do not fit', () => {
    const { rig, ids } = filled(segmentBytes);
    othersFill(rig);
    for (const id of ids.slice(-50)) rig.act('cancel', rig.ids(id), WORDY);
    expect(rig.job(ids.at(-50)!)!.acts[0]!.reason).toBe(WORDY.reason);
    expect(rig.job(ids.at(-1)!)!.acts[0]!.reason).toBe(`${'r'.repeat(80)} [cut: disk full]`);
    expect(rig.fatal).toEqual([]);
  });

  it('rejects pauses before they use the space needed for removals', () => {
    const { rig, ids } = filled(segmentBytes);
    expect(() => {
      for (let round = 0; round < 1000; round++) rig.pause('mail', undefined, WORDY);
    }).toThrow(FULL);
    expect(rig.act('remove', rig.ids(ids[0]!)).done).toBe(1);
    expect(rig.fatal).toEqual([]);
  });

  it('truncates errors that do not fit', () => {
    const { rig } = filled(segmentBytes);
    const jobs = rig.claim({ limit: 1000 });
    expect(rig.fail(jobs, 'dead', LONG_ERROR)).toEqual(jobs.map(() => 'ok'));
    const errorOf = (place: number) => rig.job(jobs.at(place)!.id)!.attemptLog[0]!.error;
    expect(errorOf(0)).toEqual(LONG_ERROR);
    expect(errorOf(-1)).toEqual({ class: 'Error', message: `${'m'.repeat(80)} [cut: disk full]` });
    expectWayOut(rig);
  });

  it('completes jobs but drops the results that do not fit', () => {
    const { rig } = filled(segmentBytes);
    const jobs = rig.claim({ limit: 100 });
    const result = 'r'.repeat(30 * KIB);
    const answers = rig.ack(...jobs.map((job, place) => ({ ...job, result: place === 99 ? 'true' : result })));
    expect([answers[0], answers[98], answers[99]]).toEqual(['ok', 'okWithoutResult', 'ok']);
    const ended = [0, 98, 99].map((place) => rig.job(jobs[place]!.id)!);
    expect(ended.map(({ state }) => state)).toEqual(['completed', 'completed', 'completed']);
    expect(ended.map((job) => job.result)).toEqual([result, undefined, 'true']);
    expect(ended.map((job) => job.resultLost)).toEqual([undefined, true, undefined]);
    expect(rig.engine.full).toBeDefined();
    expectWayOut(rig);
  });

  it('does not allocate space to the results and errors of stale leases', () => {
    const { rig } = filled(segmentBytes);
    const [acked, failed, ...over] = rig.claim({ limit: 200 });
    rig.release(...over);
    const result = 'r'.repeat(30 * KIB);
    rig.ack(...[...over, acked!].map((job) => ({ ...job, result })));
    expect(rig.job(acked!.id)!.result?.length).toBe(result.length);
    rig.fail([...over, failed!], 'dead', LONG_ERROR);
    expect(rig.job(failed!.id)!.attemptLog[0]!.error?.stack?.length).toBe(LONG_ERROR.stack.length);
  });

  it('accepts only jobs for internal queues, as long as it can start them', () => {
    const { rig } = filled(segmentBytes);
    const own = { shape: { ...SHAPE, queue: 'holdfast.operations' }, payload: 'p'.repeat(KIB) };
    othersFill(rig);
    expect(() => rig.enqueue(own, {})).toThrow(FULL);
    const taken: number[] = [];
    expect(() => {
      for (;;) taken.push(...rig.enqueue(own));
    }).toThrow(FULL);
    expect(taken.length).toBeGreaterThan(10);
    expect(rig.claim({ queues: [own.shape.queue], limit: 1 })).toHaveLength(1);
    expect(rig.fatal).toEqual([]);
  });

  it('starts no more jobs than it has space to finish', () => {
    const { rig } = filled(segmentBytes);
    othersFill(rig);
    expect(rig.engine.storage().diskFreeBytes).toBe(0);
    const jobs = [1, 2, 3].flatMap(() => rig.claim({ limit: 1000 }));
    const { answer } = rig.startClaim({ waitMs: 60_000 });
    rig.ack(...jobs.splice(0, 150));
    expect(answer.called).toBe(1);
    rig.fail(jobs, 'dead', LONG_ERROR);
    expect(rig.fatal).toEqual([]);
  });
});

it('skips the part of a removal that does not fit, and removes it once space has been freed', () => {
  const rig = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: 64 * KIB });
  for (let call = 0; call < 20; call++) rig.enqueue(...Array.from({ length: 500 }, () => ({})));
  rig.advance(100);
  othersFill(rig);
  const { done, skipped } = rig.act('remove', all('ready'));
  expect(done).toBeGreaterThan(0);
  expect(skipped).toEqual({ ready: 10_000 - done });
  expectWayOut(rig);
});

it('rejects snapshots before sealing segments uses up the reserve', () => {
  const rig = new EngineHarness({ segmentBytes: 4 * KIB, reserveBytes: 8 * KIB, compactionStepJobs: 0 });
  rig.enqueue({});
  rig.advance(100);
  othersFill(rig);
  const codes: (string | undefined)[] = [];
  while (codes.length < 200 && !codes.includes('STORE_FULL')) {
    const answer = newCapture<unknown>();
    rig.engine.snapshot(`/backup-${codes.length}`, captureIn(answer));
    rig.settle();
    rig.advance(1);
    codes.push(answer.error?.code);
  }
  expect(codes).toContain('STORE_FULL');
  rig.reopen('killed');
  expect(rig.fatal).toEqual([]);
});

describe('the space kept for crash recovery', () => {
  function small(): EngineHarness {
    const rig = new EngineHarness({ segmentBytes: 256 * KIB, reserveBytes: RESERVE });
    rig.disk.capacityBytes = 2048 * KIB;
    rig.advance(100);
    return rig;
  }

  const burst = (rig: EngineHarness) =>
    Array.from({ length: 12 }, () => rig.startEnqueue({ payload: 'p'.repeat(100 * KIB) }));

  it('suffices after a burst of enqueues', () => {
    const rig = small();
    burst(rig);
    rig.engine.endTurn();
    expect(() => rig.reopen('killed')).not.toThrow();
  });

  it('makes the rest of a burst wait for a sync instead of being rejected', () => {
    const rig = small();
    const answers = burst(rig);
    rig.settle();
    expect(answers).toMatchObject(answers.map(() => ({ called: 1, error: undefined })));
  });

  it('does not cause a result to be dropped or a pause to be rejected after a burst of enqueues', () => {
    const rig = small();
    rig.enqueue({});
    const [job] = rig.claim();
    for (let call = 0; call < 600; call++) rig.startEnqueue({ payload: 'p'.repeat(2 * KIB) });
    const result = 'r'.repeat(4 * KIB);
    rig.engine.ack([{ ...job!, result }], () => {});
    expect(() => rig.pause('mail')).not.toThrow();
    expect(rig.engine.full).toBeUndefined();
    expect(rig.job(job!.id)!.result?.length).toBe(result.length);
  });

  it('does not cause results to be dropped that fit on the disk', () => {
    const rig = small();
    rig.enqueue(...Array.from({ length: 12 }, () => ({})));
    const jobs = rig.claim({ limit: 12 });
    rig.ack(...jobs.map((job) => ({ ...job, result: 'r'.repeat(100 * KIB) })));
    expect(jobs.map(({ id }) => rig.job(id)?.result?.length)).toEqual(jobs.map(() => 100 * KIB));
  });

  it('suffices after a burst of errors', () => {
    const rig = small();
    rig.enqueue(...Array.from({ length: 200 }, () => ({})));
    rig.fail(rig.claim({ limit: 200 }), 'dead', LONG_ERROR);
    expect(() => rig.reopen('killed')).not.toThrow();
  });
});
