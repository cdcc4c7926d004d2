import type { StepRecord } from '../steps/storage/step-records.js';
import { ANY_STEP, type StreamValue } from './stream-records.js';

/** What the records of a job's steps say about the values in its stream. */
export class RecordedSteps {
  readonly #byName: ReadonlyMap<string, StepRecord>;
  readonly #passedPlaces: ReadonlySet<string | undefined>;

  constructor(steps: readonly StepRecord[]) {
    this.#byName = new Map(steps.map((step) => [step.name, step]));
    this.#passedPlaces = new Set(steps.map(({ follows }) => follows));
  }

  isCompleted(step: string | undefined): boolean {
    return step !== undefined && this.#byName.get(step)?.state === 'completed';
  }

  hasFailed(step: string): boolean {
    return this.#byName.get(step)?.state === 'failed';
  }

  /** Whether a run has gone on from this place to a step that is recorded. */
  isPassed(place: string): boolean {
    return this.#passedPlaces.has(place);
  }

  /**
   * Finds the values of unfinished work, which the next run repeats.
   * @returns those values, and whether a step has recorded more values than the stream has
   */
  review(values: readonly StreamValue[]): { stale: Set<StreamValue>; isAnyMissing: boolean } {
    const left = new Map([...this.#byName].map(([name, { streamed = 0 }]) => [name, streamed]));
    const stale = new Set<StreamValue>();
    for (const value of values) {
      const { step, place } = value;
      const recorded = step === undefined ? 0 : (left.get(step) ?? 0);
      if (recorded > 0) left.set(step!, recorded - 1);
      else if (step === undefined ? place !== undefined && !this.isPassed(place) : !this.#keepsValues(step))
        stale.add(value);
    }
    return { stale, isAnyMissing: [...left.values()].some((count) => count > 0) };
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
