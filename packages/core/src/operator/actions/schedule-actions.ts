import type { ActionOrigin, JobId, JobStore, ScheduleQuery } from '@holdfast/contract';
import { Schedules } from '../../schedules/schedules.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog, EntryDetails } from '../audit/activity-log.js';
import { createdOutcome } from '../audit/entry-parts.js';
import { requestKey } from '../audit/request-key.js';
import { rejectInternalQueue } from '../checks/queue-names.js';
import { rejectUnseenPause, type SeenPause } from '../checks/unseen-changes.js';

type ScheduleCall<Result> = (schedules: Schedules, queue: string, key: string, by: ActionOrigin) => Promise<Result>;

interface Backfill extends ScheduleQuery {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Each action is recorded in the audit trail, and in the schedule's own history. */
export class ScheduleActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;

  constructor(store: JobStore, activity: ActivityLog) {
    this.#store = store;
    this.#activity = activity;
  }

  /** @returns `false` if it was already paused */
  pause(name: ScheduleQuery, by: ActingPerson): Promise<boolean> {
    return this.#apply('pauseSchedule', name, by, (schedules, ...target) => schedules.pause(...target));
  }

  /** @returns `false` if it was not paused */
  resume(name: ScheduleQuery, by: ActingPerson, expected?: SeenPause): Promise<boolean> {
    return this.#apply('resumeSchedule', name, by, async (schedules, queue, key, origin) => {
      if (expected !== undefined) rejectUnseenPause((await schedules.getOrThrow(queue, key)).paused, expected);
      return schedules.resume(queue, key, origin);
    });
  }

  runNow(name: ScheduleQuery, by: ActingPerson): Promise<{ readonly id: JobId }> {
    return this.#apply('runScheduleNow', name, by, (schedules, ...target) => schedules.runNow(...target));
  }

  remove(name: ScheduleQuery, by: ActingPerson): Promise<boolean> {
    return this.#apply('removeSchedule', name, by, async (schedules, queue, key, origin) => {
      // A mistyped key must not look like a success.
      await schedules.getOrThrow(queue, key);
      return schedules.remove(queue, key, origin);
    });
  }

  /** Passes the request id to the store, so that anyone can repeat the request. Each attempt gets an audit entry. */
  async backfill({ queue, key, fromMs, toMs }: Backfill, by: ActingPerson, requestId: string): Promise<JobId[]> {
    const schedules = this.#schedulesOf(queue);
    const run = () => schedules.backfill(queue, key, fromMs, toMs, { ...actionOrigin(by), requestId });
    const jobs = await this.#activity.record(by, 'backfill', { queue, schedule: key }, run, backfillDetails);
    return jobs.map(({ id }) => id);
  }

  /**
   * Like `backfill`, but the request id belongs to the actor, and all attempts share one audit entry.
   * @returns the number of jobs
   */
  async backfillOnce({ queue, key, fromMs, toMs }: Backfill, by: ActingPerson, requestId: string): Promise<number> {
    const schedules = this.#schedulesOf(queue);
    // The entry's key includes the range, so that reusing an id for another one cannot overwrite the first entry.
    const entryKey = requestKey(by.actor, requestId, 'backfill', JSON.stringify({ queue, key, fromMs, toMs }));
    const { begun, before } = await this.#activity.beginOnce(by, 'backfill', { queue, schedule: key }, entryKey);
    if (before?.outcome !== undefined) return before.outcome.done;
    const options = { ...actionOrigin(by), requestId: requestKey(by.actor, requestId, 'backfill') };
    const run = () => schedules.backfill(queue, key, fromMs, toMs, options);
    return (await this.#activity.execute(begun, run, backfillDetails)).length;
  }

  async #apply<Result>(
    action: string,
    { queue, key }: ScheduleQuery,
    by: ActingPerson,
    call: ScheduleCall<Result>,
  ): Promise<Result> {
    const schedules = this.#schedulesOf(queue);
    const run = () => call(schedules, queue, key, actionOrigin(by));
    return this.#activity.record(by, action, { queue, schedule: key }, run);
  }

  #schedulesOf(queue: string): Schedules {
    rejectInternalQueue(queue, 'queue');
    return new Schedules(this.#store);
  }
}

function backfillDetails(jobs: readonly unknown[]): EntryDetails {
  return { outcome: createdOutcome(jobs.length) };
}
