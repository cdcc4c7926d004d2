import { isDeepStrictEqual } from 'node:util';
import type { JobDetail, JobError, RunMeta } from '@holdfast/contract';
import { errorForPrevious, readEarlierError } from '@holdfast/contract/internal';
import type { StoreView } from '../store-view.js';
import type { Checks } from './invariants.js';

/** The error with which the simulated consumers fail a job. */
export const ERROR: JobError = {
  class: 'Error',
  message: 'no such address',
  stack: 'at send (mail.js:7)',
  origin: 'handler',
  code: 'ENOENT',
  steps: ['send'],
};

/** A note or a redrive, with the `runMeta` that it leaves. */
interface RunMetaWrite {
  readonly runMeta: RunMeta | undefined;
}

const PENDING = Number.POSITIVE_INFINITY;

/** The calls that set a job's `runMeta`, in order, each with the commit from which it is certain to be in the log. */
export class RunMetaWrites {
  #writes: readonly { readonly write: RunMetaWrite; readonly seq: number }[];
  /** False while the job can only have none, which spares most jobs a read after each crash. */
  wasNoted: boolean;

  constructor(runMeta?: RunMeta) {
    this.#writes = [{ write: { runMeta }, seq: 0 }];
    this.wasNoted = runMeta !== undefined;
  }

  begin(runMeta: RunMeta | undefined): RunMetaWrite {
    const write = { runMeta };
    this.#writes = [...this.#writes, { write, seq: PENDING }];
    this.wasNoted ||= runMeta !== undefined;
    return write;
  }

  /** @param seq `undefined` if the call had no effect */
  end(write: RunMetaWrite, seq: number | undefined): void {
    this.#writes = this.#writes.flatMap((one) => {
      if (one.write !== write) return one;
      return seq === undefined ? [] : { write, seq };
    });
  }

  /** The numbers of the lost commits will be reused. */
  rollBackAfter(lastSeq: number): void {
    this.#writes = this.#writes.map(({ write, seq }) => ({ write, seq: seq > lastSeq ? PENDING : seq }));
  }

  /** The job must have the value of the last call up to commit `seq`, or of a later one. */
  check(checks: Checks, id: number, found: RunMeta | undefined, seq: number): void {
    const certain = this.#writes.findLastIndex((one) => one.seq <= seq);
    const allowed = this.#writes.slice(certain).map(({ write }) => write.runMeta);
    checks.that(
      'facts persist',
      allowed.some((runMeta) => isDeepStrictEqual(runMeta, found)),
      () => `job ${id} has the runMeta ${JSON.stringify(found)}, not one of ${JSON.stringify(allowed)}`,
    );
  }

  copy(): RunMetaWrites {
    const copy = new RunMetaWrites();
    copy.#writes = this.#writes;
    copy.wasNoted = this.wasNoted;
    return copy;
  }
}

/**
 * Checks the error that made a job dead.
 * @param mayBeEarlier Whether the log may have been in the format of the previous release when the job died.
 */
export function checkLastError(checks: Checks, { id, attemptLog }: JobDetail, mayBeEarlier: boolean): void {
  const { outcome, error, endedAtMs = 0 } = attemptLog.at(-1) ?? {};
  if (outcome === 'failed' && error?.class !== ERROR.class) return;
  const texts = { class: error?.class, message: error?.message };
  const lastSeenAtMs = Math.min(error?.lastSeenAtMs ?? endedAtMs, endedAtMs);
  const lost = { ...texts, origin: outcome, lastSeenAtMs, endedBy: 'maxAttempts' } as JobError;
  const whole = outcome === 'failed' ? ERROR : lost;
  const allowed = mayBeEarlier ? [whole, readEarlierError(errorForPrevious(whole))] : [whole];
  checks.that(
    'facts persist',
    allowed.some((one) => isDeepStrictEqual(one, error)),
    () => `job ${id} died of ${JSON.stringify(error)}, not of ${JSON.stringify(whole)}`,
  );
}

/** If a dead job lost its last lease, the engine lists that as often as the job's history does. */
export function checkLostLease(checks: Checks, { id, attemptLog }: JobDetail, view: StoreView): void {
  const last = attemptLog.at(-1);
  if (last?.error?.lastSeenAtMs === undefined) return;
  const isLast = (attempt: number, atMs?: number) => attempt === last.attempt && atMs === last.endedAtMs;
  const lost = attemptLog.filter(({ attempt, endedAtMs, error }) => isLast(attempt, endedAtMs) && error?.lastSeenAtMs);
  const listed = view.lostLeases.filter((lease) => lease.id === id && isLast(lease.attempt, lease.atMs));
  checks.that(
    'facts persist',
    view.listsAllLost ? listed.length === lost.length : listed.length <= lost.length,
    () => `job ${id} lost ${lost.length} leases at ${last.endedAtMs}, but ${listed.length} are listed`,
  );
}
