import { join } from 'node:path';

/** This path works from both `src` and `dist`. */
const DEMO = join(import.meta.dirname, '..', '..');

export interface ShopFile {
  readonly contentType: string;
  readonly path: string;
}

/** The files that the shop serves, by name. A request's path never reaches the file system. */
export const SHOP_FILES: ReadonlyMap<string, ShopFile> = new Map(
  (
    [
      ['public', 'index.html', 'text/html; charset=utf-8'],
      ['public', 'assistant.html', 'text/html; charset=utf-8'],
      ['public', 'shop.css', 'text/css; charset=utf-8'],
      ['public', 'shop.js', 'text/javascript; charset=utf-8'],
      ['public', 'icon.svg', 'image/svg+xml'],
      ['dist/browser', 'assistant.js', 'text/javascript; charset=utf-8'],
    ] as const
  ).map(([folder, name, contentType]) => [name, { contentType, path: join(DEMO, folder, name) }]),
);
