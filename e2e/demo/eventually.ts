const PAUSE_MS = 50;

/**
 * Polls until the callback returns something other than `undefined`, and returns that. Errors count as "not yet".
 *
 * @throws Error after `withinMs`, naming `what` and with the last error as its cause
 */
export async function eventually<Result>(
  what: string,
  withinMs: number,
  poll: () => Promise<Result | undefined>,
): Promise<Result> {
  const endMs = performance.now() + withinMs;
  for (;;) {
    const { result, failure } = await attempt(poll);
    if (result !== undefined) return result;
    if (performance.now() > endMs)
      throw new Error(`Timed out after ${withinMs} ms waiting for: ${what}`, { cause: failure });
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}

async function attempt<Result>(
  poll: () => Promise<Result | undefined>,
): Promise<{ result?: Result; failure?: unknown }> {
  try {
    const result = await poll();
    return result === undefined ? {} : { result };
  } catch (failure) {
    return { failure };
  }
}
