import type {
  ActionOrigin,
  ActionOutcome,
  EraseOutcome,
  GroupLimits,
  GroupPage,
  GroupStatus,
  GroupsRequest,
  JobId,
  JobState,
  JobStore,
  LimitBounds,
  PauseOptions,
  QueueLimitStatus,
  QueuePause,
  RedriveOptions,
  RedriveOutcome,
  Selection,
} from '@holdfast/contract';
import { checkOptions, optionsOf, WARN_OF_OTHERS } from '@holdfast/contract/internal';
import { eraseJobs } from '../erasure/erase-jobs.js';
import { JobDependencies } from '../flows/job-dependencies.js';
import { Limits } from '../queue-settings/limits/limits.js';
import { checkTransfer } from '../queue-settings/rules/check-transfer.js';
import { REDRIVE_OPTIONS, withDefaultActor } from '../runtime/default-actor.js';
import { JobRetry } from '../steps/retry/job-retry.js';
import { transferJobs } from '../steps/transfer-jobs.js';
import { type CleanOptions, cleanJobs } from './clean-jobs.js';
import { requireOwnJobs } from './own-jobs.js';
import { type RescheduleOptions, type RescheduleOutcome, rescheduleJobs, startTimeOf } from './reschedule-jobs.js';
import { type RunNowOutcome, runJobsNow } from './run-jobs-now.js';

/**
 * The options of `Queue.groups`. `limit` is from 1 to 200, and defaults to 50.
 * @interface
 */
export type GroupsOptions = Partial<Omit<GroupsRequest, 'queue'>>;

/**
 * The methods of `Queue` that steer its jobs without reading their payloads: actions, pauses and limits. Each change is
 * durable once it resolves, and is recorded with the actor and reason in `by`; the default actor is `application`. An
 * action that is given the id of another queue's job throws an `InvalidArgumentError`, and changes nothing.
 */
export abstract class QueueControls<Transaction> {
  readonly name: string;
  readonly store: JobStore<Transaction>;

  constructor(name: string, store: JobStore<Transaction>) {
    this.name = name;
    this.store = store;
  }

  /**
   * Retries dead jobs: they become ready, get all their attempts again, and go behind the waiting jobs of their
   * priority. Takes ids, or `'allDead'` for all dead jobs. `finalFailures` reports the jobs that ended at a step which
   * a retry does not run again.
   *
   * Unless you pass a single id or `includeStale`, stale jobs stay dead, and `skipped` counts them by reason. A job
   * that stops its ordered group is never skipped.
   * @example
   * await orders.redrive('allDead', { resetFailedStep: true, reason: 'The carrier is back.' });
   */
  async redrive(
    jobs: readonly JobId[] | 'allDead',
    by?: Partial<ActionOrigin> & RedriveOptions,
  ): Promise<RedriveOutcome> {
    const retry = new JobRetry(this.store, { ...by });
    return this.#act(jobs, () => retry.run(this.#dead(jobs), withDefaultActor(by, REDRIVE_OPTIONS)));
  }

  /**
   * Cancels scheduled, ready or running jobs, and aborts the signals of running handlers. Takes ids, or selects all
   * scheduled or ready jobs.
   */
  async cancel(
    jobs: readonly JobId[] | 'allScheduled' | 'allReady',
    by?: Partial<ActionOrigin>,
  ): Promise<ActionOutcome> {
    return this.#act(jobs, () => this.store.cancel(this.#waiting(jobs), withDefaultActor(by)));
  }

  /**
   * Permanently deletes jobs. Running jobs are skipped, so cancel them first. Takes ids, or `'allDead'` for all dead
   * jobs.
   *
   * The next job of a deleted job's ordered group can start, and the jobs of a flow that still wait for it are
   * cancelled. Its spawned jobs and copies of its data can remain: to delete those too, use `erase`.
   */
  async remove(jobs: readonly JobId[] | 'allDead', by?: Partial<ActionOrigin>): Promise<ActionOutcome> {
    return this.#act(jobs, () => new JobDependencies(this.store).remove(this.#dead(jobs), withDefaultActor(by)));
  }

  /**
   * Permanently deletes jobs in any state, with the jobs that they have spawned in any queue, their steps, streams and
   * messages, and the copies of their data elsewhere in the store. It cancels those that are running, and is safe to
   * repeat. See docs/recipes/erasing-personal-data.md.
   *
   * Their parents and dependants stay, and continue as after `remove`. For those, an erased result is `resultLost`.
   * What is left of a job that has already been deleted is erased too. Each call reads all flows, so pass many ids at
   * once. A log's files hold the data until `eraseDeletedData` or a compaction rewrites them.
   * @example
   * const { done, spawned } = await orders.erase(ids, { reason: 'Erasure request 2291' });
   */
  async erase(ids: readonly JobId[], by?: Partial<ActionOrigin>): Promise<EraseOutcome> {
    await requireOwnJobs(this.store, this.name, ids);
    return eraseJobs(this.store, ids, withDefaultActor(by), this.name);
  }

  /**
   * Permanently deletes the jobs that have been in a state for at least `olderThanMs`, by the store's clock, with the
   * same effects as `remove`. It works in batches, and spares jobs that change state meanwhile.
   * @example
   * const { done } = await mail.clean({ state: 'dead', olderThanMs: 86_400_000 });
   */
  async clean(options: CleanOptions, by?: Partial<ActionOrigin>): Promise<ActionOutcome> {
    return cleanJobs(this.store, this.name, options, withDefaultActor(by));
  }

  /**
   * Makes scheduled jobs ready immediately, by ending a job's delay, its backoff, or the backoff of one of its steps.
   * Takes ids, or `'allScheduled'` for all scheduled jobs.
   *
   * It skips a job that waits for other jobs. It also skips one that waits in `sleep`, `receive` or `spawn`, and lists
   * it in `reasons`. If you have deployed a handler that no longer has that wait, call `queue.store.runNow({ ids }, {
   * actor })`, which does not check the job's steps.
   */
  async runNow(jobs: readonly JobId[] | 'allScheduled', by?: Partial<ActionOrigin>): Promise<RunNowOutcome> {
    return this.#act(jobs, () => runJobsNow(this.store, this.#waiting(jobs), withDefaultActor(by)));
  }

  /**
   * Changes when scheduled or ready jobs start, including those that are waiting for a retry. Takes ids, and
   * either `delayMs` or `runAt`.
   *
   * It skips running and finished jobs. It also skips jobs that wait in a step or for another job, or that would expire
   * first, and lists those in `reasons`. A job in an ordered group keeps its position, so the jobs behind it wait too.
   * @example
   * await mail.reschedule([id], { delayMs: 3_600_000 });
   */
  async reschedule(
    ids: readonly JobId[],
    options: RescheduleOptions,
    by?: Partial<ActionOrigin>,
  ): Promise<RescheduleOutcome> {
    const runAtMs = await startTimeOf(this.store, options);
    return this.#act(ids, () => rescheduleJobs(this.store, { ids }, runAtMs, withDefaultActor(by)));
  }

  /**
   * Changes the priority of scheduled or ready jobs. Takes ids, or selects all scheduled or ready jobs.
   * @param priority From 0 to 4,294,967,295. Jobs with a lower number run first.
   */
  async reprioritise(
    jobs: readonly JobId[] | 'allScheduled' | 'allReady',
    priority: number,
    by?: Partial<ActionOrigin>,
  ): Promise<ActionOutcome> {
    return this.#act(jobs, () => this.store.reprioritise(this.#waiting(jobs), priority, withDefaultActor(by)));
  }

  /**
   * Moves scheduled or ready jobs to another queue. Takes ids, or selects all scheduled or ready jobs.
   *
   * A job keeps its options, its history and its position in the order, but releases its dedupe key. It follows the new
   * queue's pause and retention settings. Its payload is not converted, so the codec of that queue must have the same
   * `id`, or be able to decode the payload.
   * @throws InvalidArgumentError if the other queue's codec cannot decode a payload
   */
  async transfer(
    jobs: readonly JobId[] | 'allScheduled' | 'allReady',
    queue: string,
    by?: Partial<ActionOrigin>,
  ): Promise<ActionOutcome> {
    const { store } = this;
    const transfer = async (): Promise<ActionOutcome> => {
      await checkTransfer(store, this.#waiting(jobs), queue);
      return transferJobs(store, this.#waiting(jobs), queue, withDefaultActor(by));
    };
    return this.#act(jobs, transfer, queue);
  }

  /**
   * Stops jobs of this queue from starting, until `resume` is called or `forMs` milliseconds have passed. Running jobs
   * continue. The pause survives restarts.
   */
  async pause(by?: Partial<ActionOrigin> & PauseOptions, options?: PauseOptions): Promise<QueuePause> {
    if (typeof by !== 'string')
      checkOptions(optionsOf('pause'), { ...by, ...options }, ['actor', 'reason', 'forMs'], WARN_OF_OTHERS);
    return this.store.pause(this.name, withDefaultActor(by, Object.keys({ ...by })), options ?? by);
  }

  /** Ends a pause. Returns whether the queue was paused. */
  async resume(by?: Partial<ActionOrigin>): Promise<boolean> {
    return this.store.resume(this.name, withDefaultActor(by));
  }

  /** Whether any process has paused the queue. The pause of a group does not count. */
  async isPaused(): Promise<boolean> {
    const [summary] = await this.store.queues([this.name]);
    return summary?.paused !== undefined;
  }

  /**
   * Stops the jobs of one group from starting, until `resumeGroup` is called or `forMs` milliseconds have passed.
   * Running jobs continue. The group need not have jobs yet.
   */
  async pauseGroup(
    group: string,
    by: Partial<ActionOrigin> & PauseOptions = {},
    options?: PauseOptions,
  ): Promise<QueuePause> {
    checkOptions(optionsOf('pauseGroup'), by, ['actor', 'reason', 'forMs']);
    const { actor: _actor, reason: _reason, ...duration } = by;
    return this.#limits.pauseGroup(this.name, group, withDefaultActor(by, ['forMs']), options ?? duration);
  }

  /** Ends the pause of a group. Returns whether it was paused. */
  async resumeGroup(group: string, by?: Partial<ActionOrigin>): Promise<boolean> {
    return this.#limits.resumeGroup(this.name, group, withDefaultActor(by));
  }

  /**
   * Overrides the queue's declared `concurrency` or `rate`, in all processes and across restarts and deployments. Each
   * call replaces the previous override, and `null` clears it. Returns whether anything changed.
   *
   * A field that is `null` means no limit. Changing a limit never aborts a running job.
   */
  async setLimits(limits: LimitBounds | null, by?: Partial<ActionOrigin>): Promise<boolean> {
    return this.#limits.set({ kind: 'queue', queue: this.name }, limits, withDefaultActor(by));
  }

  /**
   * Overrides the `concurrency`, `rate` or `weight` of one group, in all processes and across restarts and deployments.
   * Each call replaces the group's previous override, and `null` clears it. Returns whether anything changed.
   *
   * Fields that are omitted keep the values that the queue has for all groups. A `concurrency` or `rate` of `null`
   * means no limit for this group.
   */
  async setGroupLimits(group: string, limits: GroupLimits | null, by?: Partial<ActionOrigin>): Promise<boolean> {
    return this.#limits.set({ kind: 'group', queue: this.name, group }, limits, withDefaultActor(by));
  }

  /** Returns the limits of this queue, of its groups and of its limiters, and how much of them is in use. */
  async limits(): Promise<QueueLimitStatus> {
    return this.#limits.ofQueue(this.name);
  }

  /**
   * Lists the groups with the largest backlogs, followed by groups that have only a pause or limits of their own. It
   * returns up to `limit` groups, 50 by default.
   */
  async groups(options: GroupsOptions = {}): Promise<GroupPage<GroupStatus>> {
    checkOptions(optionsOf('groups'), options, ['limit', 'prefix', 'heldByDeadJob']);
    return this.#limits.groups({ ...options, limit: options.limit ?? 50, queue: this.name });
  }

  async #act<Outcome extends ActionOutcome>(
    jobs: readonly JobId[] | string,
    action: () => Promise<Outcome>,
    target?: string,
  ): Promise<Outcome> {
    if (Array.isArray(jobs)) await requireOwnJobs(this.store, this.name, jobs, target);
    return action();
  }

  /** Created on use, because a store need not support limits. */
  get #limits(): Limits {
    return new Limits(this.store);
  }

  #waiting(jobs: readonly JobId[] | 'allScheduled' | 'allReady'): Selection {
    if (jobs === 'allReady') return this.#all('ready');
    return jobs === 'allScheduled' ? this.#all('scheduled') : { ids: jobs };
  }

  #dead(jobs: readonly JobId[] | 'allDead'): Selection {
    return jobs === 'allDead' ? this.#all('dead') : { ids: jobs };
  }

  #all(state: JobState): Selection {
    return { all: { state, queue: this.name } };
  }
}
