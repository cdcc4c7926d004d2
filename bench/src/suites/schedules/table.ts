import { formatCount, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import type { Measured, Plan } from './measure.js';

type Row = readonly [title: string, cell: (measured: Measured) => string, target: string];

export function schedulesTable(subjects: readonly Measured[], plan: Plan): string[] {
  const idle = `${formatCount(plan.idleSchedules)} idle schedules`;
  const burstTargets = subjects.map(({ burstSecondsTarget }) => burstSecondsTarget).join(', ');
  const rows: Row[] = [
    [`CPU with ${idle}, ms per second`, idleCpu, 'no increase'],
    [`Memory added by ${idle}, MB`, addedMemory, '100'],
    [
      `${formatCount(plan.dueSchedules)} ticks at once, seconds`,
      ({ burstSeconds }) => formatSpread(burstSeconds),
      burstTargets,
    ],
    [`Enqueue rate with ÷ without ${idle}`, (measured) => ratio(measured, 'enqueue'), '0.95'],
    [`Drain rate with ÷ without ${idle}`, (measured) => ratio(measured, 'drain'), '0.95'],
  ];
  return markdownTable(
    ['', ...subjects.map(({ title }) => title), 'Target'],
    rows.map(([title, cell, target]) => [title, ...subjects.map(cell), target]),
  );
}

function idleCpu({ idle }: Measured): string {
  return `**${idle.with.cpuMsPerSecond.toFixed(2)}** (without: ${idle.without.cpuMsPerSecond.toFixed(2)})`;
}

function addedMemory({ idle }: Measured): string {
  return `**${Math.round((idle.with.residentBytes - idle.without.residentBytes) / 1e6)}**`;
}

/** Divides within each round, which cancels out anything that slows a whole round. */
function ratio({ plainJobs }: Measured, rate: 'enqueue' | 'drain'): string {
  return formatSpread(plainJobs.map((round) => round.with[rate] / round.without[rate]));
}
