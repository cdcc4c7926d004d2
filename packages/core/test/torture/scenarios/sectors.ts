import { join } from 'node:path';
import type { ChildOptions } from '../machine/child-process.js';
import { Disk } from '../machine/disk.js';
import { eatMyData } from '../machine/preloads.js';
import { StoreLife } from '../machine/store-runner.js';
import { assertFuse, type CacheLoss, WriteCache } from '../machine/write-cache.js';
import { type Rig, type RigOutcome, type RigSettings, together } from '../scenario.js';
import { Seeded } from '../seeded.mjs';
import { checkFigures, checkProblems, joined } from '../summary-stats.js';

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
export const sectors: Rig = {
  name: 'sectors',
  about: 'power failures below ext4: unflushed writes are dropped, reordered and torn (FUSE, loop devices, root)',
  async run(settings) {
    assertFuse();
    const withoutSyncs = { env: { LD_PRELOAD: eatMyData() } };
    return together([await cutOften(settings), await cutWithoutSyncs(settings, withoutSyncs)]);
  },
};

async function cutOften({ rounds = ROUNDS, seed, scratch, say }: RigSettings): Promise<RigOutcome> {
  const random = new Seeded(seed);
  const { disk, life } = storeOnDisk(scratch, 'ext4');
  const sums = { cuts: 0, sectorsKept: 0, sectorsDropped: 0, writesTorn: 0 };
  while (sums.cuts < rounds && life.isWell) {
    const cut: Cut = random.chance(0.25)
      ? { from: 'opening', flushes: 1 + random.below(12) }
      : { from: 'open', flushes: 1 + random.below(80) };
    const loss = await liveUntilCut(life, disk, cut, random);
    sums.sectorsKept += loss.sectorsKept;
    sums.sectorsDropped += loss.sectorsDropped;
    sums.writesTorn += loss.writesTorn;
    if (++sums.cuts % 25 === 0)
      say(`${sums.cuts} power failures, ${life.report.enqueued} jobs enqueued, ${life.report.lost} lost`);
  }
  if (life.isWell) await life.finish(random.below(2 ** 32));
  disk.unmount();
  const idle = sums.writesTorn === 0 ? ['Inconclusive run: no write was torn.'] : [];
  return { figures: { ...sums, ...checkFigures(life.report) }, problems: [...checkProblems(life), ...idle] };
}

/** The control run. It passes if confirmed jobs are found to be missing in every round. */
async function cutWithoutSyncs({ seed, scratch }: RigSettings, options: ChildOptions): Promise<RigOutcome> {
  const random = new Seeded(seed);
  const sums = { found: 0, lost: 0, enqueued: 0 };
  for (let round = 1; round <= CONTROL_ROUNDS; round++) {
    const { disk, life } = storeOnDisk(scratch, `control-${round}`);
    // Without syncs, the only flushes come from ext4's journal, every five seconds.
    await liveUntilCut(life, disk, { from: 'open', flushes: 1 }, random, options);
    await life.end(life.start({ what: 'look', seed: 0 }), 'exit');
    if (life.report.lost > 0) sums.found++;
    sums.lost += life.report.lost;
    sums.enqueued += life.report.enqueued;
    disk.remove();
  }
  const { found, lost, enqueued } = sums;
  return {
    figures: { withoutSyncs: joined({ foundIn: `${found}/${CONTROL_ROUNDS}`, lost: `${lost}/${enqueued}` }) },
    problems: found === CONTROL_ROUNDS ? [] : [`A store that never syncs was detected in only ${found} rounds.`],
  };
}

function storeOnDisk(scratch: string, name: string): { readonly disk: Disk; readonly life: StoreLife } {
  const disk = Disk.make(scratch, name, 'ext4', DISK_BYTES);
  const life = new StoreLife({
    directory: join(disk.directory, 'store'),
    journal: join(scratch, `${name}.jsonl`),
    segmentBytes: 256 * 1024,
  });
  return { disk, life };
}

async function liveUntilCut(
  life: StoreLife,
  disk: Disk,
  { from, flushes }: Cut,
  random: Seeded,
  options: ChildOptions = {},
): Promise<CacheLoss> {
  const cache = await WriteCache.before(disk);
  const child = life.start({ what: 'work', seed: random.below(2 ** 32) }, options);
  const giveUp = setTimeout(() => child.kill(), CUT_MS_MAX);
  if (await child.says(from)) cache.cutPower(child, flushes, random.below(2 ** 32));
  await child.ended;
  clearTimeout(giveUp);
  const cut = await cache.remove();
  await life.end(child, 'power', cut?.atMs);
  if (cut === undefined) life.problems.push(`The process never reached flush number ${flushes}.`);
  disk.mount();
  return cut?.loss ?? { sectorsKept: 0, sectorsDropped: 0, writesTorn: 0 };
}
