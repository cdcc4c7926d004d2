import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import type { OwnEnd } from '../machine/process-plan.js';
import { StoreRunner } from '../machine/store-runner.js';
import type { Scenario } from '../scenario.js';
import { checkProblems, summaryStats } from '../summary-stats.js';

const ROUNDS = 200;

/** When to kill a process. The times are derived from the seed. */
type Moment =
  | { readonly when: 'opening'; readonly afterMs: number }
  | { readonly when: 'working'; readonly afterMs: number }
  | ({ readonly when: 'noted' } & OwnEnd);

/**
 * Kills producers and consumers at random moments, reopens the store, and checks it against every result they received.
 */
export const kill: Scenario = {
  name: 'kill',
  about: 'SIGKILL and process.exit at random moments: during recovery, under load, and just before a call',
  async run({ rounds = ROUNDS, seed, scratch, print }) {
    const random = new SeededRandom(seed);
    const runner = new StoreRunner({
      directory: join(scratch, 'store'),
      journal: join(scratch, 'journal.jsonl'),
      segmentBytes: random.pick([64 * 1024, 64 * 1024, 256 * 1024]),
    });
    for (let round = 1; round <= rounds && runner.isPassing; round++) {
      await runUntilKilled(runner, drawMoment(random), random.below(2 ** 32));
      if (round % 25 === 0)
        print(`${round} rounds, ${runner.report.enqueued} jobs enqueued, ${runner.report.acked} acked`);
    }
    if (runner.isPassing) await runner.finish(random.below(2 ** 32));
    return { stats: { rounds, ...summaryStats(runner.report) }, problems: checkProblems(runner) };
  },
};

function drawMoment(random: SeededRandom): Moment {
  const dice = random.fraction();
  if (dice < 0.15) return { when: 'opening', afterMs: random.below(60) };
  if (dice < 0.6) return { when: 'working', afterMs: random.below(300) };
  return { when: 'noted', afterLines: 1 + random.below(600), by: dice < 0.9 ? 'kill' : 'exit' };
}

async function runUntilKilled(runner: StoreRunner, moment: Moment, seed: number): Promise<void> {
  const end = moment.when === 'noted' ? { ownEnd: moment } : {};
  const child = runner.start({ what: 'work', seed, ...end });
  if (moment.when !== 'noted') {
    await child.waitForLine(moment.when === 'opening' ? 'opening' : 'open');
    await pause(moment.afterMs);
    child.kill();
  }
  await runner.end(child, 'killed');
}
