import { formatCount, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import { type Rates, SETUPS, type SetupName } from './rates.js';

export type Round = Partial<Record<SetupName, Rates>>;

export interface Takeovers {
  readonly jobs: number;
  readonly durationsMs: readonly number[];
}

const WORKLOADS = ['enqueue', 'drain'] as const;

/** A ratio is computed within each round, so that a change in the machine's speed affects both sides. */
export function report(rounds: readonly Round[], takeovers: readonly Takeovers[]): string[] {
  const rows = Object.entries(SETUPS).flatMap(([name, { title }]) => {
    const pairs = rounds.flatMap(({ [name as SetupName]: own, exclusive }) =>
      own && exclusive ? [{ own, exclusive }] : [],
    );
    if (pairs.length === 0) return [];
    const cells = WORKLOADS.flatMap((workload) => [
      formatCount(median(pairs.map(({ own }) => own[workload]))),
      formatSpread(pairs.map(({ own, exclusive }) => own[workload] / exclusive[workload])),
    ]);
    return [[title, ...cells]];
  });
  const takeoverRows = takeovers.map(({ jobs, durationsMs }) => [formatCount(jobs), formatSpread(durationsMs, 0)]);
  return [
    ...markdownTable(['Setup', 'Enqueue, jobs/s', '÷ exclusive', 'Drain, jobs/s', '÷ exclusive'], rows),
    '',
    ...markdownTable(['Stored jobs', 'Takeover, ms'], takeoverRows),
  ];
}
