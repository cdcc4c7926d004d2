import { errorKind, STORE_LIMITS } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { attributeToChunk, attributeToSteps, chunkSizeOf, toJobError } from './job-error.js';
import { failingSinceMsOf, retryLimitOf, withRetryNote } from './retry-notes.js';

const limit = { option: 'retryForMs', reason: 'its time was up' } as const;
const failingSinceMs = Date.UTC(2027, 0, 1);

it.each([10, 20_000])('keeps the group, steps, codes and chunk of an error with a stack of %i bytes', (bytes) => {
  const thrown = Object.assign(new Error('Refused'), { code: 'ECONNREFUSED' });
  thrown.stack += `\n${'é'.repeat(bytes / 2)}`;
  attributeToSteps(thrown, ['send']);
  attributeToChunk(thrown, 3);
  const noted = withRetryNote(toJobError(thrown), { limit });
  expect([retryLimitOf(noted), chunkSizeOf(noted)]).toEqual([limit, 3]);
  expect(errorKind(noted)).toEqual(errorKind(toJobError(thrown)));
  expect(Buffer.byteLength(noted.stack)).toBeLessThanOrEqual(STORE_LIMITS.errorStackBytesMax);
});

it('replaces an earlier note, also in an error without a stack', () => {
  const first = withRetryNote(toJobError('no'), { failingSinceMs });
  const second = withRetryNote(first, { limit });
  expect([failingSinceMsOf(first), retryLimitOf(first)]).toEqual([failingSinceMs, undefined]);
  expect([failingSinceMsOf(second), retryLimitOf(second)]).toEqual([undefined, limit]);
});

it('does not take a line of the message for a note', () => {
  const { stack } = withRetryNote(toJobError('no'), { limit });
  expect(retryLimitOf(toJobError(new Error(stack)))).toBeUndefined();
});
