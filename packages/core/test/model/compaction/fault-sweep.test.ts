import { expect, it } from 'vitest';
import { chooseSeed } from '../../sim/seeded-random.js';
import { allJobs, compact, stage } from './staged-store.js';

const seed = chooseSeed();

it('frees disk space without any observable change, before or after a reopen', () => {
  const rig = stage();
  const before = allJobs(rig);
  const { bytes, segments } = rig.engine.storage();
  const kept = segments.slice(0, -1).reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
  compact(rig);
  expect(allJobs(rig)).toEqual(before);
  const after = rig.engine.storage();
  expect(after.compaction).toMatchObject({ running: false });
  expect(after.compaction!.movedJobs).toBeGreaterThan(12);
  expect(after.compaction!.movedBytes).toBeGreaterThan(kept);
  expect(after.bytes).toBeLessThan(bytes * 0.7);
  expect(after.bytes).toBeLessThan(2 * after.segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0) + 4000);

  const control = stage();
  control.advance(802);
  control.reopen('closed');
  rig.reopen('closed');
  expect(allJobs(rig)).toEqual(allJobs(control));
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
        const rig = stage({ seed });
        // Vary the random faults while keeping the store the same.
        for (let burnt = 0; burnt < step; burnt++) rig.random.fraction();
        rig.files.plan = { atStep: rig.files.steps + step, fault };
        unlessEnded(rig.files, () => compact(rig));
        const recoveryStep = rig.random.below(12);
        if (
          !unlessEnded(
            {
              get ended() {
                return rig.files.ended;
              },
            },
            () => rig.reopen(how, { atStep: recoveryStep, fault: 'end' }),
          )
        ) {
          rig.reopen(rig.random.chance(0.5) ? 'crashed' : 'killed');
        }
        rig.files.plan = undefined;
        const what = `step ${step}, ${fault}, ${how}, recovery to ${recoveryStep}`;
        expect(allJobs(rig), what).toEqual(expected);
        rig.reopen('killed');
        expect(allJobs(rig), `${what}, reopened`).toEqual(expected);
        compact(rig);
        expect(allJobs(rig), `${what}, compacted again`).toEqual(expected);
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
