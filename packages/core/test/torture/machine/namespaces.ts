import { CannotRunError } from '../rig.js';
import { runProgram } from './command.js';

const OPTIONS = ['--net', '--pid', '--mount', '--mount-proc', '--fork', '--kill-child'];

/**
 * What to run a process under so that it has a network, process ids and mounts of its own, as in a container.
 * @throws CannotRunError
 */
export function inOwnNamespaces(): string[] {
  try {
    runProgram('unshare', ...OPTIONS, 'true');
  } catch {
    throw new CannotRunError('making namespaces needs root and unshare (util-linux)');
  }
  return ['unshare', ...OPTIONS];
}
