import { formatCount, formatRange, formatRatio } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import type { Measured, Round } from './measure.js';

const HEAD = [
  'Queue',
  'Processes',
  'Jobs/s (range)',
  'Holdfast ÷ this',
  'Connections',
  'Database CPU, µs/job',
  'Round trip, ms',
  'Enqueue to handler, p50 ms',
];

/** The queues run one after another and share no rounds, so a ratio divides their medians. */
export function capacityTable(measured: readonly Measured[], ownTitle: string): string[] {
  const own = measured.find(({ title }) => title === ownTitle);
  const rows = measured.flatMap(({ title, steps }) =>
    steps.map(({ processes, rounds, p50Ms }, step) => {
      const ownRounds = title === ownTitle ? undefined : own?.steps[step]?.rounds;
      return [title, String(processes), ...cells(rounds, ownRounds), p50Ms.toFixed(1)];
    }),
  );
  return markdownTable(HEAD, rows);
}

function cells(rounds: readonly Round[], ownRounds: readonly Round[] | undefined): string[] {
  const all = (figure: keyof Round) => rounds.flatMap((round) => round[figure] ?? []);
  const cpu = all('serverMicroseconds');
  return [
    formatRange(all('jobsPerSecond'), formatCount),
    ownRounds === undefined ? '–' : `**${formatRatio(rateOf(ownRounds) / rateOf(rounds))}**`,
    formatCount(Math.max(...all('connections'))),
    cpu.length === 0 ? '–' : formatCount(median(cpu)),
    median(all('roundTripMs')).toFixed(1),
  ];
}

function rateOf(rounds: readonly Round[]): number {
  return median(rounds.map(({ jobsPerSecond }) => jobsPerSecond));
}
