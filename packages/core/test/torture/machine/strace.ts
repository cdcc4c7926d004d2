import { CannotRunError } from '../scenario.js';
import { findProgram, runProgram } from './command.js';

/** @throws CannotRunError */
export function assertStrace(): void {
  if (findProgram('strace') === undefined) throw new CannotRunError('strace is missing: apt-get install strace');
  try {
    runProgram('strace', '-o', '/dev/null', 'true');
  } catch {
    throw new CannotRunError('strace is not permitted to trace processes here');
  }
}

/** Returns a wrapper command that kills a process when one of its threads enters `syscall` for the nth time. */
export function killedAtCall(syscall: string, nth: number, trace: string): string[] {
  // Some architectures have only renameat and unlinkat.
  const calls = `/^${syscall}(at2?)?$`;
  // With -D, the traced process rather than strace is the direct child, so cleanup kills the right one.
  return ['strace', '-D', '-f', '-o', trace, `--trace=${calls}`, `--inject=${calls}:signal=KILL:when=${nth}`];
}
