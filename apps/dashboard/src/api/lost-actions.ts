import type { ActivityEntry, ActivityResponse } from '@holdfast/contract';
import { queryOptions } from '@tanstack/react-query';
import { FAST_REFRESH_MS } from '../live/refresh.js';
import { ACTION_TIMEOUT_MS, getJson } from './http.js';
import type { SentAction } from './problem.js';
import { serverClock } from './server-clock.js';

/** The process that wrote an entry may have another clock than the one that the page has heard from. */
const CLOCK_SKEW_MS = 60_000;
const LATE_REFRESH_MS = 30_000;
/** Of several attempts, the one that is first in this list decides. */
const KINDS = ['applied', 'started', 'interrupted', 'unrecorded', 'rejected'] as const;

/** `unrecorded` is not final: the request may still be on its way. */
export interface LostOutcome {
  readonly kind: (typeof KINDS)[number];
  readonly entry?: ActivityEntry;
}

/** Finds out from the audit trail what became of the attempts at one action, whose responses were lost. */
export function lostOutcomeQuery(attempts: readonly SentAction[]) {
  const sinceMs = Math.min(...attempts.map(({ sentAtMs }) => sentAtMs));
  return queryOptions({
    queryKey: ['lost-outcome', attempts],
    async queryFn({ signal }): Promise<LostOutcome> {
      const entries = await entriesSince(sinceMs - CLOCK_SKEW_MS, signal);
      const outcomes = attempts.map(({ id }) => outcomeOf(entries.find(({ actionId }) => actionId === id)));
      return outcomes.reduce((one, other) => (KINDS.indexOf(other.kind) < KINDS.indexOf(one.kind) ? other : one));
    },
    enabled: attempts.length > 0,
    retry: false,
    staleTime: ({ state }) => (isFinal(state.data) ? 'static' : 0),
    refetchInterval: ({ state }) =>
      !isFinal(state.data) && (serverClock.now() - sinceMs < ACTION_TIMEOUT_MS ? FAST_REFRESH_MS : LATE_REFRESH_MS),
  });
}

async function entriesSince(sinceMs: number, signal: AbortSignal): Promise<ActivityEntry[]> {
  const entries: ActivityEntry[] = [];
  for (let cursor: string | undefined; ;) {
    const page: ActivityResponse = await getJson(['activity'], { cursor }, signal);
    entries.push(...page.entries);
    if (page.next === undefined || page.entries.some(({ atMs }) => atMs < sinceMs)) return entries;
    cursor = page.next;
  }
}

function outcomeOf(entry: ActivityEntry | undefined): LostOutcome {
  if (entry === undefined) return { kind: 'unrecorded' };
  const { status, uncertain, outcome } = entry;
  if (status === 'begun') return { kind: 'started', entry };
  if (status === 'done') return { kind: outcome?.done === 0 ? 'rejected' : 'applied', entry };
  return { kind: uncertain || outcome?.done ? 'interrupted' : 'rejected', entry };
}

function isFinal(outcome: LostOutcome | undefined): boolean {
  return outcome !== undefined && outcome.kind !== 'started' && outcome.kind !== 'unrecorded';
}
