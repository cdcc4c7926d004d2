// Over HTTP/1.1, all tabs of a browser share six connections to an origin. Streams take three of them. Polls take one
// for visible pages and one for hidden pages, so that a page which is suspended during a poll delays no visible one.
const STREAMS = 3;

/** The locks of a page that has no Web Locks. Each promise resolves when its lock is released. */
const pageLocks = new Map<string, Promise<void>>();

/** Reserves a connection until `signal` is aborted. Resolves to whether it may stay open, or else is for a poll. */
export async function reserveConnection(origin: string, signal: AbortSignal): Promise<boolean> {
  // Only browsers have a location, and a limit.
  if (!globalThis.location) return true;
  const isHidden = globalThis.document?.hidden;
  for (let index = 0; !isHidden && index < STREAMS; index++) {
    if (await lock(`${origin} stream`, signal, index)) return true;
  }
  await lock(`${origin} ${isHidden ? 'hidden' : 'visible'} poll`, signal);
  return false;
}

/**
 * Resolves to whether the lock was taken, and holds it until `signal` is aborted. With an `index`, it tries that one of
 * several locks, and does not wait.
 */
async function lock(name: string, signal: AbortSignal, index?: number): Promise<boolean> {
  const ifAvailable = index !== undefined;
  signal.throwIfAborted();
  const released = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
  try {
    return await new Promise((resolve, reject) => {
      const hold = (granted: Lock | null): Promise<void> | null => {
        resolve(granted !== null);
        return granted && released;
      };
      navigator.locks
        .request(`holdfast ${name} ${index ?? 0}`, ifAvailable ? { ifAvailable } : { signal }, hold)
        .catch(reject);
    });
  } catch {
    // An insecure origin has no Web Locks, and a page without access to storage may not use them. Such a page
    // cannot count the streams of other windows, so it ignores `index`, and takes only one.
    while (pageLocks.has(name)) {
      if (ifAvailable) return false;
      await pageLocks.get(name);
    }
    signal.throwIfAborted();
    pageLocks.set(
      name,
      released.then(() => void pageLocks.delete(name)),
    );
    return true;
  }
}
