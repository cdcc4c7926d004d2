import type { Decision } from '@holdfast/contract';
import { errorColumns, locate } from '../leases/settlement.js';
import { type JobIds, NO_MATCH } from '../rows/job-ids.js';
import { hasFailed, isSuspended } from '../rows/suspension.js';
import type { LocatedRow, Queries } from '../statements.js';
import type { DecidedRow, DecisionRow } from './decision-statements.js';

/**
 * Applies decisions inside a transaction, and returns the jobs that changed. A decision that missed its job, because a
 * concurrent commit failed or revived it, is repeated. Skipping it would leave the job waiting for ever.
 */
export async function decide(queries: Queries, jobIds: JobIds, decisions: readonly Decision[]): Promise<DecidedRow[]> {
  const decided: DecidedRow[] = [];
  let left = decisions.map((decision) => rowOf(decision, jobIds)).filter(({ number }) => number !== NO_MATCH);
  while (left.length > 0) {
    const rows = await queries.run('decide', [left]);
    decided.push(...rows);
    const changed = new Set(rows.map(({ number }) => number));
    const missed = left.filter(({ number }) => !changed.has(number));
    const located = await locate(queries, missed);
    left = missed.filter(({ number, change }) => appliesTo(change, located.get(number)));
  }
  return decided;
}

function rowOf(decision: Decision, jobIds: JobIds): DecisionRow {
  const row = { number: jobIds.number(decision.id), change: decision.to };
  return decision.to === 'fail' ? { ...row, ...errorColumns(decision.error) } : row;
}

function appliesTo(change: Decision['to'], job: LocatedRow | undefined): boolean {
  if (job === undefined) return false;
  if (hasFailed(job)) return change === 'resume' || change === 'suspend';
  return isSuspended(job) && !job.keyed && change !== 'suspend';
}
