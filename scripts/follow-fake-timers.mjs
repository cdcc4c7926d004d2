import { onTestFinished, vi } from 'vitest';

/**
 * Installs Vitest's fake timers and, until the test ends, makes Holdfast use them instead of ignoring them.
 * @param {object} realTime the `realTime` that the code under test imports
 * @param {Parameters<typeof vi.useFakeTimers>[0]} [options]
 */
export function followFakeTimers(realTime, options) {
  const originals = { ...realTime };
  onTestFinished(() => void Object.assign(realTime, originals));
  vi.useFakeTimers(options);
  for (const name of ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'setImmediate']) {
    Reflect.set(realTime, name, (/** @type {unknown[]} */ ...args) => Reflect.get(globalThis, name)(...args));
  }
  Object.assign(realTime, {
    hrtime: () => process.hrtime(),
    now: () => Date.now(),
    monotonicMs: () => performance.now(),
  });
}
