import type {
  AckItem,
  EndedLease,
  ExtendItem,
  FailItem,
  Hold,
  LeaseRef,
  ReleaseItem,
  SettleResult,
} from '@holdfast/contract';
import {
  checkAck,
  checkedHold,
  checkedMs,
  checkedThen,
  checkedUnstarted,
  checkItems,
  checkLease,
  checkResult,
  STORE_LIMITS as LIMITS,
  shortened,
} from '@holdfast/contract/internal';
import { endLeases } from '../corrections/corrections.js';
import { resultColumns } from '../rows/columns.js';
import { errorColumns } from '../rows/error-columns.js';
import { type JobIds, NO_MATCH, tokenNumber } from '../rows/job-ids.js';
import {
  type CompletedLease,
  type ExtendedLease,
  hasNotices,
  type LeaseKey,
  type SettledRow,
} from '../rows/lease-rows.js';
import type { LocatedRow, Queries } from '../statements.js';
import type { Start } from './claim-waker.js';
import { skippingLocks, WAIT_MS_MAX } from './locked-leases.js';

export interface Settled {
  readonly results: SettleResult[];
  /** The jobs that are waiting again, with their queue and delay. */
  readonly starts: readonly Start[];
  /** The queues in which leases ended. */
  readonly queueIds: readonly number[];
  /** The workers whose leases were extended. */
  readonly workers: readonly string[];
  /** Whether a job that ended has a follower. */
  readonly isFollowed: boolean;
  readonly hasNotices: boolean;
}

/** A validated call: its leases in input order, and a function that settles those at the given indexes. */
export interface SettleCall {
  readonly leases: readonly LeaseKey[];
  /** Whether repeated items for one lease get the same result as the first. */
  readonly isEachOk: boolean;
  /** Whether a lease that has already completed its job gets `ok`. */
  readonly isAck: boolean;
  /** The hold that each item asks for. Absent if none does. */
  readonly holds?: readonly (Hold | undefined)[];
  /** Whether each item is `unstarted`. Absent if none is. */
  readonly unstarted?: readonly boolean[];
  readonly run: (
    queries: Queries,
    positions: readonly number[],
  ) => Promise<readonly (LeaseKey & Partial<SettledRow> & { readonly worker?: string })[]>;
}

export class SettleChecks {
  readonly #jobIds: JobIds;

  constructor(jobIds: JobIds) {
    this.#jobIds = jobIds;
  }

  ack(items: readonly AckItem[]): SettleCall {
    checkAck(items);
    // Allocates one object per item, because every copy adds garbage collection on the application's thread.
    const leases = items.map((item, index): CompletedLease => {
      checkLease('ack', index, item);
      checkResult(index, item);
      const [number, token] = [this.#jobIds.number(item.id), tokenNumber(item.token)];
      return item.result === undefined && !item.resultLost
        ? { number, token, result_text: null, result_bytes: null, result_size: 0 }
        : { number, token, ...resultColumns(item) };
    });
    return {
      leases,
      isEachOk: true,
      isAck: true,
      run: (queries, positions) => queries.run('ack', [positions.map((position) => leases[position]!)]),
    };
  }

  fail(items: readonly FailItem[]): SettleCall {
    checkItems('fail', items);
    const ends = items.map((item, index) => {
      checkLease('fail', index, item);
      const then = checkedThen(item.then, index);
      const error = errorColumns(shortened(item.error));
      return typeof then === 'object'
        ? { ending: 'delay' as const, retry_ms: then.retryInMs, late_ms: 0, ...error }
        : { ending: then, retry_ms: 0, late_ms: 0, ...error };
    });
    const leases = this.#leases(items);
    return {
      leases,
      ...unstartedOf('fail', items),
      isEachOk: false,
      isAck: false,
      run(queries, positions) {
        const failed = positions.map((position) => ({ ...leases[position]!, ...ends[position]! }));
        return endLeases(queries, (within, unlessCorrected) => within.run('fail', [failed, 'failed', unlessCorrected]));
      },
    };
  }

  release(items: readonly ReleaseItem[]): SettleCall {
    checkItems('release', items);
    const delays = items.map((item, index) => {
      checkLease('release', index, item);
      return checkedMs(`release[${index}].delayMs`, item.delayMs ?? 0, 0, LIMITS.delayMsMax);
    });
    const holds = items.map(({ hold }, index) => (hold === undefined ? undefined : checkedHold(index, hold)));
    const leases = this.#leases(items);
    return {
      leases,
      ...(holds.some((hold) => hold !== undefined) && { holds }),
      ...unstartedOf('release', items),
      isEachOk: false,
      isAck: false,
      run(queries, positions) {
        const released = positions.map((position) => ({ ...leases[position]!, delay_ms: delays[position]! }));
        return endLeases(queries, (within, unlessCorrected) => within.run('release', [released, unlessCorrected]));
      },
    };
  }

  /** If a lease is listed several times, the last duration applies and each item counts as an extension. */
  extend(items: readonly ExtendItem[]): SettleCall {
    checkItems('extend', items);
    const lengths = items.map((item, index) => {
      checkLease('extend', index, item);
      return checkedMs(`extend[${index}].leaseMs`, item.leaseMs, LIMITS.leaseMsMin, LIMITS.leaseMsMax);
    });
    const leases = this.#leases(items);
    const same = (position: number) =>
      leases.flatMap((lease, index) => (isSame(lease, leases[position]!) ? [index] : []));
    return {
      leases,
      isEachOk: true,
      isAck: false,
      run: (queries, positions) => {
        const all = items.length === positions.length ? positions.map((position) => [position]) : positions.map(same);
        return extendLeases(
          queries,
          all.map((ones) => ({ ...leases[ones[0]!]!, lease_ms: lengths[ones.at(-1)!]!, times: ones.length })),
        );
      },
    };
  }

  #leases(items: readonly LeaseRef[]): LeaseKey[] {
    return items.map(({ id, token }) => ({ number: this.#jobIds.number(id), token: tokenNumber(token) }));
  }
}

function unstartedOf(method: string, items: readonly EndedLease[]): Pick<SettleCall, 'unstarted'> {
  const unstarted = items.map((item, index) => checkedUnstarted(method, index, item));
  return unstarted.includes(true) ? { unstarted } : {};
}

const GRACE_MS_MAX = 1000;
/** On a busy server even a brief lock can last this long. */
const WAIT_MS_MIN = 3000;

/** A lease that an open transaction is ending counts as extended, because it cannot expire while it is locked. */
function extendLeases(queries: Queries, leases: readonly ExtendedLease[]) {
  const leaseMs = leases.reduce((least, { lease_ms }) => Math.min(least, lease_ms), Number.POSITIVE_INFINITY);
  // Ends well before the other leases need their next extension.
  const graceMs = Math.min(leaseMs / 10, GRACE_MS_MAX);
  // Ends when the next extension is due, because a worker sends none while this one is pending.
  const waitMs = Math.min(Math.max(Math.floor(leaseMs / 3), WAIT_MS_MIN), WAIT_MS_MAX);
  return skippingLocks(queries, leases, { graceMs, waitMs }, (left) => queries.run('extend', [left]));
}

/** Settles leases, and looks up the reason for each one that could not be settled. */
export async function settle(queries: Queries, call: SettleCall): Promise<Settled> {
  const positions = firstPositions(call.leases);
  const rows = positions.length === 0 ? [] : await call.run(queries, positions);
  const results =
    rows.length === call.leases.length
      ? rows.map(() => 'ok' as const)
      : await resultsOf(queries, call, positions, rows);
  const workers = new Set(rows.map(({ worker }) => worker).filter((worker) => worker !== undefined));
  return {
    results,
    starts: [...rows.filter(isStart), ...(rows[0]?.corrected ?? [])],
    queueIds: rows[0]?.queue_ids ?? [...new Set(rows.map(({ queue_id }) => queue_id))].filter((id) => id !== undefined),
    workers: [...workers],
    isFollowed: rows.some((row) => row.is_followed),
    hasNotices: hasNotices(rows),
  };
}

/** The slow path, for a call with a duplicate lease or one that was not settled. */
async function resultsOf(
  queries: Queries,
  call: SettleCall,
  positions: readonly number[],
  rows: readonly LeaseKey[],
): Promise<SettleResult[]> {
  const settled = new Set(rows.map(leaseName));
  const first = new Set(positions);
  const areOk = call.leases.map(
    (lease, position) => settled.has(leaseName(lease)) && (call.isEachOk || first.has(position)),
  );
  const located = await locate(
    queries,
    call.leases.filter((_, position) => !areOk[position]),
  );
  return call.leases.map(({ number, token }, position) =>
    areOk[position] ? 'ok' : resultOf(located.get(number), call.isAck ? token : undefined),
  );
}

function isStart<Row extends Partial<SettledRow>>(row: Row): row is Row & Start {
  return row.queue_id !== undefined && typeof row.waits_ms === 'number';
}

export async function locate(
  queries: Queries,
  jobs: readonly { readonly number: number }[],
): Promise<ReadonlyMap<number, LocatedRow>> {
  const numbers = jobs.map(({ number }) => number).filter((number) => number !== NO_MATCH);
  if (numbers.length === 0) return new Map();
  const rows = await queries.run('locate', [numbers]);
  return new Map(rows.map((row) => [row.number, row]));
}

/** @param ackedWith the token of an ack. Repeating the ack that completed the job returns `ok`. */
export function resultOf(located: LocatedRow | undefined, ackedWith: number | undefined): SettleResult {
  if (located === undefined) return 'missing';
  if (located.state === 'cancelled') return 'cancelled';
  return located.state === 'completed' && located.token === ackedWith ? 'ok' : 'stale';
}

/** The index of the first occurrence of each lease, skipping malformed ones. */
function firstPositions(leases: readonly LeaseKey[]): number[] {
  if (areInOrder(leases)) return leases.map((_, position) => position);
  const seen = new Set<string>();
  return leases.flatMap((lease, position) => {
    const name = leaseName(lease);
    if (lease.number === NO_MATCH || lease.token === NO_MATCH || seen.has(name)) return [];
    seen.add(name);
    return [position];
  });
}

/** The fast path: a claim returns strictly increasing tokens, which rules out duplicates. */
function areInOrder(leases: readonly LeaseKey[]): boolean {
  return leases.every(
    ({ number, token }, position) =>
      number !== NO_MATCH && token > (position === 0 ? NO_MATCH : leases[position - 1]!.token),
  );
}

export function leaseName({ number, token }: LeaseKey): string {
  return `${number} ${token}`;
}

function isSame(one: LeaseKey, other: LeaseKey): boolean {
  return one.number === other.number && one.token === other.token;
}
