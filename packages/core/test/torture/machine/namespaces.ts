import { CannotRunError } from '../scenario.js';
import { runProgram } from './command.js';

const OPTIONS = ['--net', '--pid', '--mount', '--mount-proc', '--fork', '--kill-child'];

/**
 * Returns a wrapper command that gives a process its own network, PID and mount namespaces, as in a container.
 * @throws CannotRunError
 */
export function inOwnNamespaces(): string[] {
  try {
    runProgram('unshare', ...OPTIONS, 'true');
  } catch {
    throw new CannotRunError('creating namespaces needs root and unshare (util-linux)');
  }
  return ['unshare', ...OPTIONS];
}
