import type { ActionOutcome, JobMeta, QueuePause, SettleResult } from '@holdfast/contract';
import type { CheckedNote } from '@holdfast/contract/internal';
import { BUILT_IN_LEVELS, metaOfClone } from '@holdfast/contract/rules';
import type { SeededRandom } from '@holdfast/testing';
import type {
  Cancellable,
  ClaimedJob,
  CloneResult,
  EngineClaim,
  EngineJob,
  EnqueueResult,
  JobAction,
  JobShape,
} from '../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../src/log-store/engine/enqueue/engine-jobs.js';
import { delivered } from './checks/delivery-check.js';
import { ERROR } from './checks/facts-check.js';
import type { JobSpec, KnownJob } from './checks/known-job.js';
import type { KnownRequest, Ledger } from './checks/ledger.js';
import { BACKOFF_MS, checkAction, type SettleCall, settled } from './checks/settle-check.js';
import { EntryClients } from './entry-clients.js';
import { KeyedClients } from './keyed-clients.js';
import type { SimProcess } from './sim-process.js';
import type { SimWorld, WorldSettings } from './sim-world.js';

export const QUEUES = ['mail', 'sms'] as const;
const NAMES = ['send', 'log'] as const;
const HANDLES_KEPT = 40;
const REQUESTS_KEPT = 8;
/** Requests are repeated only within this time, which is shorter than the store retains them. */
const REPEATED_MS = 20 * 3_600_000;
const FINGERPRINT = '5a'.repeat(16);
const BY = { actor: 'olga' };
const BACKOFF = { kind: 'fixed', baseMs: BACKOFF_MS, maxMs: BACKOFF_MS, jitter: 'none' } as const;
const METAS: readonly JobMeta[] = [{ retryForMs: 5000, expiresInMs: 7 }, { schedule: { key: 'é', tickAtMs: 1 } }];

interface Handle {
  readonly id: number;
  readonly token: number;
}

/**
 * Simulated producers, consumers and an operator. They outlive the store's processes, and keep trying their old tokens.
 */
export class SimClients {
  readonly random: SeededRandom;
  readonly keyed: KeyedClients;
  readonly #entries: EntryClients;
  readonly #settings: WorldSettings;
  readonly #handles: Handle[] = [];
  #waiting: Cancellable[] = [];
  readonly #prefix: string;
  #payloads = 0;

  /** @param prefix makes these clients' payloads unique within the store */
  constructor({ random, settings }: SimWorld, prefix = '') {
    this.random = random;
    this.keyed = new KeyedClients(random, () => this.#payload());
    this.#entries = new EntryClients(random, () => this.#payload());
    this.#settings = settings;
    this.#prefix = prefix;
  }

  /** Drops the claims that were waiting in the ended process. */
  processEnded(): void {
    this.#waiting = [];
    this.keyed.processEnded();
  }

  /** Makes one random call. */
  call(process: SimProcess): void {
    const { random } = this;
    const which = random.below(22);
    if (this.#settings.hasEntries && random.chance(0.3)) this.#entries.call(process);
    else if (this.#settings.hasKeys && random.chance(0.4)) this.keyed.call(process);
    else if (which < 6) this.enqueue(process);
    else if (which < 11) this.claim(process);
    else if (which < 18) this.settle(process);
    else if (which < 20) this.act(process);
    else if (which < 21) this.pauseOrResume(process);
    else this.rare(process);
  }

  enqueue(process: SimProcess): void {
    const { random } = this;
    const { ledger, world } = process;
    const nowMs = world.clock.now();
    // Use the clock's maximum: a forward jump expires requests even if the clock is later set back.
    const latestMs = world.latestWallMs;
    const repeatable = ledger.requests.filter(
      ({ firstWallMs }) => latestMs - firstWallMs < REPEATED_MS && firstWallMs - nowMs < REPEATED_MS,
    );
    if (repeatable.length > 0 && random.chance(0.25)) {
      this.#request(process, random.pick(repeatable));
      return;
    }
    const count = random.pick([1, 1, 2, 4]);
    if (random.chance(0.2)) {
      const specs = Array.from({ length: count }, () => this.#plainSpec(process));
      const request = { id: `request ${this.#prefix}${this.#payloads}`, specs, firstWallMs: nowMs, firstId: undefined };
      ledger.requests = [...ledger.requests.slice(1 - REQUESTS_KEPT), request];
      this.#request(process, request);
      return;
    }
    const specs = Array.from({ length: count }, () => this.#spec(process));
    this.#enqueue(process, specs);
  }

  enqueueOfLength(process: SimProcess, length: number): void {
    this.#enqueue(process, [{ ...this.#plainSpec(process), payload: this.#payload(length) }]);
  }

  #enqueue(process: SimProcess, specs: readonly JobSpec[]): void {
    const { ledger, world } = process;
    const open = ledger.enqueueBegins(specs);
    const done = process.callback<EnqueueResult>(
      ({ firstId }) => ledger.enqueueConfirmed(open, firstId, ledger.durableSeq),
      ({ outcome }) => ledger.enqueueFailed(open, outcome),
    );
    process.engine.enqueue(inColumns(jobsOf(specs, world.clock.now())), done);
  }

  /** Sends or repeats a request, which must take effect only once. */
  #request(process: SimProcess, request: KnownRequest): void {
    const { ledger, world } = process;
    const nowMs = world.clock.now();
    request.firstWallMs = Math.min(request.firstWallMs, nowMs);
    const open = request.firstId === undefined ? ledger.enqueueBegins(request.specs) : undefined;
    const done = process.callback<EnqueueResult>(
      ({ firstId }) => {
        if (open !== undefined && request.firstId === undefined)
          ledger.enqueueConfirmed(open, firstId, ledger.durableSeq);
        else ledger.requestRepeated(request, firstId);
      },
      ({ outcome }) => {
        if (open !== undefined && request.firstId === undefined) ledger.enqueueFailed(open, outcome);
      },
    );
    process.engine.enqueue(inColumns(jobsOf(request.specs, nowMs), { id: request.id, fingerprint: FINGERPRINT }), done);
  }

  claim(process: SimProcess, request: Partial<EngineClaim> = {}): void {
    const { random } = this;
    const leaseMs = random.pick([50, 400, 3000, 30_000]);
    const { ledger } = process;
    ledger.openClaims++;
    const done = process.callback<readonly ClaimedJob[]>(
      (jobs) => {
        ledger.openClaims--;
        for (const job of jobs) this.#take(process, job, leaseMs);
      },
      ({ outcome }) => {
        if (outcome === 'rejected') ledger.openClaims--;
      },
    );
    const fullRequest = {
      queues: random.pick([['mail'], ['sms'], ['mail', 'sms']]),
      names: random.chance(0.2) ? [random.pick(NAMES)] : undefined,
      limit: 1 + random.below(4),
      leaseMs,
      waitMs: random.chance(0.2) ? random.below(3000) : 0,
      worker: `worker-${random.below(3)}`,
      ...request,
    };
    const pending = process.engine.claim({ ...fullRequest, leaseMs }, done);
    if (fullRequest.waitMs > 0 || random.chance(0.05)) this.#waiting.push(pending);
  }

  #take(process: SimProcess, job: ClaimedJob, leaseMs: number): void {
    delivered(process.ledger, job, leaseMs, process.moment);
    this.#handles.push({ id: job.id, token: job.token });
    if (this.#handles.length > HANDLES_KEPT) this.#handles.shift();
  }

  /** Settles a job with an active, stale or invalid token. */
  settle(
    process: SimProcess,
    kind = this.random.pick(['ack', 'ack', 'fail', 'release', 'extend', 'note', 'note'] as const),
  ): void {
    const { random } = this;
    if (this.#handles.length === 0) return;
    const recent = this.#handles.slice(-8);
    const { id, token } = random.pick(random.chance(0.8) ? recent : this.#handles);
    this.settleLease(process, id, random.chance(0.05) ? token + random.pick([-1, 1, 2 ** 32]) : token, kind);
  }

  settleLease(process: SimProcess, id: number, token: number, kind: SettleCall['kind']): void {
    const { random } = this;
    const { ledger, engine } = process;
    const job = ledger.jobs.get(id);
    const call = this.#settleCall(kind);
    // `extend` and `note` do not end a lease.
    const ending = call.kind === 'extend' || call.kind === 'note' ? undefined : call.kind;
    if (job !== undefined && ending !== undefined) ledger.begin(job, ending);
    const runMeta = call.kind === 'note' ? call.note.runMeta : undefined;
    const write = runMeta && job?.runMeta.begin(Object.keys(runMeta).length === 0 ? undefined : runMeta);
    const end = (isApplied: boolean) => {
      if (job !== undefined && ending !== undefined) ledger.end(job, ending);
      if (write !== undefined) job?.runMeta.end(write, isApplied ? process.writtenSeq : undefined);
    };
    const done = process.callback<readonly SettleResult[]>(
      ([result]) => {
        end(result === 'ok');
        settled(ledger, id, token, call, result!, process.moment);
      },
      ({ outcome }) => {
        if (outcome === 'rejected') end(false);
      },
    );
    const lease = { id, token };
    if (call.kind === 'ack') engine.ack([random.chance(0.3) ? { ...lease, result: `"done ${id}"` } : lease], done);
    // biome-ignore lint/suspicious/noThenProperty: a word of the contract, never awaited
    else if (call.kind === 'fail') engine.fail([{ ...lease, error: ERROR, then: call.then }], done);
    else if (call.kind === 'release') engine.release([{ ...lease, delayMs: call.delayMs }], done);
    else if (call.kind === 'extend') engine.extend([{ ...lease, leaseMs: call.leaseMs }], done);
    else engine.note([{ ...lease, note: call.note }], done);
  }

  #settleCall(kind: SettleCall['kind']): SettleCall {
    const { random } = this;
    if (kind === 'ack') return { kind };
    if (kind === 'release') return { kind, delayMs: random.pick([0, 0, 400]) };
    if (kind === 'extend') return { kind, leaseMs: random.pick([100, 2000, 20_000]) };
    if (kind === 'note') return { kind, note: this.#note() };
    // biome-ignore lint/suspicious/noThenProperty: a word of the contract, never awaited
    return { kind, then: random.pick(['backoff', 'backoff', 'dead', { retryInMs: 300 }] as const) };
  }

  #note(): CheckedNote {
    const { random } = this;
    const lines = Array.from({ length: random.pick([0, 1, 3]) }, (_, line) => ({ atMs: line, text: `line ${line}` }));
    const note = {
      progress: random.pick([undefined, '0.5', '{"step":2}']),
      lines,
      droppedLines: random.pick([0, 0, 2]),
    };
    if (random.chance(0.2)) return note;
    return { ...note, runMeta: random.chance(0.15) ? {} : { progressAttempt: random.below(1000) } };
  }

  /** Applies a random operator action to a job, occasionally one that has been removed. */
  act(process: SimProcess): void {
    const { random } = this;
    const { ledger } = process;
    if (ledger.jobs.size === 0) return;
    const job = this.#pickJob(ledger);
    const act = random.pick<JobAction>([
      { kind: 'cancel' },
      { kind: 'remove' },
      { kind: 'runNow' },
      { kind: 'reprioritise', priority: random.below(3) },
      { kind: 'transfer', queue: random.pick(QUEUES) },
      { kind: 'redrive' },
      { kind: 'redrive' },
    ]);
    const { kind } = act;
    ledger.begin(job, kind);
    const clearing = kind === 'redrive' ? job.runMeta.begin(undefined) : undefined;
    const text = `${process.engine.storeTag}-${job.id.toString(36)}`;
    const done = process.callback<ActionOutcome>(
      (outcome) => {
        // The next open checks the outcome.
        if (process.isClosing) return;
        if (clearing !== undefined) job.runMeta.end(clearing, outcome.done > 0 ? ledger.durableSeq : undefined);
        const found = process.readJob(job.id);
        checkAction(ledger, job, kind, outcome.done, found, process.moment);
      },
      ({ outcome }) => {
        if (outcome !== 'rejected') return;
        ledger.end(job, kind);
        if (clearing !== undefined) job.runMeta.end(clearing, undefined);
      },
    );
    process.engine.act(act, { ids: [text] }, BY, done);
  }

  #pickJob(ledger: Ledger): KnownJob {
    const jobs = [...ledger.jobs.values()];
    const present = jobs.filter(({ now }) => now.state !== 'removed');
    return this.random.pick(present.length > 0 && this.random.chance(0.95) ? present : jobs);
  }

  pauseOrResume(
    process: SimProcess,
    queue: string = this.random.pick(QUEUES),
    isPause = this.random.chance(0.4),
  ): void {
    const { random } = this;
    const { ledger, engine, world } = process;
    ledger.paused.set(queue, 'open');
    const forMs = random.chance(0.6) ? random.below(2000) + 1 : undefined;
    const untilMs = forMs === undefined ? undefined : world.clock.now() + forMs;
    const order = process.calls;
    const isLast = () => this.#lastPause.get(queue) === order;
    this.#lastPause.set(queue, order);
    if (isPause) {
      const done = process.callback<QueuePause>(() => {
        // The pause may have expired before its result arrived.
        const isOver = untilMs !== undefined && untilMs <= world.latestWallMs;
        if (isLast() && !isOver) ledger.paused.set(queue, { untilMs });
      });
      engine.pause({ queue, forMs, by: BY }, done);
      return;
    }
    const done = process.callback<boolean>(() => {
      if (isLast()) ledger.paused.delete(queue);
    });
    engine.resume({ queue, by: BY }, done);
  }

  readonly #lastPause = new Map<string, number>();

  rare(process: SimProcess): void {
    if (this.#waiting.length > 0 && this.random.chance(0.5)) this.#cancelClaim(process);
    else if (this.random.chance(0.5)) this.clone(process);
  }

  /**
   * A cancelled claim releases its jobs. Others may have overtaken them, and they count as started, so they no longer
   * expire.
   */
  #cancelClaim({ ledger }: SimProcess): void {
    this.#waiting.splice(this.random.below(this.#waiting.length), 1)[0]!.cancel();
    for (const job of ledger.jobs.values()) {
      if (job.now.state !== 'waiting') continue;
      job.ordered = false;
      job.wasOffered = true;
    }
  }

  clone(process: SimProcess): void {
    const { ledger, engine, world } = process;
    if (ledger.jobs.size === 0) return;
    const original = this.#pickJob(ledger);
    const { spec, openCalls } = original;
    // The clone's priority or queue would be unknown.
    if (openCalls.includes('reprioritise') || openCalls.includes('transfer')) return;
    const copy: JobSpec = {
      ...spec,
      priority: original.priority,
      queue: original.queue,
      payload: this.#payload(),
      meta: metaOfClone(spec.meta),
      runAtMs: world.clock.now(),
      expiresAtMs: undefined,
      isDelayed: false,
      isClone: true,
    };
    const open = ledger.enqueueBegins([copy]);
    const done = process.callback<CloneResult>(
      ({ id }) => {
        if (id === undefined) ledger.enqueueFailed(open, 'rejected');
        else ledger.enqueueConfirmed(open, id, ledger.durableSeq);
      },
      ({ outcome }) => ledger.enqueueFailed(open, outcome),
    );
    const id = `${engine.storeTag}-${original.id.toString(36)}`;
    engine.clone({ id, payload: copy.payload, by: BY }, done);
  }

  #spec({ world }: SimProcess): JobSpec {
    const { random } = this;
    const nowMs = world.clock.now();
    const isDelayed = random.chance(0.25);
    return {
      queue: random.pick(QUEUES),
      name: random.pick(NAMES),
      priority: random.pick([0, 0, 0, 1, 2]),
      maxAttempts: random.pick([null, 1, 3, 3]),
      payload: this.#payload(),
      levels: random.pick([BUILT_IN_LEVELS, 0, random.below(256)]),
      meta: random.chance(0.25) ? random.pick(METAS) : undefined,
      isDelayed,
      runAtMs: nowMs + (isDelayed ? 1 + random.below(3000) : 0),
      expiresAtMs: random.chance(0.15) ? nowMs + 1 + random.below(5000) : undefined,
    };
  }

  /** A spec without delay or expiry, for requests, which may take effect later than their first call. */
  #plainSpec(process: SimProcess): JobSpec {
    return { ...this.#spec(process), isDelayed: false, runAtMs: process.world.clock.now(), expiresAtMs: undefined };
  }

  /** Returns a unique payload, occasionally a long one. */
  #payload(length = this.#payloadLength()): string {
    return `"${this.#prefix}${this.#payloads++} ${'p'.repeat(length)}"`;
  }

  #payloadLength(): number {
    const { random } = this;
    const { largeBytes } = this.#settings;
    if (largeBytes !== undefined && random.chance(0.08)) return largeBytes + random.below(16);
    return random.chance(0.1) ? 700 : random.below(60);
  }
}

function jobsOf(specs: readonly JobSpec[], nowMs: number): EngineJob[] {
  return specs.map((spec) => jobOf(spec, nowMs));
}

function jobOf(
  { queue, name, priority, maxAttempts, payload, levels, meta, runAtMs, expiresAtMs, isDelayed }: JobSpec,
  nowMs: number,
): EngineJob {
  const shape: JobShape = { queue, name, priority, maxAttempts, backoff: BACKOFF, levels };
  const expiresInMs = expiresAtMs === undefined ? undefined : expiresAtMs - nowMs;
  return { shape, payload, delayMs: isDelayed ? runAtMs - nowMs : 0, expiresInMs, extras: meta && { meta } };
}
