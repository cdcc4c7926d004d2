import { expect, it } from 'vitest';
import { resultsFixture } from './results-fixture.js';
import { summaryTable } from './summary-table.js';

/** Renames the other queue to one that the summary includes. */
function resultsWith(jobsPerSecond: number, rounds = 5) {
  const text = JSON.stringify(resultsFixture('v20.1.0', jobsPerSecond)).replaceAll('"other"', '"pg-boss"');
  return { ...JSON.parse(text), rounds };
}

const rowsOf = (text: string) => text.split('\n').map((line) => line.replaceAll(/ +/g, ' '));

it('marks the best value of a column, whichever queue has it', () => {
  const slower = rowsOf(summaryTable([resultsWith(1000)]));
  expect(slower).toContain('| Holdfast (holdfast 1.0) | **12,345** | – | – | – | – | – | every job |');
  expect(slower).toContain('| Other | 1,000 | – | – | – | – | – | nothing |');
  const faster = rowsOf(summaryTable([resultsWith(20_000)]));
  expect(faster).toContain('| Holdfast (holdfast 1.0) | 12,345 | – | – | – | – | – | every job |');
  expect(faster).toContain('| Other | **20,000** | – | – | – | – | – | nothing |');
});

it('names the command, machine and Node version, and warns about a short run', () => {
  expect(summaryTable([resultsWith(1000)])).toContain('`npm run bench -- peers`: Node v20.1.0, 2 × Some CPU');
  expect(summaryTable([resultsWith(1000)])).not.toContain('short run');
  expect(summaryTable([resultsWith(1000, 2)])).toContain('not reliable');
});
