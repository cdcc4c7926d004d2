/** Derives history from the store's own counters, which include the work of every process. */
import type { JobStore, QueueSummary } from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/internal';
import { gainOf } from './distribution.js';
import type { Cursor } from './history-table.js';
import { ALL, addFigures, Changes, floorTo, MINUTE_MS, QUEUES_MAX, THROUGHPUT } from './slots.js';

/** How far back counts can still grow. A transaction's jobs are counted at their time, but only once it commits. */
const LOOKBACK_MS = 2 * MINUTE_MS;

export interface StoreChanges {
  /** What the counters have gained since the cursor. */
  readonly changes: Changes;
  readonly next: Cursor;
  /** Whether the job counts differ from the cursor. Syncs do not count, because storing them causes another. */
  readonly isActive: boolean;
  readonly queues: readonly QueueSummary[];
}

/** The cursor must have been read first, so that these readings are at least as new as those in it. */
export async function readStoreChanges(store: JobStore, cursor: Cursor, nowMs: number): Promise<StoreChanges> {
  const changes = new Changes();
  const fromMs = lookbackFrom(cursor.atMs);
  const keepFromMs = lookbackFrom(nowMs);
  const queues = (await store.queues()).filter(({ name }) => !isInternalQueue(name));
  const seen = new Map(cursor.throughput);
  const current = throughputByMinute(queues, Math.min(fromMs, keepFromMs), seen);
  let isActive = false;
  for (const [series, minutes] of current) {
    for (const [atMs = 0, ...counts] of minutes.filter(([start = 0]) => start >= fromMs)) {
      const [, ...before] = seen.get(series)?.find(([start]) => start === atMs) ?? [];
      for (const [index, counter] of THROUGHPUT.entries()) {
        // Negative after a log was reopened without its compacted records. Counting continues from the lower value.
        const gain = counts[index]! - (before[index] ?? 0);
        isActive ||= gain !== 0;
        changes.count(atMs, series, counter, gain);
      }
    }
  }
  const throughput = current
    .map(([series, minutes]) => [series, minutes.filter(([atMs = 0]) => atMs >= keepFromMs)] as const)
    .filter(([, minutes]) => minutes.length > 0);
  const syncs = await addSyncs(store, cursor, changes, keepFromMs);
  const isNewEpoch = syncs.epoch !== cursor.syncs.epoch;
  const expiries = await addExpiries(store, isNewEpoch ? { ...cursor.expiries, count: 0 } : cursor.expiries, changes);
  isActive ||= isNewEpoch;
  return { changes, next: { ...cursor, atMs: nowMs, throughput, expiries, syncs }, isActive, queues };
}

/** Also creates the minute's slot, which distinguishes an idle minute from one that nobody recorded. */
export function addBacklog(changes: Changes, queues: readonly QueueSummary[], nowMs: number): void {
  const total = { ready: 0, scheduled: 0, retrying: 0, leased: 0, dead: 0, oldestMs: 0 };
  for (const { name, counts, retrying, oldestReadyAtMs = nowMs } of queues) {
    const { ready, scheduled, leased, dead } = counts;
    if (ready + scheduled + leased + dead === 0) continue;
    const backlog = { ready, scheduled, retrying, leased, dead, oldestMs: Math.round(nowMs - oldestReadyAtMs) };
    addFigures(changes.slot(nowMs, name), { backlog });
    for (const state of ['ready', 'scheduled', 'retrying', 'leased', 'dead'] as const) total[state] += backlog[state];
    total.oldestMs = Math.max(total.oldestMs, backlog.oldestMs);
  }
  addFigures(changes.slot(nowMs, ALL), { backlog: total });
}

function lookbackFrom(atMs: number): number {
  return Math.max(0, floorTo(MINUTE_MS, atMs - LOOKBACK_MS));
}

/** Series in `seen` come first, because one that dropped out and returned would be counted again. */
function throughputByMinute(
  queues: readonly QueueSummary[],
  fromMs: number,
  seen: ReadonlyMap<string, unknown>,
): Cursor['throughput'] {
  const bySeries = new Map<string, Map<number, number[]>>();
  for (const { name, throughput } of queues) {
    for (const [index, counter] of THROUGHPUT.entries()) {
      for (const [interval, count] of throughput[counter].entries()) {
        const atMs = floorTo(MINUTE_MS, throughput.fromMs + interval * throughput.stepMs);
        if (count === 0 || atMs < fromMs) continue;
        for (const series of [ALL, name]) {
          const minutes = bySeries.getOrInsertComputed(series, () => new Map<number, number[]>());
          minutes.getOrInsertComputed(atMs, () => [atMs, 0, 0, 0])[index + 1]! += count;
        }
      }
    }
  }
  return [...bySeries]
    .sort(([one], [other]) => Number(seen.has(other)) - Number(seen.has(one)))
    .slice(0, QUEUES_MAX + 1)
    .map(([series, minutes]) => [series, [...minutes.values()]]);
}

/** The count is exact. If the store no longer lists all new expiries, the listed ones stand for the others. */
async function addExpiries(store: JobStore, seen: Cursor['expiries'], changes: Changes): Promise<Cursor['expiries']> {
  const listed = await store.leaseExpiries();
  const seenIndex = listed.findIndex(({ id, atMs }) => id === seen.latest?.id && atMs === seen.latest.atMs);
  const added = seenIndex < 0 ? listed : listed.slice(0, seenIndex);
  if (added[0] === undefined) return seen;
  const { totals, earlierLeaseExpiries = 0 } = await store.metrics();
  const count = earlierLeaseExpiries + totals.leaseExpiries;
  // A log counts from 0 after it opens, but also lists the expiries that its previous owner left unrecorded.
  const isCounted = seen.count > 0 && count >= seen.count;
  const gain = isCounted ? count - seen.count : Math.max(added.length, totals.leaseExpiries);
  for (const [index, { queue, atMs, lastSeenAtMs = atMs, then }] of added.entries()) {
    const share = Math.ceil((gain - index) / added.length);
    for (const series of isInternalQueue(queue) ? [] : [ALL, queue]) {
      addFigures(changes.slot(lastSeenAtMs, series), { leaseExpiries: share });
      if (then === 'dead') addFigures(changes.slot(atMs, series), { dead: share });
    }
  }
  return { latest: { id: added[0].id, atMs: added[0].atMs }, count };
}

async function addSyncs(
  store: JobStore,
  cursor: Cursor,
  changes: Changes,
  keepFromMs: number,
): Promise<Cursor['syncs']> {
  if (store.histograms === undefined) return cursor.syncs;
  const fromMs = lookbackFrom(cursor.atMs);
  const [{ recovery }, { points }] = await Promise.all([
    store.storage(),
    store.histograms({ name: 'sync', stepMs: MINUTE_MS, fromMs: Math.min(fromMs, keepFromMs) }),
  ]);
  const seen = recovery.epoch === cursor.syncs.epoch ? cursor.syncs.points : [];
  for (const point of points.filter(({ atMs }) => atMs >= fromMs)) {
    const earlier = seen.find(({ atMs }) => atMs === point.atMs);
    if (point.count > (earlier?.count ?? 0))
      addFigures(changes.slot(point.atMs, ALL), { sync: gainOf(point, earlier) });
  }
  return { epoch: recovery.epoch, points: points.filter(({ atMs }) => atMs >= keepFromMs) };
}
