import {
  DEATHS_NAMESPACE,
  isGatewayClient,
  leaseExpiredError,
  NOTICES_NAMESPACE,
  ofLastAttempt,
  realTime,
} from '@holdfast/contract/internal';
import { applyCorrections, correct } from '../corrections/corrections.js';
import { type DeathNoticeParts, writeDeathNotices } from '../entries/death-notices.js';
import { processKeyChecks } from '../followers/followers.js';
import { BATCH_ROWS } from '../rows/counts.js';
import { errorColumns } from '../rows/error-columns.js';
import { type FailedLease, hasNotices } from '../rows/lease-rows.js';
import type { SqlDatabase } from '../statements.js';
import type { DueWorkRow, OverdueRow } from './maintenance-statements.js';
import type { StageName, SweepStages } from './sweep-stages.js';

/** Due work is checked at least this often during other maintenance. */
const RECHECK_MS = 100;

export interface DueWorkOptions extends DeathNoticeParts {
  readonly database: SqlDatabase;
  readonly stages: SweepStages;
  /** Called with the queues in which jobs may have become claimable. */
  readonly ready: (queueIds: readonly number[]) => void;
  /** Called after end notices or death notices were written. */
  readonly noticed: (namespace: string) => void;
}

/** Processes one batch and returns its size. Fewer than `BATCH_ROWS` means that nothing is left. */
type DueStage = () => Promise<number>;

/**
 * Ends overdue leases, expires jobs, applies corrections, resumes followers and promotes scheduled jobs. Each batch
 * skips rows that others have locked.
 */
export class DueWork {
  /** Milliseconds until the next item is due, as of the last check. */
  nextInMs = Number.POSITIVE_INFINITY;
  readonly #options: DueWorkOptions;
  #checkedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: DueWorkOptions) {
    this.#options = options;
  }

  /** @param polled a result that another query has just read */
  async check(polled?: DueWorkRow): Promise<DueWorkRow> {
    const due = polled ?? (await this.#options.database.run('look', []))[0];
    if (due === undefined) throw new Error('The database returned no row for the due-work query.');
    this.#checkedAtMs = realTime.monotonicMs();
    this.nextInMs = nextOf(due);
    return due;
  }

  /** Processes the work that `due` reports, and any that becomes due in the meantime. */
  async process(due: DueWorkRow): Promise<void> {
    for (let stages = this.#stagesOf(due); stages.length > 0;) {
      const isDone = await roundRobin(stages);
      // A check only sees the earliest item of each kind, so the next one is visible only now.
      const nextDue = await this.check();
      // Anything still due is locked by another transaction, and is left to the next sweep.
      stages = isDone ? [] : this.#stagesOf(nextDue);
    }
  }

  /** Call this between the batches of other maintenance, so that due work is not delayed. */
  async processIfDue(): Promise<void> {
    if (realTime.monotonicMs() - this.#checkedAtMs >= RECHECK_MS) await this.process(await this.check());
  }

  #stagesOf(due: DueWorkRow): DueStage[] {
    const [endsLeases, expiresJobs] = [isOver(due.lease_ends_in_ms), isOver(due.job_expires_in_ms)];
    const all: readonly (readonly [StageName, boolean, DueStage])[] = [
      ['lease expiry', endsLeases, () => this.#endLeases()],
      ['job expiry', expiresJobs, () => this.#expireJobs()],
      ['replacement of corrected jobs', due.has_corrections === true, () => this.#applyCorrections()],
      ['release of deduplicated jobs', due.has_key_checks === true, () => this.#resumeFollowers()],
      ['release of delayed jobs', isOver(due.due_in_ms), () => this.#promote()],
    ];
    const { stages } = this.#options;
    // The first two stages can release keys.
    const follows = (name: StageName) => name === 'release of deduplicated jobs' && (endsLeases || expiresJobs);
    return all
      .filter(([name, isDue]) => isDue || follows(name) || stages.hasFailed(name))
      .map(([name, isDue, stage]) => async () => {
        // A stage also finds nothing while another process, which fails in the same way, has locked the due rows.
        return (await stages.run(name, stage, (count) => count > 0 || !isDue)) ?? 0;
      });
  }

  async #endLeases(): Promise<number> {
    const { rows, hasDeaths } = await this.#options.database.transaction(async (queries) => {
      const overdue = await queries.run('overdueLeases', [BATCH_ROWS]);
      const marks = overdue
        .filter(({ worker, keyed }) => keyed && isGatewayClient(worker))
        .map((lease) => ({ ...lease, is_waiting: 1 as const }));
      if (marks.length > 0) await queries.run('mark', [marks]);
      const ended = overdue.length === 0 ? [] : await queries.run('fail', [overdue.map(endOf), 'leaseExpired']);
      const hasDeaths = await writeDeathNotices(queries, this.#options, ended);
      if (overdue.some(({ keyed }) => keyed)) await correct(queries, ended);
      return { rows: ended, hasDeaths };
    });
    // Even a job that is not ready again frees its slot.
    this.#options.ready(rows.map(({ queue_id }) => queue_id));
    if (hasNotices(rows)) this.#options.noticed(NOTICES_NAMESPACE);
    if (hasDeaths) this.#options.noticed(DEATHS_NAMESPACE);
    return rows.length;
  }

  async #expireJobs(): Promise<number> {
    const { rows, hasExpiries } = await this.#options.database.transaction(async (queries) => {
      const ended = await queries.run('expireJobs', [BATCH_ROWS]);
      return { rows: ended, hasExpiries: await writeDeathNotices(queries, this.#options, ended, { by: 'expiry' }) };
    });
    if (hasExpiries) this.#options.noticed(DEATHS_NAMESPACE);
    if (hasNotices(rows)) this.#options.noticed(NOTICES_NAMESPACE);
    return rows.length;
  }

  #applyCorrections(): Promise<number> {
    const { database, ready } = this.#options;
    return applyCorrections(database, (jobs) => ready(jobs.map(({ queue_id }) => queue_id)));
  }

  async #resumeFollowers(): Promise<number> {
    const { count, resumed } = await processKeyChecks(this.#options.database);
    this.#options.ready(resumed.filter(({ waits_ms }) => waits_ms <= 0).map(({ queue_id }) => queue_id));
    return count;
  }

  async #promote(): Promise<number> {
    const rows = await this.#options.database.run('promote', [BATCH_ROWS]);
    this.#options.ready(rows.map(({ queue_id }) => queue_id));
    return rows.reduce((sum, { count }) => sum + count, 0);
  }
}

/**
 * Runs the stages round-robin for a limited time, so that a backlog of one kind cannot starve the others.
 * @returns whether all stages finished
 */
async function roundRobin(stages: readonly DueStage[]): Promise<boolean> {
  const untilMs = realTime.monotonicMs() + RECHECK_MS;
  let left = stages;
  while (left.length > 0 && realTime.monotonicMs() < untilMs) {
    const more: DueStage[] = [];
    for (const stage of left) if ((await stage()) >= BATCH_ROWS) more.push(stage);
    left = more;
  }
  return left.length === 0;
}

export function isOver(inMs: number | null): boolean {
  return inMs !== null && inMs <= 0;
}

function nextOf({ job_expires_in_ms, due_in_ms, lease_ends_in_ms }: DueWorkRow): number {
  const next = [job_expires_in_ms, due_in_ms, lease_ends_in_ms].filter((inMs) => inMs !== null && inMs > 0);
  return Math.min(...next.map(Number));
}

function endOf({ number, token, worker, lease_ms, late_ms, at_ms, attempts, attempt_limit }: OverdueRow): FailedLease {
  const expired = leaseExpiredError(worker, lease_ms, late_ms, at_ms);
  const error = errorColumns(attempt_limit !== null && attempts >= attempt_limit ? ofLastAttempt(expired) : expired);
  return { number, token, ending: 'backoff', retry_ms: 0, late_ms, ...error };
}
