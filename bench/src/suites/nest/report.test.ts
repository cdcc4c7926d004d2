import { expect, it } from 'vitest';
import type { Measured } from './measure.js';
import { allRatios, headline, nestTable } from './report.js';

const unpadded = (lines: readonly string[]) => lines.map((line) => line.replaceAll(/ +/g, ' '));

function measured(rates: number[], p50Ms: number): Measured {
  const workloads = {
    enqueue: rates.map((jobsPerSecond) => ({ jobsPerSecond })),
    latency: [{ p50Ms }],
    'two-process-latency': [{ p50Ms: p50Ms + 1, p99Ms: 9 }],
  };
  return { name: 'queue', title: 'Queue', afterPowerCut: 'every job', version: '1.0', workloads };
}

const own = measured([1000, 3000, 2000], 1);
const pair = { title: 'Pair', own, peer: measured([2000, 1000, 2500], 2) };

it('gives the median and the range of each figure', () => {
  expect(unpadded(nestTable([own]))).toContain('| Enqueue, one at a time, jobs/s | 2,000 (1,000 – 3,000) |');
});

it('gives both percentiles of a latency', () => {
  const lines = unpadded(nestTable([own]));
  expect(lines).toContain('| Enqueue to handler, two processes, p50 ms | 2.00 (2.00 – 2.00) |');
  expect(lines).toContain('| Enqueue to handler, two processes, p99 ms | 9.00 (9.00 – 9.00) |');
});

it('takes ratios within each round, also where Holdfast is slower', () => {
  const lines = unpadded(allRatios([pair]));
  expect(lines).toContain('| Enqueue, one at a time | 0.80× (0.50 – 3.0) |');
  expect(lines).toContain('| Process a backlog, 10 at a time | – |');
});

it('gives the range of the medians of separate runs', () => {
  const runs = { ...pair, own: measured([100, 900, 200, 400, 300, 500], 1), peer: measured(Array(6).fill(100), 2) };
  expect(unpadded(nestTable([runs.own], 3))).toContain('| Enqueue, one at a time, jobs/s | 300 (200 – 400) |');
  expect(unpadded(allRatios([runs], 3))).toContain('| Enqueue, one at a time | 3.0× (2.0 – 4.0) |');
  expect(unpadded(headline([runs], 3))).toContain('| Enqueue, one at a time | 3.0× |');
});

it('counts half the latency as twice the speed', () => {
  const lines = unpadded(allRatios([pair]));
  expect(lines).toContain('| Enqueue to handler, one process | 2.0× (2.0 – 2.0) |');
  expect(lines).toContain('| Enqueue to handler, two processes | 1.5× (1.5 – 1.5) |');
});

it('gives the README a few rounded ratios without ranges', () => {
  const farAhead = { ...pair, peer: measured([120, 360, 240], 1.46) };
  expect(unpadded(headline([pair, farAhead])).slice(2)).toEqual([
    '| End to end over HTTP | – | – |',
    '| Enqueue, one at a time | 0.8× | 8× |',
    '| Process a backlog, 10 at a time | – | – |',
    '| Enqueue and run, 20 kB with dates | – | – |',
    '| Enqueue to handler, two processes | 1.5× | 1.2× |',
  ]);
});
