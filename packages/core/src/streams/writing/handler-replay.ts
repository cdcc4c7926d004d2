import type { StoredValue } from '../../steps/storage/step-records.js';
import type { RecordedSteps } from '../storage/recorded-steps.js';
import { ANY_STEP, type DroppedGroup, hasSameOwner, isKept, type Owner } from '../storage/stream-records.js';
import { hashOf } from './dropped-values.js';
import type { ListedValue, ValueList } from './value-list.js';

/** A value that an earlier run's handler has written, or a group of such values that were dropped. */
export interface Earlier {
  readonly value: ListedValue | DroppedGroup;
  /** Its index among the handler's unshared values, or -1. */
  readonly index: number;
  /** How many of its values this run has not repeated yet. */
  left: number;
  isStarted: boolean;
}

/** The handler's way from one recorded step to the next. The steps that a deployment has added do not divide it. */
interface Span {
  /** Where it begins. */
  readonly place: string;
  /** The arrays have the next value last. */
  readonly own: Earlier[];
  /** For each step, the values that it shares with the handler and that can no longer be taken back. */
  shared: readonly Earlier[][];
  /** Whether this run has left out the step that preceded it in earlier runs. */
  readonly isEarly: boolean;
  /** Whether earlier runs have got further than this. */
  readonly isReplayed: boolean;
  /** Whether earlier values show where in the stream it is. */
  isLocated: boolean;
  hasWritten: boolean;
  /** Whether it has written a value that repeats none. */
  differs: boolean;
  isInserting: boolean;
}

interface ReplayParts {
  readonly list: ValueList;
  readonly steps: RecordedSteps;
  isSame(one: StoredValue, other: StoredValue): boolean;
  isStale(value: ListedValue): boolean;
  makeStale(value: ListedValue): void;
  remove(value: ListedValue): void;
}

/** Follows the handler from step to step, and matches its values with those that earlier runs wrote (../README.md). */
export class HandlerReplay {
  readonly #parts: ReplayParts;
  readonly #unshared: Earlier[] = [];
  /** The values of the places that this run has not reached, in the order of their steps. */
  readonly #ownAhead: Map<string, Earlier[]>;
  readonly #sharedAhead: Map<string, Earlier[]>;
  readonly #leftPlaces = new Set<string | undefined>();
  /** The places whose values precede a step that this run has called. */
  readonly #overtaken = new Set<string | undefined>();
  #byData: Map<StoredValue | undefined, Earlier[]> | undefined;
  #place = '';
  #hasCaughtUp = false;
  #span: Span;
  /** The index after that of the last value that was repeated or replaced. */
  #next = 0;
  /** The last unshared value of this run. */
  #latest: ListedValue | undefined;

  constructor(parts: ReplayParts) {
    this.#parts = parts;
    const { list, steps } = parts;
    const shared: Earlier[] = [];
    const add = (value: Earlier['value'], left: number): void => {
      if (value.place === undefined || left === 0) return;
      if (value.step === undefined)
        this.#unshared.push({ value, index: this.#unshared.length, left, isStarted: false });
      else if (value.step === ANY_STEP || steps.isCompleted(value.step))
        shared.push({ value, index: -1, left, isStarted: false });
    };
    for (const group of list.dropped.groups) add(group, group.count - list.dropped.staleOf(group));
    for (const value of list) add(value, value.step !== undefined && parts.isStale(value) ? 0 : 1);
    const byPlace = (all: Earlier[]) => Map.groupBy(all.toReversed(), ({ value }) => value.place!);
    this.#ownAhead = new Map([...byPlace(this.#unshared)].sort(([a], [b]) => this.#orderOf(a) - this.#orderOf(b)));
    this.#sharedAhead = byPlace(shared);
    this.#span = this.#open('', false, false);
  }

  /** Whether this run has gone on from a place to a step. */
  hasLeft(place: string | undefined): boolean {
    return this.#leftPlaces.has(place);
  }

  /** The handler has called a step. */
  call(step: string, hasValues: boolean): void {
    const { steps } = this.#parts;
    const [span, from, record] = [this.#span, this.#place, steps.earlier(step)];
    if (step === from) return;
    this.#place = step;
    this.#leftPlaces.add(from).delete(step);
    this.#overtake(step);
    const isSameWay = (record?.follows ?? from) === from;
    const isAdded = isSameWay && steps.isPassed(span.place) && steps.followerOf(span.place) !== step;
    if (isAdded && !this.#ownAhead.has(step) && !this.#sharedAhead.has(step)) span.isInserting &&= !hasValues;
    else {
      this.close(isSameWay ? 0 : record!.order);
      // A step that has moved forward shows nothing about how far the replay is.
      const isEarly = record?.follows === undefined ? span.isEarly && !span.hasWritten : !this.hasLeft(record.follows);
      this.#span = this.#open(step, isEarly, span.isInserting && !isSameWay && steps.isPassed(step));
    }
  }

  /** Ends the current span. This run has left out the steps before `order` that it has not called. */
  close(order: number): void {
    const { place, own, hasWritten, differs } = this.#span;
    if (hasWritten) for (const value of takeListed(own)) this.#parts.makeStale(value);
    if (!differs || !this.#parts.steps.isPassed(place)) return;
    // The new values also replace those that followed the steps which this run has left out.
    for (const [skipped, values] of this.#ownAhead) {
      if (this.#orderOf(skipped) >= order) break;
      for (const value of takeListed(values)) this.#parts.remove(value);
      this.#ownAhead.delete(skipped);
    }
  }

  /**
   * Finds what a write repeats. The caller subtracts the repeated values from its `left`.
   * @param data Absent for values that a backlog has discarded.
   */
  match(owner: Owner, data: StoredValue | undefined): Earlier | undefined {
    const span = this.#span;
    span.hasWritten = true;
    if (span.differs && span.own.length === 0) return undefined;
    const repeats = (earlier: Earlier | undefined): boolean =>
      isPending(earlier) && this.#repeats(earlier, owner, data);
    const own = nextOf(span.own);
    const found =
      [own, ...span.shared.map(nextOf)].find(repeats) ??
      (span.differs || owner.step !== undefined ? undefined : this.#elsewhere(data).find(repeats)) ??
      // Dropped values cannot be compared, so whatever is written at their place repeats them.
      (own !== undefined && !isListed(own.value) && hasSameOwner(own.value, owner) ? own : undefined);
    if (found === undefined) return undefined;
    found.isStarted = true;
    if (found.index === -1) return found;
    this.#next = found.index + 1;
    this.#latest = isListed(found.value) ? found.value : undefined;
    span.isLocated = true;
    // A value must precede the first step that follows its place, also if this run is the one to record that step.
    const { list, steps } = this.#parts;
    if (this.#latest !== undefined && !steps.isPassed(this.#latest.place) && !steps.isPassed(owner.place))
      list.move(this.#latest, owner.place!);
    return found;
  }

  /** A step has appended a value, so the handler's further values follow that one. */
  noteStepValue(isShared: boolean): void {
    this.#span.isInserting = false;
    if (!isShared) return;
    this.#span.shared = [];
    for (const value of takeListed(this.#span.own)) this.#parts.remove(value);
  }

  /** Removes what a different value of the handler replaces. Returns the value that it must precede, if any. */
  replace(): ListedValue | undefined {
    const span = this.#span;
    if (span.differs && span.own.length === 0 && !span.isInserting) return undefined;
    const last = nextOf(span.own) && span.own[0];
    const replaced = takeListed(span.own);
    // After steps were reordered, the place's earlier values can precede what this run has written.
    const after = last !== undefined && last.index >= this.#next ? replaced.at(-1) : this.#latest;
    this.#next = Math.max(this.#next, (last?.index ?? -1) + 1);
    let before = after?.state === 'dropped' ? this.#parts.list.first : after?.next;
    const isReplaced = new Set(replaced);
    while (before !== undefined && isReplaced.has(before)) before = before.next;
    for (const value of replaced) this.#parts.remove(value);
    if (last !== undefined || (!span.differs && span.isLocated && span.place === this.#place))
      span.isInserting = this.#hasLastingValue(before);
    span.differs = true;
    // A replay repeats recorded work first, so a later value that equals a shared one is a coincidence.
    span.shared = [];
    return span.isInserting ? before : undefined;
  }

  /** Call with the value for which `replace` was called. */
  noteAdded(value: ListedValue): void {
    this.#latest = value;
  }

  #overtake(step: string): void {
    const { steps } = this.#parts;
    for (let later = step; ;) {
      const place = steps.earlier(later)?.follows;
      // Any later follower was added by a deployment, which may have put it before the place's values.
      if (place === undefined || this.#overtaken.has(place) || steps.followerOf(place) !== later) return;
      this.#overtaken.add(place);
      later = place;
    }
  }

  #open(place: string, isEarly: boolean, isInserting: boolean): Span {
    const own = this.#ownAhead.get(place) ?? [];
    const shared = [...Map.groupBy(this.#sharedAhead.get(place) ?? [], ({ value }) => value.step).values()];
    this.#ownAhead.delete(place);
    this.#sharedAhead.delete(place);
    const { steps } = this.#parts;
    this.#hasCaughtUp ||= !isEarly && place === steps.lastOfHandler;
    const isReplayed = isEarly || steps.isPassed(place) || (!this.#hasCaughtUp && this.#hasValuesAhead());
    return {
      place,
      own,
      shared,
      isEarly,
      isReplayed,
      isLocated: false,
      hasWritten: false,
      differs: false,
      isInserting,
    };
  }

  #hasValuesAhead(): boolean {
    for (const [place, values] of this.#ownAhead) {
      if (nextOf(values) !== undefined) return true;
      this.#ownAhead.delete(place);
    }
    return false;
  }

  /** The values of other places that a write may repeat, because the steps have changed. */
  #elsewhere(data: StoredValue | undefined): (Earlier | undefined)[] {
    const matched = this.#unshared[this.#next - 1];
    const next = matched?.isStarted && isPending(matched) ? matched : this.#unshared[this.#next];
    const { isReplayed, own } = this.#span;
    // Beyond the replay, an equal value is a new one, unless this run has yet to reach the last earlier value.
    const last = this.#unshared.at(-1);
    if (!isReplayed) return isPending(last) && !this.#overtaken.has(last.value.place) ? [next] : [];
    if (data === undefined || nextOf(own) !== undefined) return [next];
    if (next !== undefined && isListed(next.value) && next.value.data === data && isPending(next)) return [next];
    this.#byData ??= Map.groupBy(this.#unshared.toReversed(), ({ value }) =>
      isListed(value) ? value.data : undefined,
    );
    return [next, nextOf(this.#byData.get(data) ?? [])];
  }

  #repeats({ value, isStarted }: Earlier, owner: Owner, data: StoredValue | undefined): boolean {
    const { list, isStale, isSame } = this.#parts;
    const isUnshared = value.step === undefined && owner.step === undefined;
    if (!isListed(value)) {
      if (isStarted) return true;
      return data === undefined || value.first === undefined ? isUnshared : value.first === hashOf(data);
    }
    // Stale values can be revived only from the first on, and only by values that can be compared.
    if (isStale(value) && (list.dropped.hasStale || data === undefined)) return false;
    return data === undefined ? isUnshared : isSame(value.data, data);
  }

  /** A plain retry continues after the values that were kept, so that readers can follow it. */
  #hasLastingValue(from: ListedValue | undefined): boolean {
    const isPassed = this.#parts.steps.isPassed(this.#span.place);
    let value = from;
    while (value !== undefined && (this.#parts.isStale(value) || (!isPassed && isKept(value)))) value = value.next;
    return value !== undefined;
  }

  #orderOf(place: string): number {
    return place === '' ? 0 : (this.#parts.steps.earlier(place)?.order ?? Number.MAX_SAFE_INTEGER);
  }
}

export function isListed(value: Earlier['value']): value is ListedValue {
  return 'data' in value;
}

function isPending(earlier: Earlier | undefined): earlier is Earlier {
  return earlier !== undefined && earlier.left > 0 && !(isListed(earlier.value) && earlier.value.state === 'removed');
}

function nextOf(values: Earlier[]): Earlier | undefined {
  while (values.length > 0 && !isPending(values.at(-1))) values.pop();
  return values.at(-1);
}

/** Empties the array, and returns the single values that were not repeated, oldest first. */
function takeListed(values: Earlier[]): ListedValue[] {
  const pending = values.splice(0).filter(isPending).reverse();
  return pending.map(({ value }) => value).filter(isListed);
}
