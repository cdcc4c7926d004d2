import { StoreOpenError } from '@holdfast/contract';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import type { SimDisk } from '../../../sim/sim-disk.js';
import { EngineHarness } from '../engine-harness.js';
import { allJobs, compact, stage } from './staged-store.js';

const seed = chooseSeed();
const RESERVE_BYTES = 16_000;
const FREE_BYTES = 100;

/** The staged store with its reserve, before compaction. */
function stagedDisk(): SimDisk {
  const harness = stage({ seed, reserveBytes: RESERVE_BYTES, compactionStepJobs: 0 });
  harness.advance(100);
  expect(harness.engine.storage().diskReserve!.heldBytes).toBe(RESERVE_BYTES);
  harness.disk.kill();
  return harness.disk;
}

/** Opens a store on a copy of the disk, then makes that disk full. */
function onFullDisk(staged: SimDisk): EngineHarness {
  const disk = staged.copy();
  const options = { segmentBytes: 2000, compactionStepJobs: 2, completedKept: 3, reserveBytes: RESERVE_BYTES };
  const harness = new EngineHarness({ ...options, seed, disk });
  disk.capacityBytes = disk.usedBytes + FREE_BYTES;
  return harness;
}

/** Reopens the store, adding disk space if the open fails. Returns whether that was needed. */
function reopenSomehow(harness: EngineHarness, how: 'killed' | 'crashed'): boolean {
  harness.fatal.length = 0;
  try {
    harness.reopen(how);
    return false;
  } catch (error) {
    if (!(error instanceof StoreOpenError)) throw error;
    harness.disk.capacityBytes += 100_000;
    harness.reopen('killed');
    return true;
  }
}

it(`neither loses nor resurrects jobs when interrupted at any step on a full disk (seed ${seed})`, {
  timeout: 300_000,
}, () => {
  const staged = stagedDisk();
  const control = onFullDisk(staged);
  const start = control.files.steps;
  const { bytes } = control.engine.storage();
  compact(control);
  const steps = control.files.steps - start;
  // Compaction continued on the full disk and freed space.
  expect(control.fatal).toEqual([]);
  expect(control.engine.storage().compaction!.movedJobs).toBeGreaterThan(4);
  expect(control.engine.storage().bytes).toBeLessThan(bytes * 0.7);
  expect(control.fullChanges).toBeGreaterThan(0);
  control.reopen('killed');
  const expected = allJobs(control);
  // By then some jobs are due.
  control.advance(5000);
  const expectedLater = allJobs(control);
  expect(steps).toBeGreaterThan(25);

  let helped = 0;
  let ends = 0;
  for (let step = 0; step < steps; step++) {
    for (const fault of ['end', 'EIO', 'ENOSPC'] as const) {
      for (const how of fault === 'end' ? (['killed', 'crashed'] as const) : (['killed'] as const)) {
        ends++;
        const harness = onFullDisk(staged);
        // Vary the random faults while keeping the store the same.
        for (let burnt = 0; burnt < step; burnt++) harness.random.fraction();
        harness.files.plan = { atStep: harness.files.steps + step, fault };
        try {
          compact(harness);
        } catch (error) {
          if (!harness.files.ended) throw error;
        }
        if (reopenSomehow(harness, how)) helped++;
        const what = `step ${step}, ${fault}, ${how}`;
        expect(allJobs(harness), what).toEqual(expected);
        harness.disk.capacityBytes += 100_000;
        harness.advance(5000);
        compact(harness);
        expect(harness.fatal, what).toEqual([]);
        expect(harness.engine.full, what).toBeUndefined();
        expect(harness.engine.storage().bytes, what).toBeLessThan(bytes * 0.7);
        harness.reopen('crashed');
        expect(allJobs(harness), `${what}, compacted again`).toEqual(expectedLater);
      }
    }
  }
  console.log(`${steps} compaction steps on a full disk, ${ends} interruptions; ${helped} opens needed more space`);
});
