import process from 'node:process';

/** Windows has no process groups. There, Node ends the programs that a process has started when that process ends. */
export const HAS_PROCESS_GROUPS = process.platform !== 'win32';

/** Kills an isolated process together with the programs that it started, or only those if it has already exited. */
export function killGroup(pid: number): void {
  try {
    process.kill(HAS_PROCESS_GROUPS ? -pid : pid, 'SIGKILL');
  } catch {
    // All of them have exited.
  }
}
