/**
 * Tells the responses of `sendStream` that the workers have closed. A response that waits for its client is not
 * reading its queue, and so would not notice. It cannot inject anything, so it finds its application by an object that
 * the application owns: its HTTP server, or the store of an injected queue.
 */
const listenersOf = new WeakMap<object, Set<() => void>>();
const ended = new WeakSet<object>();

/** Calls `listener` at the shutdown of `owner`, or now if that has happened. Returns a function that removes it. */
export function onStreamShutdown(owner: object, listener: () => void): () => void {
  const listeners = listenersOf.getOrInsertComputed(owner, () => new Set());
  listeners.add(listener);
  if (ended.has(owner)) listener();
  return () => void listeners.delete(listener);
}

export function shutDownStreams(owner: object): void {
  ended.add(owner);
  for (const listener of listenersOf.get(owner) ?? []) listener();
}
