import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { ControlGroup } from '../machine/control-group.js';
import { Disk } from '../machine/disk.js';
import { HeldJobs } from '../machine/held-jobs.js';
import { monotonicMs } from '../machine/monotonic.js';
import { StoreRunner } from '../machine/store-runner.js';
import { mergeOutcomes, type ScenarioOutcome, type ScenarioSettings } from '../scenario.js';
import { checkProblems, joined } from '../summary-stats.js';

const WRITES_PER_SECOND = 20;
const DISK_BYTES = 1024 * 1024 * 1024;
const WORK_MS = 15_000;
const LEASE_MS = 600;

/** Limits the store to 20 writes per second. Everything is slow, but no lease may be lost and no call may fail. */
export async function workThrottled(settings: ScenarioSettings): Promise<ScenarioOutcome> {
  const group = new ControlGroup('blkio');
  const disk = Disk.make(settings.scratch, 'throttled', 'ext4', DISK_BYTES);
  group.set('blkio.throttle.write_iops_device', `${disk.device('MAJ:MIN')} ${WRITES_PER_SECOND}`);
  const outcomes = [await holdLeases(disk, group), await workAtRandom(disk, group, settings)];
  disk.unmount();
  group.remove();
  return mergeOutcomes(outcomes);
}

/** A worker holds jobs under short leases while sequential enqueues saturate the disk. */
async function holdLeases(disk: Disk, group: ControlGroup): Promise<ScenarioOutcome> {
  const jobs = await HeldJobs.start(join(disk.directory, 'held'), LEASE_MS);
  group.set('cgroup.procs', jobs.child.pid);
  let enqueues = 0;
  for (const untilMs = monotonicMs() + WORK_MS; monotonicMs() < untilMs; enqueues++) await jobs.order('ready');
  const { problems } = await jobs.finish();
  const perSecond = Math.round(enqueues / (WORK_MS / 1000));
  // Each enqueue needs its own write.
  if (perSecond > WRITES_PER_SECOND) problems.push(`The disk was not throttled: ${perSecond} enqueues per second.`);
  const stats = { leaseMs: LEASE_MS, heldMs: WORK_MS, enqueuesPerSecond: perSecond, problems: problems.length };
  return { stats: { throttledLeases: joined(stats) }, problems };
}

async function workAtRandom(
  disk: Disk,
  group: ControlGroup,
  { seed, scratch }: ScenarioSettings,
): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const failures: string[] = [];
  const runner = new StoreRunner({
    directory: join(disk.directory, 'store'),
    journal: join(scratch, 'throttled.jsonl'),
    segmentBytes: 256 * 1024,
    // Producers occasionally send an oversized payload on purpose.
    onEvent: (event) => event.event === 'failed' && event.code !== 'INVALID_JOB' && failures.push(event.code),
  });
  const child = runner.start({ what: 'work', seed: random.below(2 ** 32) }, { under: group.wrapper });
  await child.waitForLine('open');
  await pause(WORK_MS);
  child.kill();
  await runner.end(child, 'killed');
  if (runner.isPassing) await runner.finish(random.below(2 ** 32), { under: group.wrapper });
  const { enqueued, lost, longestSyncMs, violations } = runner.report;
  const stats = { enqueued, lost, callsFailed: failures.length, longestSyncMs: Math.round(longestSyncMs) };
  return {
    stats: { throttledWork: joined({ ...stats, violations: violations.length }) },
    problems: [...checkProblems(runner), ...failures.map((code) => `A call failed: ${code}`)].map(
      (problem) => `throttled: ${problem}`,
    ),
  };
}
