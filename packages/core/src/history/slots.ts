/** A slot holds what happened in one queue, or in all of them, during a minute or an hour. No I/O. */
import type { HistoryBacklog } from '@holdfast/contract';
import { addDistribution, type Distribution, newDistribution } from './distribution.js';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const MAX_AGE_MS = 366 * 24 * HOUR_MS;
/** The name of the series that covers all queues. */
export const ALL = '';
/** Further queues that are active in the same minute count only towards `ALL`. */
export const QUEUES_MAX = 200;
const NAMES_MAX = 20;

/** Stored durations per millisecond. Wait and run times are coarser, so that their histograms reach five days. */
export const UNITS_PER_MS = { wait: 10, run: 10, sync: 1000 } as const;
// The order of these names is part of the stored format.
export const DURATIONS = ['wait', 'run', 'sync'] as const;
export const THROUGHPUT = ['enqueued', 'completed', 'failed'] as const;
export const COUNTERS = [...THROUGHPUT, 'dead', 'leaseExpiries'] as const;
export const BACKLOG = ['ready', 'scheduled', 'retrying', 'leased', 'dead', 'oldestMs'] as const;

type Counter = (typeof COUNTERS)[number];

/** Zeros are omitted. */
export interface Figures
  extends Partial<Record<Counter, number>>,
    Partial<Record<(typeof DURATIONS)[number], Distribution>> {
  backlog?: Partial<Record<keyof HistoryBacklog, number>>;
}

export interface Slot extends Figures {
  /** By job name, or in `ALL` by queue. The empty name stands for those that exceed the limit. */
  readonly parts: Map<string, Figures>;
}

export function newSlot(): Slot {
  return { parts: new Map() };
}

export function floorTo(widthMs: number, atMs: number): number {
  return Math.floor(atMs / widthMs) * widthMs;
}

export function addCount(into: Figures, counter: Counter, count = 0): void {
  if (count > 0) into[counter] = (into[counter] ?? 0) + count;
}

/** Counts and durations add up, and a backlog keeps its highest values. */
export function addFigures(into: Figures, figures: Figures): void {
  for (const counter of COUNTERS) addCount(into, counter, figures[counter]);
  for (const name of DURATIONS) {
    const added = figures[name];
    if (added !== undefined) into[name] = addDistribution(into[name] ?? newDistribution(), added);
  }
  if (figures.backlog === undefined) return;
  for (const name of BACKLOG) {
    const value = figures.backlog[name] ?? 0;
    if (value > (into.backlog?.[name] ?? 0)) into.backlog = { ...into.backlog, [name]: value };
  }
}

export function addSlot(series: string, into: Slot, slot: Slot): void {
  addFigures(into, slot);
  for (const [name, part] of slot.parts) addFigures(partOf(series, into, name), part);
}

export function partOf(series: string, { parts }: Slot, name: string): Figures {
  const fits = parts.size < (series === ALL ? QUEUES_MAX : NAMES_MAX);
  return parts.get(name) ?? parts.getOrInsertComputed(fits ? name : '', () => ({}));
}

/** The slots of one minute, by series. */
export type Minute = readonly [atMs: number, slots: ReadonlyMap<string, Slot>];

/** Measurements that are not stored yet, by minute and series. */
export class Changes {
  readonly minutes = new Map<number, Map<string, Slot>>();

  /** Beyond `QUEUES_MAX`, returns a slot that is not kept. */
  slot(atMs: number, series: string): Slot {
    const slots = this.minutes.getOrInsertComputed(floorTo(MINUTE_MS, atMs), () => new Map([[ALL, newSlot()]]));
    return slots.get(series) ?? (slots.size <= QUEUES_MAX ? slots.getOrInsertComputed(series, newSlot) : newSlot());
  }

  /** Counts for a queue, and for its part of `ALL`. The caller counts for `ALL` itself. */
  count(atMs: number, series: string, counter: Counter, count: number): void {
    if (count <= 0) return;
    addCount(this.slot(atMs, series), counter, count);
    if (series !== ALL) addCount(partOf(ALL, this.slot(atMs, ALL), series), counter, count);
  }
}
