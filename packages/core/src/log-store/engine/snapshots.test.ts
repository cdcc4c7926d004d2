import { SnapshotFailedError, type SnapshotReport } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import {
  type Capture,
  captureIn,
  EngineHarness,
  newCapture,
  resultOf,
} from '../../../test/log-store/model/engine-harness.js';
import { retainLast } from '../../../test/log-store/model/retain-last.js';
import { SimFileSystem } from '../../../test/sim/sim-file-system.js';
import { inColumns } from './enqueue/engine-jobs.js';
import { LogEngine } from './log-engine.js';

const TARGET = '/backup';
const CHUNK_BYTES = 1024 * 1024;

function start(harness: EngineHarness, target = TARGET): Capture<SnapshotReport> {
  const result = newCapture<SnapshotReport>();
  harness.engine.snapshot(target, captureIn(result));
  return result;
}

function snapshot(harness: EngineHarness, target = TARGET): Capture<SnapshotReport> {
  const result = start(harness, target);
  for (let turn = 0; turn < 100 && result.called === 0; turn++) {
    harness.settle();
    harness.advance(1);
  }
  return result;
}

/** Opens the backup as a store. */
function open(harness: EngineHarness): LogEngine {
  return LogEngine.open({
    log: { directory: TARGET, segmentBytes: 1024 * 1024 },
    fileSystem: new SimFileSystem(harness.disk, harness.random),
    clock: harness.clock,
    random: harness.random,
    retention: retainLast(1000),
    onFatal: (error) => {
      throw error;
    },
    onLeasesDue: () => {},
  });
}

function known(engine: LogEngine, harness: EngineHarness, ids: readonly number[]): number[] {
  return ids.filter((id) => engine.job(harness.text(id)) !== undefined);
}

describe.each([true, false])('a snapshot of a store (links: %s)', (canLink) => {
  function newHarness(): EngineHarness {
    const harness = new EngineHarness({ segmentBytes: 2000 });
    harness.files.canLink = canLink;
    return harness;
  }

  it('contains everything completed before it, and opens independently of the store', () => {
    const harness = newHarness();
    const ids = harness.enqueue(...Array.from({ length: 30 }, () => ({})));
    harness.ack(harness.claim({ limit: 1 })[0]!);
    const report = resultOf(snapshot(harness));
    expect(report.segments).toBeGreaterThan(1);
    expect(report.linkedBytes).toBe(canLink ? report.bytes : 0);
    const [held] = harness.claim({ limit: 1 });
    const [later] = harness.enqueue({});
    const copy = open(harness);
    expect(known(copy, harness, ids)).toEqual(ids);
    expect(copy.job(harness.text(ids[0]!))?.state).toBe('completed');
    expect(copy.job(harness.text(later!))).toBeUndefined();
    // The copy must not issue the store's tokens.
    const enqueued = newCapture<{ firstId: number }>();
    const shape = { queue: 'mail', name: 'send', priority: 0, maxAttempts: 5 };
    const backoff = { kind: 'fixed', baseMs: 1, maxMs: 1, jitter: 'none' } as const;
    copy.enqueue(inColumns([{ shape: { ...shape, backoff }, payload: '' }]), captureIn(enqueued));
    const request = { queues: ['mail'], limit: 1, leaseMs: 1000, waitMs: 0, worker: 'w' };
    const claimed = newCapture<readonly { token: number }[]>();
    copy.claim(request, captureIn(claimed));
    copy.endTurn();
    expect(resultOf(claimed)[0]!.token).toBeGreaterThan(held!.token + 999 * 2 ** 32);
    harness.settle();
    expect(harness.ack(held!)).toEqual(['ok']);
  });

  it('is unaffected by concurrent enqueues and compaction', () => {
    const harness = newHarness();
    const ids = harness.enqueue(...Array.from({ length: 20 }, () => ({})));
    const result = start(harness);
    for (let round = 0; result.called === 0; round++) {
      expect(round).toBeLessThan(200);
      harness.enqueue({}, {}, {});
      harness.ack(...harness.claim({ limit: 4 }));
      harness.advance(1);
    }
    resultOf(result);
    expect(known(open(harness), harness, ids)).toEqual(ids);
    for (let round = 0; round < 100; round++) {
      harness.ack(...harness.claim());
      harness.enqueue({});
      harness.advance(20);
    }
    expect(harness.engine.storage().compaction!.freedBytes).toBeGreaterThan(0);
  });

  it('opens completely or not at all, wherever it is interrupted', () => {
    let complete = 0;
    let steps = 0;
    for (let step = 0; steps === 0; step++) {
      const harness = new EngineHarness({ segmentBytes: 2000, seed: step + 1 });
      const ids = harness.enqueue(...Array.from({ length: 20 }, () => ({})));
      harness.advance(200);
      harness.files.canLink = canLink;
      const first = harness.files.steps;
      harness.files.plan = { atStep: first + step, fault: 'end' };
      try {
        snapshot(harness);
      } catch {
        expect(harness.files.ended).toBe(true);
      }
      if (!harness.files.ended) steps = step;
      harness.disk.crash(harness.random);
      const names = [...(harness.disk.directories.get(TARGET)?.current.keys() ?? [])];
      if (!names.some((name) => name.endsWith('.segment'))) continue;
      let copy: LogEngine | undefined;
      try {
        copy = open(harness);
      } catch (error) {
        expect(error).toMatchObject({ code: 'LOG_CORRUPT' });
        continue;
      }
      complete++;
      expect(known(copy, harness, ids)).toEqual(ids);
    }
    expect(complete).toBeGreaterThan(0);
    expect(steps).toBeGreaterThan(5);
  });

  it.each(['EIO', 'ENOSPC'] as const)('that fails (%s) leaves nothing behind, and the store keeps running', (fault) => {
    const harness = newHarness();
    const [id] = harness.enqueue({});
    const sealing = snapshotSteps(canLink);
    harness.files.plan = { atStep: harness.files.steps + sealing, fault };
    const { error } = snapshot(harness);
    expect(error).toBeInstanceOf(SnapshotFailedError);
    expect(harness.disk.directory(TARGET).current.size).toBe(0);
    expect(harness.fatal).toEqual([]);
    expect(harness.state(id!)).toBe('ready');
    resultOf(snapshot(harness));
  });

  /** Counts the disk operations up to the start of the copy. */
  function snapshotSteps(links: boolean): number {
    const harness = newHarness();
    harness.files.canLink = links;
    harness.enqueue({});
    const first = harness.files.steps;
    const start = newCapture<SnapshotReport>();
    harness.engine.snapshot(TARGET, captureIn(start));
    for (let turn = 0; harness.disk.directories.get(TARGET) === undefined; turn++) {
      expect(turn).toBeLessThan(100);
      harness.settle();
      if (harness.disk.directories.get(TARGET) === undefined) harness.advance(1);
    }
    return Math.max(0, harness.files.steps - first - 1);
  }
});

describe('a snapshot', () => {
  it('is rejected for a non-empty target or one inside the store', () => {
    const harness = new EngineHarness();
    resultOf(snapshot(harness));
    expect(snapshot(harness).error).toMatchObject({ code: 'SNAPSHOT_FAILED', target: TARGET });
    expect(snapshot(harness, '/store/backup').error?.message).toContain('is inside the store');
  });

  it('that copies files syncs them in chunks, so that no call waits for a whole segment', () => {
    const harness = new EngineHarness({ segmentBytes: 8 * CHUNK_BYTES });
    harness.files.canLink = false;
    for (let call = 0; call < 5; call++) harness.enqueue({ payload: 'p'.repeat(CHUNK_BYTES) });
    let unsynced = 0;
    let most = 0;
    harness.files.wrote = (bytes) => {
      unsynced += bytes;
    };
    harness.files.watch = (kind) => {
      if (kind !== 'sync') return;
      most = Math.max(most, unsynced);
      unsynced = 0;
    };
    expect(resultOf(snapshot(harness)).bytes).toBeGreaterThan(5 * CHUNK_BYTES);
    expect(most).toBeLessThan(1.1 * CHUNK_BYTES);
  });

  it('is aborted when the store closes', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const result = start(harness);
    harness.close();
    expect(result.error?.code).toBe('STORE_CLOSED');
  });
});
