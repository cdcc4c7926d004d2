/** A longer timer would fire at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** The duration of a request or a pause. Its end releases its timer, its listeners and whatever uses its signal. */
export interface Lifetime {
  readonly signal: AbortSignal;
  /** Rejects at the end. */
  readonly ended: Promise<never>;
  end(): void;
  /** Replaces the previous time limit. `reason` becomes that of the signal. */
  endAfter(ms: number, reason?: unknown): void;
}

/** Returns a lifetime that ends when `stop` is aborted, or at the first of the page's `events`. */
export function startLifetime(stop: AbortSignal, events: readonly string[]): Lifetime {
  const controller = new AbortController();
  const { signal } = controller;
  const end = (): void => controller.abort();
  let timer: number | undefined;
  // `freeze` does not bubble from the document.
  for (const type of events) globalThis.addEventListener?.(type, end, { signal, capture: true });
  stop.addEventListener('abort', end, { signal });
  signal.addEventListener('abort', () => clearTimeout(timer));
  const ended = new Promise<never>((_, reject) => signal.addEventListener('abort', reject));
  if (stop.aborted) end();
  return {
    signal,
    ended,
    end,
    endAfter(ms, reason) {
      clearTimeout(timer);
      if (!signal.aborted) timer = setTimeout(() => controller.abort(reason), Math.min(Math.max(ms, 0), MAX_TIMER_MS));
    },
  };
}
