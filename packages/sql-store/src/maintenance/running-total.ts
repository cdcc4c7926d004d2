/**
 * The running total of the ended jobs of one queue and state, which spares retention from reading them all. It is
 * stored in `queue_count`, so every process continues from it, and only sweeps maintain it, so acks do nothing for it.
 *
 * Operators and earlier releases delete jobs without subtracting them, and a transaction can commit an end after a
 * later one was added. The counters reveal both. The total is then only a basis for a lower bound, until a recount.
 */
import type { ResolvedBounds } from '@holdfast/contract';
import { exceedsBounds } from '@holdfast/contract/internal';
import type { EndedCountsRow, EndedState, ForgottenRow, MeasuredRow, SizedJobRow } from './maintenance-statements.js';

/** A total is recounted after this time in any case, because changes by SQL bypass the counters. */
const LIFETIME_MS = 3_600_000;
/** The least time between two recounts, for each job, which keeps them to about 1% of the database's time. */
const RECOUNT_MS_PER_JOB = 1;

/** This is a stored format. */
export interface RunningTotal extends MeasuredRow {
  /** The value of the counter `departures` that the total accounts for. */
  readonly departures: number;
  readonly sparesGroups: boolean;
  /** When the total started from zero. */
  readonly countedAtMs: number;
  readonly measuredAtMs: number;
}

export type RunningTotals = { readonly [State in EndedState]?: RunningTotal };

export function parseTotals(text: string | null | undefined): RunningTotals {
  return JSON.parse(text ?? '{}');
}

export function emptyTotal({ departures }: EndedCountsRow, sparesGroups: boolean, atMs: number): RunningTotal {
  const nothing = { through: 0, jobs: 0, count: 0, bytes: 0, largest: 0 };
  return { ...nothing, departures: departures ?? 0, sparesGroups, countedAtMs: atMs, measuredAtMs: atMs };
}

export function withMeasured(total: RunningTotal, added: MeasuredRow, atMs: number): RunningTotal {
  return {
    ...total,
    through: Math.max(total.through, added.through),
    jobs: total.jobs + added.jobs,
    count: total.count + added.count,
    bytes: total.bytes + added.bytes,
    largest: Math.max(total.largest, added.largest),
    measuredAtMs: atMs,
  };
}

export function withoutForgotten(total: RunningTotal, { count, measured, bytes }: ForgottenRow): RunningTotal {
  return {
    ...total,
    jobs: total.jobs - measured,
    count: total.count - measured,
    bytes: total.bytes - bytes,
    departures: total.departures + count,
  };
}

/** The differences are absolute because the clock can be set back. */
export function hasExpired(total: RunningTotal, atMs: number): boolean {
  return Math.abs(atMs - total.countedAtMs) >= LIFETIME_MS && mayRecount(total, atMs);
}

export function mayRecount(total: RunningTotal, atMs: number): boolean {
  return Math.abs(atMs - total.countedAtMs) >= total.jobs * RECOUNT_MS_PER_JOB;
}

/** How many of the oldest jobs exceed the bounds, if all are of average size and the total is exact. */
export function estimatedExcess({ count, bytes }: RunningTotal, bounds: ResolvedBounds): number {
  const bySize = bytes > (bounds.bytes ?? bytes) ? Math.ceil((count * (bytes - bounds.bytes!)) / bytes) : 0;
  return Math.max(0, count - bounds.count, bySize);
}

export interface Excess {
  /** The oldest jobs that certainly exceed the bounds. */
  readonly numbers: readonly number[];
  /** The next job exceeds them too. */
  readonly more: boolean;
  /** A recount could find more to delete. */
  readonly isInDoubt: boolean;
}

/**
 * Assumes that each job that has left without being subtracted was as large as the largest.
 * @param counts must be read after `oldest`, so that they include every deletion that `oldest` reflects
 */
export function excessOf(
  total: RunningTotal,
  bounds: ResolvedBounds,
  oldest: readonly SizedJobRow[],
  counts: EndedCountsRow,
): Excess {
  const present = counts.count - counts.newer;
  const lost = counts.departures === null ? total.jobs - present : counts.departures - total.departures;
  // Counters that have gone back were replaced, and say nothing about the total.
  if (lost < 0 && counts.departures !== null) return { numbers: [], more: false, isInDoubt: true };
  // Newer jobs have no size yet, but they fill `minCount`. Only dead jobs can be spared, and they have none.
  let count = total.count + (bounds.minCount > 0 ? counts.newer : 0);
  let { bytes } = total;
  const exceeds = (unknown: number) => exceedsBounds(bounds, count - unknown, bytes - unknown * total.largest);
  const unknown = Math.max(0, lost);
  const numbers: number[] = [];
  for (const { number, size } of oldest) {
    if (!exceeds(unknown)) break;
    numbers.push(number);
    count--;
    bytes -= size;
  }
  return { numbers, more: exceeds(unknown), isInDoubt: present > total.jobs || (lost > 0 && exceeds(0)) };
}
