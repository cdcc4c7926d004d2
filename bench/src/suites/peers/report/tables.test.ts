import { expect, it } from 'vitest';
import { resultsFixture } from './results-fixture.js';
import { comparisonTables } from './tables.js';

it('shows figures and ratios with their ranges, missing queues and failed runs', () => {
  const rows = comparisonTables(resultsFixture(1000)).map((line) => line.replaceAll(/ +/g, ' '));
  expect(rows[0]).toBe('Medians of 5 rounds.');
  expect(rows).toContain('| Other | – | nothing |');
  expect(rows).toContain('| peer | jobs/s | log store | also |');
  expect(rows).toContain('| Holdfast | 12,345 (11,000 – 13,000) | – | 4.3 CPU µs/job |');
  expect(rows).toContain('| Other | 1,000 (1,000 – 1,000) | × 12 (9.5 – 130) | – |');
  expect(rows).toContain('- Not measured: BullMQ. redis-server was not found.');
  expect(rows).toContain('- Failed: Other, drain, round 2. Order 7 was handled 2 times, not 1.');
});

it.each([{ scale: 0.02 }, { rounds: 2 }])('warns that a run with %o is too short to be reliable', (short) => {
  expect(comparisonTables({ ...resultsFixture(1000), ...short })[0]).toContain('not reliable');
});
