import { StoreFailedError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { failureOf } from './engine-failure.js';

it('says once what a failure of the log means for a call', () => {
  const cause = new StoreFailedError('unknown', 'The disk refused a write.');
  expect(failureOf(cause).unknown).toMatchObject({ message: cause.message, cause });
});
