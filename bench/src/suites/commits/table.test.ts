import { expect, it } from 'vitest';
import { commitsTable, type Measured } from './table.js';

function measured(name: string, rates: number[], cpuMicroseconds: number): Measured {
  return { name, rounds: rates.map((jobsPerSecond) => ({ Drain: { jobsPerSecond, cpuMicroseconds } })) };
}

it('divides the rate and the CPU time by those of the earlier commit in the same round', () => {
  const table = commitsTable(measured('Now', [1000, 3000, 2000], 4), [measured('v1', [2000, 1000, 2500], 8)]);
  const [head, , row] = table.map((line) => line.replaceAll(/ +/g, ' '));
  expect(head).toBe('| Now | jobs/s | ÷ v1 | CPU µs/job | ÷ v1 |');
  expect(row).toBe('| Drain | 2,000 | **0.80** (0.50 – 3.00) | 4.0 | **0.50** (0.50 – 0.50) |');
});
