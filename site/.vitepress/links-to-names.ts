import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';

/** The documented entry points and their generated folders. A name links to the first that exports it. */
export const ENTRY_POINTS: Readonly<Record<string, string>> = {
  nestjs: 'nestjs/index',
  'nestjs/ai': 'nestjs/ai',
  'nestjs/testing': 'nestjs/testing',
  core: 'core',
  client: 'client/index',
  'client/ai': 'client/ai',
  'store-postgres': 'store-postgres',
  'store-mysql': 'store-mysql',
  gateway: 'gateway',
  testing: 'testing',
  contract: 'contract',
};

/** Links each name on the page "Public API" to its generated page. */
export function linksToNames({ renderer: { rules } }: MarkdownRenderer, root: string): void {
  const pages = Object.values(ENTRY_POINTS).flatMap((folder) => {
    const path = `/reference/@holdfast/${folder}`;
    return readdirSync(join(root, 'site', path), { recursive: true })
      .map((file) => `${path}/${file}`)
      .sort();
  });
  const renderCode = rules.code_inline!;
  rules.code_inline = (tokens, index, options, env, renderer) => {
    const code = renderCode(tokens, index, options, env, renderer);
    if (env.relativePath !== 'docs/reference/api.md') return code;
    const page = pages.find((path) => path.endsWith(`/${tokens[index]!.content.replace('@', '')}.md`));
    return page === undefined ? code : `<a href="${page.replace(/md$/, 'html')}">${code}</a>`;
  };
}
