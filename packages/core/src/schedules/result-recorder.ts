import { type Clock, type JobStore, type LeasedJob, StoreClosedError } from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf } from '@holdfast/contract/internal';
import { pause, retryPauseMs } from '../runtime/delays.js';
import { resultNotes } from './storage/schedule-notes.js';
import { scheduleId } from './storage/schedule-record.js';
import { type EndedRun, jobOf, type RunResult, withRuns } from './storage/schedule-results.js';
import { ScheduleTable } from './storage/schedule-table.js';

/** A schedule names up to 20 jobs, and `jobStates` takes 1,000. */
const BATCH_RUNS = 50;
const PENDING_MAX = 10_000;

type PendingRun = EndedRun & { readonly schedule: string };

/** Stores how a worker's scheduled jobs ended, so that their schedules still know after the jobs are deleted. */
export class ResultRecorder {
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #table: ScheduleTable;
  readonly #task: BackgroundTask;
  readonly #pending: PendingRun[] = [];
  readonly #closing = new AbortController();
  #draining: Promise<void> | undefined;

  constructor(store: JobStore, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
    this.#table = new ScheduleTable(store);
    this.#task = backgroundTasksOf(store).create('recording of schedule results');
  }

  /** Ignores a job that no schedule enqueued. */
  add({ id, queue, meta }: Pick<LeasedJob, 'id' | 'queue' | 'meta'>, result: RunResult): void {
    const key = meta?.schedule?.key;
    if (key === undefined || this.#pending.length >= PENDING_MAX) return;
    this.#pending.push({ schedule: scheduleId(queue, key), jobId: id, result });
    this.#draining ??= this.#drain();
  }

  /** Stores what is pending, and gives up at the first failure. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#task.reset();
    await this.#draining;
  }

  async #drain(): Promise<void> {
    const { signal } = this.#closing;
    for (let failures = 0; this.#pending.length > 0;) {
      try {
        const batch = this.#pending.slice(0, BATCH_RUNS);
        if (await this.#save(batch)) this.#pending.splice(0, batch.length);
        failures = 0;
        this.#task.succeeded();
      } catch (error) {
        if (signal.aborted || error instanceof StoreClosedError) break;
        this.#task.failed(error);
        await pause(this.#clock, retryPauseMs(++failures), signal);
      }
    }
    this.#draining = undefined;
  }

  /** @returns false if another worker wrote first or a schedule was removed, and nothing was saved */
  async #save(batch: readonly PendingRun[]): Promise<boolean> {
    const scheduleIds = [...new Set(batch.map(({ schedule }) => schedule))];
    const guards = await this.#table.notes.removalGuards(scheduleIds);
    const { schedules, nowMs } = await this.#table.get(scheduleIds);
    if (schedules.length === 0) return true;
    const stored = await this.#table.notes.resultsOf(schedules.map(({ record }) => record));
    const named = schedules.map(({ record }) => record.outcomes.flatMap((outcome) => jobOf(outcome) ?? []).reverse());
    const unknown = named.flatMap((ids, index) => ids.filter((id) => !(id in stored[index]!.results.byJob)));
    const known = new Map(batch.map(({ jobId, result }) => [jobId, result]));
    await this.#addRetained(known, unknown);
    const writes = schedules.flatMap(({ id, record }, index) => {
      const before = stored[index]!;
      const older = batch.filter(({ schedule, jobId }) => schedule === id && !named[index]!.includes(jobId));
      const recent = named[index]!.flatMap((jobId) => (known.has(jobId) ? { jobId, result: known.get(jobId)! } : []));
      const results = withRuns(before.results, record, [...older, ...recent]);
      return [...resultNotes(id, before, results, nowMs), guards.get(id)!];
    });
    return (await this.#store.commit({ writes })).outcome === 'committed';
  }

  /** Finds the results that no worker recorded, such as those of cancelled jobs. */
  async #addRetained(known: Map<string, RunResult>, jobIds: readonly string[]): Promise<void> {
    const ids = jobIds.filter((id) => !known.has(id));
    if (ids.length === 0) return;
    for (const [index, state] of (await this.#store.jobStates(ids)).entries()) {
      if (state === 'completed' || state === 'dead' || state === 'cancelled') known.set(ids[index]!, state);
    }
  }
}
