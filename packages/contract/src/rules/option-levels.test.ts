import { expect, it } from 'vitest';
import type { OptionLevel } from '../job-meta.js';
import {
  BUILT_IN_LEVELS,
  levelOf,
  levelsField,
  levelsOf,
  levelsToStore,
  PACKED_OPTIONS,
  UNRECORDED_LEVELS,
  withLevel,
} from './option-levels.js';

const LEVELS: readonly OptionLevel[] = ['builtIn', 'call', 'queue', 'application'];

it('keeps the stored form of the levels', () => {
  const ofCall = withLevel(BUILT_IN_LEVELS, 'priority', 'call');
  const ofQueue = withLevel(withLevel(ofCall, 'maxAttempts', 'queue'), 'timeoutMs', 'queue');
  expect([BUILT_IN_LEVELS, withLevel(ofQueue, 'backoff', 'application')]).toEqual([0xc0, 0b10_11_10_01]);
});

it('changes the level of one option and of no other, and never to the unrecorded levels', () => {
  for (let before = 0x40; before <= 0xff; before++) {
    for (const option of PACKED_OPTIONS) {
      for (const level of LEVELS) {
        const timeoutMs = option === 'timeoutMs' && level === 'builtIn' ? undefined : 7;
        const levels = withLevel(before, option, level);
        expect(levels).not.toBe(UNRECORDED_LEVELS);
        const expected = { ...levelsOf({ levels: before, timeoutMs }), [option]: level };
        expect(levelsOf({ ...levelsField(levels), timeoutMs })).toEqual(expected);
      }
    }
  }
});

it('takes the options of a job without levels for those of its call', () => {
  const job = { priority: 0, maxAttempts: null, timeoutMs: 7, meta: { retryForMs: null } };
  expect(levelsOf({ ...job, levels: levelsToStore(job) })).toEqual({
    priority: 'call',
    maxAttempts: 'call',
    backoff: 'builtIn',
    timeoutMs: 'call',
    retryForMs: 'call',
  });
  expect(levelsField(levelsToStore({ priority: null, backoff: null } as never))).toStrictEqual({});
  expect(levelsToStore({ ...job, levels: UNRECORDED_LEVELS })).toBe(UNRECORDED_LEVELS);
});

it('knows of a job of an earlier release only what its headers said, and which options it lacks', () => {
  const levels = withLevel(UNRECORDED_LEVELS, 'priority', 'call');
  expect(levelsOf({ levels })).toStrictEqual({ timeoutMs: 'builtIn', retryForMs: 'builtIn' });
  const meta = { retryForMs: 9000, levels: { maxAttempts: 'call' } } as const;
  expect(levelsOf({ levels, timeoutMs: 7, meta })).toStrictEqual({ maxAttempts: 'call' });
});

it('reads the level of an option in the meta from there', () => {
  expect(levelOf({ meta: { retryForMs: 9000, levels: { retryForMs: 'queue' } } }, 'retryForMs')).toBe('queue');
});
