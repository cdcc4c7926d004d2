/** Runs asynchronous tasks one at a time, in order. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  take<Result>(work: () => Promise<Result>): Promise<Result> {
    const turn = this.#last.then(work, work);
    this.#last = turn;
    return turn;
  }
}

/** The latest pending call, by transaction source and connection. */
const lastCalls = new WeakMap<object, Map<string, Promise<unknown>>>();

/**
 * Runs the calls of one transaction one at a time, even if they use different stores or adapters.
 * @param connection the server's id for the connection or transaction. Calls are queued per id, because one `source`
 *   can be a proxy for several transactions, which could otherwise deadlock.
 */
export async function serializeInTransaction<Result>(
  transaction: { readonly source?: object },
  connection: string,
  call: () => Promise<Result>,
): Promise<Result> {
  const source = transaction.source ?? transaction;
  const calls = lastCalls.get(source) ?? new Map<string, Promise<unknown>>();
  lastCalls.set(source, calls);
  const turn = calls.get(connection)?.then(call, call) ?? call();
  calls.set(connection, turn);
  try {
    return await turn;
  } finally {
    if (calls.get(connection) === turn) calls.delete(connection);
  }
}
