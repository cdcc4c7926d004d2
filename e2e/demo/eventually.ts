const PAUSE_MS = 50;

/**
 * Polls until the callback returns something other than `undefined`, and returns that. Errors count as "not yet".
 *
 * @throws Error after `withinMs`, naming `what` and with the last error as its cause
 */
export async function eventually<Answer>(
  what: string,
  withinMs: number,
  ask: () => Promise<Answer | undefined>,
): Promise<Answer> {
  const endMs = performance.now() + withinMs;
  for (;;) {
    const { answer, failure } = await attempt(ask);
    if (answer !== undefined) return answer;
    if (performance.now() > endMs)
      throw new Error(`Timed out after ${withinMs} ms waiting for: ${what}`, { cause: failure });
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}

async function attempt<Answer>(
  ask: () => Promise<Answer | undefined>,
): Promise<{ answer?: Answer; failure?: unknown }> {
  try {
    const answer = await ask();
    return answer === undefined ? {} : { answer };
  } catch (failure) {
    return { failure };
  }
}
