import { expect, it } from 'vitest';
import { chooseSeed } from '../sim/seeded-random.js';
import { CrashRun } from './crash-run.js';

const seed = chooseSeed();
const LIVES = Number(process.env.HOLDFAST_RUNS ?? 25);
const PROCESSES = 12;

const SIZES = {
  'segments of 64 KiB': { segmentBytes: 64 * 1024 },
  'an intermittently full disk': {
    segmentBytes: 1500,
    compactionStepJobs: 2,
    reserveBytes: 4096,
    fullAtTimes: true,
  },
  'tiny segments and compaction': { segmentBytes: 1500, compactionStepJobs: 2 },
};

for (const [what, sizes] of Object.entries(SIZES)) {
  it(`keeps confirmed writes through crashes and disk faults: ${what} (seed ${seed}, ${LIVES} stores)`, {
    timeout: 300_000,
  }, () => {
    const sum = {
      opens: 0,
      faults: 0,
      lostAcks: 0,
      acted: 0,
      repeats: 0,
      duplicates: 0,
      movedJobs: 0,
      fills: 0,
      refusedAsFull: 0,
      refusedOpens: 0,
    };
    for (let life = 0; life < LIVES; life++) {
      const crash = new CrashRun(seed + life, sizes);
      try {
        for (let process = 0; process < PROCESSES; process++) crash.live(15);
        crash.drain();
      } catch (error) {
        throw new Error(`Reproduce with HOLDFAST_SEED=${seed + life} HOLDFAST_RUNS=1`, { cause: error });
      }
      sum.opens += crash.opens;
      sum.faults += crash.faults;
      sum.lostAcks += crash.lostAcks;
      sum.acted += crash.acted;
      sum.repeats += crash.repeats;
      sum.duplicates += crash.duplicates;
      sum.movedJobs += crash.movedJobs;
      sum.fills += crash.fills;
      sum.refusedAsFull += crash.refusedAsFull;
      sum.refusedOpens += crash.refusedOpens;
    }
    // Check that the runs were harsh enough to mean something.
    expect(sum.opens).toBeGreaterThan(LIVES * PROCESSES);
    expect(sum.faults).toBeGreaterThan(LIVES);
    expect(sum.acted).toBeGreaterThan(LIVES);
    expect(sum.repeats).toBeGreaterThan(LIVES);
    expect(sum.duplicates).toBeGreaterThan(LIVES);
    if ('fullAtTimes' in sizes) expect(Math.min(sum.fills, sum.refusedAsFull)).toBeGreaterThan(LIVES);
    console.log(`${what}: ${JSON.stringify(sum)}`);
    if (sizes.segmentBytes < 64 * 1024) expect(sum.movedJobs).toBeGreaterThan(LIVES);
    // Every rotation syncs the earlier acks, so with tiny segments few can be lost.
    else expect(sum.lostAcks).toBeGreaterThan(0);
  });
}
