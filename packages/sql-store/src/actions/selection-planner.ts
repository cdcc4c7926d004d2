import {
  type BlockReason,
  InvalidArgumentError,
  JOB_STATES,
  type JobFilter,
  type JobId,
  type JobState,
  type PlannedBatch,
  type PlanRequest,
  type SelectionPlan,
} from '@holdfast/contract';
import { type DebounceExemptions, deadJobsHold, isAllDead, isSearch, largestCounts } from '@holdfast/contract/internal';
import { locate } from '../leases/settlement.js';
import type { RulesCache } from '../limits/rules-cache.js';
import type { JobBrowser } from '../queries/job-browser.js';
import type { QueueRegistry } from '../queue-registry.js';
import { type JobIds, NO_MATCH } from '../rows/job-ids.js';
import { hasFailed } from '../rows/suspension.js';
import type { LocatedRow, Queries } from '../statements.js';
import { decodeAsOf, encodeAsOf } from './as-of.js';
import { blockedDebounced } from './redrive.js';

const SAMPLES_MAX = 5;
/** A slice that has searched this long returns its cursor, even if it has found no jobs. */
const SLICE_MS_MAX = 1000;

type Counted = { readonly state: JobState | 'missing'; readonly queue?: string; readonly count: number };

/** Jobs that an action applies to, unless they have changed since the snapshot. */
export interface SelectionSlice {
  readonly numbers: readonly number[];
  readonly snapshot: string;
  readonly next?: string;
}

export interface SelectionPlannerParts {
  readonly database: Queries;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly browser: JobBrowser;
  readonly rules: RulesCache;
  /** The prefix of this store's `asOf` tokens. */
  readonly prefix: string;
}

/** Previews the jobs that a selection matches, and splits them into slices. */
export class SelectionPlanner {
  readonly #parts: SelectionPlannerParts;

  constructor(parts: SelectionPlannerParts) {
    this.#parts = parts;
  }

  async plan(planned: PlanRequest, scanMax = Number.POSITIVE_INFINITY): Promise<SelectionPlan> {
    const { database, queues } = this.#parts;
    if ('ids' in planned) return this.#planIds([...new Set(planned.ids)], planned.redrive);
    const filter = planned.all;
    // The database can count an error group without returning its jobs.
    const { errorFingerprint, ...others } = filter;
    if (isSearch(others)) return this.#planSearch(filter, scanMax);
    if ((filter.name ?? errorFingerprint) !== undefined) {
      const snapshot = await this.snapshot();
      const states = filter.state === undefined ? JOB_STATES : [filter.state];
      return this.#planOf(filter, snapshot, await this.#parts.browser.count(filter, snapshot, states));
    }
    const [queueId] = filter.queue === undefined ? [null] : await queues.known([filter.queue]);
    if (queueId === undefined) return this.#planOf(filter, await this.snapshot(), []);
    const [row] = await database.run('plannedCounts', [queueId]);
    const counts = (row?.counts ?? [])
      .map(([queue, state, count]) => ({ queue, state, count }))
      .filter(({ state }) => filter.state === undefined || filter.state === state);
    const plan = await this.#planOf(filter, row?.snapshot ?? '', counts);
    const candidates = counts.length > 0 && isAllDead(filter) ? await database.run('anyStaleCandidate', [queueId]) : [];
    return candidates.length > 0 ? { ...plan, mayBeStale: true } : plan;
  }

  /** A database that has lost commits reuses their transaction numbers, so older snapshots can see newer changes. */
  async maxAgeMs(): Promise<number> {
    const { database } = this.#parts;
    await database.run('protectIds', [false]);
    const [row] = await database.run('sinceSkip', []);
    return row?.elapsed_ms ?? Number.POSITIVE_INFINITY;
  }

  /** Returns the current database snapshot. */
  async snapshot(): Promise<string> {
    const [row] = await this.#parts.database.run('snapshot', []);
    return row?.snapshot ?? '';
  }

  /**
   * Returns the snapshot of an earlier plan.
   * @throws InvalidArgumentError if this store did not issue `asOf`
   */
  async snapshotAt(asOf: string): Promise<string> {
    const { database, prefix } = this.#parts;
    const moment = decodeAsOf(asOf, prefix);
    const [row] = moment === undefined ? [] : await database.run('hasBeen', [moment.end]);
    if (moment === undefined || row?.has_been !== true) {
      const hint = 'If the database was restored or moved to another server, plan the action again.';
      throw new InvalidArgumentError('selection.asOf', asOf, 'a value returned by plan()', hint);
    }
    return moment.text;
  }

  /** @throws InvalidArgumentError, CursorInvalidError */
  async slice({ all, asOf, limit, cursor }: PlannedBatch): Promise<SelectionSlice> {
    const { jobIds, browser } = this.#parts;
    const snapshot = await this.snapshotAt(asOf);
    const below = cursor === undefined ? null : jobIds.cursor(cursor);
    const numbers: number[] = [];
    const bounds = { limit, scanMax: Number.POSITIVE_INFINITY, longestMs: SLICE_MS_MAX };
    const { next } = await browser.find(all, snapshot, below, bounds, ({ number }) => numbers.push(number));
    return { numbers, snapshot, ...(next === undefined ? {} : { next: jobIds.id(next) }) };
  }

  async #planIds(ids: readonly JobId[], redrive: DebounceExemptions | undefined): Promise<SelectionPlan> {
    const { database, jobIds } = this.#parts;
    const snapshot = await this.snapshot();
    const numbers = ids.map((id) => jobIds.number(id));
    const located = await locate(
      database,
      numbers.map((number) => ({ number })),
    );
    const counts = numbers.map((number): Counted => {
      const job = located.get(number);
      if (job === undefined) return { state: 'missing', count: 1 };
      return { state: job.state, queue: job.queue, count: 1 };
    });
    const samples = numbers.filter((number) => number !== NO_MATCH && located.has(number)).slice(0, SAMPLES_MAX);
    const dead = numbers.flatMap((number) => located.get(number) ?? []).filter(({ state }) => state === 'dead');
    const stale = await this.#staleAmong(dead.map(({ number }) => number));
    const blocked = redrive && (await this.#blockedAmong(dead, redrive));
    return { ...this.#toPlan(snapshot, counts, samples, true), ...stale, ...blocked };
  }

  async #blockedAmong(dead: readonly LocatedRow[], exemptions: DebounceExemptions) {
    const { database, jobIds, rules } = this.#parts;
    const blocked: Record<JobId, BlockReason> = {};
    for (const { number } of dead.filter(hasFailed)) blocked[jobIds.id(number)] = 'neverStarted';
    const started = dead.filter((job) => !hasFailed(job)).map(({ number }) => number);
    if (started.length > 0) {
      for (const number of await blockedDebounced(database, started, await rules.current(), exemptions))
        blocked[jobIds.id(number)] = 'debounced';
    }
    return Object.keys(blocked).length > 0 ? { blocked } : {};
  }

  async #staleAmong(dead: readonly number[]): Promise<Pick<SelectionPlan, 'superseded' | 'expiring'>> {
    const { database, jobIds } = this.#parts;
    const found = dead.length === 0 ? [] : await database.run('staleCandidates', [dead]);
    if (found.length === 0) return {};
    const rules = await this.#parts.rules.current();
    const rows = new Map(found.map((row) => [row.number, row]));
    const candidates = dead.flatMap((number) => rows.get(number) ?? []);
    const superseded = candidates.filter(
      ({ is_superseded, queue, group_key }) =>
        is_superseded && (group_key === null || !deadJobsHold(rules.groups(queue))),
    );
    const expiring = candidates.filter(({ has_expiry }) => has_expiry);
    return {
      ...(superseded.length > 0 && { superseded: superseded.map(({ number }) => jobIds.id(number)) }),
      ...(expiring.length > 0 && { expiring: expiring.map(({ number }) => jobIds.id(number)) }),
    };
  }

  async #planSearch(filter: JobFilter, scanMax: number): Promise<SelectionPlan> {
    const snapshot = await this.snapshot();
    const counts = new Map<string, Counted>();
    const samples: number[] = [];
    const bounds = { limit: Number.POSITIVE_INFINITY, scanMax, longestMs: Number.POSITIVE_INFINITY };
    const { next } = await this.#parts.browser.find(filter, snapshot, null, bounds, ({ number, state, queue }) => {
      if (samples.length < SAMPLES_MAX) samples.push(number);
      const key = `${state} ${queue}`;
      counts.set(key, { state, queue, count: (counts.get(key)?.count ?? 0) + 1 });
    });
    return this.#toPlan(snapshot, [...counts.values()], samples, next === undefined);
  }

  async #planOf(filter: JobFilter, snapshot: string, counts: readonly Counted[]): Promise<SelectionPlan> {
    const samples: number[] = [];
    const bounds = { limit: SAMPLES_MAX, scanMax: SAMPLES_MAX, longestMs: SLICE_MS_MAX };
    if (counts.length > 0) {
      await this.#parts.browser.find(filter, snapshot, null, bounds, ({ number }) => samples.push(number));
    }
    return this.#toPlan(snapshot, counts, samples, true);
  }

  #toPlan(snapshot: string, counts: readonly Counted[], samples: readonly number[], isExact: boolean): SelectionPlan {
    const { prefix, jobIds } = this.#parts;
    const states: Partial<Record<JobState | 'missing', number>> = {};
    for (const { state, count } of counts) states[state] = (states[state] ?? 0) + count;
    return {
      asOf: encodeAsOf(snapshot, prefix),
      matched: { value: counts.reduce((sum, { count }) => sum + count, 0), relation: isExact ? 'exact' : 'atLeast' },
      states,
      queues: largestCounts(counts, 'queue'),
      samples: samples.map((number) => jobIds.id(number)),
    };
  }
}
