import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import type { Output } from '../terminal/output.js';

/** The kind of store that a command-line argument refers to. */
export type StorePlace = 'directory' | 'postgres' | 'mysql';

const SCHEMES: Readonly<Record<string, StorePlace>> = {
  postgres: 'postgres',
  postgresql: 'postgres',
  mysql: 'mysql',
  mariadb: 'mysql',
};

/** Matches a URL with a missing slash or colon or with a prefix, and a `psql` connection string. */
const MISTYPED_ADDRESS = /:\/\/|^(?:postgres(?:ql)?|mysql|mariadb)(?::|\/\/)|(?:^|\s)dbname=/i;

/** @returns the kind of store, or for an unsupported or mistyped URL, an object with its scheme if it has one */
export function storePlace(word: string): StorePlace | { readonly scheme: string | undefined } {
  const scheme = /^([a-z][a-z0-9+.-]+):\/\//i.exec(word)?.[1];
  if (scheme !== undefined) return SCHEMES[scheme.toLowerCase()] ?? { scheme };
  return MISTYPED_ADDRESS.test(word) ? { scheme } : 'directory';
}

/** Matches from the colon after the user to the last @, even with a missing slash or an unescaped @ or space. */
const PASSWORD = /(\b[a-z][a-z0-9+.-]+:\/+[^\s:@/]*):.*@/gis;
const PASSWORD_PARAMETER = /([?&][\w-]*password=)[^&\s]+/gi;

/** Redacts the passwords of all URLs in a message. */
export function withoutPasswords(text: string): string {
  return text.replace(PASSWORD_PARAMETER, '$1…').replace(PASSWORD, '$1:…@');
}

/** Expands a leading `~`, which shells leave alone inside quotes and after `--option=`. */
export function expandHome(path: string): string {
  const isHome = path === '~' || path.startsWith('~/') || path.startsWith(`~${sep}`);
  return isHome ? join(homedir(), path.slice(1)) : path;
}

/** The directory that an application would use for this path, except that `~` is expanded without a warning. */
export async function chooseDirectory(path: string, err: Output): Promise<string> {
  const { chooseLogDirectory, holdsLog } = await import('@holdfast/core/internal/log-tools');
  const expanded = expandHome(path);
  const isLiteral = expanded !== path && holdsLog(path) && !holdsLog(expanded);
  return chooseLogDirectory(isLiteral ? path : expanded, (message) => err.line(message, 'warning'));
}
