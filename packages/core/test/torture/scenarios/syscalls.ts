import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SeededRandom } from '@holdfast/testing';
import { StoreRunner } from '../machine/store-runner.js';
import { assertStrace, killedAtCall } from '../machine/strace.js';
import type { Scenario } from '../scenario.js';
import { checkProblems, joined, summaryStats } from '../summary-stats.js';

const ROUNDS = 30;
const SYSCALLS = ['pwrite64', 'fdatasync', 'fsync', 'rename', 'unlink', 'ftruncate'] as const;
const CALL_MS_MAX = 20_000;

type Syscall = (typeof SYSCALLS)[number];
type Death = 'opening' | 'working' | 'notReached';

/**
 * Kills the process at the first, second, third and later call of each system call that changes the disk. Unlike random
 * kills, this reliably hits gaps such as that between a rename and its directory sync. Segments are small, so that
 * rotation and compaction happen within a few calls.
 */
export const syscalls: Scenario = {
  name: 'syscalls',
  about: 'SIGKILL at the n-th write, sync, rename, unlink and truncation, for each n up to --rounds (strace)',
  async run({ rounds = ROUNDS, seed, scratch, print }) {
    assertStrace();
    const random = new SeededRandom(seed);
    const runner = new StoreRunner({
      directory: join(scratch, 'store'),
      journal: join(scratch, 'journal.jsonl'),
      segmentBytes: 64 * 1024,
      // Under strace every system call is slow.
      check: { startWithinMs: 30_000 },
    });
    const sweeps = SYSCALLS.map((syscall) => ({ syscall, deaths: { opening: 0, working: 0, notReached: 0 } }));
    for (let nth = 1; nth <= rounds && runner.isPassing; nth++) {
      for (const { syscall, deaths } of sweeps) {
        if (runner.isPassing)
          deaths[await dieAt(runner, syscall, nth, random.below(2 ** 32), join(scratch, 'trace.txt'))]++;
      }
      if (nth % 5 === 0) print(`up to call ${nth} of each kind, ${runner.report.enqueued} jobs enqueued`);
    }
    if (runner.isPassing) await runner.finish(random.below(2 ** 32));
    const missed = sweeps.filter(({ deaths }) => deaths.working === 0);
    return {
      stats: {
        ...Object.fromEntries(sweeps.map(({ syscall, deaths }) => [syscall, joined(deaths)])),
        ...summaryStats(runner.report),
      },
      problems: [
        ...checkProblems(runner),
        ...missed.map(({ syscall }) => `No ${syscall} was reached after the store opened; increase --rounds.`),
      ],
    };
  },
};

async function dieAt(runner: StoreRunner, syscall: Syscall, nth: number, seed: number, trace: string): Promise<Death> {
  // strace counts calls per thread, and any pool thread may remove a retired segment, so use a single one.
  const options = { under: killedAtCall(syscall, nth, trace), env: { UV_THREADPOOL_SIZE: '1' } };
  const child = runner.start({ what: 'work', seed }, options);
  let isReached = true;
  const giveUp = setTimeout(() => {
    isReached = false;
    child.kill();
  }, CALL_MS_MAX);
  await child.ended;
  clearTimeout(giveUp);
  await runner.end(child, 'killed');
  if (!isReached) return 'notReached';
  // strace marks a call that never returned with "= ?".
  if (!/ = \?$/m.test(readFileSync(trace, 'utf8'))) runner.problems.push(`Not killed in call ${nth} of ${syscall}.`);
  return child.lines.includes('open') ? 'working' : 'opening';
}
