import type { Finding } from '../finding.js';
import type { TextFile } from '../project-files.js';
import { anchorsOf } from './markdown-anchors.js';

/** A released migration cannot be edited, so its comments keep the paths that they had. */
const MIGRATION = /\/migrations\/\d{4}-[\w-]+\.ts$/;
const COMMENT_LINE = /^\s*(\/\/|\/?\*)/;
const PAGE_NAME = /(?<![\w/.-])((?:[\w-]+\/)+[\w-]+\.md)(?:#([\w-]+))?/g;

/** Finds comments that name a page or heading that does not exist. The end of a path is enough: `steps/README.md`. */
export function commentLinkFindings(sources: readonly TextFile[], pages: readonly TextFile[]): Finding[] {
  const exists = (name: string, anchor: string | undefined) =>
    pages.some(
      ({ path, text }) => `/${path}`.endsWith(`/${name}`) && (anchor === undefined || anchorsOf(text).has(anchor)),
    );
  return sources
    .filter(({ path }) => !MIGRATION.test(path))
    .flatMap(({ path, text }) =>
      text
        .split('\n')
        .flatMap((line, index) =>
          [...(COMMENT_LINE.test(line) ? line.matchAll(PAGE_NAME) : [])]
            .filter(([, name = '', anchor]) => !exists(name, anchor))
            .map(([link]) => ({ path, line: index + 1, message: `names ${link}, which does not exist` })),
        ),
    );
}
