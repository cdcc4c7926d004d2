import { expect, it } from 'vitest';
import { choose } from '../../runner/options.js';
import { PATHS } from './paths.js';
import type { Round } from './rate.js';
import { pathsTable } from './table.js';

function cellsOf(name: string, rounds: readonly Round[]): string[] {
  const row = pathsTable(choose(PATHS, name), rounds).at(-1)!;
  return row.split('|').map((cell) => cell.trim());
}

const drained = (holdfast: number, sqlite?: number): Round => ({
  'drain on holdfast': { jobsPerSecond: holdfast },
  ...(sqlite === undefined ? {} : { 'drain on sqlite': { jobsPerSecond: sqlite } }),
});

it('takes the median of the ratios within each round, and ignores rounds that lack one side', () => {
  const rounds = [drained(1000, 250), drained(2000, 2000), drained(3000, 1000), drained(9000)];
  expect(cellsOf('log-drain', rounds).slice(2, 6)).toEqual(['2,000', 'SQLite', '1,000', '**3.0** (1.0 – 4.0)']);
});

it('keeps the row of a path that was not measured', () => {
  expect(cellsOf('log-drain', [drained(1000)])).toContain('not measured');
});
