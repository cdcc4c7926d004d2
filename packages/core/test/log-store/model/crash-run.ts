import { JOB_STATES, type JobDetail, type SettleResult, StoreFailedError, StoreOpenError } from '@holdfast/contract';
import { expect } from 'vitest';
import type { ClaimedJob, EnqueueResult, JobAction } from '../../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import { parseId } from '../../../src/log-store/identity.js';
import type { FaultPlan } from '../../sim/sim-file-system.js';
import {
  type Capture,
  captureIn,
  EngineHarness,
  eachOf,
  type HarnessOptions,
  newCapture,
  SHAPE,
} from './engine-harness.js';
import { expectEqual } from './expect-equal.js';
import { type KnownJob, resolveUnconfirmed } from './known-job.js';

const MAX_ATTEMPTS = 3;
const FINGERPRINT = '5a'.repeat(16);

/**
 * A randomized run in which the process, the machine or the disk fails repeatedly at arbitrary steps. All confirmed
 * results are recorded and compared after each open. Retention deletes nothing, so every stored job must be present.
 */
export class CrashRun {
  readonly harness: EngineHarness;
  opens = 0;
  faults = 0;
  lostAcks = 0;
  confirmedActions = 0;
  fills = 0;
  rejectedAsFull = 0;
  rejectedOpens = 0;
  readonly #known = new Map<number, KnownJob>();
  /** `undefined` while a pause or resume is unconfirmed. */
  #paused: boolean | undefined = false;
  #pauseCalls = 0;
  /** Payloads of unconfirmed enqueues. Each may appear at most once. */
  readonly #unknown = new Set<string>();
  readonly #payloads = new Set<string>();
  readonly #enqueues: {
    readonly payloads: readonly string[];
    readonly result: Capture<EnqueueResult>;
    readonly isRequest: boolean;
  }[] = [];
  readonly #requests: { readonly id: string; readonly payloads: readonly string[] }[] = [];
  repeats = 0;
  duplicates = 0;
  #held: ClaimedJob[] = [];
  #lastToken = 0;

  movedJobs = 0;

  constructor(seed: number, sizes: HarnessOptions = { segmentBytes: 64 * 1024 }) {
    this.harness = new EngineHarness({ seed, completedKept: 1e6, ...sizes });
  }

  /** Runs one process until it fails or its turns are over, then reopens the store and checks it. */
  runProcess(turns: number): void {
    const { harness } = this;
    const { random } = harness;
    if (random.chance(0.8)) {
      const fault = random.pick(['end', 'end', 'EIO', 'ENOSPC'] as const);
      harness.files.plan = { atStep: harness.files.steps + random.below(turns * 2), fault };
    }
    this.#unlessEnded(() => {
      for (let turn = 0; turn < turns && harness.fatal.length === 0; turn++) this.#turn();
    });
    this.#noteEnqueues();
    this.#enqueues.length = 0;
    this.#end();
  }

  /** Runs every job to completion, without further faults. */
  drain(): void {
    this.harness.disk.capacityBytes = Number.POSITIVE_INFINITY;
    this.harness.advance(10_000);
    this.harness.resume('mail');
    for (let round = 0; round < 40; round++) {
      const jobs = this.harness.claim({ queues: [SHAPE.queue, 'other'] });
      for (const job of jobs) this.#leased(job);
      const results = jobs.length === 0 ? [] : this.harness.ack(...jobs);
      expectEqual(
        results,
        jobs.map(() => 'ok'),
      );
      this.harness.advance(1000);
    }
    for (const [id, { gone }] of this.#known) {
      if (gone === undefined) expect(['completed', 'dead']).toContain(this.harness.state(id));
      else expect(this.harness.state(id)).toBe(gone === 'removed' ? undefined : gone);
    }
  }

  #end(): void {
    const { harness } = this;
    const { random } = harness;
    const broken = harness.fatal.length > 0;
    if (!broken && !harness.files.ended) this.movedJobs += harness.engine.storage().compaction!.movedJobs;
    if (broken || harness.files.ended) this.faults++;
    const powerLost = random.chance(0.5);
    harness.fatal.length = 0;
    for (let opened = false; !opened;) {
      const plan = random.chance(0.3) ? { atStep: random.below(20), fault: 'end' as const } : undefined;
      opened = this.#unlessEnded(() => this.#reopen(powerLost ? 'crashed' : 'killed', plan));
      this.opens++;
    }
    harness.files.plan = undefined;
    harness.settle();
    this.#check(powerLost || (broken && !harness.files.ended));
  }

  /** Reopens the store. If the disk is too full for that, frees it and retries. */
  #reopen(how: 'crashed' | 'killed', plan: FaultPlan | undefined): void {
    const { harness } = this;
    try {
      harness.reopen(how, plan);
    } catch (error) {
      const isRejection = error instanceof StoreOpenError || error instanceof StoreFailedError;
      if (!isRejection || harness.files.ended || harness.disk.freeBytes === undefined) throw error;
      harness.disk.capacityBytes = Number.POSITIVE_INFINITY;
      this.rejectedOpens++;
      harness.reopen(how);
    }
  }

  /** Returns whether the simulated process survived the step. */
  #unlessEnded(step: () => void): boolean {
    try {
      step();
    } catch (error) {
      if (!this.harness.files.ended) throw error;
    }
    return !this.harness.files.ended;
  }

  #turn(): void {
    const { harness } = this;
    const { random } = harness;
    if (harness.options.fullAtTimes) this.#fillOrFreeDisk();
    const checks = Array.from({ length: 1 + random.below(4) }, () => this.#call());
    harness.engine.endTurn();
    for (const verify of checks) verify();
    if (random.chance(0.7)) harness.files.finishSyncs();
    if (random.chance(0.3)) harness.advance(random.below(1500));
    this.#noteEnqueues();
  }

  /** Simulates another process filling or freeing the disk. */
  #fillOrFreeDisk(): void {
    const { disk, random } = this.harness;
    if (random.chance(0.1)) {
      disk.capacityBytes = disk.usedBytes + random.below(6000);
      this.fills++;
    }
    if (random.chance(0.1)) disk.capacityBytes = Number.POSITIVE_INFINITY;
  }

  /** Makes a random call. Returns a function that checks its result after the turn. */
  #call(): () => void {
    const { harness } = this;
    const { random } = harness;
    const which = random.below(7);
    if (which === 5) return this.#applyAction();
    if (which === 6) return random.chance(0.3) ? this.#pauseOrResume() : () => {};
    if (which <= 1) return this.#enqueue();
    if (which === 2 || this.#held.length === 0) {
      const { result } = harness.startClaim({ limit: 1 + random.below(4), leaseMs: 1000 + random.below(3000) });
      const isPaused = this.#paused === true;
      return () => {
        if (isPaused) expectEqual(result.value ?? [], []);
        for (const job of result.value ?? []) this.#leased(job);
      };
    }
    const job = random.pick(this.#held);
    const result = newCapture<readonly SettleResult[]>();
    if (which === 3) {
      harness.engine.ack([job], captureIn(result));
      return () => {
        const known = this.#known.get(job.id);
        if (known?.ack === 'none' && result.value?.[0] === 'ok') known.ack = 'confirmed';
      };
    }
    const error = { class: 'E', message: 'failed' };
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    harness.engine.fail([{ ...job, error, then: 'backoff' }], captureIn(result));
    return () => {};
  }

  /** Applies a random operator action. It is durable once confirmed. */
  #applyAction(): () => void {
    const { random } = this.harness;
    const ids = [...this.#known].flatMap(([id, { stored, gone }]) => (stored && gone === undefined ? [id] : []));
    if (ids.length === 0) return () => {};
    const id = random.pick(ids);
    const known = this.#known.get(id)!;
    const plain = { kind: random.pick(['cancel', 'remove', 'runNow'] as const) };
    const ranks: JobAction = { kind: 'reprioritise', priority: random.below(4) };
    const moves: JobAction = { kind: 'transfer', queue: random.pick([SHAPE.queue, 'other']) };
    const action = random.pick<JobAction>([plain, plain, plain, ranks, moves]);
    const { kind } = action;
    const isEnd = kind === 'cancel' || kind === 'remove';
    if (isEnd) known.unconfirmed++;
    // A transferred job releases its dedupe key.
    if (kind === 'transfer') known.key = undefined;
    this.harness.engine.act(action, this.harness.ids(id), { actor: 'olga' }, (error, outcome) => {
      if (error !== undefined || !isEnd) return;
      known.unconfirmed--;
      if (outcome?.done !== 1) return;
      known.gone = kind === 'cancel' ? 'cancelled' : 'removed';
      this.confirmedActions++;
    });
    return () => {};
  }

  #pauseOrResume(): () => void {
    const { engine, random } = this.harness;
    const paused = random.chance(0.4);
    this.#paused = undefined;
    const call = ++this.#pauseCalls;
    const done = (error: unknown) => {
      // Ignore the result if a later call has already been applied.
      if (error === undefined && call === this.#pauseCalls) this.#paused = paused;
    };
    const by = { actor: 'olga' };
    if (paused) engine.pause({ queue: 'mail', by }, done);
    else engine.resume({ queue: 'mail', by }, done);
    return () => {};
  }

  #enqueue(): () => void {
    const { random } = this.harness;
    if (random.chance(0.2)) return this.#enqueueKeyed();
    if (this.#requests.length > 0 && random.chance(0.2)) {
      const request = random.pick(this.#requests);
      this.repeats++;
      return this.#send(request.payloads, request.id);
    }
    const payloads = Array.from({ length: 1 + random.below(3) }, () => `"${this.#payloads.size}"`);
    const unique = payloads.map((payload, index) => `${payload}.${this.#payloads.size}.${index}`);
    for (const payload of unique) {
      this.#payloads.add(payload);
      this.#unknown.add(payload);
    }
    if (random.chance(0.6)) return this.#send(unique);
    const id = `request of ${unique[0]}`;
    this.#requests.push({ id, payloads: unique });
    return this.#send(unique, id);
  }

  /** A repeated request must not store its payloads again, whether or not it was confirmed. `#observe` checks that. */
  #send(payloads: readonly string[], requestId?: string): () => void {
    const shape = { ...SHAPE, maxAttempts: MAX_ATTEMPTS };
    const result = newCapture<EnqueueResult>();
    const request = requestId === undefined ? undefined : { id: requestId, fingerprint: FINGERPRINT };
    const jobs = payloads.map((payload) => ({ shape, payload }));
    this.harness.engine.enqueue(inColumns(jobs, request), captureIn(result));
    this.#enqueues.push({ payloads, result, isRequest: requestId !== undefined });
    return () => {};
  }

  /** Each key has at most one live job, except with `runOnceMore`. A job reported by a duplicate is never lost. */
  #enqueueKeyed(): () => void {
    const { random, engine } = this.harness;
    const key = `key ${random.below(4)}`;
    const onConflict = random.pick(['keep', 'keep', 'runOnceMore'] as const);
    const payload = `"keyed ${this.#payloads.size}"`;
    this.#payloads.add(payload);
    this.#unknown.add(payload);
    const shape = { ...SHAPE, maxAttempts: MAX_ATTEMPTS };
    const done = (error: unknown, value: EnqueueResult | undefined) => {
      if (error !== undefined || value === undefined) return;
      const { id, outcome } = eachOf(value)[0]!;
      if (outcome === 'duplicate') this.#noteDuplicate(id, payload);
      else this.#noteKeyed(this.#observe(id, payload), id, key, onConflict);
    };
    engine.enqueue(inColumns([{ shape, payload, dedupe: { key, onConflict, forMs: 0 } }]), done);
    return () => {};
  }

  #noteDuplicate(id: number, payload: string): void {
    this.duplicates++;
    this.#unknown.delete(payload);
    this.#noteEnqueues();
    const known = this.#known.get(id);
    expect(known).toBeDefined();
    if (known !== undefined) known.stored = true;
  }

  #noteKeyed(known: KnownJob, id: number, key: string, onConflict: 'keep' | 'runOnceMore'): void {
    known.stored = true;
    known.key = key;
    const { fatal, files } = this.harness;
    if (onConflict !== 'keep' || fatal.length > 0 || files.ended) return;
    for (const [other, { key: otherKey }] of this.#known) {
      if (otherKey !== key || other >= id) continue;
      expect(['completed', 'dead', 'cancelled', undefined]).toContain(this.harness.state(other));
    }
  }

  #noteEnqueues(): void {
    for (const call of this.#enqueues.splice(0)) {
      const { payloads, result, isRequest } = call;
      // A rejected enqueue must never appear, unless its request is repeated.
      const isOver = result.error?.outcome === 'rejected' && !isRequest;
      if (isOver) for (const payload of payloads) this.#unknown.delete(payload);
      if (result.error?.code === 'STORE_FULL') this.rejectedAsFull++;
      const firstId = result.value?.firstId;
      if (firstId === undefined) {
        if (result.called === 0) this.#enqueues.push(call);
        continue;
      }
      for (const [index, payload] of payloads.entries()) this.#observe(firstId + index, payload).stored = true;
    }
  }

  /** Records a sighting of a job, and checks that it was enqueued and that neither its id nor its payload is reused. */
  #observe(id: number, payload: string): KnownJob {
    let known = this.#known.get(id);
    if (known === undefined) {
      expect(this.#unknown.delete(payload)).toBe(true);
      known = { payload, stored: false, ack: 'none', attempts: 0, gone: undefined, unconfirmed: 0 };
      this.#known.set(id, known);
    }
    expectEqual([id, payload], [id, known.payload]);
    return known;
  }

  #leased(job: ClaimedJob): void {
    this.#noteEnqueues();
    expect(job.token).toBeGreaterThan(this.#lastToken);
    this.#lastToken = job.token;
    const known = this.#observe(job.id, String(job.payload));
    expectEqual([job.id, known.ack, known.gone], [job.id, 'none', undefined]);
    expect(job.attempt).toBeLessThanOrEqual(MAX_ATTEMPTS);
    expect(job.attempt).toBeGreaterThan(known.attempts);
    known.attempts = job.attempt;
    this.#held = [...this.#held.slice(-9), job];
  }

  /** @param mayLose Whether the disk may have lost unsynced writes, such as confirmed acks and attempts. */
  #check(mayLose: boolean): void {
    const states = new Map<string, number>();
    for (const row of this.#allRows()) {
      states.set(row.state, (states.get(row.state) ?? 0) + 1);
      const id = parseId(this.harness.engine.storeTag, row.id);
      this.#checkJob(row, this.#observe(id ?? 0, String(row.payload)), mayLose);
    }
    for (const [id, known] of this.#known) {
      resolveUnconfirmed(known, this.harness.state(id));
      if (known.stored && known.gone !== 'removed') expect([id, this.harness.state(id)]).not.toEqual([id, undefined]);
      if (known.gone === 'cancelled') expectEqual([id, this.harness.state(id)], [id, 'cancelled']);
      if (known.gone === 'removed') expectEqual([id, this.harness.state(id)], [id, undefined]);
    }
    const queues = this.harness.engine.queues();
    const queue = queues.find(({ name }) => name === SHAPE.queue);
    if (this.#paused !== undefined) expect(queue?.paused !== undefined).toBe(this.#paused);
    this.#paused = queue?.paused !== undefined;
    const sumOf = (state: JobDetail['state']) => queues.reduce((sum, { counts }) => sum + counts[state], 0);
    const counted = JOB_STATES.map((state) => [state, sumOf(state)] as const).filter(([, count]) => count > 0);
    expectEqual(new Map(counted), states);
  }

  #checkJob(row: JobDetail, known: KnownJob, mayLose: boolean): void {
    expect(row.state).not.toBe('leased');
    const isCompleted = row.state === 'completed';
    if (known.ack === 'final' || (known.ack === 'confirmed' && !mayLose))
      expectEqual([row.id, row.state], [row.id, 'completed']);
    if (known.ack === 'confirmed' && !isCompleted) this.lostAcks++;
    known.ack = isCompleted ? 'final' : 'none';
    if (!mayLose) expect(row.attempts).toBeGreaterThanOrEqual(known.attempts);
    known.attempts = row.attempts;
    if (row.state === 'dead') expect(row.attempts).toBe(MAX_ATTEMPTS);
    expect(row.attempts).toBeLessThanOrEqual(MAX_ATTEMPTS);
    const begun = row.attemptLog.filter(({ outcome }) => outcome !== 'running');
    expectEqual(
      begun.map(({ attempt }) => attempt),
      Array.from({ length: row.attempts }, (_, index) => index + 1),
    );
  }

  #allRows(): JobDetail[] {
    const rows: JobDetail[] = [];
    let cursor: string | undefined;
    do {
      const page = this.harness.engine.browse({}, cursor === undefined ? { limit: 200 } : { limit: 200, cursor });
      for (const { id } of page.rows) rows.push(this.harness.engine.job(id)!);
      cursor = page.next;
    } while (cursor !== undefined);
    return rows;
  }
}
