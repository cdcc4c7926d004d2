export type WaitOptions = {
  /** Ends the wait, which then throws the signal's reason. It does not cancel any job. */
  readonly signal?: AbortSignal;
};

/**
 * Listens for the abort of a long-lived signal, and returns a function that stops listening.
 *
 * Node keeps listeners in a linked list, and a removed listener still points to the next. Overlapping calls thus form a
 * chain that the garbage collector retains (compare OpenCalls), so a finished listener drops its callback and with it
 * the call's result.
 */
export function listenForAbort(signal: AbortSignal | undefined, onAbort: () => void): () => void {
  let waiting: (() => void) | undefined = onAbort;
  const listener = () => waiting?.();
  signal?.addEventListener('abort', listener, { once: true });
  return () => {
    waiting = undefined;
    signal?.removeEventListener('abort', listener);
  };
}

/** Settles like `work`, but rejects with the signal's reason if that is aborted first. */
export function orAborted<Value>(work: Promise<Value>, signal: AbortSignal | undefined): Promise<Value> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort);
    const done = () => signal.removeEventListener('abort', abort);
    work.then(resolve, reject).then(done);
  });
}
