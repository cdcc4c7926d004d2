import { CannotRunError } from '../rig.js';
import { findProgram, runProgram } from './command.js';

/** @throws CannotRunError */
export function assertStrace(): void {
  if (findProgram('strace') === undefined) throw new CannotRunError('strace is missing: apt-get install strace');
  try {
    runProgram('strace', '-o', '/dev/null', 'true');
  } catch {
    throw new CannotRunError('strace may not trace processes here');
  }
}

/** What to run a process under so that it is killed when one of its threads enters its n-th call of this kind. */
export function killedAtCall(syscall: string, nth: number, trace: string): string[] {
  // Some processors have only renameat and unlinkat.
  const calls = `/^${syscall}(at2?)?$`;
  // -D: strace steps aside, so that the traced process is the child, and is the one that a cleanup kills.
  return ['strace', '-D', '-f', '-o', trace, `--trace=${calls}`, `--inject=${calls}:signal=KILL:when=${nth}`];
}
