import { hash } from 'node:crypto';
import { appendFileSync, lstatSync, mkdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { randomToken } from './access-token.js';

/**
 * Returns the token of the application in the working directory, and creates it on first use. Its file is in the
 * temporary directory, so that it reaches neither git nor an image, and does not trigger a file watcher.
 * @throws if the file cannot be written, or another user could have written it
 */
export function keptToken(): string {
  // Windows has no user ids, and a temporary directory for each user.
  const uid = process.geteuid?.();
  const directory = join(tmpdir(), `holdfast-dashboard-${uid ?? 'tokens'}`);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const found = lstatSync(directory);
  if (!found.isDirectory() || (uid !== undefined && (found.uid !== uid || (found.mode & 0o077) !== 0))) {
    throw new Error(`${directory} must be a directory that only this user can access`);
  }
  const file = join(directory, hash('sha256', process.cwd()).slice(0, 16));
  const created = randomToken();
  const read = (): string => readFileSync(file, 'latin1').slice(0, created.length);
  // If processes start together, each may append a token, and all of them read the first.
  if (!lstatSync(file, { throwIfNoEntry: false }) || read().length < created.length) {
    appendFileSync(file, created, { mode: 0o600 });
  }
  return read();
}
