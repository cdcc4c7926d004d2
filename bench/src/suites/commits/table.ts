import { FIGURES } from '../../peers/figures.js';
import { formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';

const COLUMNS = ['jobsPerSecond', 'cpuMicroseconds'] as const;

export type Cost = Readonly<Record<(typeof COLUMNS)[number], number>>;
/** The figures of one process, by the title of each workload. */
export type Costs = Readonly<Record<string, Cost>>;

export interface Measured {
  readonly name: string;
  readonly rounds: Costs[];
}

/** Formats the figures of `own`, each followed by its ratio to every earlier commit, taken within each round. */
export function commitsTable(own: Measured, earlier: readonly Measured[]): string[] {
  const head = COLUMNS.flatMap((figure) => [FIGURES[figure].title, ...earlier.map(({ name }) => `÷ ${name}`)]);
  const rows = Object.keys(own.rounds[0]!).map((title) => [
    title,
    ...COLUMNS.flatMap((figure) => {
      const values = own.rounds.map((costs) => costs[title]![figure]);
      const ratios = earlier.map(({ rounds }) => rounds.map((costs, round) => values[round]! / costs[title]![figure]));
      return [FIGURES[figure].format(median(values)), ...ratios.map((each) => formatSpread(each))];
    }),
  ]);
  return markdownTable([own.name, ...head], rows);
}
