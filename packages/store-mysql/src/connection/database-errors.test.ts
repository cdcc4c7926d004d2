import { expect, it } from 'vitest';
import { mysqlErrors } from './database-errors.js';

it.each([
  ['an invalid value', 1366, true],
  ['MySQL closed it as idle', 4031, false],
])('decides whether a connection is still usable after %s', (message, errno, isUsable) => {
  const error = Object.assign(new Error(message), { errno, sqlState: 'HY000' });
  expect(mysqlErrors.isRefusal(error)).toBe(isUsable);
});
