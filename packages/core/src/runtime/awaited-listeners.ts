import { AsyncLocalStorage } from 'node:async_hooks';
import { warn } from './emitter.js';

const currentCall = new AsyncLocalStorage<{ readonly owner: object; readonly stopWaiting: () => void }>();

/** Calls a listener that `owner` waits for. Resolves when it has settled, or has reached `stopWaitingForCaller`. */
export function callAwaited(owner: object, listener: () => void): Promise<void> {
  return new Promise((stopWaiting) => {
    const call = currentCall.run({ owner, stopWaiting }, async () => listener());
    void call.catch(warn).then(stopWaiting);
  });
}

/** Prevents a deadlock if the caller is a listener of `owner` that is about to wait for it. */
export function stopWaitingForCaller(owner: object): void {
  const call = currentCall.getStore();
  if (call?.owner === owner) call.stopWaiting();
}

/** Lets `work` count as part of the calling listener, although it runs in another async context. */
export function asCallingListener<Result>(work: () => Result): () => Result {
  const call = currentCall.getStore();
  return call === undefined ? work : () => currentCall.run(call, work);
}
