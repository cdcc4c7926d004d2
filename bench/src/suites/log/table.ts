import { METRICS, type MetricName } from '../../load/metrics.js';
import { PEERS, type PeerName } from '../../load/peer.js';
import { markdownTable } from '../../runner/markdown-table.js';
import type { CaseResult, PeerResult, TargetResult } from './results.js';

const PEER_TITLES: Record<PeerName, string> = { holdfast: 'Holdfast', bare: 'bare lower bound', sqlite: 'SQLite' };

/** Formats the measurements and the targets as Markdown tables that are also readable in a terminal. */
export function resultTables(cases: readonly CaseResult[]): string[] {
  const targets = cases.flatMap((result) => result.targets.map(targetRow));
  return [
    ...markdownTable(['case', 'peer', 'median (range)'], cases.flatMap(measuredRows)),
    '',
    ...markdownTable(['figure', 'target', 'measured', 'reached'], targets),
  ];
}

function measuredRows(result: CaseResult): string[][] {
  return PEERS.flatMap((peer) => {
    const figures = result.peers[peer];
    return figures === undefined ? [] : [[result.title, PEER_TITLES[peer], describe(figures)]];
  });
}

function describe(figures: PeerResult): string {
  const names = Object.keys(figures) as MetricName[];
  return names
    .map((name) => {
      const { title, format } = METRICS[name];
      const { median, min, max } = figures[name]!;
      return `${format(median)} ${title} (${format(min)} – ${format(max)})`;
    })
    .join(' · ');
}

function targetRow({ title, atLeast, atMost, figure, reached }: TargetResult): string[] {
  const wanted = atLeast === undefined ? `≤ ${round(atMost)}` : `≥ ${round(atLeast)}`;
  if (figure === undefined) return [title, wanted, 'not measured', '–'];
  return [
    title,
    wanted,
    `${round(figure.median)} (${round(figure.min)} – ${round(figure.max)})`,
    reached ? 'yes' : 'no',
  ];
}

function round(value: number | undefined): string {
  return value === undefined ? '' : String(Number(value.toFixed(2)));
}
