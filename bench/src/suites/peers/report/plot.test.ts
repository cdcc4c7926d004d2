import { expect, it } from 'vitest';
import { comparisonPlot } from './plot.js';
import { resultsFixture } from './results-fixture.js';

const all = [resultsFixture('v20.1.0', 1000), resultsFixture('v24.1.0', 2000)];

it('draws a dot and a range for each queue and Node version within the image bounds', () => {
  const svg = comparisonPlot(all);
  const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg)!.map(Number);
  const dots = [...svg.matchAll(/<circle class="([^"]+)" cx="([\d.]+)" cy="([\d.]+)"/g)];
  expect(dots.map(([, name]) => name)).toEqual(['dot', 'dot later', 'dot', 'dot later']);
  for (const [, , x, y] of dots) {
    expect(Number(x)).toBeGreaterThan(0);
    expect(Number(x)).toBeLessThan(width! / 2);
    expect(Number(y)).toBeLessThan(height!);
  }
  // The faster result is further to the right.
  const [, , slower, faster] = dots.map(([, , x]) => Number(x));
  expect(faster).toBeGreaterThan(slower!);
  expect([...svg.matchAll(/class="range"/g)]).toHaveLength(4);
  expect(svg).toContain('dots: Node 20, rings: Node 24');
});

it('supports dark mode and escapes labels', () => {
  const [first] = all;
  const entrants = first!.entrants.map((entrant) => ({ ...entrant, title: 'A & <B>' }));
  const svg = comparisonPlot([{ ...first!, entrants }]);
  expect(svg).toContain('prefers-color-scheme: dark');
  expect(svg).toContain('A &amp; &lt;B>');
});

it('omits workloads without results', () => {
  const [first] = all;
  const idle = { name: 'idle', title: 'idle', compared: ['cpuMsPerSecond' as const], entrants: {} };
  expect(comparisonPlot([{ ...first!, workloads: [...first!.workloads, idle] }])).not.toContain('>idle<');
  expect(() => comparisonPlot([])).toThrow(RangeError);
});
