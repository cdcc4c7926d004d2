import { RequestMismatchError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { type Answer, captureIn, EngineHarness, newCapture, SHAPE } from '../../../test/model/engine-harness.js';
import type { EnqueueResult } from '../engine-calls.js';
import { inColumns } from './engine-jobs.js';

const FINGERPRINT = 'ab'.repeat(16);

function start(rig: EngineHarness, id: string, payload = '{}', fingerprint = FINGERPRINT): Answer<EnqueueResult> {
  const answer = newCapture<EnqueueResult>();
  rig.engine.enqueue(inColumns([{ shape: SHAPE, payload }]), captureIn(answer), { id, fingerprint });
  return answer;
}

describe('a repeated request', () => {
  it('completes only when the original is durable', () => {
    const rig = new EngineHarness();
    const first = start(rig, 'one');
    rig.engine.endTurn();
    const second = start(rig, 'one');
    rig.engine.endTurn();
    expect([first.called, second.called]).toEqual([0, 0]);
    rig.files.finishSyncs();
    expect([first.value?.firstId, second.value?.firstId]).toEqual([1, 1]);
    const third = start(rig, 'one');
    rig.settle();
    expect(third.value).toEqual(first.value);
    expect(rig.claim()).toHaveLength(1);
  });

  it('is treated as new if a crash lost the original', () => {
    const rig = new EngineHarness({ seed: 3 });
    start(rig, 'one');
    rig.engine.endTurn();
    rig.reopen('crashed');
    const again = start(rig, 'one');
    rig.settle();
    expect(again.called).toBe(1);
    expect(rig.claim()).toHaveLength(1);
  });

  it('is rejected if its jobs differ, even while the original is pending', () => {
    const rig = new EngineHarness();
    start(rig, 'one');
    const other = start(rig, 'one', '{}', 'cd'.repeat(16));
    rig.settle();
    expect(other.error).toBeInstanceOf(RequestMismatchError);
    expect(rig.fatal).toEqual([]);
    expect(rig.claim()).toHaveLength(1);
  });

  it('waits behind enqueues that are held back', () => {
    const rig = new EngineHarness({ segmentBytes: 256 * 1024 * 1024 });
    const payload = 'x'.repeat(1024 * 1024);
    for (let call = 0; call < 3; call++) rig.startEnqueue(...Array.from({ length: 12 }, () => ({ payload })));
    const first = start(rig, 'one');
    const second = start(rig, 'one');
    rig.engine.endTurn();
    for (let sync = 0; sync < 4; sync++) rig.files.finishSyncs();
    expect(first.value).toMatchObject({ firstId: 37 });
    expect(second.value).toEqual(first.value);
  });

  it('is recognised after all of its original segments were retired', () => {
    const rig = new EngineHarness({ segmentBytes: 64 * 1024, completedKept: 0 });
    const firsts = Array.from({ length: 1200 }, (_, index) => start(rig, `request ${index}`));
    rig.settle();
    rig.ack(...rig.claim({ limit: 1000 }));
    rig.ack(...rig.claim({ limit: 1000 }));
    const before = rig.engine.storage().segments[0]!.file;
    for (let round = 0; round < 60; round++) {
      rig.enqueue({ payload: 'x'.repeat(20_000) });
      rig.ack(...rig.claim());
      rig.advance(1000);
    }
    const { segments } = rig.engine.storage();
    expect(segments.map(({ file }) => file)).not.toContain(before);
    for (const how of ['killed', 'crashed'] as const) {
      rig.reopen(how);
      const again = firsts.map((_, index) => start(rig, `request ${index}`));
      rig.settle();
      expect(again.map(({ value }) => value)).toEqual(firsts.map(({ value }) => value));
      expect(rig.claim()).toEqual([]);
    }
  });
});
