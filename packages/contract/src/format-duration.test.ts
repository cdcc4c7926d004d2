import { describe, expect, it } from 'vitest';
import { formatDuration } from './format-duration.js';

describe('a coarse duration', () => {
  it.each([
    [-5_000, '0 s'],
    [0, '0 s'],
    [999, '0 s'],
    [59_999, '59 s'],
    [60_000, '1 min'],
    [3_599_999, '59 min'],
    [3_600_000, '1 h'],
    [172_799_999, '47 h'],
    [172_800_000, '2 d'],
  ])('%d ms is %s', (ms, text) => {
    expect(formatDuration(ms, { precision: 'coarse' })).toBe(text);
  });
});

describe('a rounded duration', () => {
  it.each([
    [-1, '0 ms'],
    [0, '0 ms'],
    [0.0123, '12.3 µs'],
    [0.84, '840 µs'],
    [0.9996, '1 ms'],
    [1.254, '1.25 ms'],
    [999.4, '999 ms'],
    [999.6, '1 s'],
    [12_340, '12.3 s'],
    [59_999, '1 min'],
    [60_000, '1 min'],
    [252_000, '4 min 12 s'],
    [3_599_999, '1 h'],
    [5_400_000, '1 h 30 min'],
    [93_600_000, '1 d 2 h'],
  ])('%d ms is %s', (ms, text) => {
    expect(formatDuration(ms)).toBe(text);
  });
});

describe('an exact duration', () => {
  it.each([
    [0, '0 s', '0 seconds'],
    [5_400_000, '1 h 30 min', '1 hour 30 minutes'],
    [172_801_250, '2 d 1 s 250 ms', '2 days 1 second 250 milliseconds'],
  ])('%d ms is %s, or %s', (ms, text, words) => {
    expect(formatDuration(ms, { precision: 'exact' })).toBe(text);
    expect(formatDuration(ms, { precision: 'exact', inWords: true })).toBe(words);
  });
});
