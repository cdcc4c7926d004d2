import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { fakeTimeLibrary } from '../machine/fake-clock.js';
import { HeldJobs } from '../machine/held-jobs.js';
import { StoreRunner } from '../machine/store-runner.js';
import { mergeOutcomes, type Scenario, type ScenarioOutcome, type ScenarioSettings } from '../scenario.js';
import { briefStats, checkProblems } from '../summary-stats.js';
import { jumpAtWork, jumpUnderLeases, jumpWhileIdle } from './clock-jumps.js';

const ROUNDS = 10;
const LEASE_MS = 600;

/** Stops processes, blocks event loops and changes the wall clock while jobs are leased or delayed. */
export const stall: Scenario = {
  name: 'stall',
  about: 'stopped processes, blocked event loops, and wall-clock jumps of several hours (libfaketime)',
  async run(settings) {
    const outcomes = [await holdThroughStalls(settings), await stopAtWork(settings)];
    if (fakeTimeLibrary() === undefined) settings.print('skipping clock jumps: apt-get install faketime');
    else outcomes.push(await jumpUnderLeases(settings), await jumpWhileIdle(settings), await jumpAtWork(settings));
    return mergeOutcomes(outcomes);
  },
};

/** A worker holds jobs through stalls of three times the lease duration. Each job must run exactly once. */
export async function holdThroughStalls({
  rounds = ROUNDS,
  seed,
  scratch,
  print,
}: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const jobs = await HeldJobs.start(join(scratch, 'held'), LEASE_MS);
  const sums = { stops: 0, blocks: 0 };
  for (let round = 1; round <= rounds; round++) {
    if (random.chance(0.5)) {
      await jobs.child.stop();
      await pause(3 * LEASE_MS);
      jobs.child.continue();
      sums.stops++;
    } else {
      await jobs.order(`block ${3 * LEASE_MS}`);
      sums.blocks++;
    }
    await pause(random.below(LEASE_MS));
  }
  const { problems, stallMsMax } = await jobs.finish();
  print(`${sums.stops} stops and ${sums.blocks} blocks of ${3 * LEASE_MS} ms under leases of ${LEASE_MS} ms`);
  return { stats: { ...sums, longestStallMs: stallMsMax }, problems };
}

/** Repeatedly stops and resumes producers and consumers, then kills them. */
async function stopAtWork({ rounds = ROUNDS, seed, scratch }: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed + 1);
  const runner = new StoreRunner({
    directory: join(scratch, 'stopped'),
    journal: join(scratch, 'stopped.jsonl'),
    segmentBytes: 256 * 1024,
  });
  for (let round = 1; round <= Math.ceil(rounds / 2) && runner.isPassing; round++) {
    const child = runner.start({ what: 'work', seed: random.below(2 ** 32) });
    await child.waitForLine('open');
    for (let stops = 0; stops < 4; stops++) {
      await pause(random.below(300));
      await child.stop();
      await pause(random.below(1500));
      child.continue();
    }
    await pause(random.below(300));
    child.kill();
    await runner.end(child, 'killed');
  }
  if (runner.isPassing) await runner.finish(random.below(2 ** 32));
  return { stats: { stoppedAtWork: briefStats(runner) }, problems: checkProblems(runner) };
}
