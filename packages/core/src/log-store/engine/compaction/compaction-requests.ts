import { HoldfastError } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { Call, Commits } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { Cancellable, CompactionResult, Done } from '../engine-calls.js';

interface RequestParts {
  readonly log: SegmentedLog;
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
}

interface Request {
  /** The active segment at the time of the call. Whatever was deleted before it is in this one or an earlier one. */
  readonly segmentNumber: number;
  readonly done: Done<CompactionResult>;
}

/** The calls of `compact` that wait for segments to be deleted. Later writes add nothing to the work of a call. */
export class CompactionRequests {
  readonly #parts: RequestParts;
  /** Oldest first. */
  #pending: Request[] = [];

  constructor(parts: RequestParts) {
    this.#parts = parts;
  }

  /** The last segment that the oldest call needs deleted, or 0 if there is no call. */
  get lastSegment(): number {
    return this.#pending[0]?.segmentNumber ?? 0;
  }

  add(done: Done<CompactionResult>): Cancellable {
    const request = { segmentNumber: this.#parts.log.activeSegment, done };
    this.#pending.push(request);
    return { cancel: () => this.#complete((other) => other === request) };
  }

  /** Rejects all calls unless the disk has space for another segment, which takes at least one block. */
  checkSpace(): boolean {
    const { diskBudget } = this.#parts;
    if (diskBudget.bytesFor('upkeep') >= 0) return true;
    this.#complete(() => true, diskBudget.rejection());
    return false;
  }

  /** Completes the calls whose segments have all left the log. */
  resolveFinished(): void {
    const { log } = this.#parts;
    const isFinished = ({ segmentNumber }: Request) =>
      segmentNumber < log.activeSegment && !log.sealed.has(segmentNumber);
    if (!this.#pending.some(isFinished)) return;
    try {
      this.#complete(isFinished, undefined, { skippedFiles: log.finishRemovals() });
    } catch (error) {
      this.rejectAll({ file: log.directory, problem: String(error) });
    }
  }

  rejectAll({ file, problem }: { readonly file: string; readonly problem: string }): void {
    const advice = 'Deleted data may still be in the log. Fix the problem, then compact again.';
    const message = `Could not compact ${file}: ${problem.replace(/\.$/, '')}. ${advice}`;
    this.#complete(() => true, new HoldfastError('COMPACTION_FAILED', 'rejected', message));
  }

  /** Removes and returns all calls, which the caller must complete. */
  takeAll(): Call[] {
    return this.#pending.splice(0).map(({ done }) => ({ finish: (error) => done(error, undefined) }));
  }

  #complete(selects: (request: Request) => boolean, error?: HoldfastError, result?: CompactionResult): void {
    for (const { done } of this.#pending.filter(selects)) {
      this.#parts.commits.completeWhenWritten({
        finish: (failure) => done(failure ?? error, failure ? undefined : result),
      });
    }
    this.#pending = this.#pending.filter((request) => !selects(request));
  }
}
