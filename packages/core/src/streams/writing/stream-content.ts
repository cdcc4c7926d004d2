import type { StoredValue } from '../../steps/storage/step-records.js';
import type { RecordedSteps } from '../storage/recorded-steps.js';
import { GAP, isKept, type Owner } from '../storage/stream-records.js';
import type { Skip, Write } from './backlog.js';
import { HandlerReplay, isListed } from './handler-replay.js';
import type { ListedValue, ValueList } from './value-list.js';

export type RunEvent =
  /** The handler has called a step, which is now its place. */
  | { readonly kind: 'call'; readonly step: string }
  /** A step's callback runs again. Its first `recorded` values precede its last checkpoint. */
  | { readonly kind: 'restart'; readonly step: string; readonly recorded: number }
  /** A step has reached a checkpoint or its end. */
  | { readonly kind: 'confirm'; readonly step: string }
  | { readonly kind: 'end'; readonly hasReturned: boolean };

/** What a run does to its stream. */
export type Change = Write<Owner, StoredValue> | Skip<Owner> | RunEvent;

interface ContentParts {
  readonly steps: RecordedSteps;
  /** Whether another run has decided the step's outcome, so that its values must stay. */
  hasEnded(step: string): boolean;
  isSame(one: StoredValue, other: StoredValue): boolean;
}

/**
 * What a stream should contain during one run. It has no I/O.
 *
 * When code runs again, the values that it wrote before are *stale*. Writing the same values in the same order revives
 * them. Any other value with an owner removes them.
 */
export class StreamContent {
  readonly list: ValueList;
  /** Whether the latest value was inserted before others. */
  isInserting = false;
  /** Whether no later change refers to the values in memory. If one needs them after all, they are read only once. */
  mayRelease: boolean;
  readonly #parts: ContentParts;
  readonly #replay: HandlerReplay;
  readonly #stale = new Set<ListedValue>();
  /** The arrays have the next value last. */
  readonly #staleByStep: Map<string | undefined, ListedValue[]>;
  /** Built when a step first runs again. The arrays can contain values that have been removed. */
  #byStep: Map<string | undefined, ListedValue[]> | undefined;
  /** For each step, the number of its values that are not stale, including the dropped ones. */
  readonly #counts = new Map<string, number>();
  readonly #confirmed = new Map<string, number>();
  readonly #restarted = new Set<string>();

  /** @param isIntact Whether `list` has all that earlier runs have stored. */
  constructor(list: ValueList, isIntact: boolean, parts: ContentParts) {
    this.list = list;
    this.#parts = parts;
    this.mayRelease = list.count === 0;
    const [groups, values] = [list.dropped.groups, [...list]];
    const { stale, isAnyMissing } = parts.steps.review([
      ...groups,
      ...values.map(({ step, place }) => ({ step, place, count: 1 })),
    ]);
    for (const [index, group] of groups.entries()) {
      list.dropped.makeStale(group, stale[index]!);
      this.#count(group, group.count - stale[index]!);
    }
    for (const [index, value] of values.entries()) {
      if (stale[groups.length + index] === 0) this.#count(value, 1);
      else this.#stale.add(value);
    }
    this.#staleByStep = Map.groupBy([...this.#stale].reverse(), ({ step }) => step);
    this.#staleByStep.delete(undefined);
    if ((isAnyMissing || !isIntact) && !values.some((value) => value.data === GAP && isKept(value)))
      list.insert({ data: GAP }, undefined);
    this.#replay = new HandlerReplay({
      list,
      steps: parts.steps,
      isSame: parts.isSame,
      isStale: (value) => this.#stale.has(value),
      makeStale: (value) => this.#makeStale(value),
      remove: (value) => this.#remove(value),
    });
  }

  /** The number of values that a step had when this run last confirmed it. */
  confirmedOf(step: string): number {
    return this.#confirmed.get(step) ?? 0;
  }

  /** Whether applying this change takes the values that the list has released. */
  needsReleased(change: Change): boolean {
    return change.kind === 'restart' && this.#countOf(change.step) > change.recorded;
  }

  apply(change: Change): void {
    this.isInserting = false;
    if (change.kind === 'end') this.#end(change.hasReturned);
    else if (change.kind === 'call') this.#replay.call(change.step, this.#countOf(change.step) > 0);
    else {
      const { step } = 'owner' in change ? change.owner : change;
      if (step !== undefined && this.#parts.hasEnded(step)) return;
      if (change.kind === 'write') this.#write(change.owner, change.value, 1);
      else if (change.kind === 'skip') this.#write(change.owner, undefined, change.count);
      else if (change.kind === 'restart') this.#restart(change.step, change.recorded);
      else this.#confirm(change.step);
    }
  }

  /** Brings the list within its limits. Stale values go first. */
  trim(): void {
    this.#removeStale(() => true);
    this.list.trim();
    this.#byStep = undefined;
    this.mayRelease = false;
  }

  /** @param data Absent for values that a backlog has discarded. */
  #write(owner: Owner, data: StoredValue | undefined, count: number): void {
    const added = count - this.#revive(owner, data, count);
    if (added === 0) return;
    const { step, place } = owner;
    const isOfHandler = step === undefined && place !== undefined;
    if (step !== undefined) this.#replay.noteStepValue(place !== undefined);
    const before = isOfHandler ? this.#replay.replace() : undefined;
    // After a kept or inserted value, the stale ones may still be revived.
    if (before === undefined && !isKept(owner)) this.#removeStale(() => true);
    const value = this.list.insert({ step, place, data: data ?? GAP }, before);
    if (data === undefined) value.skipped = added;
    this.isInserting = before !== undefined;
    this.#count(owner, added);
    if (isOfHandler) this.#replay.noteAdded(value);
    if (step !== undefined) this.#byStep?.getOrInsert(step, []).push(value);
  }

  /** Returns how many of the values repeat earlier ones. */
  #revive(owner: Owner, data: StoredValue | undefined, count: number): number {
    const ofStep = this.list.dropped.hasStale ? undefined : this.#staleByStep.get(owner.step);
    if (data !== undefined && ofStep?.length && this.#parts.isSame(ofStep.at(-1)!.data, data)) {
      this.#makeCurrent(ofStep.pop()!);
      return 1;
    }
    let revived = 0;
    while (owner.place !== undefined && revived < count) {
      const earlier = this.#replay.match(owner, data);
      if (earlier === undefined) break;
      const repeated = Math.min(earlier.left, count - revived);
      earlier.left -= repeated;
      revived += repeated;
      if (isListed(earlier.value)) this.#makeCurrent(earlier.value);
    }
    return revived;
  }

  #restart(step: string, recorded: number): void {
    // The handler may have written the values that it shares with this step, and it does not run again within a run.
    const keepsShared = this.#restarted.has(step);
    const isRepeated = ({ place }: Owner): boolean => !keepsShared || place === undefined;
    this.#restarted.add(step);
    let excess = this.#countOf(step) - recorded;
    if (excess <= 0) return;
    this.mayRelease = false;
    this.#byStep ??= Map.groupBy(this.list, (value) => value.step);
    const values = this.#byStep.get(step) ?? [];
    const unrecorded: ListedValue[] = [];
    while (values.length > 0 && (excess > 0 || !this.#isCurrent(values.at(-1)!))) {
      const value = values.pop()!;
      if (this.#isCurrent(value)) excess--;
      if (value.state === 'listed') unrecorded.push(value);
    }
    for (const value of unrecorded.toReversed()) {
      values.push(value);
      if (isRepeated(value)) this.#makeStale(value);
    }
    this.#staleByStep.set(
      step,
      unrecorded.filter((value) => this.#stale.has(value)),
    );
    if (excess > 0) this.#restartDropped(step, excess, isRepeated);
  }

  /** Makes a step's last dropped values stale. */
  #restartDropped(step: string, count: number, isRepeated: (owner: Owner) => boolean): void {
    const { dropped } = this.list;
    let left = count;
    for (const group of dropped.groups.filter((one) => one.step === step).reverse()) {
      const unrecorded = Math.min(left, group.count - dropped.staleOf(group));
      left -= unrecorded;
      if (!isRepeated(group)) continue;
      dropped.makeStale(group, unrecorded);
      this.#count(group, -unrecorded);
    }
  }

  #confirm(step: string): void {
    for (const value of this.#staleByStep.get(step) ?? []) this.#remove(value);
    this.list.removeStaleDropped((owner) => owner.step === step);
    this.#confirmed.set(step, this.#countOf(step));
  }

  /** The next run would take what this one has left behind at a place for the output of finished work. */
  #end(hasReturned: boolean): void {
    if (hasReturned) this.#replay.close(Number.POSITIVE_INFINITY);
    this.#removeStale(({ step, place }) => hasReturned || (step === undefined && this.#replay.hasLeft(place)));
  }

  #isCurrent(value: ListedValue): boolean {
    return value.state === 'listed' && !this.#stale.has(value);
  }

  #makeStale(value: ListedValue): void {
    if (this.#stale.has(value)) return;
    this.#stale.add(value);
    this.#count(value, -1);
  }

  #makeCurrent(value: ListedValue): void {
    if (this.#stale.delete(value)) this.#count(value, 1);
  }

  #removeStale(includes: (owner: Owner) => boolean): void {
    for (const value of this.#stale) if (includes(value)) this.#remove(value);
    this.list.removeStaleDropped(includes);
  }

  /** The value is either stale or the handler's, so no step counts it. */
  #remove(value: ListedValue): void {
    this.#stale.delete(value);
    this.#staleByStep.delete(value.step);
    this.list.remove(value);
  }

  #countOf(step: string): number {
    return this.#counts.get(step) ?? 0;
  }

  #count({ step }: Owner, change: number): void {
    if (step !== undefined) this.#counts.set(step, this.#countOf(step) + change);
  }
}
