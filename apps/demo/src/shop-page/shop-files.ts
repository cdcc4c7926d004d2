import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** This path works from both `src` and `dist`. */
const DIRECTORY = join(import.meta.dirname, '..', '..', 'public');

export interface ShopFile {
  readonly contentType: string;
  readonly bytes: Buffer;
}

/** Loaded once at startup, so that request paths never reach the file system. */
export const SHOP_FILES: ReadonlyMap<string, ShopFile> = new Map(
  (
    [
      ['index.html', 'text/html; charset=utf-8'],
      ['shop.css', 'text/css; charset=utf-8'],
      ['shop.js', 'text/javascript; charset=utf-8'],
      ['icon.svg', 'image/svg+xml'],
    ] as const
  ).map(([name, contentType]) => [name, { contentType, bytes: readFileSync(join(DIRECTORY, name)) }]),
);
