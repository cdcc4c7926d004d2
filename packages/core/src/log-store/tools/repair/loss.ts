import type { FlowId } from '@holdfast/contract';
import type { Gap } from '../salvage/salvaged-log.js';
import type { LeftOutRecord } from './damaged-record.js';

/** The last known state of a job whose ENQUEUE was lost. */
export type LastKnown = 'completed' | 'dead' | 'leased' | 'waiting';

/** Ids that were assigned but appear in no intact record. */
export interface IdRange {
  readonly firstId: number;
  /** `undefined` if the end of the range is unknown. */
  readonly lastId: number | undefined;
}

export interface HistoryGap {
  readonly id: number;
  readonly what: 'start of an attempt' | 'end of an attempt' | 'death' | 'redrive';
}

export interface AttemptCount {
  readonly id: number;
  readonly written: number;
  readonly counted: number;
}

/** A flow or batch that cannot continue, with the suspended jobs that were failed because of that. */
export interface LostFlow {
  readonly flow: FlowId;
  readonly jobsFailed: readonly number[];
}

/** A gap, with what it may have contained. */
export interface AnalyzedGap extends Gap {
  /** The number of attempts that started in the gap and appear in no record. `undefined` if unknown. */
  attemptsLost: number | undefined;
  /**
   * The number of jobs with a dedupe key that were waiting when the gap began. It may have held a REPLACE for any of
   * them.
   */
  readonly keyedJobsWaiting: number;
  /** The location in the new log of the first record after the gap. */
  boundary: number;
}

/** Collects everything that a repair lost or changed. */
export class Loss {
  readonly gaps: AnalyzedGap[] = [];
  readonly leftOut: LeftOutRecord[] = [];
  readonly skipped = { records: 0 };
  readonly historyGaps: HistoryGap[] = [];
  lostFlows: readonly LostFlow[] = [];
  /** By job id: attempt counts that differ from the source log. */
  readonly attemptCounts = new Map<number, AttemptCount>();
  /** An unknown job with a lower id is not a loss: its segment was retired, so it had finished or was moved. */
  retiredBelowId = 0;
  readonly #unseen: IdRange[] = [];
  readonly #unknown = new Map<number, LastKnown>();
  readonly #found = new Set<number>();

  /** Reports a record that refers to a job with no intact ENQUEUE. */
  unknownJob(id: number, lastKnown: LastKnown): void {
    if (id >= this.retiredBelowId) this.#unknown.set(id, lastKnown);
  }

  /** Reports that a MOVE or REPLACE recovered a job with no intact ENQUEUE. */
  foundJob(id: number): void {
    this.#unknown.delete(id);
    if (id >= this.retiredBelowId) this.#found.add(id);
  }

  /** Lost jobs that are not known to have completed. */
  get lostJobs(): readonly { readonly id: number; readonly lastKnown: LastKnown }[] {
    return [...this.#unknown]
      .filter(([, lastKnown]) => lastKnown !== 'completed')
      .map(([id, lastKnown]) => ({ id, lastKnown }));
  }

  /** The number of lost jobs that had already completed. */
  get completedJobs(): number {
    return this.#unknown.size - this.lostJobs.length;
  }

  /** Reports ids with no intact ENQUEUE. Other records, including later ones, may still refer to them. */
  unseen(range: IdRange): void {
    this.#unseen.push(range);
  }

  /** Ids that appear in no intact record. */
  get neverSeen(): readonly IdRange[] {
    const named = [...this.#unknown.keys(), ...this.#found].sort((one, other) => one - other);
    return this.#unseen.flatMap((range) => without(named, range));
  }

  /** An upper bound on the number of jobs in `neverSeen`. `undefined` if unknown. */
  get neverSeenJobs(): number | undefined {
    let jobs = 0;
    for (const { firstId, lastId } of this.neverSeen) {
      if (lastId === undefined) return undefined;
      jobs += lastId - firstId + 1;
    }
    return jobs;
  }
}

/** Splits a range so that it excludes the ids in `named`, which must be sorted. */
function without(named: readonly number[], { firstId, lastId }: IdRange): IdRange[] {
  const ranges: IdRange[] = [];
  let next = firstId;
  for (const id of named) {
    if (id < next) continue;
    if (lastId !== undefined && id > lastId) break;
    if (id > next) ranges.push({ firstId: next, lastId: id - 1 });
    next = id + 1;
  }
  if (lastId === undefined || next <= lastId) ranges.push({ firstId: next, lastId });
  return ranges;
}

/** Jobs that are unfinished in the repaired log but may have completed in a lost range. */
export interface RerunCandidates {
  /** Jobs that were leased when a gap began and appear in no later record. */
  readonly likely: readonly number[];
  /** Jobs that were ready or scheduled before a damaged range, and may have been claimed and completed within it. */
  readonly possible: readonly number[];
}
