import type { JobEnding } from '@holdfast/contract';
import { cutText, STORE_LIMITS } from '@holdfast/contract/internal';
import { errorColumns } from '../rows/error-columns.js';
import type { JobIds } from '../rows/job-ids.js';

import type { ActionValues, AffectedRow, Queries } from '../statements.js';

const NO_RESULT = { result_text: null, result_bytes: null, result_size: 0 };

/** Implements `JobStore.endJobs` with the statements of other calls, in a transaction. */
export async function endJobs(
  queries: Queries,
  values: ActionValues,
  ending: JobEnding,
  jobIds: JobIds,
): Promise<readonly AffectedRow[]> {
  const [selected, snapshot, actor, reason] = values;
  const retried = await queries.run('redrive', [...values, []]);
  const ready = [
    ...retried,
    ...(await queries.run('runNow', values)),
    ...(await queries.run('lockUnchanged', [selected, snapshot])),
  ];
  const queueIds = new Map(ready.map(({ number, queue_id }) => [number, queue_id]));
  const numbers = selected.filter((number) => queueIds.has(number));
  if (numbers.length === 0) return [];
  if (ending.state === 'cancelled') return queries.run('cancel', [numbers, null, actor, reason]);
  const [now] = await queries.run('time', []);
  const leases = await queries.run('leaseJobs', [
    numbers,
    now!.at_ms,
    STORE_LIMITS.leaseMsMin,
    cutText(actor, STORE_LIMITS.workerNameBytesMax),
  ]);
  const settled =
    ending.state === 'dead'
      ? await queries.run('fail', [
          leases.map(({ number, token }) => ({
            number,
            token,
            ending: 'dead' as const,
            retry_ms: 0,
            late_ms: 0,
            ...errorColumns(ending.errors[jobIds.id(number)]!),
          })),
          'failed',
        ])
      : await queries.run('ack', [leases.map(({ number, token }) => ({ number, token, ...NO_RESULT }))]);
  // A token would report the lease as cancelled.
  return settled.map((row) => ({ ...row, queue_id: queueIds.get(row.number)!, token: null }));
}
