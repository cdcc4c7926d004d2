import { expect, it } from 'vitest';
import { resultsFixture } from './results-fixture.js';
import { comparisonTables } from './tables.js';

it('shows Node versions side by side and lists missing queues and failed runs', () => {
  const text = comparisonTables([resultsFixture('v20.20.2', 1000), resultsFixture('v24.1.0', 2000)]);
  expect(text).toContain('Node v20.20.2, 2 × Some CPU, 24 GiB, kernel 6.1, 5 rounds.');
  const rows = text.split('\n').map((line) => line.replaceAll(/ +/g, ' '));
  expect(rows).toContain('| peer | on Node 20 | on Node 24 | survives a power failure |');
  expect(rows).toContain('| Other | – | – | nothing |');
  expect(rows).toContain('| peer | jobs/s, Node 20 | log store | jobs/s, Node 24 | log store | also |');
  expect(rows).toContain('| Holdfast | 12,345 (11,000 – 13,000) | – | 12,345 (11,000 – 13,000) | – | 4.3 CPU µs/job |');
  expect(rows).toContain(
    '| Other | 1,000 (1,000 – 1,000) | × 12 (9.5 – 130) | 2,000 (2,000 – 2,000) | × 6.2 (9.5 – 130) | – |',
  );
  expect(rows).toContain('- Not measured on Node 24: beanstalkd. beanstalkd was not found.');
  expect(rows).toContain('- Failed on Node 20: Other, drain, round 2. Order 7 was handled 2 times, not 1.');
  expect(text).not.toContain('short run');
});

it('warns when a run was too short to be reliable', () => {
  expect(comparisonTables([{ ...resultsFixture('v20.1.0', 1000), scale: 0.02 }])).toContain('not reliable');
  expect(comparisonTables([{ ...resultsFixture('v20.1.0', 1000), rounds: 1 }])).toContain('1 round.');
});

it('merges separate runs on one Node version into one set of tables', () => {
  const first = resultsFixture('v20.1.0', 1000);
  const aside = {
    ...first,
    command: 'npm run bench -- peers --only idle',
    workloads: [{ ...first.workloads[0]!, name: 'idle', title: 'idle' }],
  };
  const text = comparisonTables([first, aside]);
  expect(text.match(/^\*\*.+\*\*$/gm)).toEqual(['**Enqueue**', '**Idle**']);
  expect(text).toContain('- `npm run bench -- peers`: Node v20.1.0');
  expect(text).toContain('- `npm run bench -- peers --only idle`: Node v20.1.0');
  expect(text.match(/on Node 20 /g)).toHaveLength(1);
});
