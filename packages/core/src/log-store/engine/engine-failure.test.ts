import { StoreFailedError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { failureOf } from './engine-failure.js';

it('does not repeat the outcome sentence when it wraps a log failure', () => {
  const cause = new StoreFailedError('unknown', 'A write failed.');
  expect(failureOf(cause).unknown).toMatchObject({ message: cause.message, cause });
});
