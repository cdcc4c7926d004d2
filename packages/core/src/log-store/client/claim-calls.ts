import {
  type ClaimRequest,
  type Clock,
  type ExtendItem,
  InvalidArgumentError,
  type LeasedJob,
  type ReleaseItem,
  type SettleResult,
  StoreClosedError,
} from '@holdfast/contract';
import { type CheckedClaim, checkedClaim, isClaimAbandoned } from '@holdfast/contract/internal';
import { listenForAbort } from '../../runtime/abort-listener.js';
import { LruMap } from '../../runtime/lru-map.js';
import {
  type ClaimMessage,
  digestOf,
  isLongList,
  KNOWN_ENTRIES_MAX,
  type ListOrDigest,
  receiveWithinMs,
} from '../protocol/claim-message.js';
import { readClaimed } from '../protocol/claimed-batch.js';
import type { ClaimedBatch } from '../protocol/store-messages.js';
import type { MergedCalls } from './batching/merged-calls.js';
import { type EngineConnection, pendingCall } from './engine-connection.js';

/** Estimated bytes of a small claimed job, including its lease. */
const CLAIMED_JOB_WEIGHT = 512;

/** A claim result may be delayed by a sixth of the lease. The worker extends after another third, which leaves half. */
const LATE_DIVISOR = 6;

/** `recalled` if the engine took all jobs back before this thread received them. */
type ClaimResult = LeasedJob[] | 'recalled';

/** Replaces the long lists of a claim with their digests, once they have been sent. See claim-message.ts. */
class ListDigests {
  /** By identity, because `checkedClaim` returns the same frozen copy for as long as a list is unchanged. */
  readonly #digests = new WeakMap<readonly string[], string>();
  readonly #sent = new LruMap<string, true>(KNOWN_ENTRIES_MAX);

  shorten(claim: CheckedClaim): Pick<ClaimMessage, 'queues' | 'names'> {
    return { queues: this.#shorten(claim.queues), names: claim.names && this.#shorten(claim.names) };
  }

  #shorten(list: readonly string[]): ListOrDigest {
    if (!isLongList(list)) return list;
    const digest = this.#digests.get(list) ?? digestOf(list);
    this.#digests.set(list, digest);
    if (this.#sent.get(digest)) return digest;
    this.#sent.set(digest, true, list.length);
    return list;
  }
}

/** Sends claims to the engine, and checks, extends or releases the leases of a result that arrives late. */
export class ClaimCalls {
  readonly #engine: EngineConnection;
  readonly #clock: Clock;
  readonly #extends: MergedCalls<'extend', ExtendItem, SettleResult>;
  readonly #releases: MergedCalls<'release', ReleaseItem, SettleResult>;
  readonly #digests = new ListDigests();

  constructor(
    engine: EngineConnection,
    clock: Clock,
    extensions: MergedCalls<'extend', ExtendItem, SettleResult>,
    releases: MergedCalls<'release', ReleaseItem, SettleResult>,
  ) {
    this.#engine = engine;
    this.#clock = clock;
    this.#extends = extensions;
    this.#releases = releases;
  }

  async claim(request: ClaimRequest): Promise<LeasedJob[]> {
    this.#engine.assertAvailable();
    const claim = checkedClaim(request);
    const { signal } = request;
    if (signal?.aborted) return [];
    const { exceptNames, limit, leaseMs, worker, concurrency = limit } = claim;
    const deadlineMs = this.#clock.monotonicMs() + claim.waitMs;
    let { waitMs } = claim;
    let { queues, names } = this.#digests.shorten(claim);
    do {
      const message = { queues, names, exceptNames, limit, leaseMs, waitMs, worker, concurrency, isRecallable: true };
      try {
        const jobs = await this.#sendClaim(message, signal);
        if (jobs !== 'recalled') return jobs;
        if (!this.#mayRepeat(signal)) return [];
        // Not recallable, or a process whose event loop is always slow would never get a job.
        const ready = await this.#sendClaim({ ...message, waitMs: 0, isRecallable: false }, signal);
        if (ready !== 'recalled' && ready.length > 0) return ready;
      } catch (error) {
        // The claim is valid, so the engine can only have rejected a digest.
        const hasDigest = queues !== claim.queues || names !== claim.names;
        if (!hasDigest || !(error instanceof InvalidArgumentError)) throw error;
        ({ queues, names } = claim);
      }
      waitMs = Math.max(0, Math.ceil(deadlineMs - this.#clock.monotonicMs()));
    } while (this.#mayRepeat(signal));
    return [];
  }

  async #sendClaim(message: ClaimMessage, signal: AbortSignal | undefined): Promise<ClaimResult> {
    let stopListening: (() => void) | undefined;
    const result = new Promise<ClaimResult>((resolve, reject) => {
      const pending = pendingCall('claim', (error, batch) =>
        error === undefined ? resolve(this.#receive(call, batch, message.leaseMs)) : reject(error),
      );
      const call: number = this.#engine.calls.send('claim', message, pending, message.limit * CLAIMED_JOB_WEIGHT);
      stopListening = listenForAbort(signal, () => {
        if (this.#engine.calls.cancel(call)) resolve([]);
      });
    });
    try {
      const jobs = await result;
      return isClaimAbandoned(signal) && jobs !== 'recalled' ? await this.#releaseAborted(jobs) : jobs;
    } finally {
      stopListening?.();
    }
  }

  /** An abort or a close since the first attempt ends the claim without jobs, as it ends any pending claim. */
  #mayRepeat(signal: AbortSignal | undefined): boolean {
    if (signal?.aborted || this.#engine.supervisor.rejection() instanceof StoreClosedError) return false;
    this.#engine.assertAvailable();
    return true;
  }

  #receive(call: number, batch: ClaimedBatch | undefined, leaseMs: number): ClaimResult | Promise<ClaimResult> {
    if (batch === undefined) return [];
    const jobs = readClaimed(batch, this.#engine.storeTag, leaseMs);
    // The clock is read after the report, because the process can freeze between the two.
    const isHeld =
      !batch.isRecallable ||
      (this.#engine.calls.reportReceived(call) &&
        this.#clock.monotonicMs() - batch.respondedAtMs <= receiveWithinMs(leaseMs));
    return isHeld ? this.#extendIfLate(jobs, batch.respondedAtMs, leaseMs) : this.#stillHeld(jobs, leaseMs);
  }

  async #stillHeld(jobs: readonly LeasedJob[], leaseMs: number): Promise<ClaimResult> {
    const sentAtMs = this.#clock.monotonicMs();
    const results = await this.#extend(jobs);
    const held = jobs.filter((_, index) => results[index] === 'ok');
    return held.length === 0 ? 'recalled' : this.#extendIfLate(held, sentAtMs, leaseMs);
  }

  /**
   * Extends leases that aged while this thread was blocked, because the worker's first extension, a third of a lease
   * from now, could be too late. The extension is sent before the pong that lets the engine expire leases.
   */
  #extendIfLate(jobs: LeasedJob[], leasedAtMs: number, leaseMs: number): LeasedJob[] {
    if (this.#clock.monotonicMs() - leasedAtMs > leaseMs / LATE_DIVISOR) void this.#extend(jobs);
    return jobs;
  }

  /** Returns no results after an error: a lost engine has no leases, and a closed store has released them. */
  #extend(jobs: readonly LeasedJob[]): Promise<readonly SettleResult[]> {
    return this.#extends.add(jobs.map(({ id, token, leaseMs }) => ({ id, token, leaseMs }))).catch(() => []);
  }

  /** Releases the jobs of a claim that was aborted too late. Errors are ignored: a lost engine has no leases. */
  async #releaseAborted(jobs: readonly LeasedJob[]): Promise<never[]> {
    const items = jobs.map(({ id, token }): ReleaseItem => ({ id, token, unstarted: true }));
    if (items.length > 0) await this.#releases.add(items).catch(() => {});
    return [];
  }
}
