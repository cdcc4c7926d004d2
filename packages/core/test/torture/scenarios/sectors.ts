import { join } from 'node:path';
import { SeededRandom } from '@holdfast/testing';
import type { ChildOptions } from '../machine/child-process.js';
import { Disk } from '../machine/disk.js';
import { eatMyData } from '../machine/preloads.js';
import { StoreRunner } from '../machine/store-runner.js';
import { assertFuse, type CacheLoss, WriteCache } from '../machine/write-cache.js';
import { mergeOutcomes, type Scenario, type ScenarioOutcome, type ScenarioSettings } from '../scenario.js';
import { checkProblems, joined, summaryStats } from '../summary-stats.js';

const ROUNDS = 100;
const CONTROL_ROUNDS = 3;
const DISK_BYTES = 1024 * 1024 * 1024;
const CUT_MS_MAX = 60_000;

interface Cut {
  readonly from: 'opening' | 'open';
  readonly flushes: number;
}

/**
 * Simulates a power failure below the file system, during a flush: a random subset of the sectors written since the
 * previous flush survives. A control run under libeatmydata must be detected as losing data.
 */
export const sectors: Scenario = {
  name: 'sectors',
  about: 'power failures below ext4: unflushed writes are dropped, reordered and torn (FUSE, loop devices, root)',
  async run(settings) {
    assertFuse();
    const withoutSyncs = { env: { LD_PRELOAD: eatMyData() } };
    return mergeOutcomes([await cutOften(settings), await cutWithoutSyncs(settings, withoutSyncs)]);
  },
};

async function cutOften({ rounds = ROUNDS, seed, scratch, print }: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const { disk, runner } = storeOnDisk(scratch, 'ext4');
  const sums = { cuts: 0, sectorsKept: 0, sectorsDropped: 0, writesTorn: 0 };
  while (sums.cuts < rounds && runner.isPassing) {
    const cut: Cut = random.chance(0.25)
      ? { from: 'opening', flushes: 1 + random.below(12) }
      : { from: 'open', flushes: 1 + random.below(80) };
    const loss = await runUntilCut(runner, disk, cut, random);
    sums.sectorsKept += loss.sectorsKept;
    sums.sectorsDropped += loss.sectorsDropped;
    sums.writesTorn += loss.writesTorn;
    if (++sums.cuts % 25 === 0)
      print(`${sums.cuts} power failures, ${runner.report.enqueued} jobs enqueued, ${runner.report.lost} lost`);
  }
  if (runner.isPassing) await runner.finish(random.below(2 ** 32));
  disk.unmount();
  const idle = sums.writesTorn === 0 ? ['Inconclusive run: no write was torn.'] : [];
  return { stats: { ...sums, ...summaryStats(runner.report) }, problems: [...checkProblems(runner), ...idle] };
}

/** The control run. It passes if confirmed jobs are found to be missing in every round. */
async function cutWithoutSyncs({ seed, scratch }: ScenarioSettings, options: ChildOptions): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const sums = { found: 0, lost: 0, enqueued: 0 };
  for (let round = 1; round <= CONTROL_ROUNDS; round++) {
    const { disk, runner } = storeOnDisk(scratch, `control-${round}`);
    // Without syncs, the only flushes come from ext4's journal, every five seconds.
    await runUntilCut(runner, disk, { from: 'open', flushes: 1 }, random, options);
    await runner.end(runner.start({ what: 'inspect', seed: 0 }), 'exit');
    if (runner.report.lost > 0) sums.found++;
    sums.lost += runner.report.lost;
    sums.enqueued += runner.report.enqueued;
    disk.remove();
  }
  const { found, lost, enqueued } = sums;
  return {
    stats: { withoutSyncs: joined({ foundIn: `${found}/${CONTROL_ROUNDS}`, lost: `${lost}/${enqueued}` }) },
    problems: found === CONTROL_ROUNDS ? [] : [`A store that never syncs was detected in only ${found} rounds.`],
  };
}

function storeOnDisk(scratch: string, name: string): { readonly disk: Disk; readonly runner: StoreRunner } {
  const disk = Disk.make(scratch, name, 'ext4', DISK_BYTES);
  const runner = new StoreRunner({
    directory: join(disk.directory, 'store'),
    journal: join(scratch, `${name}.jsonl`),
    segmentBytes: 256 * 1024,
  });
  return { disk, runner };
}

async function runUntilCut(
  runner: StoreRunner,
  disk: Disk,
  { from, flushes }: Cut,
  random: SeededRandom,
  options: ChildOptions = {},
): Promise<CacheLoss> {
  const cache = await WriteCache.before(disk);
  const child = runner.start({ what: 'work', seed: random.below(2 ** 32) }, options);
  const giveUp = setTimeout(() => child.kill(), CUT_MS_MAX);
  if (await child.waitForLine(from)) cache.cutPower(child, flushes, random.below(2 ** 32));
  await child.ended;
  clearTimeout(giveUp);
  const cut = await cache.remove();
  await runner.end(child, 'power', cut?.atMs);
  if (cut === undefined) runner.problems.push(`The process never reached flush number ${flushes}.`);
  disk.mount();
  return cut?.loss ?? { sectorsKept: 0, sectorsDropped: 0, writesTorn: 0 };
}
