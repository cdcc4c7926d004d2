import type { HistoryQuery, JobStore, QueueSummary } from '@holdfast/contract';
import { MINUTES_KEPT_MS, readCursor, readSlots } from './history-table.js';
import type { SeriesRecorder } from './series-recorder.js';
import { ALL, addSlot, floorTo, HOUR_MS, MAX_AGE_MS, MINUTE_MS, type Minute, newSlot, type Slot } from './slots.js';
import { addBacklog, readStoreChanges } from './store-changes.js';

const POINTS_MAX = 362;
const INTERVAL_MINUTES = [1, 2, 5, 60, 120, 360, 1440];
const ATTEMPTS_MAX = 3;

/** The recorder that this process runs on a store, if any. It holds the measurements that are not stored yet. */
export interface LocalHistory {
  recorder: SeriesRecorder | undefined;
}

export interface HistorySource {
  readonly store: JobStore;
  readonly local: Readonly<LocalHistory>;
}

export interface Intervals {
  readonly fromMs: number;
  readonly stepMs: number;
  /** `null` where no process was recording. */
  readonly slots: readonly (Slot | null)[];
  readonly queues: readonly QueueSummary[];
  readonly isRecording: boolean;
}

type IntervalsQuery = HistoryQuery & { readonly stepMs?: number };

/** Reads one series in equal intervals, including what has been measured but not stored yet. */
export async function readIntervals(source: HistorySource, query: IntervalsQuery, nowMs: number): Promise<Intervals> {
  const { queue: series = ALL } = query;
  const range = rangeOf(query, nowMs);
  const { fromMs, stepMs, toMs } = range;
  const { stored, recorded, unstored, ...rest } = await readSources(source, series, range, nowMs);
  const slots = Array.from({ length: (toMs - fromMs) / stepMs }, (): Slot | null => null);
  const add = (atMs: number, slot: Slot | undefined) => {
    if (atMs < fromMs || atMs >= toMs) return;
    const index = Math.floor((atMs - fromMs) / stepMs);
    slots[index] ??= newSlot();
    if (slot !== undefined) addSlot(series, slots[index], slot);
  };
  for (const atMs of recorded) add(atMs, stored.get(atMs));
  for (const [atMs, bySeries] of unstored) add(atMs, bySeries.get(series));
  return { fromMs, stepMs, slots, ...rest };
}

interface Range {
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
  readonly widthMs: number;
}

function rangeOf(query: IntervalsQuery, nowMs: number): Range {
  const toMs = Math.min(query.toMs ?? Infinity, nowMs + 1);
  const fromMs = Math.min(toMs, Math.max(query.fromMs, toMs - MAX_AGE_MS));
  const shortestMs = Math.max((toMs - fromMs) / POINTS_MAX, fromMs < nowMs - MINUTES_KEPT_MS ? HOUR_MS : 0);
  const fitting = INTERVAL_MINUTES.find((minutes) => minutes * MINUTE_MS >= shortestMs) ?? INTERVAL_MINUTES.at(-1)!;
  const { stepMs = fitting * MINUTE_MS } = query;
  const widthMs = stepMs < HOUR_MS ? MINUTE_MS : HOUR_MS;
  return { fromMs: floorTo(stepMs, fromMs), toMs: Math.ceil(toMs / stepMs) * stepMs, stepMs, widthMs };
}

interface Sources extends Pick<Intervals, 'queues' | 'isRecording'> {
  readonly stored: ReadonlyMap<number, Slot>;
  /** The starts of the slots in which some process was recording. */
  readonly recorded: readonly number[];
  readonly unstored: readonly Minute[];
}

async function readSources(
  { store, local }: HistorySource,
  series: string,
  range: Range,
  nowMs: number,
): Promise<Sources> {
  const { recorder } = local;
  for (let attempt = 1; ; attempt++) {
    const before = await readCursor(store);
    const own = recorder?.unstored(before) ?? { minutes: [], cursor: before.cursor };
    const { changes, queues } = await readStoreChanges(store, own.cursor, before.nowMs);
    addBacklog(changes, queues, nowMs);
    const totals = await readSlots(store, ALL, range);
    const stored = series === ALL ? totals : await readSlots(store, series, range);
    // A commit in the meantime has added some of the changes to the slots.
    const isConsistent = (await readCursor(store)).version === before.version;
    if (!isConsistent && attempt < ATTEMPTS_MAX) continue;
    const isRecording = recorder !== undefined || before.version !== null;
    return {
      stored,
      recorded: [...totals.keys()],
      unstored: isConsistent ? [...changes.minutes, ...own.minutes] : [],
      queues,
      isRecording,
    };
  }
}
