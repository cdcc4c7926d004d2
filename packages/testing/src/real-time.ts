/* Captured at load time, so that waiting for real I/O still works when a test installs fake timers. */
const { setImmediate, setTimeout } = globalThis;
const { hrtime } = process;

const FAST_TURNS = 50;

/** Yields to the event loop. After many turns, it sleeps for a millisecond to wait for I/O without spinning. */
export function realTurn(turn = 0): Promise<void> {
  return new Promise((resolve) => {
    if (turn < FAST_TURNS) setImmediate(resolve);
    else setTimeout(resolve, 1);
  });
}

/** Real milliseconds since an arbitrary origin. */
export function realMs(): number {
  const [seconds, nanoseconds] = hrtime();
  return seconds * 1000 + nanoseconds / 1e6;
}
