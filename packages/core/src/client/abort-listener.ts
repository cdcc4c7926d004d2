/**
 * Listens for the abort of a signal that outlives many calls. @returns how to stop listening
 *
 * Node links the listeners of a signal, and one that was removed still leads to the next. Those of calls that overlap thus form a chain, which
 * the collector keeps as it does the tables of a Map (see OpenCalls). So a listener that is done lets go of its call, and with that of the answer.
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
