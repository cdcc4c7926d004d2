/** One after the other. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  take<Answer>(work: () => Promise<Answer>): Promise<Answer> {
    const turn = this.#last.then(work, work);
    this.#last = turn;
    return turn;
  }
}

/** The last call on each connection that has one under way. */
const lastCalls = new WeakMap<object, Map<string, Promise<unknown>>>();

/**
 * Turns are shared by all stores of the process, and by all that was made from one object of a library.
 * @param connection or its transaction, as the server calls it. One object may be a proxy for many transactions, and one that waits for a lock of another must not hold up its calls.
 */
export async function serializeInTransaction<Answer>(
  transaction: { readonly source?: object },
  connection: string,
  call: () => Promise<Answer>,
): Promise<Answer> {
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
