import { describedValue } from '@holdfast/contract/internal';
import { type Input, objectsOf } from '../input.js';
import { SqsError, toSqsError } from '../sqs-error.js';

const ENTRIES_MAX = 10;

export interface BatchResult<Result> {
  readonly Successful: (Result & { readonly Id: unknown })[];
  readonly Failed: object[];
}

export function entriesOf(input: Input): Input[] {
  const entries = objectsOf(input, 'Entries');
  if (entries.length === 0 || entries.length > ENTRIES_MAX) {
    const type = entries.length === 0 ? 'EmptyBatchRequest' : 'TooManyEntriesInBatchRequest';
    throw new SqsError(type, `A batch must have 1 to ${ENTRIES_MAX} entries, but has ${entries.length}.`);
  }
  const ids = new Set<string>();
  for (const { Id } of entries) {
    if (typeof Id !== 'string' || !/^[\w-]{1,80}$/.test(Id)) {
      const rule = 'Id must have 1 to 80 letters, digits, hyphens or underscores';
      throw new SqsError('InvalidBatchEntryId', `${rule}, but received ${describedValue(Id)}.`);
    }
    if (ids.has(Id)) throw new SqsError('BatchEntryIdsNotDistinct', `Two entries have the Id ${describedValue(Id)}.`);
    ids.add(Id);
  }
  return entries;
}

/** Runs the entries concurrently, and lists their results in input order. */
export async function runBatch<Result extends object>(
  entries: readonly Input[],
  run: (entry: Input) => Promise<Result>,
  reportError: (error: unknown) => void,
): Promise<BatchResult<Result>> {
  const batch: BatchResult<Result> = { Successful: [], Failed: [] };
  for (const [index, result] of (await Promise.allSettled(entries.map(run))).entries()) {
    const { Id } = entries[index]!;
    if (result.status === 'fulfilled') {
      batch.Successful.push(Object.assign(result.value, { Id }));
      continue;
    }
    const error = toSqsError(result.reason, reportError);
    // SDKs retry a failed request, but not a failed entry.
    if (error.type === 'ServiceUnavailable') throw error;
    batch.Failed.push({ Id, SenderFault: error.isSenderFault, Code: error.code, Message: error.message });
  }
  return batch;
}
