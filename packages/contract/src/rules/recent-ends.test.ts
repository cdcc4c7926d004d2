import { expect, it } from 'vitest';
import type { JobEnd } from '../job.js';
import { RecentEnds } from './recent-ends.js';

it("keeps a job's latest end for ten seconds", () => {
  let nowMs = 0;
  const ends = new RecentEnds<number>({ monotonicMs: () => nowMs });
  ends.record(1, 'mail', { state: 'dead' });
  ends.record(1, 'mail', { state: 'completed', resultLost: true });
  nowMs = 10_000;
  expect(ends.find(1, 'mail')).toEqual({ state: 'completed', resultLost: true });
  nowMs++;
  expect(ends.find(1, 'mail')).toBeUndefined();
});

it.each<[number, JobEnd]>([
  [32_768, { state: 'completed' }],
  [64, { state: 'completed', result: 'x'.repeat(256 * 1024) }],
  [1024, { state: 'dead', lastError: { class: 'Error', message: 'x'.repeat(8192), stack: 'x'.repeat(8192) } }],
])('is bounded by count and size, to %d ends', (kept, end) => {
  const ends = new RecentEnds<number>({ monotonicMs: () => 0 });
  for (let age = 70_000; age > 0; age--) ends.record(age, 'mail', end);
  expect([1, kept, kept + 1].map((age) => ends.find(age, 'mail'))).toEqual([end, end, undefined]);
});
