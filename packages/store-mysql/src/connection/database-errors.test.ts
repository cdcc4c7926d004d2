import { expect, it } from 'vitest';
import { mysqlErrors } from './database-errors.js';

it.each([
  ['a value that does not fit', 1366, true],
  ['the end of a connection that MySQL found idle', 4031, false],
])('tells whether a connection can be used again after %s', (message, errno, isUsable) => {
  const error = Object.assign(new Error(message), { errno, sqlState: 'HY000' });
  expect(mysqlErrors.isRefusal(error)).toBe(isUsable);
});
