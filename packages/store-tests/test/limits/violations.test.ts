import type { LimitDeclaration } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { findViolations, type JobHistory } from '../../src/limits/violations.js';

function job(fields: Partial<JobHistory>, ...leases: [fromMs: number, untilMs: number][]): JobHistory {
  const attemptLog = leases.map(([startedAtMs, endedAtMs]) => ({ startedAtMs, endedAtMs }));
  return { id: 'j', queue: 'a', state: 'completed', attemptLog, ...fields };
}

/** Returns the violations without their times. */
function found(declaration: LimitDeclaration, ...jobs: JobHistory[]): string[] {
  return findViolations(declaration, jobs).map((violation) => violation.replace(/( at| from|: j \().*/, ''));
}

describe('findViolations', () => {
  it('finds overlapping leases, but not adjacent ones', () => {
    const limits = { queues: { a: { limits: { concurrency: 1 } } } };
    expect(found(limits, job({}, [0, 10]), job({}, [10, 20]))).toEqual([]);
    expect(found(limits, job({}, [0, 10]), job({}, [9, 20]))).toEqual(['queue a: more than 1 leases']);
  });

  it('finds too many starts in any window, counting costs and retries', () => {
    const limits = { queues: { a: { groups: { rate: { max: 3, perMs: 100 } } } } };
    expect(found(limits, job({ group: 'g', cost: 2 }, [50, 51], [150, 151]), job({ cost: 3 }, [50, 51]))).toEqual([]);
    expect(found(limits, job({ group: 'g', cost: 2 }, [50, 51], [149, 151]))).toEqual([
      'group g of queue a: more than 3 starts in 100 ms',
    ]);
  });

  it('counts limiters across queues', () => {
    const queue = { limits: { limiters: ['all', 'each'] } };
    const limits = {
      limiters: { all: { concurrency: 2 }, each: { concurrency: 1, perGroup: true } },
      queues: { a: queue, b: queue },
    };
    const jobs = [job({ group: 'g' }, [0, 9]), job({ queue: 'b', group: 'g' }, [1, 9]), job({ group: 'h' }, [2, 9])];
    expect(found(limits, ...jobs)).toEqual([
      'limiter all: more than 2 leases',
      'group g of limiter each: more than 1 leases',
    ]);
  });

  it('finds a job that overtakes a retry in an ordered group', () => {
    const limits = { queues: { a: { groups: { ordered: true } } } };
    const jobs = [job({ group: 'g' }, [0, 1], [4, 5]), job({ group: 'g' }, [2, 3])];
    expect(found(limits, ...jobs)).toEqual(['group g of queue a: out of order']);
  });

  it('finds unfinished jobs', () => {
    expect(found({}, job({ state: 'ready' }))).toEqual(['j is ready']);
  });
});
