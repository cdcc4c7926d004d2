import { formatCount, formatRatio } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median, spreadOf } from '../../runner/statistics.js';
import type { Path } from './paths.js';
import { type Round, rateIn } from './rate.js';

export function pathsTable(paths: readonly Path[], rounds: readonly Round[]): string[] {
  const rows = paths.map((path) => {
    const [rate, baseline, ratio] = figuresOf(path, rounds);
    return [path.title, rate, path.baselineTitle, baseline, ratio];
  });
  return markdownTable(['Path', 'Jobs/s', 'Compared with', 'Jobs/s', 'Ratio (range)'], rows);
}

/** Divides within each round, which cancels out anything that slows a whole round. */
function figuresOf(path: Path, rounds: readonly Round[]): [rate: string, baseline: string, ratio: string] {
  const pairs = rounds.flatMap((round) => {
    const [rate, baseline] = [rateIn(round, path.rate), rateIn(round, path.baseline)];
    return rate === undefined || baseline === undefined ? [] : [{ rate, baseline }];
  });
  if (pairs.length === 0) return ['–', '–', 'not measured'];
  const ratio = spreadOf(pairs.map(({ rate, baseline }) => rate / baseline));
  return [
    formatCount(median(pairs.map(({ rate }) => rate))),
    formatCount(median(pairs.map(({ baseline }) => baseline))),
    `**${formatRatio(ratio.median)}** (${formatRatio(ratio.min)} – ${formatRatio(ratio.max)})`,
  ];
}
