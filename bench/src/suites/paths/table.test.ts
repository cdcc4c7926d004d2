import { expect, it } from 'vitest';
import { choose } from '../../runner/options.js';
import { PATHS } from './paths.js';
import { pathsTable } from './table.js';

const paths = choose(PATHS, 'log-drain');

it('takes the median of the ratios within each round', () => {
  const rounds = [
    { own: 1000, peer: 250 },
    { own: 2000, peer: 2000 },
    { own: 3000, peer: 1000 },
  ];
  const row = pathsTable(paths, { 'log-drain': { rounds } }).at(-1)!;
  expect(row.replaceAll(/ +/g, ' ')).toBe('| Log, drain | SQLite | 1,000 | **3.0** (1.0 – 4.0) |');
});

it('keeps the row of a path that was not measured', () => {
  expect(pathsTable(paths, {}).at(-1)).toContain('not measured');
});
