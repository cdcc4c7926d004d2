import { EntryLedger } from './entry-ledger.js';
import type { Checks } from './invariants.js';
import { KeyLedger } from './key-ledger.js';
import { type JobSpec, KnownJob, type OpenCall } from './known-job.js';

/** An unconfirmed enqueue. Its jobs must appear all together and once, or not at all. */
export interface OpenEnqueue {
  readonly specs: readonly JobSpec[];
  /** The number of calls in flight for it, since a request can be repeated. */
  calls: number;
  /** Its outcome was reported as unknown, or its process ended. */
  isOver: boolean;
}

/** An enqueue with a request ID, which takes effect once however often it is repeated. */
export interface KnownRequest {
  readonly id: string;
  readonly specs: readonly JobSpec[];
  /** The earliest wall-clock time at which it was called. */
  firstWallMs: number;
  /** The first job ID, from its result or from an open. */
  firstId: number | undefined;
}

/**
 * Records every call to a store and every result, across all of its processes. The invariants are checked against it.
 */
export class Ledger {
  readonly checks: Checks;
  readonly keys: KeyLedger;
  readonly entries: EntryLedger;
  readonly jobs = new Map<number, KnownJob>();
  readonly openEnqueues = new Set<OpenEnqueue>();
  /** The most recent requests. */
  requests: KnownRequest[] = [];
  /** Payloads that must never appear, because their enqueue was rejected or an open showed that it was not applied. */
  readonly never = new Set<string>();
  /** Claims in flight. Each may have leased jobs. */
  openClaims = 0;
  /** Paused queues. `open` means that the state is uncertain, as while a pause or resume is in flight. */
  readonly paused = new Map<string, { readonly untilMs: number | undefined } | 'open'>();
  /** Payload reads can fail, so the next job in order may be skipped or dead-lettered. */
  readsFail = false;
  lastToken = 0;
  lastEpoch = 0;
  /** The highest ID returned or observed. */
  highestId = 0;
  /** The last commit that the store reported as durable. */
  durableSeq = 0;
  /**
   * Calls complete at the end of a turn, so versions carry the turn's last commit. This maps each earlier commit of a
   * turn, such as the one before a feature bit is set, to that last one.
   */
  turnEnds = new Map<number, number>();

  constructor(checks: Checks, keys = new KeyLedger(checks), entries = new EntryLedger(checks)) {
    this.checks = checks;
    this.keys = keys;
    this.entries = entries;
  }

  copy(): Ledger {
    const copy = new Ledger(this.checks, this.keys.copy(), this.entries.copy());
    for (const [id, job] of this.jobs) copy.jobs.set(id, job.copy());
    for (const open of this.openEnqueues) copy.openEnqueues.add({ ...open });
    copy.requests = this.requests.map((request) => ({ ...request }));
    for (const payload of this.never) copy.never.add(payload);
    for (const [queue, pause] of this.paused) copy.paused.set(queue, pause);
    copy.turnEnds = new Map(this.turnEnds);
    const { openClaims, lastToken, lastEpoch, highestId, durableSeq } = this;
    return Object.assign(copy, { openClaims, lastToken, lastEpoch, highestId, durableSeq });
  }

  /** @returns the pending enqueue, which is shared by concurrent repeats of a request */
  enqueueBegins(specs: readonly JobSpec[]): OpenEnqueue {
    const known = [...this.openEnqueues].find((open) => open.specs === specs);
    const open = known ?? { specs, calls: 0, isOver: false };
    open.calls++;
    for (const { payload } of specs) this.never.delete(payload);
    this.openEnqueues.add(open);
    return open;
  }

  /** @param seq the last durable commit */
  enqueueConfirmed(open: OpenEnqueue, firstId: number, seq: number): void {
    const { specs } = open;
    this.openEnqueues.delete(open);
    this.checks.that('ids', firstId > this.highestId, () => `ID ${firstId} follows ${this.highestId}`);
    for (const [index, spec] of specs.entries()) {
      this.jobs.set(firstId + index, new KnownJob(firstId + index, spec, seq));
    }
    this.highestId = firstId + specs.length - 1;
    this.#noteRequest(specs, firstId);
  }

  /** Checks the result of a request that was repeated after it had succeeded. */
  requestRepeated({ id, firstId }: KnownRequest, confirmed: number): void {
    this.checks.that(
      'one job per key',
      confirmed === firstId,
      () => `${id} first returned job ${firstId}, and now returns ${confirmed}`,
    );
  }

  /** Records a job that an open found although its enqueue was never confirmed. */
  addRecovered(id: number, spec: JobSpec, { specs }: OpenEnqueue, seq: number): KnownJob {
    const job = new KnownJob(id, spec, seq);
    this.jobs.set(id, job);
    this.highestId = Math.max(this.highestId, id);
    if (spec === specs[0]) this.#noteRequest(specs, id);
    return job;
  }

  enqueueFailed(open: OpenEnqueue, outcome: 'rejected' | 'unknown'): void {
    open.calls--;
    if (outcome === 'unknown') open.isOver = true;
    else if (open.calls === 0 && !open.isOver) this.#forbid(open);
  }

  #noteRequest(specs: readonly JobSpec[], firstId: number): void {
    const request = this.requests.find((one) => one.specs === specs);
    if (request !== undefined) request.firstId = firstId;
  }

  #forbid(open: OpenEnqueue): void {
    this.openEnqueues.delete(open);
    for (const { payload } of open.specs) this.never.add(payload);
  }

  /** Call this after an open: the enqueues that are still pending were not applied. */
  closeOpenEnqueues(): void {
    for (const open of [...this.openEnqueues]) this.#forbid(open);
  }

  becameDurable(seq: number): void {
    if (seq <= this.durableSeq) return;
    this.durableSeq = seq;
    for (const job of this.jobs.values()) job.settleUpTo(seq);
  }

  /** Rolls back the commits after `seq`, except for those known to be durable. */
  rollBackAfter(seq: number): void {
    const lastSeq = Math.max(seq, this.durableSeq);
    for (const job of this.jobs.values()) {
      const kept = job.versions.filter((version, index) => index === 0 || version.seq <= lastSeq);
      if (kept.length < job.versions.length) job.repeat = 'rolled back';
      job.versions = kept;
      job.runMeta.rollBackAfter(lastSeq);
      // The lost commits' sequence numbers will be reused, so this bound is meaningless.
      if (job.uncertainUpToSeq > lastSeq) job.uncertainUpToSeq = Number.POSITIVE_INFINITY;
    }
  }

  /** Call this before the wall clock changes: the store may already have seen these jobs as due. */
  clockIsSet(wallMs: number): void {
    for (const job of this.jobs.values()) if (job.runAtMs <= wallMs) job.wasDue = true;
    for (const [queue, pause] of this.paused)
      if (pause !== 'open' && (pause.untilMs ?? wallMs + 1) <= wallMs) this.paused.set(queue, 'open');
  }

  begin(job: KnownJob, call: OpenCall): void {
    job.openCalls.push(call);
  }

  end(job: KnownJob, call: OpenCall): void {
    const at = job.openCalls.indexOf(call);
    if (at !== -1) job.openCalls.splice(at, 1);
  }

  isPaused(queue: string, wallMs: number): boolean {
    const pause = this.paused.get(queue);
    return pause !== undefined && pause !== 'open' && (pause.untilMs ?? wallMs + 1) > wallMs;
  }

  get leased(): KnownJob[] {
    return [...this.jobs.values()].filter(({ now }) => now.state === 'leased');
  }
}
