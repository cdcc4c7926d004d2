/**
 * Runs `work` with a signal that aborts when `signal` does, or with a TimeoutError after `timeoutMs`.
 *
 * `AbortSignal.any([signal, AbortSignal.timeout(…)])` is unreliable in Node 20: the timeout signal can be garbage
 * collected, and the call then hangs forever (https://github.com/nodejs/node/pull/57867).
 */
export async function withTimeout<Result>(
  timeoutMs: number,
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  const forwardAbort = () => controller.abort(signal.reason);
  const timer = setTimeout(() => controller.abort(timeoutError(timeoutMs)), timeoutMs);
  signal.addEventListener('abort', forwardAbort, { once: true });
  if (signal.aborted) forwardAbort();
  try {
    return await work(controller.signal);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', forwardAbort);
  }
}

function timeoutError(timeoutMs: number): DOMException {
  return new DOMException(`No response within ${timeoutMs} ms`, 'TimeoutError');
}
