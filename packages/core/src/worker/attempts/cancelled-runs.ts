import { type Attempt, type Clock, type HandlerAfterCancel, type JobId, JobTimeoutError } from '@holdfast/contract';
import { perStore } from '@holdfast/contract/internal';
import { isCausedByAbort } from '../../errors/handler-errors.js';
import { toJobError } from '../../errors/job-error.js';
import type { Ending } from '../outcomes/outcome.js';
import type { RunningJob } from './running-job.js';

/** How many finished handlers are remembered for each store. Running handlers are always tracked. */
const ENDED_KEPT = 1000;

type AttemptOfWorker = Pick<Attempt, 'worker' | 'startedAtMs' | 'endedAtMs'>;
type EndedAfterCancel = HandlerAfterCancel & { readonly endedAtMs: number };

/**
 * Tracks what this process's handlers do after their jobs are cancelled. Memory is enough: a handler does not outlive
 * its process, and nothing it does after the cancellation changes the store.
 */
export class CancelledRuns {
  readonly #workers = new Set<{ readonly name: string; readonly sinceMs: number }>();
  readonly #running = new Map<JobId, HandlerAfterCancel>();
  readonly #ended = new Map<JobId, EndedAfterCancel>();
  /** The end time of the most recently evicted entry. */
  #evictedUntilMs = Number.NEGATIVE_INFINITY;

  /**
   * Registers a worker, which reports on all attempts that start from now on.
   * @returns a function that unregisters it
   */
  register(name: string, clock: Clock): () => void {
    const worker = { name, sinceMs: clock.now() };
    this.#workers.add(worker);
    return () => this.#workers.delete(worker);
  }

  /**
   * Whether this process can report on the given attempt. The worker's name is not enough, because a new worker may
   * reuse it after a restart.
   */
  knows({ worker, startedAtMs, endedAtMs = startedAtMs }: AttemptOfWorker): boolean {
    if (endedAtMs <= this.#evictedUntilMs) return false;
    return [...this.#workers].some(({ name, sinceMs }) => name === worker && sinceMs <= startedAtMs);
  }

  of(id: JobId): HandlerAfterCancel | undefined {
    return this.#running.get(id) ?? this.#ended.get(id);
  }

  /** Records that the handler's signal was just aborted. */
  recordAbort(run: RunningJob, clock: Clock): void {
    const { id, attempt } = run.leased;
    const aborted = { attempt, heardAtMs: clock.now() };
    this.#running.set(id, aborted);
    void this.#untilEnded(run, aborted, clock);
  }

  async #untilEnded(run: RunningJob, aborted: HandlerAfterCancel, clock: Clock): Promise<void> {
    const outcome = await run.workFinished();
    const { id } = run.leased;
    this.#running.delete(id);
    this.#end(id, { ...aborted, ...endOf(run, outcome, clock.now()) });
  }

  /** Records a handler that finished before its worker learned of the cancellation. */
  recordEarlyEnd(run: RunningJob, outcome: Ending, clock: Clock): void {
    // A handler that timed out may still be running, so its outcome is unknown.
    if (outcome.kind === 'failed' && outcome.thrown instanceof JobTimeoutError) return;
    const { id, attempt } = run.leased;
    this.#end(id, { attempt, ...endOf(run, outcome, clock.now()) });
  }

  #end(id: JobId, ended: EndedAfterCancel): void {
    this.#ended.delete(id);
    this.#ended.set(id, ended);
    if (this.#ended.size <= ENDED_KEPT) return;
    for (const [oldest, { endedAtMs }] of this.#ended) {
      this.#ended.delete(oldest);
      this.#evictedUntilMs = endedAtMs;
      return;
    }
  }
}

function endOf({ aborted }: RunningJob, outcome: Ending, endedAtMs: number): Omit<EndedAfterCancel, 'attempt'> {
  if (outcome.kind === 'completed') return { endedAtMs, ended: 'returned' };
  if (outcome.kind !== 'failed' || isCausedByAbort(outcome.thrown, aborted)) return { endedAtMs, ended: 'stopped' };
  return { endedAtMs, ended: 'failed', error: toJobError(outcome.thrown) };
}

/**
 * Returns the record of cancelled handlers for a store. It lets the admin API report on them without knowing the
 * workers.
 */
export const cancelledRunsOf: (store: object) => CancelledRuns = perStore(() => new CancelledRuns());
