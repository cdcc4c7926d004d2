/**
 * Runs `work` with a signal that aborts when `signal` does, or with a TimeoutError after `timeoutMs`.
 *
 * `AbortSignal.any([signal, AbortSignal.timeout(…)])` is unreliable in Node 20: the timeout signal can be garbage
 * collected, and the call then hangs forever (https://github.com/nodejs/node/pull/57867).
 */
export async function withPatience<Result>(
  patienceMs: number,
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  const pass = () => controller.abort(signal.reason);
  const timer = setTimeout(() => controller.abort(timeoutError(patienceMs)), patienceMs);
  signal.addEventListener('abort', pass, { once: true });
  if (signal.aborted) pass();
  try {
    return await work(controller.signal);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', pass);
  }
}

function timeoutError(patienceMs: number): DOMException {
  return new DOMException(`No response within ${patienceMs} ms`, 'TimeoutError');
}
