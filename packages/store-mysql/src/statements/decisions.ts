import { type DecisionRow, NO_ATTEMPT, runAtOf, startColumns } from '@holdfast/sql-store';
import { jobEvent, type NewEvent, writeEvents } from '../sql/event-writer.js';
import { insertRows } from '../sql/inserts.js';
import { deleteEnds, type Failure, insertEnds, type JobEnd } from '../sql/job-ends.js';
import {
  deleteRows,
  type EndedRow,
  entryColumns,
  insertWaiting,
  lockJobs,
  numbersOf,
  type WaitingRow,
} from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { type NoticedChange, writeNotices } from '../sql/notices.js';
import { sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { type Change, changeOf, type StatementContext } from '../sql/statement-context.js';

/** A suspended job with a dedupe key is a follower, which decisions skip. */
const IS_SUSPENDED = sql`x.suspended_run_at_ms is not null and x.keyed = 0`;
const HAS_FAILED = sql`x.state = 'dead' and x.attempts = 0`;

export const decide: Statement<'decide'> = {
  scope: 'transaction',
  async run(db, [decisions]) {
    const suspended = await lockSuspended(db, decisions);
    const others = decisions.filter(({ number }) => !suspended.has(number));
    const failed = await lockFailed(db, others);
    const applicable = decisions.filter(({ number }) => suspended.has(number) || failed.has(number));
    if (applicable.length === 0) return [];
    const changes = new DecidedChanges(await changeOf(db));
    const decided = applicable.map((decision) => {
      const { number } = decision;
      const job = suspended.get(number) ?? changes.revive(failed.get(number)!);
      const waits_ms = changes.apply(decision, job);
      const has_notice = job.notice_tag !== null && (failed.has(number) || decision.change !== 'resume');
      return { number, queue_id: job.queue_id, waits_ms, has_notice };
    });
    await deleteRows(db, 'scheduled', [...suspended.keys()]);
    await deleteEnds(db, [...failed.values()]);
    // A failed job has never run, so its only attempt row holds its error.
    await deleteRows(db, 'attempt', [...failed.keys()]);
    await changes.write(db);
    return decided;
  },
};

async function lockSuspended(db: StatementContext, decisions: readonly DecisionRow[]) {
  const numbers = numbersOf(decisions.filter(({ change }) => change !== 'suspend'));
  return byNumber(await lockJobs<WaitingRow>(db, 'scheduled', numbers, IS_SUSPENDED));
}

/** Finds the jobs without locks first. A locking search would wait for an ack in an application's open transaction. */
async function lockFailed(db: StatementContext, decisions: readonly DecisionRow[]) {
  const numbers = numbersOf(decisions.filter(({ change }) => change === 'resume' || change === 'suspend'));
  const found = await lockJobs<EndedRow>(db, 'ended', numbers, HAS_FAILED, sql``);
  return byNumber(await lockJobs<EndedRow>(db, 'ended', numbersOf(found), HAS_FAILED));
}

function byNumber<Row extends { readonly number: number }>(rows: readonly Row[]): ReadonlyMap<number, Row> {
  return new Map(rows.map((row) => [row.number, row]));
}

/** Collects the rows that decisions add, so that each table is written once and in the order of the decisions. */
class DecidedChanges {
  readonly #change: Change;
  readonly #waiting: WaitingRow[] = [];
  readonly #ends: JobEnd[] = [];
  readonly #errors: (Failure & DecisionRow)[] = [];
  readonly #notices: NoticedChange[] = [];
  readonly #events: NewEvent[] = [];
  readonly #ledger = new LedgerEntry();

  constructor(change: Change) {
    this.#change = change;
  }

  /** Returns a failed job as a suspended one, to which the decision is then applied. */
  revive(row: EndedRow): WaitingRow {
    const start = startColumns(row.run_at_ms, true);
    const job = {
      ...row,
      ...entryColumns(this.#change),
      ...start,
      rank_ms: row.run_at_ms,
      keyed: 0,
      expires_at_ms: null,
    };
    this.#ledger.addJob(row, 'dead', -1);
    this.#ledger.addJob(job, 'scheduled');
    this.#notices.push({ state: 'revived', job });
    this.#events.push(jobEvent('redriven', job));
    return job;
  }

  /** @returns for a resumed job, the milliseconds until it can start */
  apply(decision: DecisionRow, job: WaitingRow): number | null {
    this.#ledger.addJob(job, 'scheduled', -1);
    if (decision.change === 'resume') return this.#resume(job);
    if (decision.change === 'suspend') this.#wait(job);
    else if (decision.change === 'fail') this.#fail(job, decision as Failure & DecisionRow);
    else this.#end({ state: 'cancelled', job, cause: 'dependency' });
    return null;
  }

  async write(db: StatementContext): Promise<void> {
    const change = this.#change;
    const attempts = this.#errors.map(
      ({ number, error_class, error_message, error_stack = null, error_details = null }) => ({
        number,
        token: NO_ATTEMPT,
        attempt: NO_ATTEMPT,
        worker: '',
        started_at_ms: change.atMs,
        ended_at_ms: change.atMs,
        outcome: 'failed',
        error_class,
        error_message,
        error_stack,
        error_details,
      }),
    );
    await insertWaiting(db, this.#waiting, (job) => this.#isReady(job));
    await insertRows(db, 'hf.attempt', attempts);
    await insertEnds(db, change, this.#ends);
    await writeNotices(db, change, this.#notices);
    await this.#ledger.write(db, change);
    await writeEvents(db, change, this.#events);
  }

  #resume(job: WaitingRow): number {
    const { atMs } = this.#change;
    const runAtMs = Math.max(runAtOf(job), atMs);
    this.#wait({ ...job, ...entryColumns(this.#change), ...startColumns(runAtMs, false), rank_ms: runAtMs });
    return runAtMs - atMs;
  }

  #wait(job: WaitingRow): void {
    this.#waiting.push(job);
    this.#ledger.addJob(job, this.#isReady(job) ? 'ready' : 'scheduled');
  }

  #isReady({ run_at_ms }: WaitingRow): boolean {
    return run_at_ms <= this.#change.atMs;
  }

  #fail(job: WaitingRow, error: Failure & DecisionRow): void {
    const { error_class, error_message } = error;
    this.#errors.push(error);
    this.#ledger.add(job.queue_id, 'total_dead');
    this.#end({ state: 'dead', job, error }, { attempt: NO_ATTEMPT, error_class, error_message });
  }

  #end(end: JobEnd, details: Partial<NewEvent> = {}): void {
    this.#ends.push(end);
    this.#notices.push(end);
    this.#ledger.addJob(end.job, end.state);
    this.#events.push({ ...jobEvent(end.state, end.job), ...details });
  }
}
