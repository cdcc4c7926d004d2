import { formatCount, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import type { BatchFigures, Measured } from './measure.js';
import { GROWTH, type Plan } from './plan.js';
import type { TreeTimes } from './steps.js';

type Row = readonly [title: string, cell: (measured: Measured) => string | undefined];

export function flowsTable(subjects: readonly Measured[], plan: Plan): string[] {
  const trees = formatCount(plan.trees);
  const [small, large] = [plan.batchJobs, GROWTH * plan.batchJobs].map((jobs) => `Batch of ${formatCount(jobs)}`);
  const rows: Row[] = [
    [`${trees} small trees, rate ÷ BullMQ's`, (measured) => overBullmq(measured.trees)],
    [
      `${trees} small trees, trees per second`,
      (measured) => formatCount((1000 * plan.trees) / median(measured.trees.holdfastMs)),
    ],
    [
      `Time of a fan-in of ${formatCount(GROWTH * plan.fanIn)} ÷ one of ${formatCount(plan.fanIn)}`,
      ({ fanIn }) => formatSpread(fanIn, 1),
    ],
    [`${small}, memory ÷ plain jobs`, ({ batches }) => batches && memoryRatio(batches.small)],
    [`${large}, memory ÷ plain jobs`, ({ batches }) => batches && memoryRatio(batches.large)],
    [`${large}, rate ÷ plain jobs`, ({ batches }) => batches && rateRatio(batches.large)],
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
