import { describe, expect, it } from 'vitest';
import { groups } from './groups/index.js';
import { RENAMED_TESTS } from './renamed-tests.js';
import { skippedTests } from './skips.js';

const names = Object.entries(groups).flatMap(([group, tests]) => Object.keys(tests).map((test) => `${group}: ${test}`));

describe('skippedTests', () => {
  it('accepts the released name of a renamed test', () => {
    const skips = [{ reason: 'no cursors', tests: ['browse: refuses a cursor that it did not give out'] }];
    expect([...skippedTests(skips, names)]).toEqual([['browse: rejects an invalid cursor', 'no cursors']]);
  });

  it('maps every released name to an existing test', () => {
    expect([...RENAMED_TESTS.values()].filter((name) => !names.includes(name))).toEqual([]);
  });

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
