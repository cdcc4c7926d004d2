import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';

/** The page information that VitePress passes to the Markdown renderer. */
interface PageEnvironment {
  readonly realPath?: string;
  readonly path: string;
}

/**
 * Converts repository links to site links. A folder links to its README. A link to a file that the site does not
 * contain, such as source code, becomes plain text.
 *
 * @param root the repository's root directory
 */
export function linksToPages(markdown: MarkdownRenderer, root: string): void {
  markdown.core.ruler.push('links-to-pages', (state) => {
    const page = state.env as PageEnvironment;
    for (const block of state.tokens) {
      const unlinked: boolean[] = [];
      for (const token of block.children ?? []) {
        if (token.type === 'link_open') {
          const target = pageTarget(token.attrGet('href') ?? '', page.realPath ?? page.path, root);
          unlinked.push(target === undefined);
          if (target === undefined) convertToText(token);
          else token.attrSet('href', target);
        } else if (token.type === 'link_close' && unlinked.pop() === true) convertToText(token);
      }
    }
  });
}

function convertToText(token: { type: string; tag: string; attrs: [string, string][] | null }): void {
  token.type = 'text';
  token.tag = '';
  token.attrs = null;
}

/** @returns the link's target on the site, or `undefined` if the target is not a page */
function pageTarget(href: string, from: string, root: string): string | undefined {
  if (/^([a-z]+:|#|\/)/i.test(href)) return href;
  const [path = '', fragment] = href.split('#', 2);
  const target = resolve(dirname(from), decodeURI(path));
  const file = existsSync(target) && statSync(target).isDirectory() ? join(target, 'README.md') : target;
  if (!file.endsWith('.md')) return undefined;
  // Keep links to missing pages, so that the build reports them.
  if (!existsSync(file)) return target === file ? href : undefined;
  const inside = relative(root, file);
  return `/${inside.replace(/README\.md$/, 'index.md')}${fragment === undefined ? '' : `#${fragment}`}`;
}
