import { StoreFullError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';

const NOTHING = { progress: undefined, lines: [], droppedLines: 0 };

function lines(...texts: string[]) {
  return { ...NOTHING, lines: texts.map((text, atMs) => ({ atMs, text })) };
}

function leased(harness: EngineHarness) {
  harness.enqueue({});
  const [job] = harness.claim();
  return { id: job!.id, token: job!.token };
}

describe('notes', () => {
  it('belong to one lease and end with it', () => {
    const harness = new EngineHarness();
    const one = leased(harness);
    const other = leased(harness);
    harness.note({ ...one, note: { ...NOTHING, progress: '0.5' } });
    expect(harness.engine.leases(10).map(({ progress }) => progress)).toEqual(['0.5', undefined]);
    harness.ack(one);
    const third = leased(harness);
    expect(harness.engine.leases(10).map(({ progress }) => progress)).toEqual([undefined, undefined]);
    expect(harness.job(third.id)?.attemptLog).toEqual([expect.not.objectContaining({ progress: '0.5' })]);
    expect(harness.job(other.id)?.progress).toBeUndefined();
  });

  it('count as one step in the history chain, however many there are', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const [first] = harness.claim();
    harness.fail(first!, { retryInMs: 0 }, { class: 'Error', message: 'the first' });
    harness.advance(1);
    const [second] = harness.claim();
    for (let step = 0; step < 2000; step++) harness.note({ ...second!, note: { ...NOTHING, progress: String(step) } });
    harness.release(second!);
    const { attemptLog, attempts } = harness.job(first!.id)!;
    expect(attempts).toBe(1);
    expect(attemptLog.map(({ outcome, progress }) => [outcome, progress])).toEqual([
      ['failed', undefined],
      ['released', '1999'],
    ]);
    expect(harness.engine.browse({}, { limit: 1 }).rows[0]?.attempts).toBe(1);
  });

  it('do not hide the last error when a later attempt logs many lines', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const [first] = harness.claim();
    harness.fail(first!, { retryInMs: 0 }, { class: 'Error', message: 'the first' });
    harness.advance(1);
    const [second] = harness.claim();
    for (let step = 0; step < 50; step++) harness.note({ ...second!, note: lines(`line ${step}`) });
    harness.release({ ...second!, delayMs: 1000 });
    expect(harness.engine.browse({}, { limit: 1 }).rows[0]?.lastError?.message).toBe('the first');
  });

  it('are preserved when compaction moves a running job', () => {
    const harness = new EngineHarness({ segmentBytes: 300, compactionStepJobs: 1 });
    const ref = leased(harness);
    for (let step = 0; step < 30; step++) {
      harness.note({ ...ref, note: { ...lines(`line ${step}`), progress: String(step), droppedLines: 1 } });
      harness.enqueue({ payload: 'x'.repeat(200) });
      harness.ack(...harness.claim());
      harness.advance(1000);
      harness.extend({ ...ref, leaseMs: 30_000 });
    }
    expect(harness.engine.storage().compaction?.movedJobs).toBeGreaterThan(10);
    const shown = () => harness.job(ref.id)?.attemptLog[0];
    const wanted = { progress: '29', droppedLines: 30, lines: Array.from({ length: 30 }, (_, step) => `line ${step}`) };
    const complete = (attempt = shown()) => ({ ...attempt, lines: attempt?.lines?.map(({ text }) => text) });
    expect(complete()).toMatchObject(wanted);
    harness.reopen('killed');
    expect(complete()).toMatchObject({ ...wanted, outcome: 'processEnded' });
  });

  it('are rejected on a full disk without ending the lease', () => {
    const harness = new EngineHarness({ reserveBytes: 64 * 1024 });
    harness.disk.capacityBytes = 1024 * 1024;
    harness.advance(100);
    const ref = leased(harness);
    harness.disk.capacityBytes -= harness.disk.freeBytes!;
    harness.advance(2000);
    expect(() => harness.note({ ...ref, note: lines('no space') })).toThrow(StoreFullError);
    expect(harness.ack(ref)).toEqual(['ok']);
    expect(harness.job(ref.id)?.attemptLog[0]?.lines).toBeUndefined();
  });
});
