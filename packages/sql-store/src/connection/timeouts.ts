/**
 * What the query answers, or an error after so long. The time that the driver keeps begins when a query is sent: one that stands behind another
 * that is never answered would wait for ever. So the connection is of no use any more, and is closed by whoever has it.
 */
export async function withTimeout<Answer>(ms: number, query: Promise<Answer>, what = 'answer'): Promise<Answer> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no ${what} came within ${ms} ms`)), ms);
  });
  try {
    return await Promise.race([query, late]);
  } finally {
    clearTimeout(timer);
  }
}

/** A pool may keep whoever asks it waiting for ever. A connection that comes too late goes back to it. */
export async function acquireWithTimeout<Connection extends { release(): void }>(
  ms: number,
  taking: Promise<Connection>,
): Promise<Connection> {
  try {
    return await withTimeout(ms, taking, 'connection of the pool');
  } catch (error) {
    taking.then((connection) => connection.release()).catch(() => {});
    throw error;
  }
}

/** Resolves when the work has ended, or after so long. */
export async function within(ms: number, work: Promise<unknown> | undefined): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  try {
    await Promise.race([late, work]);
  } finally {
    clearTimeout(timer);
  }
}
