import { SnapshotFailedError, type SnapshotReport } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { type Answer, captureIn, EngineHarness, newCapture, resultOf } from '../../test/model/engine-harness.js';
import { retainLast } from '../../test/model/retain-last.js';
import { SimFileSystem } from '../../test/sim/sim-file-system.js';
import { inColumns } from './enqueue/engine-jobs.js';
import { LogEngine } from './log-engine.js';

const TARGET = '/backup';
const PIECE_BYTES = 1024 * 1024;

function start(rig: EngineHarness, target = TARGET): Answer<SnapshotReport> {
  const answer = newCapture<SnapshotReport>();
  rig.engine.snapshot(target, captureIn(answer));
  return answer;
}

function snapshot(rig: EngineHarness, target = TARGET): Answer<SnapshotReport> {
  const answer = start(rig, target);
  for (let turn = 0; turn < 100 && answer.called === 0; turn++) {
    rig.settle();
    rig.advance(1);
  }
  return answer;
}

/** Opens the backup as a store. */
function open(rig: EngineHarness): LogEngine {
  return LogEngine.open({
    log: { directory: TARGET, segmentBytes: 1024 * 1024 },
    fileSystem: new SimFileSystem(rig.disk, rig.random),
    clock: rig.clock,
    random: rig.random,
    retention: retainLast(1000),
    onFatal: (error) => {
      throw error;
    },
    onLeasesDue: () => {},
  });
}

function known(engine: LogEngine, rig: EngineHarness, ids: readonly number[]): number[] {
  return ids.filter((id) => engine.job(rig.text(id)) !== undefined);
}

describe.each([true, false])('a snapshot of a store (links: %s)', (canLink) => {
  function rigOf(): EngineHarness {
    const rig = new EngineHarness({ segmentBytes: 2000 });
    rig.files.canLink = canLink;
    return rig;
  }

  it('contains everything completed before it, and opens independently of the store', () => {
    const rig = rigOf();
    const ids = rig.enqueue(...Array.from({ length: 30 }, () => ({})));
    rig.ack(rig.claim({ limit: 1 })[0]!);
    const report = resultOf(snapshot(rig));
    expect(report.segments).toBeGreaterThan(1);
    expect(report.linkedBytes).toBe(canLink ? report.bytes : 0);
    const [held] = rig.claim({ limit: 1 });
    const [later] = rig.enqueue({});
    const copy = open(rig);
    expect(known(copy, rig, ids)).toEqual(ids);
    expect(copy.job(rig.text(ids[0]!))?.state).toBe('completed');
    expect(copy.job(rig.text(later!))).toBeUndefined();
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
    rig.settle();
    expect(rig.ack(held!)).toEqual(['ok']);
  });

  it('is unaffected by concurrent enqueues and compaction', () => {
    const rig = rigOf();
    const ids = rig.enqueue(...Array.from({ length: 20 }, () => ({})));
    const answer = start(rig);
    for (let round = 0; answer.called === 0; round++) {
      expect(round).toBeLessThan(200);
      rig.enqueue({}, {}, {});
      rig.ack(...rig.claim({ limit: 4 }));
      rig.advance(1);
    }
    resultOf(answer);
    expect(known(open(rig), rig, ids)).toEqual(ids);
    for (let round = 0; round < 100; round++) {
      rig.ack(...rig.claim());
      rig.enqueue({});
      rig.advance(20);
    }
    expect(rig.engine.storage().compaction!.freedBytes).toBeGreaterThan(0);
  });

  it('opens completely or not at all, wherever it is interrupted', () => {
    let whole = 0;
    let steps = 0;
    for (let step = 0; steps === 0; step++) {
      const rig = new EngineHarness({ segmentBytes: 2000, seed: step + 1 });
      const ids = rig.enqueue(...Array.from({ length: 20 }, () => ({})));
      rig.advance(200);
      rig.files.canLink = canLink;
      const first = rig.files.steps;
      rig.files.plan = { atStep: first + step, fault: 'end' };
      try {
        snapshot(rig);
      } catch {
        expect(rig.files.ended).toBe(true);
      }
      if (!rig.files.ended) steps = step;
      rig.disk.crash(rig.random);
      const names = [...(rig.disk.directories.get(TARGET)?.current.keys() ?? [])];
      if (!names.some((name) => name.endsWith('.segment'))) continue;
      let copy: LogEngine | undefined;
      try {
        copy = open(rig);
      } catch (error) {
        expect(error).toMatchObject({ code: 'LOG_CORRUPT' });
        continue;
      }
      whole++;
      expect(known(copy, rig, ids)).toEqual(ids);
    }
    expect(whole).toBeGreaterThan(0);
    expect(steps).toBeGreaterThan(5);
  });

  it.each(['EIO', 'ENOSPC'] as const)('that fails (%s) leaves nothing behind, and the store keeps running', (fault) => {
    const rig = rigOf();
    const [id] = rig.enqueue({});
    const sealing = snapshotSteps(canLink);
    rig.files.plan = { atStep: rig.files.steps + sealing, fault };
    const { error } = snapshot(rig);
    expect(error).toBeInstanceOf(SnapshotFailedError);
    expect(rig.disk.directory(TARGET).current.size).toBe(0);
    expect(rig.fatal).toEqual([]);
    expect(rig.state(id!)).toBe('ready');
    resultOf(snapshot(rig));
  });

  /** Counts the disk operations up to the start of the copy. */
  function snapshotSteps(links: boolean): number {
    const rig = rigOf();
    rig.files.canLink = links;
    rig.enqueue({});
    const first = rig.files.steps;
    const start = newCapture<SnapshotReport>();
    rig.engine.snapshot(TARGET, captureIn(start));
    for (let turn = 0; rig.disk.directories.get(TARGET) === undefined; turn++) {
      expect(turn).toBeLessThan(100);
      rig.settle();
      if (rig.disk.directories.get(TARGET) === undefined) rig.advance(1);
    }
    return Math.max(0, rig.files.steps - first - 1);
  }
});

describe('a snapshot', () => {
  it('is rejected for a non-empty target or one inside the store', () => {
    const rig = new EngineHarness();
    resultOf(snapshot(rig));
    expect(snapshot(rig).error).toMatchObject({ code: 'SNAPSHOT_FAILED', target: TARGET });
    expect(snapshot(rig, '/store/backup').error?.message).toContain('is inside the store');
  });

  it('that copies files syncs them in chunks, so that no call waits for a whole segment', () => {
    const rig = new EngineHarness({ segmentBytes: 8 * PIECE_BYTES });
    rig.files.canLink = false;
    for (let call = 0; call < 5; call++) rig.enqueue({ payload: 'p'.repeat(PIECE_BYTES) });
    let unsynced = 0;
    let most = 0;
    rig.files.wrote = (bytes) => {
      unsynced += bytes;
    };
    rig.files.watch = (kind) => {
      if (kind !== 'sync') return;
      most = Math.max(most, unsynced);
      unsynced = 0;
    };
    expect(resultOf(snapshot(rig)).bytes).toBeGreaterThan(5 * PIECE_BYTES);
    expect(most).toBeLessThan(1.1 * PIECE_BYTES);
  });

  it('is aborted when the store closes', () => {
    const rig = new EngineHarness();
    rig.enqueue({});
    const answer = start(rig);
    rig.close();
    expect(answer.error?.code).toBe('STORE_CLOSED');
  });
});
