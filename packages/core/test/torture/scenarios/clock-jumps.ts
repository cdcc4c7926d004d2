import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { FakeClock } from '../machine/fake-clock.js';
import { type CommandReply, HeldJobs } from '../machine/held-jobs.js';
import { StoreRunner } from '../machine/store-runner.js';
import { CannotRunError, type ScenarioOutcome, type ScenarioSettings } from '../scenario.js';
import { briefStats, checkProblems } from '../summary-stats.js';

const HOUR_MS = 3_600_000;
const LEASE_MS = 1500;
/** The engine pings the application before it expires a lease, and repeats the ping after a second. */
const EXPIRY_LATE_MS_MAX = 1500;
const START_LATE_MS_MAX = 1000;
/** An idle engine reads the wall clock once a minute. */
const IDLE_LATE_MS_MAX = 62_000;

/** Checks that leases ignore the wall clock and that delayed jobs follow it. */
export async function jumpUnderLeases({
  rounds = 10,
  seed,
  scratch,
  print,
}: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const clock = new FakeClock(scratch, 'jumps');
  const jobs = await HeldJobs.start(join(scratch, 'jumps'), LEASE_MS, clock.env);
  await requireJumps(jobs, clock);
  const problems: string[] = [];
  const latest = { expiryMs: 0, startMs: 0 };
  const expect = (holds: boolean, what: string, result: CommandReply) => {
    if (!holds) problems.push(`${what}: ${JSON.stringify(result)}`);
  };
  let offsetMs = 0;
  const jumpTo = (ms: number) => {
    offsetMs = ms;
    clock.set(ms);
  };
  const hours = () => (1 + random.below(12)) * HOUR_MS;
  for (let round = 1; round <= rounds && problems.length === 0; round++) {
    const forward = round % 2 === 0;
    const expiry = jobs.order(`expire ${LEASE_MS}`);
    const delayed = jobs.order('delay 800 poll');
    await pause(300);
    jumpTo(offsetMs + (forward ? hours() : -hours()));
    if (!forward) {
      // Setting the clock back postpones the delayed job by the same amount, so jump forward again.
      await pause(1200);
      jumpTo(offsetMs + 13 * HOUR_MS);
    }
    const [ended, started] = [await expiry, await delayed];
    expect((ended.atMostMs ?? 0) >= LEASE_MS, 'A lease ended early', ended);
    expect((ended.afterMs ?? 0) <= LEASE_MS + EXPIRY_LATE_MS_MAX, 'A lease ended late', ended);
    expect(
      started.started === true && (started.afterMs ?? 0) < 3000,
      'A delayed job was not started after the clock had passed its time',
      started,
    );
    const [later, now] = [await jobs.order('delay 300'), await jobs.order('ready')];
    expect(
      (later.afterMs ?? 0) >= 299 && (later.afterMs ?? 0) <= 300 + START_LATE_MS_MAX,
      'A delay was wrong after the jump',
      later,
    );
    expect((now.afterMs ?? 0) <= START_LATE_MS_MAX, 'A ready job did not start immediately after the jump', now);
    latest.expiryMs = Math.max(latest.expiryMs, (ended.afterMs ?? 0) - LEASE_MS);
    latest.startMs = Math.max(latest.startMs, (later.afterMs ?? 0) - 300);
  }
  const held = await jobs.finish();
  print(
    `${rounds} jumps: leases ended at most ${Math.round(latest.expiryMs)} ms late, delayed jobs started at most ${Math.round(latest.startMs)} ms late`,
  );
  return {
    stats: { jumps: rounds, latestExpiryMs: Math.round(latest.expiryMs), latestStartMs: Math.round(latest.startMs) },
    problems: [...problems, ...held.problems],
  };
}

/** Checks that an idle store notices a forward clock jump without any call. */
export async function jumpWhileIdle({ scratch, print }: ScenarioSettings): Promise<ScenarioOutcome> {
  const clock = new FakeClock(scratch, 'idle');
  const jobs = await HeldJobs.start(join(scratch, 'idle'), LEASE_MS, clock.env, 0);
  const delayed = jobs.order(`delay ${HOUR_MS}`);
  await pause(1000);
  clock.set(5 * HOUR_MS);
  const { started, afterMs = Number.POSITIVE_INFINITY } = await delayed;
  const { problems } = await jobs.finish();
  const late = Math.round(afterMs - 1000);
  print(`an idle store noticed after ${late} ms that its clock was set forward`);
  if (!started || late > IDLE_LATE_MS_MAX)
    problems.push(`A job was started ${late} ms after the clock had passed its time.`);
  return { stats: { idleNoticedAfterMs: late }, problems };
}

/** Changes the clock and kills the process while producers and consumers are running. */
export async function jumpAtWork({ rounds = 10, seed, scratch }: ScenarioSettings): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed + 2);
  const clock = new FakeClock(scratch, 'work');
  const runner = new StoreRunner({
    directory: join(scratch, 'jumps-at-work'),
    journal: join(scratch, 'jumps-at-work.jsonl'),
    segmentBytes: 256 * 1024,
    check: { wallClockIsSet: true },
  });
  for (let round = 1; round <= Math.ceil(rounds / 2) && runner.isPassing; round++) {
    const child = runner.start({ what: 'work', seed: random.below(2 ** 32) }, { env: clock.env });
    await child.waitForLine('open');
    for (let jumps = 0; jumps < 5; jumps++) {
      await pause(random.below(300));
      clock.set((random.fraction() - 0.5) * 20 * HOUR_MS);
    }
    child.kill();
    await runner.end(child, 'killed');
  }
  // Make every delayed job due.
  clock.set(24 * HOUR_MS);
  if (runner.isPassing) await runner.finish(random.below(2 ** 32), { env: clock.env });
  return { stats: { jumpedAtWork: briefStats(runner) }, problems: checkProblems(runner) };
}

/** Checks that both of the child's threads see the fake clock; otherwise nothing would be tested. */
async function requireJumps(jobs: HeldJobs, clock: FakeClock): Promise<void> {
  clock.set(5 * HOUR_MS);
  const { here = 0, engine = 0 } = await jobs.order('wall');
  clock.set(0);
  const aheadMs = [here, engine].map((ms) => ms - Date.now());
  if (aheadMs.some((ms) => Math.abs(ms - 5 * HOUR_MS) > 60_000)) {
    throw new CannotRunError(`libfaketime does not set the clock of both threads: ${aheadMs.join(', ')} ms`);
  }
}
