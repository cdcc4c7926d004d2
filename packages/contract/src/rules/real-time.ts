/** Jest and Vitest use @sinonjs/fake-timers, whose fakes refer to a clock that holds the originals. */
function original<Owner, Name extends keyof Owner & string>(owner: Owner, name: Name): Owner[Name] {
  const { clock } = (owner[name] ?? {}) as { clock?: Record<string, Owner[Name]> };
  return clock?.[`_${name}`] ?? owner[name];
}

const RealDate = original(globalThis, 'Date');

/**
 * Node's timers and clocks, unaffected by fake timers that a test installs before or after this module loads. Stores
 * and workers wait for real I/O, so they would hang on fake ones.
 */
export const realTime = {
  setTimeout: original(globalThis, 'setTimeout'),
  clearTimeout: original(globalThis, 'clearTimeout'),
  setInterval: original(globalThis, 'setInterval'),
  clearInterval: original(globalThis, 'clearInterval'),
  setImmediate: original(globalThis, 'setImmediate'),
  queueMicrotask: original(globalThis, 'queueMicrotask'),
  nextTick: original(process, 'nextTick'),
  hrtime: original(process, 'hrtime'),
  now: (): number => RealDate.now(),
  /** Milliseconds since the process started. */
  monotonicMs: (): number => process.uptime() * 1000,
};

/** For Holdfast's own tests: puts `realTime` on the installed fake timers, and returns a function that undoes it. */
export function followFakeTimers(): () => void {
  const originals = { ...realTime };
  for (const name of ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'setImmediate'] as const) {
    Reflect.set(realTime, name, (...args: unknown[]) => Reflect.apply(globalThis[name], undefined, args));
  }
  Object.assign(realTime, {
    hrtime: () => globalThis.process.hrtime(),
    now: () => Date.now(),
    monotonicMs: () => globalThis.performance.now(),
  });
  return () => void Object.assign(realTime, originals);
}
