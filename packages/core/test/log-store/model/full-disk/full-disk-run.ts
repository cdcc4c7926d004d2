import type { JobState } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { expect } from 'vitest';
import { LEASE_END_BYTES } from '../../../../src/log-store/engine/disk-space/store-full.js';
import type {
  ClaimedJob,
  Done,
  EngineJob,
  EnqueueResult,
  JobAction,
} from '../../../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../../../src/log-store/engine/enqueue/engine-jobs.js';
import { SimDisk } from '../../../sim/sim-disk.js';
import { captureIn, EngineHarness, eachOf, newCapture, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const WORKED = ['mail', 'other', 'holdfast.operations'];
/** A queue that is left alone until the end, so each of its confirmed jobs must be present. */
const UNTOUCHED = 'untouched';
/** With less reserve per job, removing all jobs is not guaranteed to work without more space. */
const RESERVE_BYTES_PER_JOB = 200;
const STATES: JobState[] = ['completed', 'dead', 'cancelled', 'ready', 'scheduled', 'leased'];
const ACTIONS: JobAction[] = [
  { kind: 'cancel' },
  { kind: 'remove' },
  { kind: 'redrive' },
  { kind: 'runNow' },
  { kind: 'reschedule', runAtMs: 0 },
  { kind: 'reprioritise', priority: 3 },
  { kind: 'transfer', queue: 'other' },
];

/** Hard links take no space. */
class DiskWithBackups extends SimDisk {
  override get usedBytes(): number {
    const linked = [...(this.directories.get('/backup')?.current.values() ?? [])];
    return linked.reduce((bytes, { current }) => bytes - current.length, super.usedBytes);
  }
}

/** Uses a store on a small disk at random, and checks the full-disk guarantees in log-store/README.md. */
export class FullDiskRun {
  rejectedCalls = 0;
  rejectedOpens = 0;
  readonly #random: SeededRandom;
  readonly #harness: EngineHarness;
  readonly #reserveBytes: number;
  #capacityBytes: number;
  readonly #confirmed = new Map<number, number>();
  /** Each run has its own mix of steps. With a uniform mix, no run would reach an extreme. */
  readonly #steps: (() => void)[];
  #leased: ClaimedJob[] = [];
  #requests = 0;
  #compactions = 0;

  constructor(seed: number) {
    const random = new SeededRandom(seed);
    this.#random = random;
    this.#reserveBytes = random.pick([64, 128, 256]) * KIB;
    this.#capacityBytes = this.#reserveBytes * random.pick([3, 6, 12]);
    const kept = { count: random.pick([0, 20, 10_000]), ageMs: random.pick([5000, 86_400_000]) };
    const segmentBytes = random.pick([64, 256, 65_536]) * KIB;
    const retention = { completed: kept, cancelled: kept };
    this.#harness = new EngineHarness({
      seed,
      disk: new DiskWithBackups(),
      segmentBytes,
      reserveBytes: this.#reserveBytes,
      retention,
    });
    this.#harness.disk.capacityBytes = this.#capacityBytes;
    this.#harness.advance(100);
    const often = [this.#enqueue, this.#claim, this.#wait];
    const others = [this.#ack, this.#fail, this.#release, this.#note, this.#applyAction, this.#pause, this.#snapshot];
    this.#steps = [...often, ...often, ...others, this.#compact, this.#othersWrite, this.#reopen, this.#probe].flatMap(
      (step) => new Array<() => void>(often.includes(step) ? random.pick([1, 4]) : random.pick([0, 1, 4])).fill(step),
    );
  }

  run(steps: number): void {
    const harness = this.#harness;
    for (let step = 0; step < steps; step++) {
      this.#random.pick(this.#steps).call(this);
      // Sometimes the next call shares the turn, or arrives during a sync.
      if (this.#random.chance(0.8)) harness.engine.endTurn();
      if (this.#random.chance(0.5)) harness.settle();
      expect(harness.fatal).toEqual([]);
    }
  }

  /** Frees the space that other processes took, removes all jobs, and checks that the store recovers. */
  end(): void {
    const harness = this.#harness;
    for (let step = 0; step < 1000 && this.#compactions > 0; step++) this.#pass(50);
    expect(this.#compactions, 'unfinished compactions').toBe(0);
    this.#reopen();
    harness.disk.capacityBytes = this.#capacityBytes;
    const jobs = this.#queues()
      .flatMap(({ counts }) => Object.values(counts))
      .reduce((sum, count) => sum + count, 0);
    if (jobs * RESERVE_BYTES_PER_JOB > this.#reserveBytes) this.#growDisk();
    for (let tries = 0; tries < 4; tries++) {
      for (const state of STATES) {
        for (const queue of [UNTOUCHED, ...WORKED]) {
          harness.engine.act({ kind: 'remove' }, { all: { state, queue } }, { actor: 'olga' }, () => {});
        }
        harness.settle();
      }
      for (let step = 0; step < 300; step++) harness.advance(40);
    }
    expect(harness.fatal).toEqual([]);
    expect(
      this.#queues().filter(({ paused }) => paused === undefined),
      'queues with jobs',
    ).toEqual([]);
    expect(harness.engine.full).toBeUndefined();
    harness.enqueue({});
  }

  /** A log-uniform random integer. */
  #upTo(most: number): number {
    return Math.floor((most + 1) ** this.#random.fraction());
  }

  #text(bytesMax: number): string {
    return 'x'.repeat(this.#upTo(bytesMax));
  }

  #by() {
    return { actor: 'olga', reason: this.#text(8000) };
  }

  #someLeased(): ClaimedJob[] {
    return this.#leased.splice(0, this.#upTo(1000));
  }

  /** Runs some calls in isolation, to check that a rejection changes nothing. */
  #call<Value>(call: (done: Done<Value>) => void): void {
    if (this.#random.chance(0.7)) {
      call(() => {});
      return;
    }
    this.#pass(0);
    const before = this.#queues();
    const result = newCapture<Value>();
    call(captureIn(result));
    this.#pass(0);
    expect(result.called).toBe(1);
    if (result.error === undefined) return;
    this.rejectedCalls++;
    expect(result.error).toMatchObject({ code: 'STORE_FULL', outcome: 'rejected' });
    expect(this.#queues()).toEqual(before);
  }

  /**
   * Omits empty queues, because a rejected enqueue leaves its queue name in memory. Adds up ready and leased jobs,
   * because a waiting claim may lease one at any time.
   */
  #queues() {
    const queues = this.#harness.engine.queues().map(({ name, counts: { ready, leased, ...others }, paused }) => {
      return { name, counts: { ...others, due: ready + leased }, paused };
    });
    return queues.filter(
      ({ counts, paused }) => paused !== undefined || Object.values(counts).some((count) => count > 0),
    );
  }

  #pass(ms: number): void {
    this.#harness.settle();
    for (let step = 0; step < 10; step++) this.#harness.advance(ms / 10);
  }

  #enqueue(): void {
    const random = this.#random;
    const queue = random.pick(['mail', 'mail', UNTOUCHED, ...WORKED]);
    const count = this.#upTo(500);
    const payload = this.#text(this.#capacityBytes / count);
    const hasKeys = queue !== UNTOUCHED && random.chance(0.2);
    const job: EngineJob = {
      shape: { ...SHAPE, queue },
      payload,
      delayMs: random.pick([0, 0, 3000]),
      expiresInMs: queue !== UNTOUCHED && random.chance(0.2) ? 5000 : undefined,
    };
    const onConflict = random.pick(['keep', 'replace', 'runOnceMore'] as const);
    const dedupe = () => ({ key: `key ${random.below(300)}`, onConflict, forMs: random.pick([0, 10_000]) });
    const jobs = Array.from({ length: count }, () => (hasKeys ? { ...job, dedupe: dedupe() } : job));
    const request = random.chance(0.3)
      ? { id: `request ${this.#requests++}`, fingerprint: '5a'.repeat(16) }
      : undefined;
    this.#call<EnqueueResult>((done) => {
      const noted: Done<EnqueueResult> = (error, result) => {
        if (result !== undefined && queue === UNTOUCHED) this.#confirmed.set(eachOf(result).at(-1)!.id, payload.length);
        done(error, result);
      };
      this.#harness.engine.enqueue(inColumns(jobs, request), noted);
    });
  }

  #claim(): void {
    const request = { queues: WORKED, limit: this.#upTo(1000), leaseMs: 4000, waitMs: this.#random.pick([0, 2000]) };
    this.#harness.engine.claim({ ...request, worker: this.#text(100) }, (_, jobs) =>
      this.#leased.push(...(jobs ?? [])),
    );
  }

  #ack(): void {
    const result = this.#text(30 * KIB);
    const items = this.#someLeased().map(({ id, token }) => ({ id, token, result }));
    this.#harness.engine.ack(items, () => {});
  }

  #fail(): void {
    const error = { class: this.#text(255), message: this.#text(8000), stack: this.#text(8000) };
    const then = this.#random.pick(['backoff', 'dead', 'cancel'] as const);
    const items = this.#someLeased().map(({ id, token }) => ({ id, token, error, then }));
    this.#harness.engine.fail(items, () => {});
  }

  #release(): void {
    this.#harness.engine.release(this.#someLeased(), () => {});
  }

  #note(): void {
    const note = { progress: `"${this.#text(1000)}"`, lines: [], droppedLines: 0 };
    const items = this.#leased.slice(0, this.#upTo(100)).map(({ id, token }) => ({ id, token, note }));
    this.#harness.engine.note(items, () => {});
  }

  #applyAction(): void {
    const all = { state: this.#random.pick(STATES), queue: this.#random.pick(WORKED) };
    this.#call((done) => this.#harness.engine.act(this.#random.pick(ACTIONS), { all }, this.#by(), done));
  }

  #pause(): void {
    const { engine } = this.#harness;
    const pause = { queue: this.#random.pick(WORKED), forMs: 3000, by: this.#by() };
    this.#call((done) => (this.#random.chance(0.5) ? engine.pause(pause, done) : engine.resume(pause, done)));
  }

  /** Deletes the backup immediately, as if it were moved to another disk. */
  #snapshot(): void {
    const { disk, engine } = this.#harness;
    this.#pass(0);
    engine.snapshot('/backup', () => disk.directories.delete('/backup'));
    this.#pass(10);
  }

  #compact(): void {
    this.#compactions++;
    this.#harness.engine.compact(() => this.#compactions--);
  }

  #wait(): void {
    this.#pass(this.#upTo(6000));
  }

  /**
   * Simulates other processes using the disk. They leave the documented minimum: the released part of the reserve, plus
   * space to end the leases and copy the log's tail.
   */
  #othersWrite(): void {
    const { disk, engine } = this.#harness;
    this.#pass(200);
    const { diskReserve, segments } = engine.storage();
    if (this.#random.chance(0.4)) disk.capacityBytes = this.#capacityBytes;
    else if (diskReserve?.heldBytes === this.#reserveBytes) {
      const tailBytes = segments.findLast(({ firstSeq, lastSeq }) => Number(lastSeq) >= Number(firstSeq))?.bytes ?? 0;
      const leaseBytes = LEASE_END_BYTES * engine.queues().reduce((sum, { counts }) => sum + counts.leased, 0);
      const freeBytes = leaseBytes + Math.max(this.#upTo(this.#reserveBytes) - 1, 2 * tailBytes - this.#reserveBytes);
      // A file system reuses a deleted file's space only after the deletion is durable.
      disk.directory('/store').sync();
      disk.capacityBytes = Math.min(disk.capacityBytes, disk.usedBytes + freeBytes);
    }
    // The store caches the free space for a second.
    this.#pass(1100);
  }

  #reopen(): void {
    const harness = this.#harness;
    try {
      harness.reopen(this.#random.pick(['killed', 'killed', 'crashed', 'closed'] as const));
    } catch (error) {
      expect(String(error)).toContain('ENOSPC');
      this.rejectedOpens++;
      this.#growDisk();
      harness.reopen('killed');
    }
    this.#compactions = 0;
    // Simulates an operator clearing the quarantined tails.
    harness.disk.directories.delete('/store/quarantine');
    for (const [id, bytes] of this.#confirmed) expect(harness.job(id)?.payload, `job ${id}`).toHaveLength(bytes);
  }

  #growDisk(): void {
    this.#capacityBytes *= 2;
    this.#harness.disk.capacityBytes = this.#capacityBytes;
  }

  #probe(): void {
    this.#pass(0);
    const result = this.#harness.startEnqueue({});
    const isFull = this.#harness.engine.full !== undefined;
    this.#pass(0);
    if (result.error !== undefined) expect(isFull, 'health when a small job is rejected').toBe(true);
  }
}
