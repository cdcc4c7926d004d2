import type { RunningJob } from '../attempts/running-job.js';
import type { Ending } from '../outcomes/outcome.js';
import { RunList } from './run-list.js';
import type { Slot, SlotWaits } from './slot.js';

/** All slots of a worker, or all that one job name may have. */
export interface FullSlots {
  readonly name: string | undefined;
  readonly slots: readonly Slot[];
}

/** Tracks a worker's runs and its free capacity. */
export class Slots {
  /** Each run stays here from its claim until the handler has finished and the outcome is stored. */
  readonly runs = new RunList();
  concurrency: number;
  /** Takes the place of `concurrency` while it is lower. See `LeaseGuard`. */
  limit = Number.POSITIVE_INFINITY;
  /** Receives the waits of the handlers. */
  waits: SlotWaits | undefined;
  #peak = 0;
  /** The slots of retired workers, whose handlers count toward this worker's concurrency. */
  readonly #predecessors = new Set<Slots>();
  #successor: Slots | undefined;
  #taken = 0;
  readonly #takenByName = new Map<string, number>();
  /** The number of slots that have unsettled runs. */
  #unsettled = 0;
  #waiting: (() => void)[] = [];

  constructor(concurrency: number) {
    this.concurrency = concurrency;
  }

  /** The number of running handlers. One that has lost its lease cannot be stopped, so it keeps its slot. */
  get handling(): number {
    const runs = [...this.runs].filter(({ slotUse, slot }) => slotUse === 'handler' && !slot.isWaiting);
    return new Set(runs.map(({ slot }) => slot)).size;
  }

  /**
   * A slot is free as soon as its handler finishes, so that settling does not delay the next claim. For backpressure,
   * running and unsettled calls together are limited to twice the concurrency.
   */
  get free(): number {
    let taken = this.#taken;
    for (const predecessor of this.#predecessors) taken += predecessor.#taken;
    return Math.min(Math.min(this.concurrency, this.limit) - taken, 2 * this.concurrency - this.#unsettled);
  }

  /** The largest number of slots that were taken at once since the previous call. */
  takePeak(): number {
    const peak = this.#peak;
    this.#peak = this.#taken;
    return peak;
  }

  takenBy(name: string): number {
    return [this, ...this.#predecessors].reduce((sum, slots) => sum + (slots.#takenByName.get(name) ?? 0), 0);
  }

  /** The names come first, because a job of a full name needs one of that name's slots, whatever else is free. */
  full(concurrencyByName: ReadonlyMap<string, number>): FullSlots[] {
    const all = [this, ...this.#predecessors].flatMap(({ runs }) => Array.from(runs, ({ slot }) => slot));
    const taken = [...new Set(all)].filter(({ holders }) => holders > 0);
    const ofNames = [...concurrencyByName].flatMap(([name, limit]) => {
      const slots = taken.filter((slot) => slot.name === name);
      return slots.length >= limit ? { name, slots } : [];
    });
    const isFull = taken.length >= Math.min(this.concurrency, this.limit);
    return isFull ? [...ofNames, { name: undefined, slots: taken }] : ofNames;
  }

  /** Makes these runs also take up the slots of `successor`, and no longer those of an earlier one. */
  countToward(successor: Slots | undefined): void {
    if (this.#successor !== undefined) this.#successor.#predecessors.delete(this);
    if (successor !== undefined) successor.#predecessors.add(this);
    this.#successor?.wake();
    this.#successor = successor;
  }

  begin(run: RunningJob, slot: Slot): void {
    this.runs.add(run);
    run.slot = slot;
    if (slot.holders++ === 0) this.#count(slot, 1);
    if (slot.unsettled++ === 0) this.#unsettled++;
  }

  /** A rate-limited run keeps its slot until its hold is stored, or the next claim could bypass that hold. */
  handled(run: RunningJob, outcome: Ending): void {
    if (outcome.kind === 'released' && outcome.hold !== undefined) run.slotUse = 'hold';
    else this.#vacate(run);
    this.wake();
  }

  end(run: RunningJob): void {
    this.runs.delete(run);
    this.#vacate(run);
    if (--run.slot.unsettled === 0) this.#unsettled--;
    if (run.slot.isSpare) this.waits?.checkNow();
    this.wake();
  }

  /** Resolves when a handler finishes, a run ends or `wake` is called. */
  changed(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
    });
  }

  async emptied(): Promise<void> {
    while (this.runs.size > 0) await this.changed();
  }

  /** Resolves when the outcomes of all finished handlers are stored. */
  async settled(): Promise<void> {
    while ([...this.runs].some(({ slotUse }) => slotUse !== 'handler')) await this.changed();
  }

  /** Resolves all pending `changed` promises. */
  wake(): void {
    this.#successor?.wake();
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }

  #vacate(run: RunningJob): void {
    if (run.slotUse === 'none') return;
    run.slotUse = 'none';
    if (--run.slot.holders === 0) this.#count(run.slot, -1);
  }

  #count(slot: Slot, change: number): void {
    const { name } = slot;
    slot.waits = change > 0 ? this.waits : undefined;
    this.#taken += change;
    if (this.#taken > this.#peak) this.#peak = this.#taken;
    if (name !== undefined) this.#takenByName.set(name, (this.#takenByName.get(name) ?? 0) + change);
  }
}
