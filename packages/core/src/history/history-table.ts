/** The entries that hold the history. See docs/internals/operator-records.md. */
import type { EntryStore, EntryWrite, HistogramPoint } from '@holdfast/contract';
import { HISTORY_NAMESPACE as namespace } from '@holdfast/contract/internal';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { readKeys } from '../runtime/read-entries.js';
import {
  ALL,
  addSlot,
  type Changes,
  type Figures,
  floorTo,
  getOrAdd,
  HOUR_MS,
  MINUTE_MS,
  newSlot,
  type Slot,
} from './slots.js';

/** Somewhat more than a day, so that a chart of the last day has minutes throughout. */
export const MINUTES_KEPT_MS = 25 * HOUR_MS;
const CURSOR_KEY = 'cursor';
/** Leaves space in a commit for the cursor. */
const SLOT_BYTES_MAX = STORE_LIMITS.commitBytesMax - 2 ** 20;

/** What has been counted. Every commit of slots also replaces it, on the condition that it is unchanged. */
export interface Cursor {
  readonly atMs: number;
  /** By series: the store's own counts when they were last read, as a minute followed by `THROUGHPUT`. */
  readonly throughput: readonly (readonly [series: string, minutes: readonly (readonly number[])[]])[];
  /** The same for the syncs of a log, which start again with each epoch. */
  readonly syncs: { readonly epoch: number; readonly points: readonly HistogramPoint[] };
  readonly lastExpiryAtMs: number;
  /** The latest batch of each recent recorder, which tells it whether a commit with an unknown outcome was applied. */
  readonly batches: readonly (readonly [recorder: string, batch: number])[];
}

export interface StoredCursor {
  readonly cursor: Cursor;
  readonly version: string | null;
  readonly nowMs: number;
}

export const START: Cursor = {
  atMs: 0,
  throughput: [],
  syncs: { epoch: 0, points: [] },
  lastExpiryAtMs: 0,
  batches: [],
};

export async function readCursor(store: EntryStore): Promise<StoredCursor> {
  const { entries, nowMs } = await store.entries({ namespace, keys: [CURSOR_KEY] });
  const [entry] = entries;
  return { cursor: entry ? (JSON.parse(entry.value) as Cursor) : START, version: entry?.version ?? null, nowMs };
}

export function cursorWrite(cursor: Cursor, ifVersion: string | null): EntryWrite {
  return { namespace, key: CURSOR_KEY, value: JSON.stringify(cursor), ifVersion };
}

/** Returns the slots of a series that start in a range, by start. */
export async function readSlots(
  store: EntryStore,
  series: string,
  { widthMs, fromMs, toMs }: { readonly widthMs: number; readonly fromMs: number; readonly toMs: number },
): Promise<Map<number, Slot>> {
  const starts = new Map<string, number>();
  for (let atMs = fromMs; atMs < toMs; atMs += widthMs) starts.set(slotKey(widthMs, atMs, series), atMs);
  if (starts.size === 0) return new Map();
  const { entries } = await readKeys(store, namespace, [...starts.keys()]);
  return new Map(entries.map(({ key, value }) => [starts.get(key)!, parseSlot(value)]));
}

/**
 * Returns the writes that add the changes to their minutes and hours. If a commit cannot hold them all, as after a long
 * outage, the minutes of single queues are left out first.
 */
export async function slotWrites(store: EntryStore, all: readonly Changes[], maxAgeMs: number): Promise<EntryWrite[]> {
  const targets = new Map<string, { series: string; slot: Slot; dueAtMs: number; isDetail: boolean }>();
  for (const [minuteAtMs, slots] of all.flatMap(({ minutes }) => [...minutes])) {
    for (const widthMs of [HOUR_MS, MINUTE_MS]) {
      const atMs = floorTo(widthMs, minuteAtMs);
      const dueAtMs = atMs + widthMs + (widthMs === HOUR_MS ? maxAgeMs : Math.min(maxAgeMs, MINUTES_KEPT_MS));
      for (const [series, slot] of slots) {
        const create = () => ({ series, slot: newSlot(), dueAtMs, isDetail: widthMs === MINUTE_MS && series !== ALL });
        addSlot(series, getOrAdd(targets, slotKey(widthMs, atMs, series), create).slot, slot);
      }
    }
  }
  const kept = [...targets]
    .sort(([, one], [, other]) => Number(one.isDetail) - Number(other.isDetail))
    .slice(0, STORE_LIMITS.entriesMax - 1);
  const { entries } = await readKeys(
    store,
    namespace,
    kept.map(([key]) => key),
  );
  const stored = new Map(entries.map(({ key, value }) => [key, parseSlot(value)]));
  let bytes = 0;
  return kept.flatMap(([key, { series, slot, dueAtMs }]) => {
    const sum = stored.get(key) ?? newSlot();
    addSlot(series, sum, slot);
    const value = JSON.stringify({ ...sum, parts: [...sum.parts] });
    bytes += Buffer.byteLength(value);
    return bytes > SLOT_BYTES_MAX ? [] : { namespace, key, dueAtMs, value };
  });
}

/** Deletes one batch, which is as much as one commit of slots can add. */
export async function deleteExpiredSlots(store: EntryStore): Promise<void> {
  const { entries } = await store.entries({ namespace, due: true, limit: STORE_LIMITS.entriesMax });
  if (entries.length > 0) await store.commit({ writes: entries.map(({ key }) => ({ namespace, key, value: null })) });
}

function slotKey(widthMs: number, atMs: number, series: string): string {
  return `${widthMs === MINUTE_MS ? 'm' : 'h'}/${atMs / widthMs}/${series}`;
}

function parseSlot(value: string): Slot {
  const stored = JSON.parse(value) as Figures & { parts: [string, Figures][] };
  return { ...stored, parts: new Map(stored.parts) };
}
