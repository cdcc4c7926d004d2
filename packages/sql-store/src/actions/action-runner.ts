import {
  type ActionOrigin,
  type ActionOutcome,
  type JobEnding,
  type JobId,
  type JobState,
  LIFECYCLE,
  type Selection,
} from '@holdfast/contract';
import {
  cancellationByAction,
  DEATHS_NAMESPACE,
  type DebounceExemptions,
  debounceExemptionsOf,
  NOTICES_NAMESPACE,
} from '@holdfast/contract/internal';
import { applyCorrections } from '../corrections/corrections.js';
import { type DeathNoticeParts, hasCancelListeners, writeDeathNotices } from '../entries/death-notices.js';
import { transferAndResume } from '../followers/followers.js';
import type { Start } from '../leases/claim-waker.js';
import { locate } from '../leases/settlement.js';
import type { RulesCache } from '../limits/rules-cache.js';
import type { JobBrowser } from '../queries/job-browser.js';
import type { QueueRegistry } from '../queue-registry.js';
import { NO_MATCH } from '../rows/job-ids.js';
import { hasNotices, type LeaseKey } from '../rows/lease-rows.js';
import { hasFailed, isSuspended } from '../rows/suspension.js';
import type { ActionValues, AffectedRow, LocatedRow, Queries, SqlDatabase } from '../statements.js';
import { endJobs } from './end-jobs.js';
import { redrive } from './redrive.js';
import type { SelectionPlanner, SelectionSlice } from './selection-planner.js';

export type Action =
  | { readonly kind: 'redrive' }
  | { readonly kind: 'cancel' | 'remove' | 'runNow' }
  | { readonly kind: 'reschedule'; readonly runAtMs: number }
  | { readonly kind: 'reprioritise'; readonly priority: number }
  | { readonly kind: 'transfer'; readonly queue: string }
  | { readonly kind: 'end'; readonly ending: JobEnding };

/** Jobs per statement. Short statements let claims run between slices. */
const SLICE = 500;
/** A job that changes state during an action is retried, up to this many attempts. */
const ATTEMPTS_MAX = 20;
/** With a snapshot, one retry is enough: the job has either left its planned state or was updated in place. */
const PLANNED_ATTEMPTS_MAX = 2;
const RESCHEDULES_KEPT = 100;

/** A `null` snapshot selects the jobs whether or not they have changed. */
type Selected = Omit<SelectionSlice, 'snapshot'> & { readonly snapshot: string | null };

/** No queue has this id, so a transfer to it moves nothing. */
const NO_QUEUE = 0;

const RELEASING_KEYS: readonly Action['kind'][] = ['cancel', 'remove', 'transfer', 'end'];

type Skipped = Partial<Record<JobState | 'missing', number>>;

export interface ActionListeners {
  /** Called with the queues in which jobs may have become ready. */
  readonly changed: (queueIds: readonly number[]) => void;
  /** Called with the jobs that got a start time in the future. */
  readonly delayed: (jobs: readonly Start[]) => void;
  /** Called with the leases that the action ended. */
  readonly ended: (leases: readonly LeaseKey[]) => void;
  /** Called after a statement that wrote notices. */
  readonly noticed: (namespace: string) => void;
  /** Called after an action that may have released dedupe keys. */
  readonly keysReleased: () => Promise<void>;
}

export interface Cancellation {
  /** The leases that ended. */
  readonly leases: LeaseKey[];
  /** The namespaces in which it wrote notices. */
  readonly noticed: Set<string>;
}

export interface ActionRunnerParts extends DeathNoticeParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly browser: JobBrowser;
  readonly planner: SelectionPlanner;
  readonly rules: RulesCache;
}

export class ActionRunner {
  readonly #parts: ActionRunnerParts;
  readonly #listeners: ActionListeners;

  constructor(parts: ActionRunnerParts, listeners: ActionListeners) {
    this.#parts = parts;
    this.#listeners = listeners;
  }

  /** Applies an action to the selected jobs whose state allows it, and counts the others as skipped. */
  async apply(action: Action, selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    const { numbers, snapshot, next } = await this.#selected(selection);
    const known = numbers.filter((number) => number !== NO_MATCH);
    const skipped: Skipped = known.length < numbers.length ? { missing: numbers.length - known.length } : {};
    let done = 0;
    for (let from = 0; from < known.length; from += SLICE) {
      const slice = { numbers: known.slice(from, from + SLICE), snapshot, exemptions: debounceExemptionsOf(selection) };
      done += await this.#runSlice(action, slice, by, skipped);
    }
    if (done > 0 && RELEASING_KEYS.includes(action.kind)) await this.#listeners.keysReleased();
    if (done > 0 && action.kind === 'remove') await this.#settleCorrections();
    return { matched: numbers.length, done, skipped, ...(next === undefined ? {} : { next }) };
  }

  /** Cancels jobs inside a transaction. Report the result after the commit. */
  async cancelIn(queries: Queries, ids: readonly JobId[], by: ActionOrigin): Promise<Cancellation> {
    const cancellation: Cancellation = { leases: [], noticed: new Set() };
    const listeners: ActionListeners = {
      changed: () => {},
      delayed: () => {},
      ended: (leases) => cancellation.leases.push(...leases),
      noticed: (namespace) => cancellation.noticed.add(namespace),
      keysReleased: async () => {},
    };
    const { batchReads } = this.#parts.database;
    const database: SqlDatabase = { batchReads, run: queries.run.bind(queries), transaction: (work) => work(queries) };
    await new ActionRunner({ ...this.#parts, database }, listeners).apply({ kind: 'cancel' }, { ids }, by);
    return cancellation;
  }

  /** The correction of a job that was cancelled while it ran holds a payload, which must not wait for a sweep. */
  async #settleCorrections(): Promise<void> {
    await applyCorrections(this.#parts.database, (jobs) =>
      this.#listeners.changed(jobs.map(({ queue_id }) => queue_id)),
    );
  }

  /** Applies the action to one slice, retrying the jobs that changed state in the meantime. */
  async #runSlice(
    action: Action,
    { numbers, snapshot, exemptions }: Selected & { readonly exemptions: DebounceExemptions },
    by: ActionOrigin,
    skipped: Skipped,
  ): Promise<number> {
    const attemptsMax = snapshot === null ? ATTEMPTS_MAX : PLANNED_ATTEMPTS_MAX;
    let left = numbers;
    let done = 0;
    const queueId = action.kind === 'transfer' ? await this.#target(action.queue, numbers) : NO_QUEUE;
    for (let attempt = 1; left.length > 0; attempt++) {
      const values: ActionValues = [left, snapshot, by.actor, by.reason ?? null];
      const { rows, blocked } =
        action.kind === 'redrive'
          ? await this.#redrive(values, exemptions)
          : { rows: await this.#run(action, values, queueId) };
      this.#listeners.changed(rows.map(({ queue_id }) => queue_id));
      this.#listeners.ended(
        rows.flatMap(({ number, token }) => (typeof token === 'number' ? [{ number, token }] : [])),
      );
      if (hasNotices(rows)) this.#listeners.noticed(NOTICES_NAMESPACE);
      const changed = new Set(rows.map(({ number }) => number));
      done += changed.size;
      left = left.filter((number) => !changed.has(number));
      const located = await locate(
        this.#parts.database,
        left.map((number) => ({ number })),
      );
      left = left.filter((number) => {
        const job = located.get(number);
        if (job !== undefined && appliesTo(action, job) && !blocked?.has(number) && attempt < attemptsMax) return true;
        const state = job?.state ?? 'missing';
        skipped[state] = (skipped[state] ?? 0) + 1;
        return false;
      });
    }
    return done;
  }

  async #redrive(values: ActionValues, exemptions: DebounceExemptions): ReturnType<typeof redrive> {
    const rules = await this.#parts.rules.current();
    return this.#parts.database.transaction((queries) => redrive(queries, values, rules, exemptions));
  }

  async #reschedule(values: ActionValues, runAtMs: number): Promise<readonly AffectedRow[]> {
    const rows = await this.#parts.database.run('reschedule', [...values, runAtMs, RESCHEDULES_KEPT]);
    this.#listeners.delayed(rows.filter(({ waits_ms }) => waits_ms > 0));
    return rows;
  }

  async #run(
    action: Exclude<Action, { kind: 'redrive' }>,
    values: ActionValues,
    queueId: number,
  ): Promise<readonly AffectedRow[]> {
    const { database, jobIds } = this.#parts;
    const [numbers, snapshot] = values;
    if (action.kind === 'remove') {
      await database.run('recordSuperseded', [numbers]);
      return database.run('remove', [numbers, snapshot]);
    }
    if (action.kind === 'reschedule') return this.#reschedule(values, action.runAtMs);
    if (action.kind === 'reprioritise') return database.run('reprioritise', [...values, action.priority]);
    if (action.kind === 'transfer') return transferAndResume(database, [...values, queueId]);
    if (action.kind === 'runNow') return database.run('runNow', values);
    const end = (queries: Queries) =>
      action.kind === 'end' ? endJobs(queries, values, action.ending, jobIds) : queries.run('cancel', values);
    const cancels = action.kind !== 'end' || action.ending.state === 'cancelled';
    if (cancels && (await hasCancelListeners(database, jobIds))) return this.#cancelWithNotices(values, end);
    return action.kind === 'end' ? database.transaction(end) : end(database);
  }

  async #cancelWithNotices(
    [, , actor, reason]: ActionValues,
    cancel: (queries: Queries) => Promise<readonly AffectedRow[]>,
  ): Promise<readonly AffectedRow[]> {
    const cancellation = cancellationByAction({ actor, ...(reason !== null && { reason }) });
    const { rows, isNoticed } = await this.#parts.database.transaction(async (queries) => {
      const cancelled = await cancel(queries);
      const waiting = cancelled.filter(({ token }) => typeof token !== 'number');
      return { rows: cancelled, isNoticed: await writeDeathNotices(queries, this.#parts, waiting, cancellation) };
    });
    if (isNoticed) this.#listeners.noticed(DEATHS_NAMESPACE);
    return rows;
  }

  /** Returns the id of the target queue. Creates the queue only if at least one job can be transferred. */
  async #target(queue: string, numbers: readonly number[]): Promise<number> {
    const { database, queues } = this.#parts;
    const known = await queues.verified(queue);
    if (known !== undefined) return known;
    const located = await locate(
      database,
      numbers.map((number) => ({ number })),
    );
    if ([...located.values()].every(({ state }) => LIFECYCLE[state].transfer === 'refused')) return NO_QUEUE;
    return (await queues.idsOf([queue])).get(queue) ?? NO_QUEUE;
  }

  /** Resolves a selection to job numbers. Duplicate ids count once. */
  async #selected(selection: Selection): Promise<Selected> {
    const { browser, jobIds, planner } = this.#parts;
    if ('ids' in selection) {
      const numbers = [...new Set(selection.ids)].map((id) => jobIds.number(id));
      return { numbers, snapshot: selection.asOf === undefined ? null : await planner.snapshotAt(selection.asOf) };
    }
    if ('asOf' in selection) return planner.slice(selection);
    const snapshot = await planner.snapshot();
    return { numbers: await browser.numbers(selection.all, snapshot), snapshot };
  }
}

function appliesTo(action: Action, job: LocatedRow): boolean {
  if (action.kind === 'end') return job.state === 'ready' || appliesTo({ kind: 'runNow' }, job);
  if (action.kind === 'transfer' && job.queue === action.queue) return false;
  if ((action.kind === 'runNow' || action.kind === 'reschedule') && isSuspended(job)) return false;
  if (action.kind === 'redrive' && hasFailed(job)) return false;
  return LIFECYCLE[job.state][action.kind] !== 'refused';
}
