import { formatRange, formatRatio } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { FIGURES, type FigureName, timesBetter } from '../peers/figures.js';
import type { Measured } from './measure.js';
import type { WorkloadName } from './plan.js';

type Row = readonly [title: string, workload: WorkloadName, figure: FigureName];

const HEADLINE_ROWS: readonly Row[] = [
  ['End to end over HTTP', 'end-to-end', 'jobsPerSecond'],
  ['Enqueue, 1,000 in flight', 'enqueue-in-flight', 'jobsPerSecond'],
  ['Enqueue, one at a time', 'enqueue', 'jobsPerSecond'],
  ['Enqueue, 1,000 per call', 'enqueue-bulk', 'jobsPerSecond'],
  ['Process a backlog, 100 at a time', 'drain', 'jobsPerSecond'],
  ['Process a backlog, 10 at a time', 'drain-10', 'jobsPerSecond'],
  ['Enqueue to handler, one process', 'latency', 'p50Ms'],
  ['Enqueue to handler, two processes', 'two-process-latency', 'p50Ms'],
];

const ROWS: readonly Row[] = [
  ['HTTP without a queue', 'http-only', 'jobsPerSecond'],
  ...HEADLINE_ROWS.flatMap((row): Row[] => (row[2] === 'p50Ms' ? [row, [row[0], row[1], 'p99Ms']] : [row])),
];

export function nestTable(measured: readonly Measured[]): string[] {
  const rows = ROWS.map(([title, workload, figure]) => [
    `${title}, ${workload === 'http-only' ? 'requests/s' : FIGURES[figure].title}`,
    ...measured.map(({ workloads }) => {
      const values = (workloads[workload] ?? []).flatMap((figures) => figures[figure] ?? []);
      return formatRange(values, FIGURES[figure].format);
    }),
  ]);
  const durability = ['Survives a power failure', ...measured.map(({ afterPowerCut }) => afterPowerCut)];
  return markdownTable(['', ...measured.map(({ title }) => title)], [...rows, durability]);
}

/** Formats how many times as fast as each baseline each queue is. Ratios are taken within each round. */
export function headline(queues: readonly Measured[], baselines: readonly Measured[]): string[] {
  const pairs = queues.flatMap((queue) => baselines.map((baseline) => ({ queue, baseline })));
  const rows = HEADLINE_ROWS.map(([title, workload, figure]) => [
    title,
    ...pairs.map(({ queue, baseline }) => {
      const ratios = (queue.workloads[workload] ?? []).flatMap(
        (figures, round) => timesBetter(figure, figures, baseline.workloads[workload]?.[round] ?? {}) ?? [],
      );
      return formatRange(ratios, formatRatio, '×');
    }),
  ]);
  const storeOf = ({ title }: Measured) => title.split(', ').at(-1);
  return markdownTable(
    ['Holdfast ÷ BullMQ', ...pairs.map(({ queue, baseline }) => `${storeOf(queue)} ÷ ${storeOf(baseline)}`)],
    rows,
  );
}
