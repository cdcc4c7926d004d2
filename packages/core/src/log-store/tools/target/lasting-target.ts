import { reasonNotToCreateLog } from '../../directory-risks.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import { LogPathError } from '../errors.js';

/**
 * An application opens an existing log wherever it is, so a command that creates one for it checks the place instead.
 * @throws LogPathError if a deployment would delete the target
 */
export function requireLastingTarget(target: string): void {
  const reason = reasonNotToCreateLog(new NodeFileSystem(), target);
  if (reason === undefined) return;
  throw new LogPathError(
    'target',
    `${target} ${reason}.`,
    'Choose a directory on a persistent volume. For a disposable copy, choose one in the temporary directory, or set ' +
      'NODE_ENV=development.',
  );
}
