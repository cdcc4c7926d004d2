import { SerialQueue } from '@holdfast/contract/internal';

const callsBySource = new WeakMap<object, SerialQueue>();

/**
 * Runs the calls of one transaction one at a time, even if they use different stores or adapters.
 * @param connection the server's id for the connection or transaction. Calls are queued per id, because one `source`
 *   can be a proxy for several transactions, which could otherwise deadlock.
 */
export function serializeInTransaction<Result>(
  transaction: { readonly source?: object },
  connection: string,
  call: () => Promise<Result>,
): Promise<Result> {
  const source = transaction.source ?? transaction;
  const calls = callsBySource.getOrInsertComputed(source, () => new SerialQueue());
  return calls.take(call, connection);
}
