import { STATE } from './job-state.js';
import type { JobTable } from './job-table.js';

/** The point in a store's history at which a bulk action was planned. */
export interface AsOf {
  readonly atMs: number;
  /** Every job that was visible then has a lower id. */
  readonly belowId: number;
  /** Every record that existed then has a lower location. */
  readonly location: number;
}

const AS_OF = /^([0-9a-z]{1,11})\.([0-9a-z]{1,11})\.([0-9a-z]{1,11})$/;

export function asOfText({ atMs, belowId, location }: AsOf): string {
  return [atMs, belowId, location].map((part) => part.toString(36)).join('.');
}

/** Returns `undefined` if the text was not produced by `asOfText`. */
export function parseAsOf(text: string): AsOf | undefined {
  const [atMs, belowId, location] =
    text
      .match(AS_OF)
      ?.slice(1)
      .map((part) => Number.parseInt(part, 36)) ?? [];
  if (atMs === undefined || belowId === undefined || location === undefined) return undefined;
  return { atMs, belowId, location };
}

/** Returns a test of whether a job has stayed in its current state and queue since `asOf`. */
export function unchangedSince(table: JobTable, asOf: AsOf): (slot: number) => boolean {
  return table.plans.unchangedSince(asOfText(asOf)) ?? ((slot) => isUnchangedInLog(table, slot, asOf));
}

/**
 * For a plan from before a restart. Record locations decide, except in three cases that need timestamps: the job became
 * due, its lease is older than its notes, or compaction has rewritten it since `asOf`. Those cases are exact only if
 * the wall clock was not set back.
 */
function isUnchangedInLog(table: JobTable, slot: number, asOf: AsOf): boolean {
  const { columns } = table;
  if (columns.id[slot]! >= asOf.belowId) return false;
  const state = columns.state[slot]!;
  if (state >= STATE.completed) return table.endedOrderOf(slot) < asOf.location;
  const hasNotes = state === STATE.leased && table.leases.notes(columns.position[slot]!) !== undefined;
  if (hasNotes && columns.updatedAtMsOf(slot) < asOf.atMs) return true;
  const history = columns.historyBeforeReprioritise(slot);
  const enqueued = columns.enqueueLocation[slot]!;
  if (Math.max(history, enqueued) >= asOf.location) {
    const isMoved = history === enqueued;
    // A change in the same millisecond may have happened after the plan. A transfer leaves the update time as it is.
    if (!isMoved || Math.max(columns.updatedAtMsOf(slot), columns.actedAtMs.at(slot)) >= asOf.atMs) return false;
  }
  if (state !== STATE.ready) return true;
  return columns.updatedAtMsOf(slot) <= asOf.atMs && !columns.suspensions.becameDueAfter(slot, asOf.atMs);
}
