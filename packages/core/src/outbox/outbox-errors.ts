import { HoldfastError } from '@holdfast/contract';

/**
 * The database of an outbox or the job store failed. The relay keeps the rows and retries.
 *
 * No row is lost: every row that was not confirmed is retried with the same request id.
 */
export class OutboxFailedError extends HoldfastError {
  readonly queue: string;

  constructor(queue: string, cause: unknown) {
    super(
      'OUTBOX_FAILED',
      'unknown',
      `Failed to relay the outbox of queue ${JSON.stringify(queue)}: ${reasonOf(cause)} ` +
        'The rows are kept and retried at least every 5 seconds, and further failures are not reported until ' +
        'a retry succeeds. Check that the database and the store are reachable.',
      { cause },
    );
    this.queue = queue;
  }
}

/**
 * The queue rejected a row of an outbox. Fix the row and set its `refused` column to null, or delete it.
 *
 * The row stays in the table with the reason in that column, and later rows are still relayed. If the reason is
 * `REQUEST_MISMATCH`, another version of Holdfast has normally enqueued the job already, and could not delete the row
 * afterwards. Delete that row yourself.
 */
export class OutboxRowRejectedError extends HoldfastError {
  readonly queue: string;
  readonly requestId: string;
  readonly jobName: string;
  /** Why the queue rejected the row. This is the text in the `refused` column. */
  readonly because: string;

  constructor(queue: string, row: { readonly requestId: string; readonly name: string }, cause: unknown) {
    const because = reasonOf(cause);
    super(
      'OUTBOX_ROW_REFUSED',
      'rejected',
      `Queue ${JSON.stringify(queue)} rejected the outbox job ${JSON.stringify(row.name)} with request id ` +
        `${row.requestId}: ${because} The row is kept with this reason in its "refused" column. ${nextStepOf(cause)}`,
      { cause },
    );
    this.queue = queue;
    this.requestId = row.requestId;
    this.jobName = row.name;
    this.because = because;
  }
}

/**
 * A request mismatch usually means that the row was already enqueued with other queue defaults. Retrying cannot fix
 * that.
 */
function nextStepOf(cause: unknown): string {
  if (cause instanceof HoldfastError && cause.code === 'REQUEST_MISMATCH') {
    return (
      'This request id was already used, probably when this row was enqueued by another version of Holdfast but could ' +
      'not be deleted. In that case the job is in the queue: delete the row. If you assign request ids yourself ' +
      'and this one belongs to another job, give the row a new id and set "refused" to null.'
    );
  }
  return 'Fix the row and set "refused" to null to retry it now, or delete it.';
}

/** Describes an error as a sentence. An AggregateError, as from a host with two addresses, may have no message. */
function reasonOf(error: unknown): string {
  const text = error instanceof Error ? error.message || ownCode(error) : String(error);
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

function ownCode(error: Error): string {
  return 'code' in error ? String(error.code) : error.name;
}
