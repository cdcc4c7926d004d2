import type { StepRecord } from '../../steps/storage/step-records.js';
import { ANY_STEP, isKept, type OwnedValues } from './stream-records.js';

/** What the records of a job's steps say about the values in its stream. */
export class RecordedSteps {
  /** The last step that the handler of an earlier run has started. */
  readonly lastOfHandler: string | undefined;
  readonly #byName: ReadonlyMap<string, StepRecord>;
  readonly #ofEarlierRuns = new Map<string, StepRecord>();
  readonly #followers = new Map<string | undefined, string>();

  /** @param isNew Whether the current run is the first to call a step. */
  constructor(steps: readonly StepRecord[], isNew: (step: string) => boolean = () => false) {
    this.#byName = new Map(steps.map((step) => [step.name, step]));
    for (const step of steps.filter(({ name }) => !isNew(name)).sort((one, other) => one.order - other.order)) {
      this.#ofEarlierRuns.set(step.name, step);
      if (step.parent === undefined) this.lastOfHandler = step.name;
      if (step.follows !== undefined) this.#followers.getOrInsert(step.follows, step.name);
    }
  }

  isCompleted(step: string | undefined): boolean {
    return step !== undefined && this.#byName.get(step)?.state === 'completed';
  }

  hasFailed(step: string): boolean {
    return this.#byName.get(step)?.state === 'failed';
  }

  /** The record of a step that an earlier run has started. */
  earlier(step: string): StepRecord | undefined {
    return this.#ofEarlierRuns.get(step);
  }

  /** The first recorded step to which an earlier run has gone on from this place. */
  followerOf(place: string | undefined): string | undefined {
    return this.#followers.get(place);
  }

  isPassed(place: string | undefined): boolean {
    return this.#followers.has(place);
  }

  /**
   * Finds the values of unfinished work, which the next run repeats.
   * @param groups The whole stream, in its order.
   * @returns how many of each group's last values are stale, and whether a step has recorded more than the stream has
   */
  review(groups: readonly OwnedValues[]): { stale: number[]; isAnyMissing: boolean } {
    const left = new Map([...this.#byName].map(([name, { streamed = 0 }]) => [name, streamed]));
    const stale = groups.map(({ step, place, count }) => {
      if (step === undefined) return place === undefined || this.isPassed(place) ? 0 : count;
      const recorded = Math.min(count, left.get(step) ?? 0);
      if (recorded > 0) left.set(step, left.get(step)! - recorded);
      return this.#keepsValues(step) ? 0 : count - recorded;
    });
    // No record follows a step that a deployment has put before recorded ones, but their values do.
    const finished = groups.findLastIndex(
      (group, index) =>
        stale[index]! < group.count && !isKept(group) && (group.step === undefined || group.place === undefined),
    );
    for (let index = 0; index < finished; index++) if (groups[index]!.step === undefined) stale[index] = 0;
    return { stale, isAnyMissing: left.values().some((count) => count > 0) };
  }

  /** A failed step may never run again. Neither may a transaction, which can commit before its step is completed. */
  #keepsValues(name: string): boolean {
    if (name === ANY_STEP) return true;
    const step = this.#byName.get(name);
    return (
      step !== undefined && step.state !== 'completed' && (step.error !== undefined || step.kind === 'transaction')
    );
  }
}
