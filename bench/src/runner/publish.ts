import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const BENCHMARK_PAGE = fileURLToPath(new URL('../../../docs/benchmarks.md', import.meta.url));
/** Has the results that do not answer a user's first questions. */
export const BENCH_README = fileURLToPath(new URL('../../README.md', import.meta.url));
export const README = fileURLToPath(new URL('../../../README.md', import.meta.url));

export const PUBLISH_OPTION = { publish: { default: false, help: 'also replace the published results' } };

/**
 * Replaces the lines between `<!-- section begin -->` and `<!-- section end -->` in a Markdown file.
 * @throws Error if the file lacks those markers
 */
export function publish(file: string, section: string, lines: readonly string[]): void {
  const [begin, end] = [`<!-- ${section} begin -->`, `<!-- ${section} end -->`];
  const page = readFileSync(file, 'utf8');
  const [beginAt, endAt] = [page.indexOf(begin), page.indexOf(end)];
  if (beginAt === -1 || endAt < beginAt) throw new Error(`${file} must contain the lines ${begin} and ${end}.`);
  writeFileSync(file, [page.slice(0, beginAt + begin.length), '', ...lines, '', page.slice(endAt)].join('\n'));
}
