import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { runProgram } from '../machine/command.js';
import { Disk } from '../machine/disk.js';
import { StoreRunner } from '../machine/store-runner.js';
import { waitForHealth } from '../machine/wait-for-health.js';
import type { ScenarioOutcome, ScenarioSettings } from '../scenario.js';
import { checkProblems, joined } from '../summary-stats.js';

const ROUNDS = 10;
const DISK_BYTES = 1024 * 1024 * 1024;
const FAIL_MS_MAX = 10_000;

/**
 * Makes ext4 turn read-only after an error under a working store. Then tries to open the store there and on a read-only
 * mount.
 */
export async function turnReadOnly({ rounds = ROUNDS, seed, scratch }: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const disk = Disk.make(scratch, 'read-only', 'ext4', DISK_BYTES);
  const codes = new Set<string>();
  const runner = new StoreRunner({
    directory: join(disk.directory, 'store'),
    journal: join(scratch, 'read-only.jsonl'),
    segmentBytes: 256 * 1024,
    onEvent: (event) => event.event === 'failed' && codes.add(event.code),
  });
  const sums = { failed: 0, opensRejected: 0 };
  for (let round = 1; round <= rounds && runner.isPassing; round++) {
    if (await workUntilReadOnly(runner, disk, random)) sums.failed++;
    if (await isOpenRejected(runner, disk)) sums.opensRejected++;
    disk.restart();
    runProgram('mount', '-o', 'remount,ro', disk.directory);
    if (await isOpenRejected(runner, disk)) sums.opensRejected++;
    disk.restart();
  }
  if (runner.isPassing) await runner.finish(random.below(2 ** 32));
  disk.unmount();
  const { enqueued, lost, acksRolledBack, violations } = runner.report;
  const reported = [...codes].filter((code) => code.startsWith('STORE_')).join(', ');
  return {
    stats: {
      readOnly: joined({ ...sums, errors: reported, enqueued, lost, acksRolledBack, violations: violations.length }),
    },
    problems: checkProblems(runner).map((problem) => `read-only: ${problem}`),
  };
}

/** @returns whether the store reported a failure */
async function workUntilReadOnly(runner: StoreRunner, disk: Disk, random: SeededRandom): Promise<boolean> {
  runProgram('mount', '-o', 'remount,errors=remount-ro', disk.directory);
  const child = runner.start({ what: 'work', seed: random.below(2 ** 32) });
  await child.waitForLine('open');
  await pause(random.below(600));
  // A plain read-only remount fails while files are open for writing.
  writeFileSync(`/sys/fs/ext4/${disk.device('KNAME')}/trigger_fs_error`, 'torture');
  const failed = await waitForHealth(child, 'failed', FAIL_MS_MAX);
  if (!failed) runner.problems.push('The store did not report a failure.');
  // Give the store time to attempt its automatic reopens.
  await pause(500);
  child.kill();
  await runner.end(child, 'killed');
  return failed;
}

async function isOpenRejected(runner: StoreRunner, disk: Disk): Promise<boolean> {
  if (!isReadOnly(disk)) runner.problems.push('Inconclusive round: the file system does not return EROFS.');
  const child = runner.start({ what: 'inspect', seed: 0 });
  const rejected = await runner.endOrFailToOpen(child, 'STORE_OPEN_FAILED');
  const { errors } = await child.ended;
  if (!rejected || !errors.includes('EROFS')) runner.problems.push(`An open did not fail with EROFS. ${errors}`);
  return rejected;
}

function isReadOnly({ directory }: Disk): boolean {
  try {
    writeFileSync(join(directory, 'probe'), '');
    return false;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EROFS';
  }
}
