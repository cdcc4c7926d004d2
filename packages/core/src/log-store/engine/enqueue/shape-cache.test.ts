import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { retainLast } from '../../../../test/log-store/model/retain-last.js';
import { JobColumns } from '../../state/jobs/job-columns.js';
import { ShapeTable } from '../../state/jobs/shape-table.js';
import { ShapeCache } from './shape-cache.js';

describe('ShapeCache', () => {
  it('returns one object per shape and priority', () => {
    const table = new ShapeTable(new JobColumns(), retainLast(0));
    const shapes = new ShapeCache(table);
    const [one, two] = [shapes.intern(SHAPE), shapes.intern({ ...SHAPE, name: 'two' })];
    const given = [1, 2, 1, 2].flatMap((priority) => [shapes.give(one, priority), shapes.give(two, priority)]);
    expect(new Set(given).size).toBe(4);
    expect(given[2]).toEqual({ ...SHAPE, priority: 2 });
    expect(given[3]).toEqual({ ...SHAPE, name: 'two', priority: 2 });
  });

  it('interns a shape again after the table has dropped it', () => {
    const table = new ShapeTable(new JobColumns(), retainLast(0));
    const shapes = new ShapeCache(table);
    const early = { ...SHAPE, name: 'early' };
    const first = shapes.intern(early);
    shapes.give(first, 0);
    for (let number = 0; number < 3000; number++) shapes.give(shapes.intern({ ...SHAPE, name: `n${number}` }), 0);
    const again = shapes.intern(early);
    expect(again).not.toBe(first);
    expect(table.at(again.index)).toBe(again);
    expect(shapes.give(again, 0)).toEqual(early);
  });

  it('handles more distinct shapes in one call than the cache holds', () => {
    const harness = new EngineHarness({ completedKept: 0 });
    const shapes = Array.from({ length: 3000 }, (_, number) => ({ ...SHAPE, name: `n${number}` }));
    for (let round = 0; round < 2; round++) {
      harness.enqueue(...shapes.map((shape) => ({ shape })));
      const names: string[] = [];
      for (let jobs = harness.claim({ limit: 1000 }); jobs.length > 0; jobs = harness.claim({ limit: 1000 })) {
        names.push(...jobs.map(({ shape }) => shape.name));
        harness.ack(...jobs);
      }
      expect(names).toEqual(shapes.map(({ name }) => name));
    }
    harness.reopen();
    expect(harness.engine.queues()[0]!.counts.ready).toBe(0);
  });
});
