import { METRICS } from '../../load/metrics.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median, spreadOf } from '../../runner/statistics.js';
import { type Rates, SETUPS, type SetupName } from './rates.js';

export type Round = Partial<Record<SetupName, Rates>>;

export interface Takeovers {
  readonly jobs: number;
  /** Absent if the run was scaled, since the target then does not apply. */
  readonly targetMs?: number;
  readonly durationsMs: readonly number[];
}

const RATIOS = [
  { title: 'connected process ÷ owner', over: 'connected', under: 'owner', target: 0.5 },
  { title: 'four processes ÷ BullMQ', over: 'four', under: 'bullmq', target: 5 },
  { title: 'shared process ÷ exclusive', over: 'owner', under: 'exclusive', target: 0.95 },
] as const;

const WORKLOADS = ['enqueue', 'drain'] as const;
const count = METRICS.jobsPerSecond.format;

/** A ratio is computed within each round, so that a change in the machine's speed affects both sides. */
export function report(rounds: readonly Round[], takeovers: readonly Takeovers[]): string[] {
  const rates = Object.entries(SETUPS).flatMap(([name, { title }]) => {
    const measured = rounds.flatMap((round) => round[name as SetupName] ?? []);
    if (measured.length === 0) return [];
    return [[title, ...WORKLOADS.map((workload) => count(median(measured.map((each) => each[workload]))))]];
  });
  const figures = [...ratioRows(rounds), ...takeovers.map(takeoverRow)];
  return [
    ...markdownTable(['Setup', 'enqueue, jobs/s', 'drain, jobs/s'], rates),
    '',
    ...markdownTable(['Figure', 'median (range)', 'target', 'met'], figures),
  ];
}

function ratioRows(rounds: readonly Round[]): string[][] {
  return RATIOS.flatMap(({ title, over, under, target }) =>
    WORKLOADS.map((workload) => {
      const ratios = rounds.flatMap(({ [over]: a, [under]: b }) => (a && b ? [a[workload] / b[workload]] : []));
      if (ratios.length === 0) return [`${workload}: ${title}`, 'not measured', `≥ ${target}`, ''];
      const figure = withRange(ratios, (ratio) => ratio.toFixed(2));
      return [`${workload}: ${title}`, figure, `≥ ${target}`, median(ratios) >= target ? 'yes' : 'no'];
    }),
  );
}

function takeoverRow({ jobs, targetMs, durationsMs }: Takeovers): string[] {
  const verdict =
    targetMs === undefined ? ['', ''] : [`< ${count(targetMs)}`, median(durationsMs) < targetMs ? 'yes' : 'no'];
  return [`takeover at ${count(jobs)} jobs, ms`, withRange(durationsMs, count), ...verdict];
}

function withRange(values: readonly number[], format: (value: number) => string): string {
  const { median: middle, min, max } = spreadOf(values);
  return `${format(middle)} (${format(min)} to ${format(max)})`;
}
