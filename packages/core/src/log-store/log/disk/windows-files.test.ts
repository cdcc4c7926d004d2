import { expect, it, vi } from 'vitest';
import { retryWhileInUse } from './windows-files.js';

function failing(code: string, times: number) {
  let left = times;
  return vi.fn(() => {
    if (left-- > 0) throw Object.assign(new Error(code), { code });
  });
}

it.each(['EPERM', 'EACCES', 'EBUSY'])('retries after %s until the other handle is closed', (code) => {
  const rename = failing(code, 3);
  retryWhileInUse('C:\\log\\1', rename, () => {});
  expect(rename).toHaveBeenCalledTimes(4);
});

it('gives up after about two seconds, and names the file and what to do', () => {
  let sleptMs = 0;
  const sleep = (ms: number) => (sleptMs += ms);
  expect(() => retryWhileInUse('C:\\log\\1', failing('EPERM', 1000), sleep)).toThrow(/C:\\log\\1.*Close that program/);
  expect(Math.round(sleptMs / 1000)).toBe(2);
});

it('does not retry other errors', () => {
  const rename = failing('EIO', 1);
  expect(() => retryWhileInUse('C:\\log\\1', rename, () => {})).toThrow('EIO');
  expect(rename).toHaveBeenCalledOnce();
});
