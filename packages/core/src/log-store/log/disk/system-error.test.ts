import { constants } from 'node:os';
import { expect, it } from 'vitest';
import { isDiskFull } from './system-error.js';

const { EDQUOT, EIO, ENOSPC, ESTALE } = constants.errno;

it.each([
  { code: 'ENOSPC', errno: -ENOSPC, isFull: true },
  { code: 'EDQUOT', errno: undefined, isFull: true },
  { code: 'UNKNOWN', errno: -EDQUOT, isFull: true },
  { code: `Unknown system error -${EDQUOT}`, errno: -EDQUOT, isFull: true },
  { code: 'UNKNOWN', errno: -ESTALE, isFull: false },
  { code: 'EIO', errno: -EIO, isFull: false },
])('code $code with errno $errno is a full disk: $isFull', ({ code, errno, isFull }) => {
  expect(isDiskFull(Object.assign(new Error('write failed'), { code, errno }))).toBe(isFull);
});
