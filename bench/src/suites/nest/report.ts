import { FIGURES, type FigureName, timesBetter } from '../../peers/figures.js';
import { formatRange, formatRatio } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import type { Measured } from './measure.js';
import type { WorkloadName } from './plan.js';

export interface Pair {
  readonly title: string;
  readonly own: Measured;
  readonly peer: Measured;
}

type Row = readonly [title: string, workload: WorkloadName, figure: FigureName];

const COMPARED_ROWS: readonly Row[] = [
  ['End to end over HTTP', 'end-to-end', 'jobsPerSecond'],
  ['Enqueue, 1,000 in flight', 'enqueue-in-flight', 'jobsPerSecond'],
  ['Enqueue, one at a time', 'enqueue', 'jobsPerSecond'],
  ['Enqueue, 1,000 per call', 'enqueue-bulk', 'jobsPerSecond'],
  ['Process a backlog, 100 at a time', 'drain', 'jobsPerSecond'],
  ['Process a backlog, 10 at a time', 'drain-10', 'jobsPerSecond'],
  ['Enqueue and run, 20 kB with dates', 'large-payload', 'jobsPerSecond'],
  ['Enqueue to handler, one process', 'latency', 'p50Ms'],
  ['Enqueue to handler, two processes', 'two-process-latency', 'p50Ms'],
];

/** The README omits the workloads that gain most from Holdfast's batching, because few applications resemble them. */
const HEADLINE: readonly WorkloadName[] = ['end-to-end', 'enqueue', 'drain-10', 'large-payload', 'two-process-latency'];

const ROWS: readonly Row[] = [
  ['HTTP without a queue', 'http-only', 'jobsPerSecond'],
  ...COMPARED_ROWS.flatMap((row): Row[] => (row[2] === 'p50Ms' ? [row, [row[0], row[1], 'p99Ms']] : [row])),
];

/** Returns the median of every `rounds` consecutive values. */
function mediansOf(values: readonly number[], rounds: number): number[] {
  return Array.from({ length: Math.ceil(values.length / rounds) }, (_, index) =>
    median(values.slice(index * rounds, (index + 1) * rounds)),
  );
}

/** @param roundsPerSample Pass the rounds of one run for ranges that show how much separate runs differ. */
export function nestTable(measured: readonly Measured[], roundsPerSample = 1): string[] {
  const rows = ROWS.map(([title, workload, figure]) => [
    `${title}, ${workload === 'http-only' ? 'requests/s' : FIGURES[figure].title}`,
    ...measured.map(({ workloads }) => {
      const values = (workloads[workload] ?? []).flatMap((figures) => figures[figure] ?? []);
      return formatRange(mediansOf(values, roundsPerSample), FIGURES[figure].format);
    }),
  ]);
  const durability = ['Survives a power failure', ...measured.map(({ afterPowerCut }) => afterPowerCut)];
  return markdownTable(['', ...measured.map(({ title }) => title)], [...rows, durability]);
}

/** Formats how many times as fast as BullMQ Holdfast is in every workload, with ranges. */
export function allRatios(pairs: readonly Pair[], roundsPerSample = 1): string[] {
  return ratioTable(pairs, COMPARED_ROWS, (ratios) =>
    formatRange(mediansOf(ratios, roundsPerSample), formatRatio, '×'),
  );
}

/** Formats a few of those ratios for the README, rounded and without ranges. */
export function headline(pairs: readonly Pair[], roundsPerSample = 1): string[] {
  const rows = COMPARED_ROWS.filter(([, workload]) => HEADLINE.includes(workload));
  return ratioTable(pairs, rows, (ratios) => {
    const ratio = median(mediansOf(ratios, roundsPerSample));
    return `${ratio.toFixed(ratio < 4.95 ? 1 : 0)}×`;
  });
}

/** Ratios are taken within each round. */
function ratioTable(pairs: readonly Pair[], rows: readonly Row[], format: (ratios: number[]) => string): string[] {
  const cells = rows.map(([title, workload, figure]) => [
    title,
    ...pairs.map(({ own, peer }) => {
      const ratios = (own.workloads[workload] ?? []).flatMap(
        (figures, round) => timesBetter(figure, figures, peer.workloads[workload]?.[round] ?? {}) ?? [],
      );
      return ratios.length === 0 ? '–' : format(ratios);
    }),
  ]);
  return markdownTable(['Speed, Holdfast ÷ BullMQ', ...pairs.map(({ title }) => title)], cells);
}
