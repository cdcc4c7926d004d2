import type { StoredValue } from '../steps/storage/step-records.js';
import type { RecordedSteps } from './recorded-steps.js';
import {
  ANY_STEP,
  GAP,
  hasSameOwner,
  isKept,
  type Owner,
  randomId,
  STREAM_LIMITS,
  type StreamValue,
} from './stream-records.js';

/** What a run does to its stream. */
export type Change =
  | ({ readonly kind: 'write' } & StreamValue)
  /** A step's callback runs again. Its first `recorded` values precede its last checkpoint. */
  | { readonly kind: 'restart'; readonly step: string; readonly recorded: number }
  /** A step has reached a checkpoint or its end. */
  | { readonly kind: 'confirm'; readonly step: string }
  /** The handler has returned. */
  | { readonly kind: 'finish' };

interface ContentParts {
  readonly steps: RecordedSteps;
  /** Whether another run has decided the step's outcome, so that its values must stay. */
  hasEnded(step: string): boolean;
  isSame(one: StoredValue, other: StoredValue): boolean;
  onLimit(): void;
}

/** The values that earlier runs wrote where the handler is now. The arrays have the next value last. */
interface Replay {
  readonly place: string;
  readonly own: StreamValue[];
  /** For each step, the values that it shares with the handler and that can no longer be taken back. */
  shared: readonly StreamValue[][];
  /** The value before which different values are inserted. Without it, they are appended. */
  before: StreamValue | undefined;
}

/**
 * What a stream should contain during one run. It has no I/O.
 *
 * When code runs again, the values that it wrote before are *stale*. Writing the same values in the same order revives
 * them. Any other value with an owner removes them, which begins a new generation.
 */
export class StreamContent {
  generation: string;
  /** The number of gaps, including stale ones. */
  gaps = 0;
  /** The position of the first value in memory. It is 0 while any value is stale. */
  from = 0;
  /** Whether the latest value was inserted before others. */
  isInserting = false;
  #values: StreamValue[];
  #bytes = 0;
  #isAtLimit = false;
  #replay: Replay | undefined;
  readonly #parts: ContentParts;
  readonly #stale = new Set<StreamValue>();
  /** The arrays have the next value last. */
  readonly #staleByStep = new Map<string, StreamValue[]>();
  /** The places with values of earlier runs, at which this run has not written yet. */
  readonly #placesAhead: Set<string | undefined>;
  /** For each step, the number of its values that are not stale. */
  readonly #counts = new Map<string, number>();
  readonly #confirmed = new Map<string, number>();
  readonly #ownersWithGap = new Set<string>();
  readonly #restarted = new Set<string>();

  /** @param values All that earlier runs have stored, or fewer than `count` if some are lost. */
  constructor(values: StreamValue[], stored: { generation: string; count: number } | undefined, parts: ContentParts) {
    this.#parts = parts;
    this.#values = values;
    this.#placesAhead = new Set(values.map(({ place }) => place));
    this.#placesAhead.delete(undefined);
    const isIntact = values.length === (stored?.count ?? 0);
    this.generation = (isIntact && stored?.generation) || randomId();
    this.#measure();
    for (const value of values) this.#count(value, 1);
    const { stale, isAnyMissing } = parts.steps.review(values);
    this.#makeStale([...stale]);
    const gap: StreamValue = { data: GAP };
    if ((isAnyMissing || !isIntact) && !this.#ownersWithGap.has(keyOf(gap))) this.#insert(gap, values.length);
  }

  get count(): number {
    return this.from + this.#values.length;
  }

  /** The size of all values, including the released ones. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The number of values that a step had when this run last confirmed it. */
  confirmedOf(step: string): number {
    return this.#confirmed.get(step) ?? 0;
  }

  valuesFrom(position: number): StreamValue[] {
    return this.#values.slice(position - this.from);
  }

  /** Frees the memory of the stored values before a position, unless a change in progress needs them. */
  release(position: number): void {
    if (position === this.from || this.#stale.size > 0 || this.#replay?.before !== undefined) return;
    this.#values = this.valuesFrom(position);
    this.from = position;
  }

  /** Whether the released values must be passed to `restore` before this change. */
  needsReleased(change: Change): boolean {
    if (this.from === 0) return false;
    if (change.kind === 'restart') return this.#countOf(change.step) > change.recorded;
    return change.kind === 'write' && this.#placesAhead.has(change.place);
  }

  restore(released: StreamValue[]): void {
    this.#values = released.concat(this.#values);
    this.from = 0;
  }

  apply(change: Change): void {
    this.isInserting = false;
    if (change.kind === 'finish') this.#remove([...this.#stale]);
    else if (change.step !== undefined && this.#parts.hasEnded(change.step)) return;
    else if (change.kind === 'write') this.#write(change);
    else if (change.kind === 'restart') this.#restart(change.step, change.recorded);
    else this.#confirm(change.step);
  }

  #write(value: StreamValue): void {
    const { step, place, data } = value;
    if (place !== undefined && place !== this.#replay?.place) this.#replay = undefined;
    if (this.#placesAhead.delete(place)) this.#revisit(place!);
    if ((data === GAP && this.#ownersWithGap.has(keyOf(value))) || this.#revive(value)) return;
    if (data === GAP) this.#add(value);
    else if (this.#isAtLimit || this.#endsAtLimit(value) || !this.#add(value)) {
      this.#isAtLimit = true;
      this.#parts.onLimit();
      this.#write({ step, place, data: GAP });
    }
  }

  /** Adds a value in place of the stale ones. Returns false if it does not fit. */
  #add(value: StreamValue): boolean {
    const replay = this.#replay;
    // A replay repeats recorded work first, so a later value that equals a shared one is a coincidence.
    if (replay !== undefined && value.place !== undefined) replay.shared = [];
    if (isKept(value)) {
      // The stale values may still be revived, so they are removed only to free space.
      if (this.#insert(value, this.#values.length)) return true;
    } else if (value.step === undefined && replay?.before !== undefined) {
      this.#remove(replay.own);
      return this.#insert(value, this.#values.lastIndexOf(replay.before));
    }
    this.#remove([...this.#stale]);
    return this.#insert(value, this.#values.length);
  }

  #revive(value: StreamValue): boolean {
    const isNext = (earlier: readonly StreamValue[] | undefined): boolean =>
      earlier !== undefined && earlier.length > 0 && this.#parts.isSame(earlier.at(-1)!.data, value.data);
    const replay = value.place === this.#replay?.place ? this.#replay : undefined;
    if (replay === undefined && this.#stale.size === 0) return false;
    const ofStep = value.step === undefined ? undefined : this.#staleByStep.get(value.step);
    const revived = [ofStep, replay?.own, ...(replay?.shared ?? [])].find(isNext)?.pop();
    if (revived !== undefined && this.#stale.delete(revived)) this.#count(revived, 1);
    return revived !== undefined;
  }

  #revisit(place: string): void {
    const { steps } = this.#parts;
    const here = this.#values.filter((value) => value.place === place);
    const own = here.filter(({ step }) => step === undefined);
    const shared = byStep(
      here.filter((one) => one.step === ANY_STEP || (steps.isCompleted(one.step) && !this.#stale.has(one))),
    );
    this.#makeStale(own);
    const later = own.length === 0 ? [] : this.#values.slice(this.#values.lastIndexOf(own.at(-1)!) + 1);
    // A plain retry continues after the values that were kept, so that readers can follow it.
    const isPassed = steps.isPassed(place);
    const before = later.some((value) => !this.#stale.has(value) && (isPassed || !isKept(value)))
      ? later[0]
      : undefined;
    this.#replay = { place, own: own.reverse(), shared: [...shared.values()], before };
  }

  #restart(step: string, recorded: number): void {
    if (this.#replay !== undefined) this.#replay.before = undefined;
    // The handler may have written the values that it shares with this step, and it does not run again within a run.
    const keepsShared = this.#restarted.has(step);
    this.#restarted.add(step);
    if (this.#countOf(step) > recorded) {
      const unrecorded = this.#values.filter((value) => value.step === step).slice(recorded);
      this.#makeStale(unrecorded.filter((one) => !keepsShared || one.place === undefined || this.#stale.has(one)));
    }
    if (this.#staleByStep.has(step)) this.#isAtLimit = false;
  }

  #confirm(step: string): void {
    this.#remove(this.#staleByStep.get(step) ?? []);
    this.#confirmed.set(step, this.#countOf(step));
  }

  /** @param values Oldest first, and all that are then stale of their steps. */
  #makeStale(values: readonly StreamValue[]): void {
    for (const value of values) {
      if (!this.#stale.has(value)) this.#count(value, -1);
      this.#stale.add(value);
    }
    for (const [step, ofStep] of byStep(values)) this.#staleByStep.set(step, ofStep);
  }

  #remove(stale: readonly StreamValue[]): void {
    if (stale.length === 0) return;
    const removed = new Set(stale);
    for (const value of removed) {
      this.#stale.delete(value);
      if (value.step !== undefined) this.#staleByStep.delete(value.step);
    }
    const replay = this.#replay;
    if (replay?.own.some((value) => removed.has(value))) replay.own.length = 0;
    if (replay?.before !== undefined && removed.has(replay.before)) replay.before = undefined;
    this.#values = this.#values.filter((value) => !removed.has(value));
    this.generation = randomId();
    this.#measure();
  }

  /** Returns false if the value does not fit. A gap always does. */
  #insert(value: StreamValue, index: number): boolean {
    const bytes = bytesOf(value, this.#values[index - 1]);
    if (value.data !== GAP && !this.#fits(bytes)) return false;
    this.isInserting = index < this.#values.length;
    if (this.isInserting) this.generation = randomId();
    this.#values.splice(index, 0, value);
    this.#bytes += bytes;
    this.gaps += Number(value.data === GAP);
    this.#count(value, 1);
    return true;
  }

  #fits(bytes: number): boolean {
    return this.#bytes + bytes <= STREAM_LIMITS.jobBytesMax && this.count - this.gaps < STREAM_LIMITS.valuesMax;
  }

  /** Whether this run has repeated an earlier one up to the limit, so that it can revive the gap there too. */
  #endsAtLimit(value: StreamValue): boolean {
    if (this.#stale.size === 0 || this.#stale.size > this.gaps) return false;
    return [...this.#stale].every(({ data }) => data === GAP) && !this.#fits(bytesOf(value, undefined));
  }

  #countOf(step: string): number {
    return this.#counts.get(step) ?? 0;
  }

  #count(value: StreamValue, change: 1 | -1): void {
    if (value.step !== undefined) this.#counts.set(value.step, this.#countOf(value.step) + change);
    if (value.data === GAP) this.#ownersWithGap[change === 1 ? 'add' : 'delete'](keyOf(value));
  }

  #measure(): void {
    this.#bytes = this.#values.reduce((sum, value, index) => sum + bytesOf(value, this.#values[index - 1]), 0);
    this.gaps = this.#values.filter(({ data }) => data === GAP).length;
  }
}

/** The arrays have the first value last. */
function byStep(values: readonly StreamValue[]): Map<string, StreamValue[]> {
  const groups = new Map<string, StreamValue[]>();
  for (const value of values.toReversed()) {
    if (value.step === undefined) continue;
    if (!groups.has(value.step)) groups.set(value.step, []);
    groups.get(value.step)!.push(value);
  }
  return groups;
}

function keyOf({ step, place }: Owner): string {
  return JSON.stringify([step, place]);
}

/** Includes what JSON adds, so that the limit holds for what is stored. */
function bytesOf(value: StreamValue, previous: StreamValue | undefined): number {
  const owner = hasSameOwner(value, previous) ? '' : `${keyOf(value)},[],`;
  return Buffer.byteLength(JSON.stringify(value.data) + owner) + 1;
}
