import { expect, it } from 'vitest';
import { formatSlot, parseSlot } from './slot-format.js';

it('keeps the stored format', () => {
  const run = { sum: 2 ** 50, max: 1024, first: 0, counts: [31, 0, 32] };
  const parts = new Map([
    ['"send"', { completed: 63, run }],
    ['', {}],
  ]);
  const slot = { enqueued: 1, leaseExpiries: 2, backlog: { ready: 3, oldestMs: 4 }, parts };
  const stored = JSON.stringify(['10002300004', '"send"', '0}100000000000003^^^^^^^^^^1^^10O0^1', '', '']);
  expect(formatSlot(slot)).toBe(stored);
  expect(parseSlot(stored)).toEqual(slot);
});
