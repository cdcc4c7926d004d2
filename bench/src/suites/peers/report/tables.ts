import { formatRatio } from '../../../runner/format.js';
import { markdownTable } from '../../../runner/markdown-table.js';
import { reliabilityNote } from '../../../runner/run-facts.js';
import type { Spread } from '../../../runner/statistics.js';
import { FIGURES, type FigureName } from '../figures.js';
import type { ComparisonResults, EntrantResult, PresentEntrant, WorkloadResult } from '../results.js';

const NOTHING = '–';

/** Formats a run as Markdown: the participants, then one table per workload. */
export function comparisonTables(results: ComparisonResults): string[] {
  const { entrants, workloads } = results;
  const participants = entrants.map(({ title, version = NOTHING, afterPowerCut }) => [title, version, afterPowerCut]);
  return [
    reliabilityNote(results),
    '',
    ...markdownTable(['peer', 'version', 'survives a power failure'], participants),
    ...gapNotes(results),
    ...workloads.flatMap((workload) => [
      '',
      `**${capital(workload.title)}**`,
      '',
      ...workloadTable(workload, entrants),
    ]),
  ];
}

/** Lists the unavailable queues and the failed runs, after an empty line. */
function gapNotes({ missing, problems }: ComparisonResults): string[] {
  const lines = [
    ...missing.map(({ title, reason }) => `- Not measured: ${title}. ${reason}`),
    ...problems.map(({ entrant, workload, round, message }) => {
      return `- Failed: ${entrant}, ${workload}, round ${round}. ${message}`;
    }),
  ];
  return lines.length === 0 ? [] : ['', ...lines];
}

function workloadTable({ compared, entrants: results }: WorkloadResult, entrants: readonly PresentEntrant[]): string[] {
  const isOnPostgres = Object.values(results).some(({ timesPostgres = {} }) => Object.keys(timesPostgres).length > 0);
  const head = compared.flatMap((figure) => [
    FIGURES[figure].title,
    'log store',
    ...(isOnPostgres ? ['PostgreSQL store'] : []),
  ]);
  const rows = entrants.flatMap(({ name, title }) => {
    const result = results[name];
    if (result === undefined) return [];
    const cells = compared.flatMap((figure) => [
      spreadText(result.figures[figure], FIGURES[figure].format),
      timesText(result.timesLog[figure]),
      ...(isOnPostgres ? [timesText(result.timesPostgres?.[figure])] : []),
    ]);
    return [[title, ...cells, secondaryFigures(result, compared)]];
  });
  return markdownTable(['peer', ...head, 'also'], rows);
}

function secondaryFigures({ figures }: EntrantResult, compared: readonly FigureName[]): string {
  const others = (Object.keys(figures) as FigureName[]).filter((name) => !compared.includes(name));
  if (others.length === 0) return NOTHING;
  return others.map((name) => `${FIGURES[name].format(figures[name]!.median)} ${FIGURES[name].title}`).join(' · ');
}

function spreadText(spread: Spread | undefined, format: (value: number) => string): string {
  if (spread === undefined) return NOTHING;
  return `${format(spread.median)} (${format(spread.min)} – ${format(spread.max)})`;
}

function timesText(spread: Spread | undefined): string {
  return spread === undefined ? NOTHING : `× ${spreadText(spread, formatRatio)}`;
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
