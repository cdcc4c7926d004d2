import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { canMakeDisk, Disk } from '../machine/disk.js';
import { monotonicMs } from '../machine/monotonic.js';
import { eatMyData } from '../machine/preloads.js';
import { StoreRunner } from '../machine/store-runner.js';
import {
  CannotRunError,
  mergeOutcomes,
  type Scenario,
  type ScenarioOutcome,
  type ScenarioSettings,
} from '../scenario.js';
import { checkProblems, joined, summaryStats } from '../summary-stats.js';

const ROUNDS = 100;
const CONTROL_ROUNDS = 5;
const DISK_BYTES = 1024 * 1024 * 1024;
/** An ack reaches the disk within 50 ms of its result, plus an allowance for a slow sync on a busy loop device. */
const ROLLBACK_WINDOW_MS = 50 + 450;

/**
 * Simulates power failures under a working store, losing all unsynced data. The process is stopped first, since a
 * machine without power returns no results. A control run under libeatmydata, which never syncs, must be detected as
 * losing data.
 */
export const power: Scenario = {
  name: 'power',
  about: 'power failures on ext4 and xfs (loop devices, root), plus a control run without syncs that must lose data',
  async run(settings) {
    const fileSystems = settings.fileSystems.length > 0 ? settings.fileSystems : ['ext4', 'xfs'].filter(canMakeDisk);
    if (fileSystems.length === 0) throw new CannotRunError('neither mkfs.ext4 nor mkfs.xfs is installed');
    const outcomes: ScenarioOutcome[] = [];
    for (const fileSystem of fileSystems) outcomes.push(await cutOften(settings, fileSystem));
    for (const fileSystem of fileSystems) outcomes.push(await cutWithoutSyncs(settings, fileSystem));
    return mergeOutcomes(outcomes);
  },
};

async function cutOften(
  { rounds = ROUNDS, seed, scratch, print }: ScenarioSettings,
  fileSystem: string,
): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const disk = Disk.make(scratch, fileSystem, fileSystem, DISK_BYTES);
  const runner = new StoreRunner({
    directory: join(disk.directory, 'store'),
    journal: join(scratch, `${fileSystem}.jsonl`),
    segmentBytes: random.pick([64 * 1024, 64 * 1024, 256 * 1024]),
    check: { rollbackWindowMs: ROLLBACK_WINDOW_MS },
  });
  for (let round = 1; round <= rounds && runner.isPassing; round++) {
    const opening = random.chance(0.2);
    await runUntilCut(
      runner,
      disk,
      random.below(2 ** 32),
      opening ? 'opening' : 'open',
      random.below(opening ? 60 : 600),
    );
    if (round % 25 === 0)
      print(
        `${fileSystem}: ${round} power failures, ${runner.report.enqueued} jobs enqueued, ${runner.report.lost} lost`,
      );
  }
  if (runner.isPassing) await runner.finish(random.below(2 ** 32));
  disk.unmount();
  return {
    stats: { [fileSystem]: joined({ cuts: rounds, ...summaryStats(runner.report) }) },
    problems: checkProblems(runner).map((problem) => `${fileSystem}: ${problem}`),
  };
}

/** The control run. It passes if data loss is detected in every round. */
async function cutWithoutSyncs(
  { seed, scratch, print }: ScenarioSettings,
  fileSystem: string,
): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const options = { env: { LD_PRELOAD: eatMyData() } };
  let found = 0;
  let lost = 0;
  let enqueued = 0;
  for (let round = 1; round <= CONTROL_ROUNDS; round++) {
    const name = `${fileSystem}-control-${round}`;
    const disk = Disk.make(scratch, name, fileSystem, DISK_BYTES);
    const runner = new StoreRunner({
      directory: join(disk.directory, 'store'),
      journal: join(scratch, `${name}.jsonl`),
      segmentBytes: 256 * 1024,
    });
    await runUntilCut(runner, disk, random.below(2 ** 32), 'open', 200 + random.below(200), options);
    await runner.end(runner.start({ what: 'inspect', seed: 0 }), 'exit');
    if (!runner.isPassing) found++;
    lost += runner.report.lost;
    enqueued += runner.report.enqueued;
    disk.remove();
  }
  print(
    `${fileSystem} without syncs: ${lost} of ${enqueued} confirmed jobs lost, detected in ${found} of ${CONTROL_ROUNDS} rounds`,
  );
  const missed = CONTROL_ROUNDS - found;
  return {
    stats: {
      [`${fileSystem}WithoutSyncs`]: joined({ foundIn: `${found}/${CONTROL_ROUNDS}`, lost: `${lost}/${enqueued}` }),
    },
    problems: missed === 0 ? [] : [`${fileSystem}: a store that never syncs went undetected in ${missed} rounds`],
  };
}

async function runUntilCut(
  runner: StoreRunner,
  disk: Disk,
  seed: number,
  from: 'opening' | 'open',
  afterMs: number,
  options: { readonly env?: Readonly<Record<string, string>> } = {},
): Promise<void> {
  const child = runner.start({ what: 'work', seed }, options);
  await child.waitForLine(from);
  await pause(afterMs);
  await child.stop();
  const stoppedMs = monotonicMs();
  disk.cutPower();
  child.kill();
  await runner.end(child, 'power', stoppedMs);
  disk.restart();
}
