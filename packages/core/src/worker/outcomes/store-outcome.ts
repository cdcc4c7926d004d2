import type { AckItem, Clock, EndedLease, FailItem, JobStore, ReleaseItem, SettleResult } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import type { JobFacts } from '../worker-events.js';
import { type DecidedFailure, errorOf, isDeath, type Outcome } from './outcome.js';
import { SettleBatch, type SettleListener } from './settle-batch.js';

export interface SettlementOptions {
  readonly store: JobStore;
  readonly clock: Clock;
  readonly workerName: string;
  /** Maximum number of concurrent calls of each kind. */
  readonly callsMax: number;
  /** See `SettleBatchOptions`. */
  readonly schedule: (send: () => void) => void;
  readonly stopped: AbortSignal;
  readonly onRetry: (error: unknown) => void;
}

/** Sends the outcomes of attempts to the store as batched `ack`, `fail` and `release` calls. */
export class Settlement {
  readonly #acks: SettleBatch<AckItem>;
  readonly #fails: SettleBatch<FailItem>;
  readonly #releases: SettleBatch<ReleaseItem>;

  constructor({ store, ...options }: SettlementOptions) {
    const shared = { ...options, tasks: backgroundTasksOf(store) };
    this.#acks = new SettleBatch({ ...shared, settle: (items) => store.ack(items), bytesOf: resultBytesMax });
    this.#fails = new SettleBatch({ ...shared, settle: repeatableFail(store, options.workerName) });
    this.#releases = new SettleBatch({ ...shared, settle: (items) => store.release(items) });
  }

  /** @param hasStarted Whether the handler was called. Otherwise the claim does not count against a rate. */
  settle({ id, token }: JobFacts, outcome: Outcome, listener: SettleListener, hasStarted: boolean): void {
    if (outcome.kind === 'completed') {
      const { result, resultLost } = outcome;
      if (resultLost) this.#acks.settle({ id, token, resultLost }, listener);
      else this.#acks.settle(result === undefined ? { id, token } : { id, token, result }, listener);
      return;
    }
    const lease: EndedLease = hasStarted ? { id, token } : { id, token, unstarted: true };
    if (outcome.kind === 'released') {
      const { hold, delayMs } = outcome;
      if (hold !== undefined) this.#releases.settle({ ...lease, hold }, listener);
      else this.#releases.settle(delayMs === undefined ? lease : { ...lease, delayMs }, listener);
    } else {
      const then = outcome.kind === 'cancelled' ? 'cancel' : afterFailure(outcome);
      const error = outcome.kind === 'cancelled' ? errorOf(outcome) : outcome.error;
      this.#fails.settle({ ...lease, error, then }, listener);
    }
  }
}

function afterFailure(failure: DecidedFailure): FailItem['then'] {
  if (isDeath(failure)) return 'dead';
  return failure.retryInMs === undefined ? 'backoff' : { retryInMs: failure.retryInMs };
}

/**
 * If the response to `fail` is lost, repeating the call returns `stale`. This returns `ok` instead for a job that the
 * first call made dead, because nothing else would report that death.
 */
function repeatableFail(store: SettlementOptions['store'], workerName: string) {
  const sent = new WeakSet<readonly FailItem[]>();
  return async (items: readonly FailItem[]): Promise<SettleResult[]> => {
    const isRepeated = sent.has(items);
    sent.add(items);
    const results = await store.fail(items);
    if (!isRepeated) return results;
    for (const [index, { id }] of items.entries()) {
      const job = results[index] === 'stale' ? await store.job(id).catch(() => undefined) : undefined;
      const last = job?.attemptLog.at(-1);
      if (job?.state === 'dead' && last?.outcome === 'failed' && last.worker === workerName) results[index] = 'ok';
    }
    return results;
  };
}

/** A cheap upper bound: a UTF-16 code unit takes at most 3 bytes in UTF-8. */
function resultBytesMax({ result }: AckItem): number {
  return 3 * (result?.length ?? 0);
}
