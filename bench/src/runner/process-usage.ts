import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** /proc reports CPU time in hundredths of a second, regardless of the kernel's timer frequency. */
const TICK_MICROSECONDS = 10_000;

/** Returns the CPU time of a process and its children, including those that have exited. `undefined` without /proc. */
export function serverMicroseconds(pid: number): number | undefined {
  try {
    const family = [pid, ...childrenOf(pid)];
    const living = family.reduce((sum, member) => sum + threadMicroseconds(member), 0);
    return living + statOf(pid).endedChildrenTicks * TICK_MICROSECONDS;
  } catch {
    return undefined;
  }
}

/** Parses /proc/<pid>/stat. The program name can contain spaces and parentheses, so fields start after the last `)`. */
export function parseStat(line: string): { readonly parent: number; readonly endedChildrenTicks: number } {
  const fields = line.slice(line.lastIndexOf(')') + 2).split(' ');
  return { parent: Number(fields[1]), endedChildrenTicks: Number(fields[13]) + Number(fields[14]) };
}

function statOf(pid: number) {
  return parseStat(readFileSync(`/proc/${pid}/stat`, 'utf8'));
}

function childrenOf(pid: number): number[] {
  const processes = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return processes.map(Number).filter((candidate) => {
    try {
      return statOf(candidate).parent === pid;
    } catch {
      return false; // The process has exited.
    }
  });
}

function threadMicroseconds(pid: number): number {
  let microseconds = 0;
  try {
    for (const thread of readdirSync(`/proc/${pid}/task`)) {
      const [nanoseconds] = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ');
      microseconds += Number(nanoseconds) / 1000;
    }
  } catch (error) {
    // The time of a process that has just exited is counted in its parent.
    if (existsSync(`/proc/${pid}`)) throw error;
  }
  return microseconds;
}
