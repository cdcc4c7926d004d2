import { markdownTable } from '../../../runner/markdown-table.js';
import type { Spread } from '../../../runner/statistics.js';
import { FIGURES, type FigureName } from '../figures.js';
import type { ComparisonResults, EntrantResult, WorkloadResult } from '../results.js';
import { major, mergeRuns } from './merge-runs.js';

const NOTHING = '–';

/** Formats runs as Markdown: the participants, then one table per workload with the Node versions side by side. */
export function comparisonTables(runs: readonly ComparisonResults[]): string {
  const all = mergeRuns(runs);
  const titles = new Map(all.flatMap(({ workloads }) => workloads.map(({ name, title }) => [name, title])));
  if (all.length === 0) throw new RangeError('There are no results.');
  return [
    ...runs.map(describeOne),
    '',
    ...participants(all),
    ...notes(all),
    ...[...titles].flatMap(([name, title]) => ['', `**${capital(title)}**`, '', ...workloadTable(name, all)]),
  ].join('\n');
}

/** Describes the command and the machine of a run. */
export function describeOne({ command, machine, node, rounds, scale }: ComparisonResults): string {
  const short = scale < 1 || rounds < 3 ? ' **This was a short run, so its figures are not reliable.**' : '';
  const { cores, cpu, memoryGiB, kernel } = machine;
  return (
    `- \`${command}\`: Node ${node}, ${cores} × ${cpu}, ${memoryGiB} GiB, ` +
    `kernel ${kernel}, ${rounds} ${rounds === 1 ? 'round' : 'rounds'}.${short}`
  );
}

function participants(all: readonly ComparisonResults[]): string[] {
  const head = ['peer', ...all.map(({ node }) => `on Node ${major(node)}`), 'survives a power failure'];
  const rows = all[0]!.entrants.map(({ name, title, afterPowerCut }) => [
    title,
    ...all.map(({ entrants }) => entrants.find((entrant) => entrant.name === name)?.version ?? NOTHING),
    afterPowerCut,
  ]);
  return markdownTable(head, rows);
}

function notes(all: readonly ComparisonResults[]): string[] {
  const missing = all.flatMap((results) =>
    results.missing.map(({ title, reason }) => `- Not measured on Node ${major(results.node)}: ${title}. ${reason}`),
  );
  const problems = all.flatMap((results) =>
    results.problems.map(
      ({ entrant, workload, round, message }) =>
        `- Failed on Node ${major(results.node)}: ${entrant}, ${workload}, round ${round}. ${message}`,
    ),
  );
  const lines = [...missing, ...problems];
  return lines.length === 0 ? [] : ['', ...lines];
}

function workloadTable(name: string, all: readonly ComparisonResults[]): string[] {
  const found = all.flatMap((results) => {
    const workload = results.workloads.find((candidate) => candidate.name === name);
    return workload === undefined ? [] : [{ node: major(results.node), workload }];
  });
  const compared = found[0]?.workload.compared ?? [];
  const isOnPostgres = found.some(({ workload }) => Object.values(workload.entrants).some(hasPostgresTimes));
  const head = ['peer', ...found.flatMap(({ node }) => headOf(node, compared, isOnPostgres)), 'also'];
  const titles = new Map(all.flatMap(({ entrants }) => entrants.map((entrant) => [entrant.name, entrant.title])));
  const rows = [...titles].flatMap(([entrant, title]) => {
    const results = found.map(({ workload }) => workload.entrants[entrant]);
    if (results.every((result) => result === undefined)) return [];
    const cells = results.flatMap((result) => cellsOf(result, compared, isOnPostgres));
    return [[title, ...cells, alsoOf(found[0]!.workload, entrant)]];
  });
  return markdownTable(head, rows);
}

function headOf(node: string, compared: readonly FigureName[], isOnPostgres: boolean): string[] {
  return compared.flatMap((figure) => [
    `${FIGURES[figure].title}, Node ${node}`,
    'log store',
    ...(isOnPostgres ? ['PostgreSQL store'] : []),
  ]);
}

function cellsOf(result: EntrantResult | undefined, compared: readonly FigureName[], isOnPostgres: boolean): string[] {
  return compared.flatMap((figure) => [
    spreadText(result?.figures[figure], FIGURES[figure].format),
    timesText(result?.timesLog[figure]),
    ...(isOnPostgres ? [timesText(result?.timesPostgres?.[figure])] : []),
  ]);
}

/** Formats the secondary figures, for the first Node version only. */
function alsoOf({ entrants, compared }: WorkloadResult, entrant: string): string {
  const figures = entrants[entrant]?.figures ?? {};
  const others = (Object.keys(figures) as FigureName[]).filter((name) => !compared.includes(name));
  if (others.length === 0) return NOTHING;
  return others.map((name) => `${FIGURES[name].format(figures[name]!.median)} ${FIGURES[name].title}`).join(' · ');
}

function hasPostgresTimes({ timesPostgres }: EntrantResult): boolean {
  return timesPostgres !== undefined && Object.keys(timesPostgres).length > 0;
}

function spreadText(spread: Spread | undefined, format: (value: number) => string): string {
  if (spread === undefined) return NOTHING;
  return `${format(spread.median)} (${format(spread.min)} – ${format(spread.max)})`;
}

function timesText(spread: Spread | undefined): string {
  if (spread === undefined) return NOTHING;
  return `× ${times(spread.median)} (${times(spread.min)} – ${times(spread.max)})`;
}

function times(value: number): string {
  if (value >= 100) return Math.round(value).toLocaleString('en-US');
  return value >= 10 ? value.toFixed(0) : value >= 1 ? value.toFixed(1) : String(Number(value.toPrecision(2)));
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
