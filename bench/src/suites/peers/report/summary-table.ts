import { markdownTable } from '../../../runner/markdown-table.js';
import { FIGURES, type FigureName } from '../figures.js';
import type { ComparisonResults } from '../results.js';
import { describeOne } from './tables.js';

interface Column {
  readonly title: string;
  readonly workload: string;
  readonly figure: FigureName;
}

const COLUMNS: readonly Column[] = [
  { title: 'enqueue, one at a time: jobs/s', workload: 'enqueue', figure: 'jobsPerSecond' },
  { title: '1,000 in flight: jobs/s', workload: 'enqueue-in-flight', figure: 'jobsPerSecond' },
  { title: '1,000 a call: jobs/s', workload: 'enqueue-bulk', figure: 'jobsPerSecond' },
  { title: 'drain: jobs/s', workload: 'drain', figure: 'jobsPerSecond' },
  { title: 'enqueue → handler: p50 ms', workload: 'latency', figure: 'p50Ms' },
  { title: 'p99 ms', workload: 'latency', figure: 'p99Ms' },
];

const ROWS: readonly string[] = [
  'holdfast-log',
  'holdfast-postgres',
  'bullmq-everysec',
  'bullmq-always',
  'pg-boss',
  'graphile-worker',
  'sqlite-plain',
  'sqlite-grouped',
];

/** Summarizes the first run for the manual: medians, with the best of each column in bold. */
export function summaryTable([results]: readonly ComparisonResults[]): string {
  if (results === undefined) throw new RangeError('There are no results.');
  const entrants = ROWS.flatMap((name) => results.entrants.find((entrant) => entrant.name === name) ?? []);
  const columns = COLUMNS.map((column) =>
    cells(
      entrants.map(({ name }) => medianOf(results, column, name)),
      column.figure,
    ),
  );
  const rows = entrants.map(({ title, version, afterPowerCut }, row) => [
    version === undefined ? title : `${title} (${version.split(', ')[0]})`,
    ...columns.map((column) => column[row]!),
    afterPowerCut,
  ]);
  const head = ['', ...COLUMNS.map(({ title }) => title), 'survives a power failure'];
  return [describeOne(results), '', ...markdownTable(head, rows)].join('\n');
}

function medianOf(results: ComparisonResults, { workload, figure }: Column, entrant: string): number | undefined {
  return results.workloads.find(({ name }) => name === workload)?.entrants[entrant]?.figures[figure]?.median;
}

function cells(values: readonly (number | undefined)[], figure: FigureName): string[] {
  const { better, format } = FIGURES[figure];
  const measured = values.filter((value) => value !== undefined);
  const best = better === 'more' ? Math.max(...measured) : Math.min(...measured);
  return values.map((value) => {
    if (value === undefined) return '–';
    return value === best ? `**${format(value)}**` : format(value);
  });
}
