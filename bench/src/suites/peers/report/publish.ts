import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ComparisonResults } from '../results.js';
import { mergeRuns } from './merge-runs.js';
import { comparisonPlot } from './plot.js';
import { summaryTable } from './summary-table.js';

const BEGIN = '<!-- peers begin -->';
const END = '<!-- peers end -->';

/** Writes the saved results into the benchmark page and its chart. Returns the paths of both. */
export function publish(resultsDirectory: string, docsDirectory: string): string[] {
  const results = mergeRuns(readResults(resultsDirectory));
  const page = join(docsDirectory, 'internals', 'benchmarks.md');
  const chart = join(docsDirectory, 'images', 'peers.svg');
  writeFileSync(page, replaceSection(readFileSync(page, 'utf8'), summaryTable(results)));
  writeFileSync(chart, comparisonPlot(results));
  return [page, chart];
}

export function replaceSection(page: string, text: string): string {
  const begin = page.indexOf(BEGIN);
  const end = page.indexOf(END);
  if (begin === -1 || end < begin) throw new Error(`The benchmark page must contain the lines ${BEGIN} and ${END}.`);
  return `${page.slice(0, begin + BEGIN.length)}\n\n${text}\n\n${page.slice(end)}`;
}

/** Orders the files by Node version, with each version's main run before its partial runs. */
function readResults(directory: string): ComparisonResults[] {
  const files = readdirSync(directory).filter((name) => /^peers-node\d+(-[a-z]+)?\.json$/.test(name));
  if (files.length === 0) throw new Error(`No results in ${directory}. Run "npm run bench -- peers" first.`);
  return files
    .sort((a, b) => basename(a, '.json').localeCompare(basename(b, '.json'), 'en', { numeric: true }))
    .map((name) => JSON.parse(readFileSync(join(directory, name), 'utf8')) as ComparisonResults);
}
