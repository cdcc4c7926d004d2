import { describe, expect, it } from 'vitest';
import type { ResolvedBounds, RetentionBounds, RetentionOptions } from '../retention.js';
import {
  checkedRetention,
  DEFAULT_RETENTION,
  flowBoundsOf,
  keptUntilMs,
  requestIdBoundsOf,
  retentionOf,
} from './retention.js';
import { RetentionSettings, retentionKey, retentionText } from './stored-retention.js';

describe('retention', () => {
  it('uses the defaults if nothing is configured', () => {
    expect(checkedRetention(undefined)).toEqual(DEFAULT_RETENTION);
    expect(checkedRetention({})).toEqual(DEFAULT_RETENTION);
  });

  it('of a named queue falls back to the store-wide settings', () => {
    const retention = checkedRetention({
      completed: { count: 5 },
      dead: { ageMs: null, bytes: 1000 },
      queues: { mail: { completed: { ageMs: 1 } }, __proto__: { dead: { count: 1 } } },
    });
    const others = {
      completed: { ...DEFAULT_RETENTION.completed, count: 5, bytes: null, minCount: 0 },
      cancelled: DEFAULT_RETENTION.cancelled,
      dead: { count: 100_000, ageMs: null, bytes: 1000, minCount: 0 },
    };
    expect(retentionOf(retention, 'other')).toMatchObject(others);
    expect(retentionOf(retention, 'mail')).toEqual({ ...others, completed: { ...others.completed, ageMs: 1 } });
    expect(retentionOf(retention, 'toString')).toMatchObject(others);
    const hostile = checkedRetention({ queues: JSON.parse('{"__proto__":{"dead":{"count":1}}}') });
    expect(retentionOf(hostile, '__proto__').dead.count).toBe(1);
  });

  it.each<[store: Partial<RetentionBounds>, queue: Partial<RetentionBounds>, expected: Partial<ResolvedBounds>]>([
    [{}, {}, { count: 100_000, bytes: 2 ** 26, minCount: 1000 }],
    [{ ageMs: 5 }, { ageMs: null }, { count: 100_000, bytes: 2 ** 26, minCount: 1000 }],
    [{ count: 5000 }, { ageMs: 5 }, { count: 5000, bytes: null, minCount: 0 }],
    [{}, { count: 5000 }, { count: 5000, bytes: null, minCount: 0 }],
    [{}, { bytes: 7 }, { count: 100_000, bytes: 7, minCount: 0 }],
    [{ bytes: null }, {}, { count: 100_000, bytes: null, minCount: 0 }],
    [{ bytes: 2 ** 26 }, { count: 5 }, { count: 5, bytes: 2 ** 26, minCount: 0 }],
  ])('of completed jobs, with %j for the store and %j for the queue, is %j', (store, queue, expected) => {
    const options = { completed: store, queues: { mail: { completed: queue } } };
    const stored = (...entries: [string, RetentionOptions][]) =>
      new RetentionSettings(DEFAULT_RETENTION).resolve(new Map(entries.map(([key, one]) => [key, retentionText(one)])));
    for (const retention of [
      checkedRetention(options),
      stored([retentionKey(), options]),
      stored([retentionKey(), { completed: store }], [retentionKey('mail'), { completed: queue }]),
    ])
      expect(retentionOf(retention, 'mail').completed).toMatchObject(expected);
  });

  it('keeps dead jobs and dead flows for 180 days, and limits neither them nor other flows in size', () => {
    const dead = { ageMs: 180 * 86_400_000, bytes: null };
    expect([DEFAULT_RETENTION.dead, flowBoundsOf(DEFAULT_RETENTION, 'dead')]).toMatchObject([dead, dead]);
    expect(flowBoundsOf(DEFAULT_RETENTION, 'completed').bytes).toBeNull();
  });

  it('of request ids falls back to the default of each bound', () => {
    const bounds = (options: RetentionOptions) => requestIdBoundsOf(checkedRetention(options));
    expect(bounds({})).toEqual({ ageMs: 86_400_000, count: 5_000_000 });
    expect(bounds({ requestIds: { count: 7 } })).toEqual({ ageMs: 86_400_000, count: 7 });
    expect(bounds({ requestIds: { ageMs: 7 } })).toEqual({ ageMs: 7, count: 5_000_000 });
  });

  it.each<[string | RegExp, unknown]>([
    [/retention must be .* received null/, null],
    ['retention.complete is unknown', { complete: {} }],
    [/retention\.completed must be .* received 5/, { completed: 5 }],
    ['retention.completed.minCount is unknown', { completed: { minCount: 5 } }],
    ['retention.dead.age is unknown', { dead: { age: 5 } }],
    [/retention\.dead\.count must be .* received -1/, { dead: { count: -1 } }],
    [/retention\.dead\.count must be .* received Infinity/, { dead: { count: Number.POSITIVE_INFINITY } }],
    [/retention\.cancelled\.ageMs must be .* received 0/, { cancelled: { ageMs: 0 } }],
    [/retention\.completed\.bytes must be .* received 1\.5/, { completed: { bytes: 1.5 } }],
    ["retention.queues must be a non-empty string, but received ''", { queues: { '': {} } }],
    ['retention.queues["mail"].queues is unknown', { queues: { mail: { queues: {} } } }],
    [
      /retention\.queues\["mail"\]\.dead\.count must be .* received '7'/,
      { queues: { mail: { dead: { count: '7' } } } },
    ],
    [/retention\.requestIds must be .* received null/, { requestIds: null }],
    ['retention.requestIds.bytes is unknown', { requestIds: { bytes: 1 } }],
    [/retention\.requestIds\.count must be .* received 0/, { requestIds: { count: 0 } }],
    [/retention\.requestIds\.count must be .* received 50000001/, { requestIds: { count: 50_000_001 } }],
    [/retention\.requestIds\.ageMs must be .* received null/, { requestIds: { ageMs: null } }],
    ['retention.queues["mail"].requestIds is unknown', { queues: { mail: { requestIds: {} } } }],
  ])('rejects invalid options: %s', (message, options) => {
    expect(() => checkedRetention(options as RetentionOptions)).toThrow(message);
  });

  it('rounds the deletion time up by at most 1% of the age or one minute', () => {
    expect(keptUntilMs(1001, 5)).toBe(1006);
    expect(keptUntilMs(1001, 5000)).toBe(6050);
    expect(keptUntilMs(1, 86_400_000)).toBe(86_460_000);
  });
});
