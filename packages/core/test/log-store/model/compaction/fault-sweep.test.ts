import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { allJobs, compact, stage } from './staged-store.js';

const seed = chooseSeed();

it('frees disk space without any observable change, before or after a reopen', () => {
  const harness = stage();
  const before = allJobs(harness);
  const { bytes, segments } = harness.engine.storage();
  const kept = segments.slice(0, -1).reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
  compact(harness);
  expect(allJobs(harness)).toEqual(before);
  const after = harness.engine.storage();
  expect(after.compaction).toMatchObject({ running: false });
  expect(after.compaction!.movedJobs).toBeGreaterThan(12);
  expect(after.compaction!.movedBytes).toBeGreaterThan(kept);
  expect(after.bytes).toBeLessThan(bytes * 0.7);
  expect(after.bytes).toBeLessThan(2 * after.segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0) + 4000);

  const control = stage();
  control.advance(802);
  control.reopen('closed');
  harness.reopen('closed');
  expect(allJobs(harness)).toEqual(allJobs(control));
});

it(`neither loses nor resurrects jobs when compaction or its recovery is interrupted at any step (seed ${seed})`, {
  timeout: 300_000,
}, () => {
  const control = stage({ seed });
  const start = control.files.steps;
  compact(control);
  const steps = control.files.steps - start;
  control.reopen('killed');
  const expected = allJobs(control);
  expect(steps).toBeGreaterThan(25);

  for (let step = 0; step < steps; step++) {
    for (const fault of ['end', 'EIO', 'ENOSPC'] as const) {
      for (const how of ['killed', 'crashed'] as const) {
        const harness = stage({ seed });
        // Vary the random faults while keeping the store the same.
        for (let burnt = 0; burnt < step; burnt++) harness.random.fraction();
        harness.files.plan = { atStep: harness.files.steps + step, fault };
        unlessEnded(harness.files, () => compact(harness));
        const recoveryStep = harness.random.below(12);
        if (
          !unlessEnded(
            {
              get ended() {
                return harness.files.ended;
              },
            },
            () => harness.reopen(how, { atStep: recoveryStep, fault: 'end' }),
          )
        ) {
          harness.reopen(harness.random.chance(0.5) ? 'crashed' : 'killed');
        }
        harness.files.plan = undefined;
        const what = `step ${step}, ${fault}, ${how}, recovery to ${recoveryStep}`;
        expect(allJobs(harness), what).toEqual(expected);
        harness.reopen('killed');
        expect(allJobs(harness), `${what}, reopened`).toEqual(expected);
        compact(harness);
        expect(allJobs(harness), `${what}, compacted again`).toEqual(expected);
      }
    }
  }
});

/** Returns whether the simulated process survived. */
function unlessEnded(files: { readonly ended: boolean }, run: () => void): boolean {
  try {
    run();
  } catch (error) {
    if (!files.ended) throw error;
  }
  return !files.ended;
}
