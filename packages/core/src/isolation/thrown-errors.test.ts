import { JobAbortedError, Snooze } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { toJobError } from '../errors/job-error.js';
import { fromThrown, toThrown } from './thrown-errors.js';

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

it('keeps the code and status of an error, and is stored as the original would be', () => {
  const thrown = Object.assign(new Error('Declined'), { code: 'card_declined', status: 402 });
  const copy = fromThrown(structuredClone(toThrown(thrown)), undefined);
  expect(copy).toMatchObject({ code: 'card_declined', status: 402 });
  expect(toJobError(copy)).toEqual(toJobError(thrown));
});
