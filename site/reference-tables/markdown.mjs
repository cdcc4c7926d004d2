// Finds the markers in the manual's pages, and formats the tables that follow them.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';

/** @typedef {Record<string, string>} Row The cells by column name. */

export const ROOT = join(import.meta.dirname, '..', '..');

const MARKED_TABLE = /^<!-- generated: (.+) -->\n(?:\n(?:\|.*\n)+)?/gm;
const HEADING = /(?<=^#+ ).+/gm;

/**
 * Returns a page's markers. `text` is a marker with its current table, and `anchor` leads to the heading above it.
 *
 * @param {string} page
 */
export function markersIn(page) {
  const content = readFileSync(page, 'utf8');
  return [...content.matchAll(MARKED_TABLE)].map(({ 0: text, 1: marker = '', index }) => {
    const [kind = '', ...words] = marker.split(' ');
    return { text, marker, kind, words, anchor: anchorOf(content.slice(0, index).match(HEADING)?.at(-1) ?? '') };
  });
}

/** @param {string} text */
export function code(text) {
  return `\`${text}\``;
}

/**
 * Leaves out the columns that are empty in every row.
 *
 * @param {readonly Row[]} rows
 * @param {string} page
 */
export function tableOf(rows, page) {
  const columns = Object.keys(rows[0] ?? {}).filter((column) => rows.some((row) => row[column] !== ''));
  const cellOf = (text = '') =>
    withLinks(text, page).replaceAll('\n- ', '<br>• ').replace(/\s+/g, ' ').replaceAll('|', '\\|');
  const lines = [columns, columns.map(() => '---'), ...rows.map((row) => columns.map((column) => cellOf(row[column])))];
  return lines.map((cells) => `| ${cells.join(' | ')} |\n`.replaceAll('  ', ' ')).join('');
}

/**
 * Returns the path by which a page links to another, which is empty for the page itself.
 *
 * @param {string} page
 * @param {string} target
 */
export function pathFrom(page, target) {
  return target === page ? '' : relative(dirname(page), target).replaceAll(sep, '/');
}

/**
 * Turns a path such as `docs/guides/limits.md#groups` into a link that has the heading as its text.
 *
 * @param {string} text
 * @param {string} page
 */
export function withLinks(text, page) {
  return text.replace(/\b(docs\/[\w/-]+\.md)(#[\w-]+)?/g, (_, path, anchor = '') => {
    const target = join(ROOT, path);
    const headings = existsSync(target) ? (readFileSync(target, 'utf8').match(HEADING) ?? []) : [];
    const title = headings.find((heading) => anchor === '' || anchor === anchorOf(heading)) ?? basename(path);
    return `[${title}](${pathFrom(page, target)}${anchor})`;
  });
}

/** @param {string} heading */
function anchorOf(heading) {
  const words = heading.toLowerCase().replace(/[^\w -]/g, '');
  return `#${words.replaceAll(' ', '-')}`;
}
