// Copies the manual into @holdfast/core, so that a path such as docs/concepts.md in a doc comment leads to an installed
// page. The package's `prepack` and `postpack` scripts run `node pack-manual.mjs`, the latter with `--remove`.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { root } from './command.mjs';

/** The package that every application installs, with or without NestJS. */
export const MANUAL_PACKAGE = join(root, 'packages', 'core');

const PICTURE = /^!\[.*\]\(.+\)\n+/gm;
/** Code is matched first, so that nothing in it is taken for a link. */
const CODE_OR_LINK = /^```.*?^```|`[^`\n]*`|\[((?:`[^`\n]*`|[^[\]`])+)\]\(([^)\s]+)\)/gms;

/**
 * Writes the folder `docs`, with the changelog. Its index is the repository's README.
 *
 * @param {string} folder The package's folder, or a copy of it.
 */
export function writeManual(folder) {
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => `docs/${path.replaceAll(sep, '/')}`);
  for (const page of ['README.md', 'CHANGELOG.md', ...pages]) {
    const file = join(folder, packedPath(page));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, packedPage(page, readFileSync(join(root, page), 'utf8')));
  }
}

/**
 * Removes the pictures, which are larger than the text, and replaces each link that leaves the manual with its path.
 *
 * @param {string} page The path in the repository.
 * @param {string} text
 */
export function packedPage(page, text) {
  return text.replace(PICTURE, '').replace(CODE_OR_LINK, (match, label, link) => {
    if (link === undefined || /^([a-z]+:|#)/.test(link)) return match;
    const target = posix.join(posix.dirname(page), link);
    if (!packedPath(target).startsWith('docs/')) return `${label} (\`${target}\` in the repository)`;
    return `[${label}](${posix.relative(posix.dirname(packedPath(page)), packedPath(target))})`;
  });
}

/** @param {string} path */
function packedPath(path) {
  return path.replace(/^(README|CHANGELOG)\.md/, 'docs/$&');
}

if (process.argv[1] === import.meta.filename) {
  rmSync(join(MANUAL_PACKAGE, 'docs'), { recursive: true, force: true });
  if (!process.argv.includes('--remove')) writeManual(MANUAL_PACKAGE);
}
