import {
  type Clock,
  CursorInvalidError,
  InvalidArgumentError,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobState,
  type LastAttempt,
  type Page,
  type PageRequest,
  type PlannedBatch,
  type Total,
} from '@holdfast/contract';
import { type DebounceExemptions, isAllDead, isSearch, JOB_NAMES, listsPayload } from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import { formatId, parseId } from '../../identity.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { type AsOf, asOfText, parseAsOf } from '../../state/jobs/as-of.js';
import { NONE } from '../../state/jobs/job-columns.js';
import {
  countIn,
  SCAN_SLOTS_MAX,
  type ScanBudget,
  type ScanFilter,
  type ScanPage,
  scanJobs,
} from '../../state/jobs/job-scan.js';
import { STATES, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { EnginePlan, PlanPart } from '../engine-calls.js';
import { blockedAmong } from './blocked-by-key.js';
import { JobMatcher } from './job-matcher.js';
import type { JobReader } from './job-reader.js';
import { mayBeStale, staleAmong } from './stale-jobs.js';

export interface SearchParts {
  readonly table: JobTable;
  readonly log: Pick<SegmentedLog, 'nextLocation' | 'readRecord'>;
  readonly reads: JobReader;
  readonly clock: Clock;
  readonly storeTag: string;
}

/** Maximum number of matches counted per slice of a plan. */
const PLAN_SLICE_JOBS = 20_000;
const PLAN_SAMPLES = 5;
/** Sorting this many jobs takes about as long as a slice may read. */
const SORTED_SLICE_JOBS = 8000;

/** The jobs of one batch of a planned action, and the cursor of the next batch. */
export interface FoundBatch {
  readonly ids: readonly number[];
  readonly next: string | undefined;
}

/** Read-only searches and plans. Each call does one bounded slice of work. */
export class JobSearch {
  readonly #parts: SearchParts;
  readonly #matcher: JobMatcher;

  constructor(parts: SearchParts) {
    this.#parts = parts;
    this.#matcher = new JobMatcher(parts);
  }

  /**
   * Returns one page, or as much of it as one slice finds.
   * @throws CursorInvalidError
   */
  browse(filter: JobFilter, page: PageRequest): Page<JobRow> {
    if (page.dueFirst && filter.state === 'scheduled') return this.#dueFirst(filter, page);
    const { cursor, limit, withPayload, examples, unattempted, scanMax = LIMITS.pageScanDefault } = page;
    const wanted = this.#matcher.scanFilter(filter, { withPayload, examples, unattempted });
    const searching = isSearch(filter);
    const budget = this.#slice(searching ? scanMax : Number.POSITIVE_INFINITY);
    const { slots, nextBelowId, scanned, candidates } = scanJobs(
      this.#parts.table,
      wanted,
      this.#belowId(cursor),
      limit,
      budget,
    );
    const exhausted = nextBelowId === 0;
    const found = {
      rows: slots.map((slot) => this.#row(slot, page)),
      ...(exhausted ? {} : { next: formatId(this.#parts.storeTag, nextBelowId) }),
    };
    if (!searching) return { ...found, total: { value: candidates, relation: 'exact' } };
    return {
      ...found,
      total: this.#found(filter, slots.length, exhausted && cursor === undefined),
      scan: { scanned, exhausted, ...(exhausted ? {} : { candidates }) },
    };
  }

  /** See `PageRequest.dueFirst`. */
  #dueFirst(filter: JobFilter, page: PageRequest): Page<JobRow> {
    const { table, storeTag } = this.#parts;
    const { runAtMs, id, suspensions } = table.columns;
    const wanted = this.#matcher.scanFilter(filter, { unattempted: page.unattempted });
    const budget = this.#slice(Math.min(page.scanMax ?? SORTED_SLICE_JOBS, SORTED_SLICE_JOBS));
    const part = scanJobs(table, wanted, this.#belowId(page.cursor), Number.POSITIVE_INFINITY, budget);
    const rows = part.slots
      .filter((slot) => !suspensions.has(slot))
      .sort((one, other) => runAtMs[one]! - runAtMs[other]! || id[one]! - id[other]!)
      .slice(0, page.limit)
      .map((slot) => this.#row(slot, page));
    const { nextBelowId, scanned, candidates } = part;
    const total = { value: rows.length, relation: 'atLeast' } as const;
    if (nextBelowId === 0) return { rows, total, scan: { scanned, exhausted: true } };
    return { rows, total, next: formatId(storeTag, nextBelowId), scan: { scanned, exhausted: false, candidates } };
  }

  /**
   * Counts one slice of a plan.
   * @throws InvalidArgumentError, CursorInvalidError
   */
  plan({ planned, asOf: text, cursor, jobsMax }: EnginePlan): PlanPart {
    const { table } = this.#parts;
    const asOf = text === undefined ? this.#startPlan() : this.asOf(text);
    if ('ids' in planned) return this.#planIds(planned.ids, planned.redrive, asOf);
    const wanted = this.#matcher.scanFilter(planned.all, { asOf });
    if (text === undefined && !isSearch(planned.all)) {
      const samples = this.#ids(scanJobs(table, wanted, table.nextId, PLAN_SAMPLES));
      const stale = isAllDead(planned.all) && mayBeStale(table, planned.all.queue) && ({ mayBeStale: true } as const);
      return { ...this.#counted(wanted), asOf: asOfText(asOf), samples, ...stale };
    }
    const part = scanJobs(table, wanted, this.#belowId(cursor), PLAN_SLICE_JOBS, this.#slice(jobsMax));
    return {
      asOf: asOfText(asOf),
      ...this.#tally(part.slots),
      samples: this.#ids(part).slice(0, PLAN_SAMPLES),
      scanned: part.scanned,
      ...(part.nextBelowId === 0 ? {} : { next: formatId(this.#parts.storeTag, part.nextBelowId) }),
    };
  }

  /**
   * Returns the next batch of jobs that match and have not changed since the plan.
   * @throws InvalidArgumentError, CursorInvalidError
   */
  batch({ all, asOf, limit, cursor }: PlannedBatch): FoundBatch {
    const { table, storeTag } = this.#parts;
    const wanted = this.#matcher.scanFilter(all, { asOf: this.asOf(asOf) });
    const { slots, nextBelowId } = scanJobs(
      table,
      wanted,
      this.#belowId(cursor),
      limit,
      this.#slice(Number.POSITIVE_INFINITY),
    );
    return {
      ids: slots.map((slot) => table.columns.id[slot]!),
      next: nextBelowId === 0 ? undefined : formatId(storeTag, nextBelowId),
    };
  }

  /** Returns the last attempts of as many of the first jobs as one slice reads, and of at least one. */
  lastAttempts(ids: readonly JobId[]): LastAttempt[] {
    const { table, storeTag } = this.#parts;
    const [isReadEnough, lastAttemptOf] = [this.#matcher.readingSlice(), this.#matcher.attemptReader()];
    const attempts: LastAttempt[] = [];
    for (const id of ids) {
      const slot = table.ids.find(parseId(storeTag, id) ?? 0);
      attempts.push(slot === NONE ? {} : lastAttemptOf(slot));
      if (isReadEnough()) break;
    }
    return attempts;
  }

  jobNames(queue: string | undefined): string[] {
    const names = new Set<string>();
    for (const lanes of this.#parts.table.shapes.queues()) {
      if (queue === undefined ? lanes.isInternal : lanes.name !== queue) continue;
      for (const { name, counts } of lanes.lanesNow()) {
        if (counts.some(Boolean) && names.add(name).size === JOB_NAMES.listedMax) return [...names];
      }
    }
    return [...names];
  }

  #row(slot: number, page: PageRequest): JobRow {
    const { reads } = this.#parts;
    const row = reads.row(slot);
    const payload = listsPayload(page, row.payloadBytes) ? reads.payload(slot) : undefined;
    return payload === undefined ? row : { ...row, payload };
  }

  #startPlan(): AsOf {
    const { table, log, clock } = this.#parts;
    const asOf = { atMs: clock.now(), belowId: table.shownBelowId, location: log.nextLocation };
    table.plans.add(asOfText(asOf));
    return asOf;
  }

  /**
   * Parses the `asOf` of a plan.
   * @throws InvalidArgumentError
   */
  asOf(text: string): AsOf {
    const asOf = parseAsOf(text);
    if (asOf !== undefined && asOf.location <= this.#parts.log.nextLocation) return asOf;
    throw new InvalidArgumentError('selection.asOf', text, 'a value returned by plan()');
  }

  #slice(jobs: number): ScanBudget {
    return { slots: SCAN_SLOTS_MAX, jobs, isReadEnough: this.#matcher.readingSlice() };
  }

  #belowId(cursor: string | undefined): number {
    const { table, storeTag } = this.#parts;
    const belowId = cursor === undefined ? table.nextId : parseId(storeTag, cursor);
    if (belowId === undefined || belowId > table.nextId) throw new CursorInvalidError();
    return belowId;
  }

  /** The total for a search. A filter by error fingerprint gets an exact total from the counters. */
  #found(filter: JobFilter, found: number, isAll: boolean): Total {
    const counted = this.#matcher.countByError(filter);
    if (counted !== undefined) return { value: counted, relation: 'exact' };
    return { value: found, relation: isAll ? 'exact' : 'atLeast' };
  }

  #planIds(texts: readonly JobId[], redrive: DebounceExemptions | undefined, asOf: AsOf): PlanPart {
    const { table, storeTag, clock } = this.#parts;
    const slots: number[] = [];
    let missing = 0;
    for (const text of new Set(texts)) {
      const slot = table.ids.find(parseId(storeTag, text) ?? 0);
      if (slot === NONE) missing++;
      else slots.push(slot);
    }
    const { states, queues } = this.#tally(slots);
    const { superseded, expiring } = staleAmong(table, slots);
    const blocked = (redrive ? blockedAmong(table, slots, clock.now(), redrive) : []).map(
      ([slot, reason]) => [formatId(storeTag, table.columns.id[slot]!), reason] as const,
    );
    return {
      asOf: asOfText(asOf),
      states: missing === 0 ? states : { ...states, missing },
      queues,
      samples: this.#ids({ slots: slots.slice(0, PLAN_SAMPLES) }),
      ...(superseded.length > 0 && { superseded: this.#ids({ slots: superseded }) }),
      ...(expiring.length > 0 && { expiring: this.#ids({ slots: expiring }) }),
      ...(blocked.length > 0 && { blocked: Object.fromEntries(blocked) }),
      scanned: slots.length,
    };
  }

  /** Reads exact totals from the counters, without a scan. */
  #counted(wanted: ScanFilter): Pick<PlanPart, 'states' | 'queues' | 'scanned'> {
    const states: Partial<Record<JobState, number>> = {};
    const queues: { queue: string; count: number }[] = [];
    for (const queue of this.#parts.table.shapes.queues()) {
      if (wanted.queue === undefined ? queue.isInternal : queue.name !== wanted.queue) continue;
      let inQueue = 0;
      for (let state = 0; state < STATES; state++) {
        if (wanted.state !== undefined && wanted.state !== state) continue;
        const count = countIn(queue, { ...wanted, state });
        inQueue += count;
        if (count > 0) states[stateName(state)] = (states[stateName(state)] ?? 0) + count;
      }
      if (inQueue > 0) queues.push({ queue: queue.name, count: inQueue });
    }
    return { states, queues, scanned: 0 };
  }

  #tally(slots: readonly number[]): Pick<PlanPart, 'states' | 'queues'> {
    const { table } = this.#parts;
    const states: Partial<Record<JobState, number>> = {};
    const queues = new Map<string, number>();
    for (const slot of slots) {
      const state = stateName(table.columns.state[slot]!);
      const { queue } = table.shapeOf(slot);
      states[state] = (states[state] ?? 0) + 1;
      queues.set(queue, (queues.get(queue) ?? 0) + 1);
    }
    return { states, queues: [...queues].map(([queue, count]) => ({ queue, count })) };
  }

  #ids({ slots }: Pick<ScanPage, 'slots'>): JobId[] {
    return slots.map((slot) => formatId(this.#parts.storeTag, this.#parts.table.columns.id[slot]!));
  }
}
