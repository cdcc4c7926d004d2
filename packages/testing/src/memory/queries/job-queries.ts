import {
  type DeadGroupFilter,
  type DeadGroupPage,
  type DeadGroupQuery,
  InvalidArgumentError,
  JOB_STATES,
  type JobDetail,
  type JobFilter,
  type JobRow,
  type JobState,
  type LastAttempt,
  type LeaseRow,
  type Page,
  type PageRequest,
  type PlanRequest,
  type QueueSummary,
  type SelectionPlan,
} from '@holdfast/contract';
import { JOB_NAMES, summarizeAttempt } from '@holdfast/contract/internal';
import {
  checkedDeadGroupFilter,
  checkedDeadGroupQuery,
  checkedFilter,
  checkedJobIds,
  checkedPage,
  checkedPlanned,
  checkedQueueNames,
  checkInteger,
  STORE_LIMITS,
} from '@holdfast/contract/rules';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';
import type { StoreRun } from '../store-run.js';
import { browsePage } from './browse-page.js';
import { deadGroupList } from './dead-groups.js';
import { matchesScope } from './job-matches.js';
import { toDetail, toLeaseRow } from './job-rows.js';
import { planOf } from './selected-jobs.js';

/** Validates and runs the queries on jobs and queues. */
export class JobQueries {
  readonly #table: JobTable;
  readonly #openRun: () => StoreRun;

  /** @param openRun Returns the current run, or throws if the store is closed. */
  constructor(table: JobTable, openRun: () => StoreRun) {
    this.#table = table;
    this.#openRun = openRun;
  }

  queues(names: readonly string[] | undefined): QueueSummary[] {
    const run = this.#openRun();
    const wanted = checkedQueueNames(names);
    return run.read(({ wallMs }) =>
      queueSummaries(this.#table, wallMs).filter(({ name }) => wanted === undefined || wanted.includes(name)),
    );
  }

  job(id: string): JobDetail | undefined {
    const run = this.#openRun();
    if (typeof id !== 'string') throw new InvalidArgumentError('id', id, 'a job id');
    return run.read(({ monotonicMs }) => {
      const job = this.#table.find(id);
      return job && toDetail(this.#table, job, monotonicMs);
    });
  }

  lastAttempts(ids: readonly string[]): LastAttempt[] {
    const run = this.#openRun();
    const checked = checkedJobIds('ids', ids);
    return run.read(() => checked.map((id) => summarizeAttempt(this.#table.find(id)?.attemptLog.at(-1))));
  }

  jobNames(filter: JobFilter): string[] {
    const run = this.#openRun();
    const wanted = checkedFilter(filter);
    return run.read(() => {
      const jobs = this.#table.jobs.filter((job) => matchesScope(job, wanted));
      return [...new Set(jobs.map(({ shape }) => shape.name))].slice(0, JOB_NAMES.listedMax);
    });
  }

  browse(filter: JobFilter, page: PageRequest): Page<JobRow> {
    const run = this.#openRun();
    const wanted = checkedFilter(filter);
    const request = checkedPage(page);
    return run.read(({ monotonicMs }) => browsePage(this.#table, wanted, request, monotonicMs));
  }

  deadGroups(filter: DeadGroupFilter, page: PageRequest): DeadGroupPage {
    const run = this.#openRun();
    const wanted = checkedDeadGroupFilter(filter);
    const request = checkedPage(page);
    return run.read(() => deadGroupList(this.#table.uncompleted, { ...wanted, ...request }));
  }

  findDeadGroups(query: DeadGroupQuery): DeadGroupPage {
    const run = this.#openRun();
    const checked = checkedDeadGroupQuery(query);
    return run.read(() => deadGroupList(this.#table.uncompleted, checked));
  }

  plan(jobs: PlanRequest, scanMax: number | undefined): SelectionPlan {
    const run = this.#openRun();
    const planned = checkedPlanned(jobs);
    return run.read(() => planOf(this.#table, planned, scanMax));
  }

  leases(limit: number): LeaseRow[] {
    const run = this.#openRun();
    checkInteger('limit', limit, 1, STORE_LIMITS.settleItemsMax);
    return run.read(({ monotonicMs }) =>
      this.#table
        .leased()
        .slice(0, limit)
        .map((job) => toLeaseRow(job, monotonicMs)),
    );
  }
}

/** Summarizes every queue that has held a job or was paused, sorted by name. */
function queueSummaries(table: JobTable, wallMs: number): QueueSummary[] {
  const names = [...new Set([...table.throughput.keys(), ...table.pauses.names])].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const byQueue = Map.groupBy(table.jobs, ({ shape }) => shape.queue);
  return names.map((name) => {
    const jobs = byQueue.get(name) ?? [];
    const evictedDead = table.evictedDead.get(name);
    const ready = jobs.filter(({ state }) => state === 'ready').map(({ runAtMs }) => runAtMs);
    const suspended = jobs.filter((job) => job.suspended).length;
    const paused = table.pauses.of(name);
    return {
      name,
      counts: countsOf(jobs),
      retrying: jobs.filter(({ state, attempts }) => state === 'scheduled' && attempts > 0).length,
      ...(suspended === 0 ? {} : { suspended }),
      ...(ready.length === 0 ? {} : { oldestReadyAtMs: Math.min(...ready) }),
      throughput: table.throughputOf(name).read(wallMs),
      ...(paused === undefined ? {} : { paused }),
      ...(evictedDead && { evictedDead }),
    };
  });
}

function countsOf(jobs: readonly MemoryJob[]): Record<JobState, number> {
  const count = (state: JobState) => jobs.filter((job) => job.state === state).length;
  return Object.fromEntries(JOB_STATES.map((state) => [state, count(state)])) as Record<JobState, number>;
}
