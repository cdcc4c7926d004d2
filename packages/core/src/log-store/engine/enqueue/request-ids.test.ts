import { RequestMismatchError, StoreFullError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import {
  type Capture,
  captureIn,
  EngineHarness,
  eachOf,
  newCapture,
  SHAPE,
} from '../../../../test/log-store/model/engine-harness.js';
import type { EnqueueResult } from '../engine-calls.js';
import { inColumns } from './engine-jobs.js';

const FINGERPRINT = 'ab'.repeat(16);

function start(harness: EngineHarness, id: string, payload = '{}', fingerprint = FINGERPRINT): Capture<EnqueueResult> {
  const result = newCapture<EnqueueResult>();
  harness.engine.enqueue(inColumns([{ shape: SHAPE, payload }], { id, fingerprint }), captureIn(result));
  return result;
}

describe('a repeated request', () => {
  it('completes only when the original is durable', () => {
    const harness = new EngineHarness();
    const first = start(harness, 'one');
    harness.engine.endTurn();
    const second = start(harness, 'one');
    harness.engine.endTurn();
    expect([first.called, second.called]).toEqual([0, 0]);
    harness.files.finishSyncs();
    expect([first.value?.firstId, second.value?.firstId]).toEqual([1, 1]);
    const third = start(harness, 'one');
    harness.settle();
    expect(third.value).toEqual(first.value);
    expect(harness.claim()).toHaveLength(1);
  });

  it('is treated as new if a crash lost the original', () => {
    const harness = new EngineHarness({ seed: 3 });
    start(harness, 'one');
    harness.engine.endTurn();
    harness.reopen('crashed');
    const again = start(harness, 'one');
    harness.settle();
    expect(again.called).toBe(1);
    expect(harness.claim()).toHaveLength(1);
  });

  it('is rejected if its jobs differ, even while the original is pending', () => {
    const harness = new EngineHarness();
    start(harness, 'one');
    const other = start(harness, 'one', '{}', 'cd'.repeat(16));
    harness.settle();
    expect(other.error).toBeInstanceOf(RequestMismatchError);
    expect(harness.fatal).toEqual([]);
    expect(harness.claim()).toHaveLength(1);
  });

  it('waits behind enqueues that are held back', () => {
    const harness = new EngineHarness({ segmentBytes: 256 * 1024 * 1024 });
    const payload = 'x'.repeat(1024 * 1024);
    for (let call = 0; call < 3; call++) harness.startEnqueue(...Array.from({ length: 12 }, () => ({ payload })));
    const first = start(harness, 'one');
    const second = start(harness, 'one');
    harness.engine.endTurn();
    for (let sync = 0; sync < 4; sync++) harness.files.finishSyncs();
    expect(first.value).toMatchObject({ firstId: 37 });
    expect(second.value).toEqual(first.value);
  });

  it('succeeds on a full disk, while the new jobs in its batch are rejected', () => {
    const harness = new EngineHarness({ segmentBytes: 64 * 1024, reserveBytes: 128 * 1024 });
    start(harness, 'old');
    harness.settle();
    harness.disk.capacityBytes = 1024 * 1024;
    harness.advance(100);
    expect(() => {
      for (let jobs = 0; jobs < 1000; jobs++) harness.enqueue({ payload: 'x'.repeat(1000) });
    }).toThrow(StoreFullError);
    const jobs = inColumns(Array(3).fill({ shape: SHAPE, payload: 'x'.repeat(1000) }));
    const ids = { text: 'oldnew', lengths: Uint32Array.of(3, 3) };
    const requests = { ids, fingerprints: FINGERPRINT.repeat(2), ranges: Uint32Array.of(1, 2, 2, 3) };
    const result = newCapture<EnqueueResult>();
    harness.engine.enqueue({ ...jobs, requests }, captureIn(result));
    harness.settle();
    expect(result.value?.rejected).toEqual([
      { from: 0, to: 1, error: expect.any(StoreFullError) },
      { from: 2, to: 3, error: expect.any(StoreFullError) },
    ]);
    expect(eachOf(result.value!)[1]).toMatchObject({ id: 1 });
  });

  it('is rejected while its record cannot be read, and the engine keeps running', () => {
    const harness = new EngineHarness();
    const first = start(harness, 'one');
    harness.settle();
    harness.reopen('closed');
    harness.files.readFailures = 1;
    const unread = start(harness, 'one');
    harness.files.readFailures = 0;
    const again = start(harness, 'one');
    harness.settle();
    expect(unread.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    expect([again.value, harness.fatal]).toEqual([first.value, []]);
    expect(harness.claim()).toHaveLength(1);
  });

  it('releases its disk space after it has expired, without further requests', () => {
    const harness = new EngineHarness({ retention: { requestIds: { ageMs: 60_000 } } });
    const remembered = () => harness.engine.storage().segments[0]!.rememberedBytes;
    start(harness, 'one');
    harness.settle();
    harness.advance(60_000);
    expect(remembered()).toBeGreaterThan(0);
    harness.advance(62_000);
    expect(remembered()).toBe(0);
  });

  it('is recognised after all of its original segments were retired', () => {
    const harness = new EngineHarness({ segmentBytes: 64 * 1024, completedKept: 0 });
    const firsts = Array.from({ length: 1200 }, (_, index) => start(harness, `request ${index}`));
    harness.settle();
    harness.ack(...harness.claim({ limit: 1000 }));
    harness.ack(...harness.claim({ limit: 1000 }));
    const before = harness.engine.storage().segments[0]!.file;
    for (let round = 0; round < 60; round++) {
      harness.enqueue({ payload: 'x'.repeat(20_000) });
      harness.ack(...harness.claim());
      harness.advance(1000);
    }
    const { segments } = harness.engine.storage();
    expect(segments.map(({ file }) => file)).not.toContain(before);
    for (const how of ['killed', 'crashed'] as const) {
      harness.reopen(how);
      const again = firsts.map((_, index) => start(harness, `request ${index}`));
      harness.settle();
      expect(again.map(({ value }) => value)).toEqual(firsts.map(({ value }) => value));
      expect(harness.claim()).toEqual([]);
    }
  });
});
