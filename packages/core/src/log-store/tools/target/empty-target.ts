import { existsSync, readdirSync, statSync } from 'node:fs';
import { isWithin } from '../../log/disk/is-within.js';
import { LOCK_NAME } from '../../log/locking/directory-lock.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import { LogPathError } from '../errors.js';

/** @throws LogPathError if the target is not empty or is inside the source */
export function requireEmptyTarget(source: string, target: string, tool: 'repair' | 'snapshot'): void {
  if (isWithin(new NodeFileSystem(), source, target)) {
    const message = `${target} is inside ${source}, which a ${tool} must not modify.`;
    throw new LogPathError('target', message, 'Choose a target outside that directory.');
  }
  if (!existsSync(target)) return;
  if (!statSync(target).isDirectory()) {
    throw new LogPathError('target', `${target} is not a directory.`, 'Choose a directory that does not exist yet.');
  }
  // A repair locks its target first, so an interrupted one may have left just the lock file.
  const mayStay = tool === 'repair' ? LOCK_NAME : undefined;
  if (readdirSync(target).every((name) => name === mayStay)) return;
  throw new LogPathError(
    'target',
    `${target} is not empty. A ${tool} never overwrites files.`,
    `Choose a directory that does not exist yet, or remove what an earlier ${tool} left there.`,
  );
}
