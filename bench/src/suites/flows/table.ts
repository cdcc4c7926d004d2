import { formatCount, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import type { BatchFigures, Measured } from './measure.js';
import type { Plan } from './plan.js';
import type { TreeTimes } from './steps.js';

type Row = readonly [title: string, cell: (measured: Measured) => string | undefined];

export function flowsTable(subjects: readonly Measured[], plan: Plan): string[] {
  const trees = formatCount(plan.trees);
  const batch = `Batch of ${formatCount(plan.batchJobs)}`;
  const rows: Row[] = [
    [`${trees} small trees, rate ÷ BullMQ's`, (measured) => overBullmq(measured.trees)],
    [
      `${trees} small trees, trees per second`,
      (measured) => formatCount((1000 * plan.trees) / median(measured.trees.holdfastMs)),
    ],
    [`${batch}, memory ÷ plain jobs`, ({ batches }) => batches && memoryRatio(batches)],
    [`${batch}, rate ÷ plain jobs`, ({ batches }) => batches && rateRatio(batches)],
  ];
  return markdownTable(
    ['', ...subjects.map(({ title }) => title)],
    rows.map(([title, cell]) => [title, ...subjects.map((subject) => cell(subject) ?? '–')]),
  );
}

function overBullmq({ holdfastMs, bullmqMs }: TreeTimes): string | undefined {
  return bullmqMs.length === 0 ? undefined : formatSpread(bullmqMs.map((ms, round) => ms / holdfastMs[round]!));
}

function memoryRatio({ batch, plain }: BatchFigures): string {
  const [batchMib, plainMib] = [batch, plain].map(({ peakBytes }) => formatCount(peakBytes / 2 ** 20));
  return `**${(batch.peakBytes / plain.peakBytes).toFixed(2)}** (${batchMib} ÷ ${plainMib} MiB)`;
}

function rateRatio({ batch, plain }: BatchFigures): string {
  return `**${(plain.ms / batch.ms).toFixed(2)}**`;
}
