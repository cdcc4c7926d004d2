import { formatCount, formatRatio } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median, spreadOf } from '../../runner/statistics.js';
import type { Measured } from './measure.js';
import type { Path } from './paths.js';

/** Divides within each round, which cancels out anything that slows a whole round. */
export function pathsTable(
  paths: readonly Path[],
  measured: Readonly<Record<string, Pick<Measured, 'rounds'>>>,
): string[] {
  const rows = paths.map((path) => {
    const rounds = measured[path.name]?.rounds;
    if (rounds === undefined) return [path.title, path.peer.title, '–', 'not measured'];
    const ratio = spreadOf(rounds.map(({ own, peer }) => own / peer));
    return [
      path.title,
      path.peer.title,
      formatCount(median(rounds.map(({ peer }) => peer))),
      `**${formatRatio(ratio.median)}** (${formatRatio(ratio.min)} – ${formatRatio(ratio.max)})`,
    ];
  });
  return markdownTable(['Path', 'Peer', "Peer's jobs/s", 'Holdfast ÷ peer'], rows);
}
