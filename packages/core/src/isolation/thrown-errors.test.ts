import { JobAbortedError, Snooze } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { toThrown } from './thrown-errors.js';

const throwOnRead = () => {
  throw new Error('unreadable');
};

it('converts any thrown value to cloneable data, even one that cannot be read', () => {
  const aborted = new JobAbortedError('j-1', 'cancelled');
  for (const thrown of [
    new Proxy(new Error('x'), { get: throwOnRead, getPrototypeOf: throwOnRead }),
    new Proxy({}, { getPrototypeOf: throwOnRead }),
    Proxy.revocable({}, {}).proxy,
    Object.defineProperty(new Snooze(1), 'delayMs', { get: throwOnRead }),
  ]) {
    for (const reason of [undefined, aborted]) {
      const reported = toThrown(thrown, reason);
      expect(reported.kind).toBe('error');
      expect(structuredClone(reported)).toEqual(reported);
    }
  }
});
