import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { Disk } from '../machine/disk.js';
import { compileNative } from '../machine/preloads.js';
import { StoreRunner } from '../machine/store-runner.js';
import { waitForHealth } from '../machine/wait-for-health.js';
import {
  CannotRunError,
  mergeOutcomes,
  type Scenario,
  type ScenarioOutcome,
  type ScenarioSettings,
} from '../scenario.js';
import { checkProblems, joined, summaryStats } from '../summary-stats.js';

const ROUNDS = 60;
const REAL_ROUNDS = 5;
const MIB = 1024 * 1024;
const HOW = ['done', 'skipped', 'dropped'] as const;
const REOPEN_MS_MAX = 20_000;

interface Sums {
  failed: number;
  /** Rounds in which the open itself failed. */
  atOpen: number;
  reopened: number;
  /** Writes made after the background sync failed but before the engine was notified. */
  writesBeforeNotified: number;
}

/** One `fdatasync` fails and later ones succeed, as on Linux. The store must not trust the later ones. */
export const badSync: Scenario = {
  name: 'badsync',
  about: 'one fdatasync fails with EIO, later ones succeed (LD_PRELOAD, gcc); real EIO from a loop device (root)',
  async run(settings) {
    const outcomes = [await failInjected(settings)];
    if (process.getuid?.() === 0) outcomes.push(await failForReal(settings));
    else settings.print('skipping real EIO: mounting a file system needs root');
    return mergeOutcomes(outcomes);
  },
};

export async function failInjected({
  rounds = ROUNDS,
  seed,
  scratch,
  print,
}: ScenarioSettings): Promise<ScenarioOutcome> {
  if (process.platform !== 'linux') throw new CannotRunError('LD_PRELOAD needs Linux');
  const random = new SeededRandom(seed);
  const library = compileNative('fail-sync', scratch, 'library');
  const runner = new StoreRunner({
    directory: join(scratch, 'store'),
    journal: join(scratch, 'journal.jsonl'),
    segmentBytes: random.pick([64 * 1024, MIB / 4]),
  });
  const sums: Sums = { failed: 0, atOpen: 0, reopened: 0, writesBeforeNotified: 0 };
  const problems: string[] = [];
  for (let round = 1; round <= rounds && runner.isPassing && problems.length === 0; round++) {
    const log = join(scratch, `failed-sync-${round}.txt`);
    const env = {
      LD_PRELOAD: library,
      FAIL_SYNC_AT: String(1 + random.below(random.chance(0.3) ? 4 : 80)),
      FAIL_SYNC_HOW: random.pick(HOW),
      FAIL_SYNC_LOG: log,
    };
    await runThroughFailure(runner, random, env, sums);
    if (existsSync(log)) problems.push(...touchedAgain(readFileSync(log, 'utf8'), runner.failedAtMs, sums));
    if (round % 20 === 0) print(`${round} rounds, ${sums.failed} failed while open, ${sums.atOpen} at an open`);
  }
  if (runner.isPassing) await runner.finish(random.below(2 ** 32));
  return {
    stats: { rounds, ...sums, ...summaryStats(runner.report) },
    problems: [...checkProblems(runner), ...problems],
  };
}

async function runThroughFailure(
  runner: StoreRunner,
  random: SeededRandom,
  env: Readonly<Record<string, string>>,
  sums: Sums,
): Promise<void> {
  const child = runner.start({ what: 'work', seed: random.below(2 ** 32) }, { env });
  const failed = (await child.waitForLine('open')) && (await waitForHealth(child, 'failed', 10_000));
  if (child.isGone) {
    sums.atOpen++;
    const rejected = await runner.endOrFailToOpen(child, 'STORE_');
    if (!rejected) runner.problems.push('A process exited before it was killed.');
    return;
  }
  if (failed) {
    sums.failed++;
    if (await waitForHealth(child, 'open', REOPEN_MS_MAX)) sums.reopened++;
    else runner.problems.push(`The store had not reopened ${REOPEN_MS_MAX} ms after its sync failed.`);
  }
  await pause(random.below(100));
  child.kill();
  await runner.end(child, 'killed');
}

/** A file whose sync failed must never be synced again, nor written after the store has reported the failure. */
function touchedAgain(log: string, reportedAtMs: number, sums: Sums): string[] {
  const problems: string[] = [];
  for (const line of log.split('\n')) {
    const [atMs, what] = [Number.parseFloat(line), line.slice(line.indexOf(' ') + 1)];
    if (what === 'synced again') problems.push('A file was synced again after its sync had failed.');
    if (what !== 'written again') continue;
    if (atMs > reportedAtMs) problems.push('A file was written after the store had reported that its sync failed.');
    else sums.writesBeforeNotified++;
  }
  return problems;
}

/**
 * Puts the disk image on a tmpfs and fills the tmpfs, so that the kernel itself reports EIO once and drops the pages.
 */
async function failForReal({ rounds = REAL_ROUNDS, seed, scratch, print }: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const sums = { disks: 0, failed: 0, enqueued: 0, lost: 0, acksRolledBack: 0 };
  const problems: string[] = [];
  for (let round = 1; round <= Math.min(rounds, REAL_ROUNDS) && problems.length === 0; round++) {
    const memory = Disk.make(scratch, `memory-${round}`, 'tmpfs', 48 * MIB);
    const disk = Disk.make(memory.directory, 'disk', 'ext4', 256 * MIB);
    const runner = new StoreRunner({
      directory: join(disk.directory, 'store'),
      journal: join(scratch, `real-${round}.jsonl`),
      segmentBytes: 1 * MIB,
      check: { rollbackWindowMs: 10_000 },
    });
    const child = runner.start({ what: 'work', seed: random.below(2 ** 32) });
    await child.waitForLine('open');
    await pause(random.below(300));
    const ballast = fill(memory);
    if (await waitForHealth(child, 'failed', 30_000)) sums.failed++;
    else problems.push('The store did not fail although the underlying disk was full.');
    await pause(500);
    child.kill();
    await runner.end(child, 'killed');
    rmSync(ballast);
    disk.restart();
    if (runner.isPassing) await runner.finish(random.below(2 ** 32));
    problems.push(...checkProblems(runner).map((problem) => `real EIO: ${problem}`));
    disk.remove();
    memory.remove();
    const { enqueued, lost, acksRolledBack } = runner.report;
    sums.disks++;
    sums.enqueued += enqueued;
    sums.lost += lost;
    sums.acksRolledBack += acksRolledBack;
  }
  print(`real EIO on ${sums.failed} of ${sums.disks} disks: ${sums.lost} of ${sums.enqueued} confirmed jobs lost`);
  return { stats: { real: joined(sums) }, problems };
}

/** Fills the disk with one file and returns its path. */
function fill({ directory }: Disk): string {
  const path = join(directory, 'ballast');
  const chunk = Buffer.alloc(MIB / 4, 1);
  try {
    for (;;) appendFileSync(path, chunk);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
  }
  return path;
}
