import { hash } from 'node:crypto';
import type { LeasedJob } from '@holdfast/contract';
import { BUILT_IN_LEVELS } from '@holdfast/contract/rules';
import { expect } from 'vitest';
import { SimDisk } from '../../sim/sim-disk.js';
import { DIRECTORY, HOUR_MS, jobsOn, MINUTE_MS, SimulatedBackup, type SimulatedProcess } from './simulated-backup.js';

// These figures come from the manual. Importing them from the source would hide a wrong default.
const KEEP_MS = 72 * HOUR_MS;
const INTERVAL_MS = 5000;
/** States are kept "about a minute apart". */
const POINT_DELAY_MS_MAX = 2 * MINUTE_MS;
const PRUNING_PERIOD_MS = 10 * MINUTE_MS;

/** Enough for the requests of a round or a pruning, if none of them has a fault. */
const REQUESTS_MS = 3000;
/** Nothing consumes `kept`, so compaction has to move its jobs. */
const QUEUES = ['mail', 'kept'];
const FAULTS = ['rejected', 'lost', 'late', 'slow'] as const;

/**
 * A randomized run of one application with the default backup settings, beside a model of its jobs at every time.
 * To keep days cheap, the application is active for minutes at a time, and stopped or suspended for the hours between.
 */
export class BackupRun {
  readonly backup: SimulatedBackup;
  readonly counts = { restores: 0, restarts: 0, replacedMachines: 0, faults: 0, compactedSegments: 0 };
  readonly #history: { readonly fromMs: number; readonly jobs: readonly string[] }[] = [{ fromMs: 0, jobs: [] }];
  readonly #ids = new Set<string>();
  #disk = new SimDisk();
  #process!: SimulatedProcess;

  constructor(seed: number) {
    this.backup = new SimulatedBackup(seed);
  }

  async run(days: number): Promise<void> {
    const { clock, random } = this.backup;
    const endMs = clock.now() + days * 24 * HOUR_MS;
    this.#process = await this.backup.start(this.#disk);
    while (clock.now() < endMs) {
      await this.#workWithoutFaults();
      for (let count = random.between(1, 3); count > 0; count--) {
        this.#injectFaults();
        await this.#work();
        await this.#interrupt(count === 1 ? this.#longPauseMs() : random.below(MINUTE_MS));
      }
      // Pruning is due after the pause, so it meets the faults too.
      await this.#work();
      await this.#checkRetention();
      await this.#endFaults();
    }
    await clock.advance(PRUNING_PERIOD_MS + MINUTE_MS);
    await this.#checkRetention();
    await this.#checkAllObjects();
    this.#process.kill();
  }

  /** Often ends just as a point expires, so that pruning divides points that share data. */
  #longPauseMs(): number {
    const { clock, random } = this.backup;
    const expiries = this.backup.list('points').map((name) => timeOf(name) + KEEP_MS - clock.now());
    const near = expiries.filter((ms) => ms > HOUR_MS && ms < 12 * HOUR_MS);
    return near.length > 0 && random.chance(0.7) ? random.pick(near) : random.between(HOUR_MS, 12 * HOUR_MS);
  }

  async #work(): Promise<void> {
    const { clock, random } = this.backup;
    const files = this.#disk.directory(DIRECTORY).current;
    const segments = [...files.keys()].filter((name) => name.endsWith('.segment'));
    for (let count = random.between(1, 5); count > 0; count--) {
      await this.#changeJobs();
      await clock.advance(random.below(random.pick([INTERVAL_MS, MINUTE_MS])));
    }
    this.counts.compactedSegments += segments.filter((name) => !files.has(name)).length;
  }

  /** A change reaches the head within an interval, and a point soon afterwards. */
  async #workWithoutFaults(): Promise<void> {
    const { clock } = this.backup;
    await this.#work();
    const changedAtMs = await this.#changeJobs();
    await clock.advance(INTERVAL_MS + REQUESTS_MS);
    expect((await this.#checkRestore()).atMs, 'the time of the latest state').toBeGreaterThan(changedAtMs);
    await clock.advance(POINT_DELAY_MS_MAX);
    expect(timeOf(this.backup.list('points').at(-1)!), 'the time of the last point').toBeGreaterThan(changedAtMs);
  }

  /** Ends with an enqueue, which makes the acks durable, so that no crash may undo the change. */
  async #changeJobs(): Promise<number> {
    const { clock, random } = this.backup;
    const { store } = this.#process;
    const done = await store.claim({ queues: ['mail'], limit: random.between(1, 6), leaseMs: 1000, worker: 'one' });
    const noted = random.chance(0.2) ? done.slice(0, 1) : [];
    const runMeta = { progressAttempt: random.between(1, 9) };
    for (const job of noted) {
      await store.note([{ ...job, runMeta }]);
      await store.release([job]);
    }
    if (done.length > noted.length) await store.ack(done.slice(noted.length));
    const added = Array.from({ length: random.between(1, 4) }, () => {
      const queue = random.chance(0.05) ? 'kept' : 'mail';
      const repeats = random.between(1, queue === 'mail' && random.chance(0.4) ? 1500 : 20);
      const facts = random.chance(0.3) && {
        levels: random.below(256),
        meta: { retryForMs: random.between(2000, 9000) },
      };
      return { queue, name: 'send', payload: String(random.fraction()).repeat(repeats), ...facts };
    });
    const jobs = new Set(this.#jobsAt(clock.now()));
    for (const job of done) expect(jobs.delete(describeJob(job)), `job ${job.id} is waiting`).toBe(true);
    for (const job of noted) jobs.add(describeJob({ ...job, runMeta }));
    for (const [index, { id }] of (await store.enqueue(added)).entries()) {
      expect(this.#ids.has(id), `id ${id} was used before`).toBe(false);
      this.#ids.add(id);
      jobs.add(describeJob({ ...added[index]!, id }));
    }
    return this.#record([...jobs].sort());
  }

  /** Gives the change a millisecond of its own, so that every round is clearly before or after it. */
  #record(jobs: readonly string[]): number {
    const fromMs = this.backup.clock.now() + 1;
    this.#history.push({ fromMs, jobs });
    this.backup.clock.stall(2);
    return fromMs;
  }

  #jobsAt(atMs: number): readonly string[] {
    return this.#history.findLast(({ fromMs }) => fromMs <= atMs)!.jobs;
  }

  #injectFaults(): void {
    const { random } = this.backup;
    const probability = random.pick([0, 0.1, 0.3, 1]);
    const affected = random.pick(['', '', 'put', 'put head', 'put data', 'put points', 'delete', 'list']);
    this.backup.faultFor = (method, name) => {
      if (!`${method} ${name}`.startsWith(affected) || !random.chance(probability)) return undefined;
      this.counts.faults++;
      return random.pick(FAULTS);
    };
  }

  /** Also waits for the slow and late requests. */
  async #endFaults(): Promise<void> {
    this.backup.faultFor = () => undefined;
    await this.backup.clock.advance(MINUTE_MS + INTERVAL_MS + REQUESTS_MS);
  }

  async #interrupt(forMs: number): Promise<void> {
    const { clock, random } = this.backup;
    const how = random.pick(['suspend', 'close', 'kill', 'cut power', 'lose machine'] as const);
    if (random.chance(0.5)) await this.#advanceIntoRound();
    if (how === 'suspend') return clock.stall(forMs);
    if (how === 'close') await this.#close();
    else this.#process.kill();
    if (how === 'cut power') this.#disk.crash(random);
    await clock.advance(forMs);
    if (how === 'lose machine') return this.#replaceMachine();
    this.counts.restarts++;
    this.#process = await this.backup.start(this.#disk);
  }

  /** A round is short, so a random time would rarely fall within one. */
  async #advanceIntoRound(): Promise<void> {
    const { clock, random } = this.backup;
    await this.#changeJobs();
    const { checkedAtMs = 0 } = this.#process.status();
    await clock.advance(Math.max(0, checkedAtMs + INTERVAL_MS - clock.now()) + random.below(200));
  }

  async #close(): Promise<void> {
    const changedAtMs = await this.#changeJobs();
    await this.#process.close().then(
      async () => expect((await this.#checkRestore()).atMs, 'the time after a close').toBeGreaterThan(changedAtMs),
      (error) => expect(error).toMatchObject({ code: 'BACKUP_UNREACHABLE' }),
    );
  }

  /** Continues on a new disk: with `restoreIfEmpty`, or after a restore of the latest or an earlier state. */
  async #replaceMachine(): Promise<void> {
    const { random } = this.backup;
    // A new machine does not start unless it reaches the backup.
    await this.#endFaults();
    const earlierMs = random.chance(0.4) ? timeOf(random.pick(this.backup.list('points'))) : undefined;
    const restoreIfEmpty = earlierMs === undefined && random.chance(0.5);
    const { disk, atMs } = await this.backup.restore(earlierMs);
    this.#record(this.#jobsAt(atMs));
    this.counts.replacedMachines++;
    this.#disk = restoreIfEmpty ? new SimDisk() : disk;
    this.#process = await this.backup.start(this.#disk, { restoreIfEmpty });
  }

  async #checkRestore(atMs?: number) {
    const restored = await this.backup.restore(atMs);
    const jobs = (await jobsOn(restored.disk, QUEUES)).map(describeJob).sort();
    expect(jobs, `the jobs as of ${restored.atMs}`).toEqual(this.#jobsAt(restored.atMs));
    this.counts.restores++;
    return restored;
  }

  /** No point of the last three days is gone, nor the one before them, which is the state at their start. */
  async #checkRetention(): Promise<void> {
    const { clock, objects, written } = this.backup;
    const points = [...written].filter((name) => name.startsWith('points/')).sort();
    const first = points.findLast((name) => timeOf(name) <= clock.now() - KEEP_MS) ?? points[0]!;
    const retained = points.slice(points.indexOf(first));
    const missing = retained.filter((name) => !objects.has(name));
    expect(missing, 'points that were deleted within three days').toEqual([]);
    expect(this.#process.status().newLoss, 'a report of lost objects').toBeUndefined();
    expect(this.backup.warnings).not.toContain('BACKUP_REPAIRED');
    // Pruning is most likely to damage the oldest points, and they expire before the end of the run.
    for (const name of retained.slice(0, 3)) await this.#checkPoint(name);
  }

  async #checkPoint(name: string): Promise<string[]> {
    const { atMs, read } = await this.#checkRestore(timeOf(name));
    expect(atMs, `the time restored from ${name}`).toBe(timeOf(name));
    return read;
  }

  /** Every point restores, at most one has expired, and all data up to that one is needed by some restore. */
  async #checkAllObjects(): Promise<void> {
    const points = this.backup.list('points');
    const needed = (await this.#checkRestore()).read;
    for (const name of points) needed.push(...(await this.#checkPoint(name)));
    const prunedUntilMs = this.backup.clock.now() - KEEP_MS - PRUNING_PERIOD_MS - MINUTE_MS;
    const expired = points.slice(1).filter((name) => timeOf(name) <= prunedUntilMs);
    expect(expired, 'expired points that were not pruned').toEqual([]);
    const oldestMs = timeOf(points[0]!);
    const { states, ...summary } = await this.backup.states();
    expect(
      states.map(({ atMs }) => atMs),
      'the listed times',
    ).toEqual(expect.arrayContaining(points.map(timeOf)));
    expect(summary).toEqual({ hasLatest: true, unreadable: 0 });
    const unused = this.backup.list('data').filter((name) => timeOf(name) <= oldestMs && !needed.includes(name));
    expect(unused, 'expired data that was not pruned').toEqual([]);
    expect(this.#process.status().oldestAtMs, 'the reported start of the backup').toBe(oldestMs);
    await expect(this.backup.restore(oldestMs - 1)).rejects.toThrow('reaches back only to');
  }
}

function timeOf(objectName: string): number {
  return Number.parseInt(objectName.split('/')[1]!, 10);
}

function describeJob(job: Pick<LeasedJob, 'id' | 'queue' | 'payload' | 'levels' | 'meta' | 'runMeta'>): string {
  const { id, queue, payload, levels = BUILT_IN_LEVELS, meta, runMeta } = job;
  return `${id} ${queue} ${hash('sha256', payload).slice(0, 8)} ${JSON.stringify([levels, meta, runMeta])}`;
}
