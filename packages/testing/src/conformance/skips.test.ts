import { describe, expect, it } from 'vitest';
import { skippedTests } from './skips.js';

describe('skippedTests', () => {
  it('maps each test to its reason', () => {
    const skips = [
      { reason: 'slow', tests: ['a: one', 'a: two'] },
      { reason: 'absent', tests: ['b: one'] },
    ];
    expect([...skippedTests(skips, ['a: one', 'a: two', 'b: one', 'b: two'])]).toEqual([
      ['a: one', 'slow'],
      ['a: two', 'slow'],
      ['b: one', 'absent'],
    ]);
  });

  it.each([
    ['without a reason', [{ reason: ' ', tests: ['a: one'] }], /needs a reason: a: one/],
    ['of an unknown test', [{ reason: 'r', tests: ['a: three'] }], /unknown test "a: three"/],
    [
      'of the same test',
      [
        { reason: 'r', tests: ['a: one'] },
        { reason: 's', tests: ['a: one'] },
      ],
      /skipped twice/,
    ],
  ])('rejects skips %s', (_, skips, message) => {
    expect(() => skippedTests(skips, ['a: one'])).toThrow(message);
  });
});
