import {
  CursorInvalidError,
  type FailingJob,
  type JobId,
  type JobStore,
  type Schedule,
  type ScheduleQuery,
  type SchedulesQuery,
  type SchedulesResponse,
  type ShownSchedule,
  type Total,
} from '@holdfast/contract';
import { compareKeys, STORE_LIMITS } from '@holdfast/contract/internal';
import { Schedules } from '../../schedules/schedules.js';
import { ScheduleTable } from '../../schedules/storage/schedule-table.js';
import { RedactedJobs } from '../redaction/redacted-jobs.js';
import type { Redaction } from '../redaction/redaction.js';
import { FailingJobs } from './failing-jobs.js';
import { FlowReader } from './flow-reader.js';
import { type FailureReaders, redactedJob, scheduleRows, shownSchedule, withFailingJobs } from './shown-schedule.js';

const PAGE_ROWS_DEFAULT = 50;

type PageQuery = Omit<SchedulesQuery, 'warnings'>;

interface Page {
  readonly schedules: readonly Schedule[];
  readonly next?: string;
  readonly total: Total;
}

/** The schedules that have warnings, in order of queue and key. */
export interface ScheduleWarnings {
  readonly schedules: readonly Schedule[];
  /** `atLeast` if there are so many that some may be missing. */
  readonly relation: Total['relation'];
}

export interface FailingSchedule extends ScheduleQuery {
  /** The number of its jobs that died since one last completed. `jobId` is the latest of them. */
  readonly failedInRow: number;
  readonly jobId: JobId;
  readonly nextAtMs: number;
}

/** Reads schedules in the form in which the API shows them. */
export class ScheduleReader {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #failures: FailureReaders;

  constructor(store: JobStore, redaction: Redaction) {
    this.#store = store;
    this.#redaction = redaction;
    const redacted = new RedactedJobs(store, redaction);
    this.#failures = { failing: new FailingJobs(store, redacted), flows: new FlowReader(store, redacted) };
  }

  /** @throws CursorInvalidError */
  async list({ warnings, ...query }: SchedulesQuery): Promise<Omit<SchedulesResponse, 'serverTimeMs'>> {
    const store = this.#store;
    const page = warnings === true ? pageOf(await this.warnings(), query) : await storedPage(store, query);
    return { ...page, schedules: await scheduleRows(store, this.#failures, page.schedules) };
  }

  /** @throws ScheduleNotFoundError */
  async show({ queue, key }: ScheduleQuery): Promise<ShownSchedule> {
    const store = this.#store;
    return shownSchedule(store, this.#redaction, this.#failures, await new Schedules(store).getOrThrow(queue, key));
  }

  /** For the CLI, which shows schedules in their stored form. Redacts their jobs. */
  withFailingJobs<Row extends Schedule>(schedules: readonly Row[]): Promise<(Row & { failing?: FailingJob })[]> {
    const redacted = schedules.map((schedule) => ({ ...schedule, job: redactedJob(this.#redaction, schedule) }));
    return withFailingJobs(this.#store, this.#failures, redacted);
  }

  /** Lists up to 1,000 failing schedules, except those that are paused or finished. */
  async failing(): Promise<FailingSchedule[]> {
    const table = new ScheduleTable(this.#store);
    const ids = await table.notes.failingIds();
    if (ids.length === 0) return [];
    const { schedules } = await table.get(ids);
    const active = schedules.map(({ record }) => record).filter(({ nextAtMs }) => nextAtMs !== undefined);
    const stored = await table.notes.resultsOf(active);
    return active.flatMap(({ queue, key, nextAtMs = 0 }, index) => {
      const { failing } = stored[index]!.results;
      return failing === undefined ? [] : { queue, key, nextAtMs, ...failing };
    });
  }

  async warnings(): Promise<ScheduleWarnings> {
    const found = await new Schedules(this.#store).warnings();
    return {
      schedules: found.toSorted(compareNames),
      relation: found.length < STORE_LIMITS.entriesMax ? 'exact' : 'atLeast',
    };
  }
}

async function storedPage(store: JobStore, query: PageQuery): Promise<Page> {
  const page = await new Schedules(store).list(query);
  return { ...page, total: { value: page.total, relation: 'exact' } };
}

function pageOf({ schedules, relation }: ScheduleWarnings, query: PageQuery): Page {
  const { queue, keyPrefix = '', limit = PAGE_ROWS_DEFAULT, cursor } = query;
  const after = cursor === undefined ? undefined : positionOf(cursor);
  const matching = schedules.filter((each) => (queue ?? each.queue) === each.queue && each.key.startsWith(keyPrefix));
  const rest = after === undefined ? matching : matching.filter((each) => compareNames(each, after) > 0);
  const page = { schedules: rest.slice(0, limit), total: { value: matching.length, relation } };
  return rest.length > limit ? { ...page, next: cursorOf(rest[limit - 1]!) } : page;
}

function compareNames(one: ScheduleQuery, other: ScheduleQuery): number {
  return compareKeys(one.queue, other.queue) || compareKeys(one.key, other.key);
}

function cursorOf({ queue, key }: ScheduleQuery): string {
  return Buffer.from(JSON.stringify({ queue, key })).toString('base64url');
}

function positionOf(cursor: string): ScheduleQuery {
  try {
    const { queue, key } = JSON.parse(Buffer.from(cursor, 'base64url').toString());
    if (typeof queue === 'string' && typeof key === 'string') return { queue, key };
  } catch {
    // Reported below.
  }
  throw new CursorInvalidError();
}
