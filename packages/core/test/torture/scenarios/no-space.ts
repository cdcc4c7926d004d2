import { closeSync, openSync, rmSync, statfsSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import type { Child } from '../machine/child-process.js';
import { canMakeDisk, Disk } from '../machine/disk.js';
import { StoreRunner } from '../machine/store-runner.js';
import type { Scenario, ScenarioSettings } from '../scenario.js';
import { checkProblems, joined, summaryStats } from '../summary-stats.js';
import { FullDiskWatch } from './full-disk-watch.js';

const KIB = 1024;
const MIB = 1024 * KIB;
/**
 * Disk sizes. A quarter of each disk starts free, another quarter is freed once it is full, and the rest at the end.
 */
const SIZES: Readonly<Record<string, readonly number[]>> = {
  tmpfs: Array.from({ length: 16 }, (_, index) => 1 * MIB + index * (256 + 4) * KIB),
  ext4: [4 * MIB, 6 * MIB, 8 * MIB, 12 * MIB],
};
/** The store's reserve as a fraction of the disk size. */
const RESERVE_PART = 1 / 16;
/** The store must accept jobs again within this time after space is freed. */
const RECOVER_MS_MAX = 20_000;
const FULL_MS = 700;
const BLOCK_BYTES = 4096;

interface Sums {
  disks: number;
  completelyFull: number;
  opensWhileFull: number;
  openedWhileFull: number;
  recovered: number;
}

/** Fills a small disk until enqueues are rejected, keeps working, then frees space with or without a restart. */
export const noSpace: Scenario = {
  name: 'nospace',
  about: 'full disks: tmpfs (short writes) in many sizes and small ext4 disks (root)',
  async run(settings) {
    const random = new SeededRandom(settings.seed);
    const chosen =
      settings.fileSystems.length > 0
        ? settings.fileSystems
        : ['tmpfs', 'ext4'].filter((name) => name === 'tmpfs' || canMakeDisk(name));
    const stats: Record<string, string> = {};
    const problems: string[] = [];
    for (const fileSystem of chosen) {
      const sums: Sums = { disks: 0, completelyFull: 0, opensWhileFull: 0, openedWhileFull: 0, recovered: 0 };
      const reported: Record<string, number> = {};
      for (const bytes of (SIZES[fileSystem] ?? []).slice(0, settings.rounds)) {
        const watch = new FullDiskWatch();
        const runner = await fillOne(settings, fileSystem, bytes, random, sums, watch);
        const found = [...checkProblems(runner), ...watch.problems];
        problems.push(...found.map((problem) => `${fileSystem} of ${bytes} bytes: ${problem}`));
        addUp(reported, { ...watch.stats, ...summaryStats(runner.report) });
        const { enqueued, rejected, lost } = runner.report;
        const { timesFull, timesFailed, settledWhileFull } = watch.stats;
        settings.print(
          `${fileSystem} of ${bytes / KIB} KiB: full ${timesFull} times, failed ${timesFailed}, ${settledWhileFull} settled while full, ` +
            `${enqueued} enqueued, ${rejected} rejected, ${lost} lost`,
        );
        if (problems.length > 0) break;
      }
      stats[fileSystem] = joined({ ...sums, ...reported });
    }
    return { stats, problems };
  },
};

async function fillOne(
  { scratch }: ScenarioSettings,
  fileSystem: string,
  bytes: number,
  random: SeededRandom,
  sums: Sums,
  watch: FullDiskWatch,
): Promise<StoreRunner> {
  const name = `${fileSystem}-${bytes}`;
  const disk = Disk.make(scratch, name, fileSystem, bytes);
  const { bavail, bsize } = statfsSync(disk.directory);
  const ballast = [0.25, 0.5].map((part, index) => {
    const path = join(disk.directory, `ballast-${index}`);
    writeFileSync(path, Buffer.alloc(Math.floor(bavail * part) * bsize, index + 1));
    return path;
  });
  const runner = new StoreRunner({
    directory: join(disk.directory, 'store'),
    journal: join(scratch, `${name}.jsonl`),
    segmentBytes: 64 * KIB,
    liveJobsMax: 1e9,
    diskReserveBytes: Math.floor(bytes * RESERVE_PART),
    onEvent: (event) => watch.take(event),
  });
  sums.disks++;
  const child = runner.start({ what: 'work', seed: random.below(2 ** 32) });
  if (await child.waitForLine('health full')) await pause(random.below(FULL_MS));
  const isCompletelyFull = random.chance(0.5);
  if (isCompletelyFull) await fillUp(disk, random, sums);
  if (random.chance(0.5)) await freeSpaceAndContinue(runner, child, ballast[0] ?? '', disk, sums);
  else await killAndFreeSpace(runner, child, ballast[0] ?? '', disk, sums);
  if (runner.isPassing) {
    rmSync(ballast[1] ?? '');
    await runner.finish(random.below(2 ** 32));
  }
  if (watch.stats.settledWhileFull === 0) runner.problems.push('No lease could be settled while the disk was full.');
  if (watch.stats.timesFailed > 0 && !isCompletelyFull)
    runner.problems.push('The store failed although nothing else filled its disk.');
  disk.remove();
  return runner;
}

/** Takes every remaining block, leaving the store only its reserve. */
async function fillUp(disk: Disk, random: SeededRandom, sums: Sums): Promise<void> {
  const file = openSync(fillerOf(disk), 'w');
  try {
    for (;;) writeSync(file, Buffer.alloc(BLOCK_BYTES, 7));
  } catch {
    sums.completelyFull++;
  } finally {
    closeSync(file);
  }
  await pause(random.below(FULL_MS));
}

function fillerOf(disk: Disk): string {
  return join(disk.directory, 'filler');
}

/** Frees space and checks that the running process recovers automatically. */
async function freeSpaceAndContinue(
  runner: StoreRunner,
  child: Child,
  ballast: string,
  disk: Disk,
  sums: Sums,
): Promise<void> {
  const before = child.lines.filter((line) => line === 'health open').length;
  rmSync(fillerOf(disk), { force: true });
  rmSync(ballast);
  const isOpen = () => child.lines.filter((line) => line === 'health open').length > before;
  for (let waitedMs = 0; waitedMs < RECOVER_MS_MAX && !isOpen() && !child.isGone; waitedMs += 10) await pause(10);
  if (isOpen()) sums.recovered++;
  else runner.problems.push(`The store still rejected jobs ${RECOVER_MS_MAX} ms after space was freed.`);
  await pause(100);
  child.kill();
  await runner.end(child, 'killed');
}

/** Kills the process, tries to reopen the store while the disk is still full, then frees space. */
async function killAndFreeSpace(
  runner: StoreRunner,
  child: Child,
  ballast: string,
  disk: Disk,
  sums: Sums,
): Promise<void> {
  child.kill();
  await runner.end(child, 'killed');
  sums.opensWhileFull++;
  if (!(await runner.endOrFailToOpen(runner.start({ what: 'inspect', seed: 0 }), 'STORE_'))) sums.openedWhileFull++;
  rmSync(fillerOf(disk), { force: true });
  rmSync(ballast);
}

function addUp(sums: Record<string, number>, stats: Readonly<Record<string, number | string>>): void {
  for (const [name, value] of Object.entries(stats)) {
    if (typeof value === 'number') sums[name] = (sums[name] ?? 0) + value;
  }
}
