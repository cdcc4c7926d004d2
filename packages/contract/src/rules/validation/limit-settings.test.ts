import { describe, expect, it } from 'vitest';
import type { LimitScope } from '../../limit-store.js';
import { LIMITS_NAMESPACE, limitKey, parseLimitKey } from '../limiting/limit-keys.js';
import { checkedCommit } from './entries.js';
import { checkedLimitScope, checkedLimits, checkedOverride, parseLimitEntry } from './limit-settings.js';

describe('limits', () => {
  it('have one form, whatever the order of their fields', () => {
    const given = { limiters: ['b', 'a', 'b'], rate: { spread: false, perMs: 0.5 * 3, max: 2 }, concurrency: null };
    expect(JSON.stringify(checkedLimits('limits', 'queue', given))).toBe(
      '{"concurrency":null,"rate":{"max":2,"perMs":2},"limiters":["a","b"]}',
    );
  });

  it.each([
    ['queue', { concurrency: 0 }, /limits\.concurrency must be .* received 0/],
    [
      'queue',
      { concurency: 1 },
      'concurency is unknown (did you mean concurrency?). The valid options are: concurrency, rate, limiters',
    ],
    ['queue', { rate: { max: 1, perMs: 0 } }, /limits\.rate\.perMs must be .* received 0/],
    [
      'queue',
      { rate: { max: 1, duration: 5 } },
      'duration is unknown (use perMs). The valid options are: max, perMs, spread',
    ],
    ['queue', { limiters: 'crm' }, /limits\.limiters must be .* received 'crm'/],
    ['groups', { weight: 101 }, /limits\.weight must be .* received 101/],
    ['groups', { ordered: true, concurrency: 2 }, /limits\.concurrency must be .* received 2/],
    ['groups', { onDead: 'hold' }, /limits\.onDead must be .* received 'hold'/],
    ['limiter', { perGroup: 1 }, /limits\.perGroup must be .* received 1/],
  ] as const)('of kind %s reject %j', (kind, given, message) => {
    expect(() => checkedLimits('limits', kind, given as never)).toThrow(message);
  });

  it('can be overridden only in their amounts', () => {
    expect(checkedOverride('limits', 'groups', { weight: 2, rate: null })).toEqual({ rate: null, weight: 2 });
    expect(() => checkedOverride('limits', 'groups', { ordered: true } as never)).toThrow('ordered is unknown');
    expect(() => checkedOverride('limits', 'queue', { weight: 2 })).toThrow('weight is unknown');
  });
});

describe('a scope', () => {
  it.each<LimitScope>([
    { kind: 'queue', queue: '1/a\n' },
    { kind: 'group', queue: 'a/😀', group: '/b\0' },
    { kind: 'limiter', limiter: '3/a/b' },
    { kind: 'limiter', limiter: 'a', group: 'b' },
  ])('%j is restored from its key', (scope) => {
    expect(parseLimitKey(limitKey(checkedLimitScope('scope', scope)))).toEqual(scope);
  });

  it('needs the names of its kind, and no others', () => {
    expect(() => checkedLimitScope('scope', { kind: 'group', queue: 'a' } as never)).toThrow('scope.group');
    expect(() => checkedLimitScope('scope', { kind: 'queue', queue: 'a', group: 'b' } as never)).toThrow(
      'group is unknown',
    );
    expect(() => checkedLimitScope('scope', { kind: 'groups', queue: 'a' } as never)).toThrow('scope.kind');
  });
});

describe('an entry with limits', () => {
  it('is parsed into its target and settings', () => {
    const settings = { paused: { sinceMs: 1, actor: 'ada' } };
    expect(parseLimitEntry('group/1/a/b', JSON.stringify(settings))).toEqual({
      target: { kind: 'group', queue: 'a', group: 'b' },
      settings,
    });
  });

  it.each([
    ['other', '{}'],
    ['group/2/a/b', '{}'],
    ['limiter-group/1/a/b', '{}'],
    ['queue/a', '{'],
    ['queue/a', '{"declared":{"concurrency":0}}'],
    ['queue/a', '{"override":null}'],
  ])('cannot be committed as %s = %s', (key, value) => {
    const commit = () => checkedCommit({ writes: [{ namespace: LIMITS_NAMESPACE, key, value }] });
    expect(commit).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
  });
});
