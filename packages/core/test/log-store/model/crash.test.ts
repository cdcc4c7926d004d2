import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { CrashRun } from './crash-run.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 25);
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
  it(`keeps confirmed writes through crashes and disk faults: ${what} (seed ${seed}, ${RUNS} stores)`, {
    timeout: 300_000,
  }, () => {
    const sum = {
      opens: 0,
      faults: 0,
      lostAcks: 0,
      confirmedActions: 0,
      repeats: 0,
      duplicates: 0,
      movedJobs: 0,
      fills: 0,
      rejectedAsFull: 0,
      rejectedOpens: 0,
    };
    for (let run = 0; run < RUNS; run++) {
      const crash = new CrashRun(seed + run, sizes);
      try {
        for (let process = 0; process < PROCESSES; process++) crash.runProcess(15);
        crash.drain();
      } catch (error) {
        throw new Error(`Reproduce with HOLDFAST_SEED=${seed + run} HOLDFAST_RUNS=1`, { cause: error });
      }
      sum.opens += crash.opens;
      sum.faults += crash.faults;
      sum.lostAcks += crash.lostAcks;
      sum.confirmedActions += crash.confirmedActions;
      sum.repeats += crash.repeats;
      sum.duplicates += crash.duplicates;
      sum.movedJobs += crash.movedJobs;
      sum.fills += crash.fills;
      sum.rejectedAsFull += crash.rejectedAsFull;
      sum.rejectedOpens += crash.rejectedOpens;
    }
    // Check that the runs were harsh enough to mean something.
    expect(sum.opens).toBeGreaterThan(RUNS * PROCESSES);
    expect(sum.faults).toBeGreaterThan(RUNS);
    expect(sum.confirmedActions).toBeGreaterThan(RUNS);
    expect(sum.repeats).toBeGreaterThan(RUNS);
    expect(sum.duplicates).toBeGreaterThan(RUNS);
    if ('fullAtTimes' in sizes) expect(Math.min(sum.fills, sum.rejectedAsFull)).toBeGreaterThan(RUNS);
    console.log(`${what}: ${JSON.stringify(sum)}`);
    if (sizes.segmentBytes < 64 * 1024) expect(sum.movedJobs).toBeGreaterThan(RUNS);
    // Every rotation syncs the earlier acks, so with tiny segments few can be lost.
    else expect(sum.lostAcks).toBeGreaterThan(0);
  });
}
