import { readFileSync } from 'node:fs';

/** CPU time so far in microseconds: of the main thread, if available, and of the whole process. */
export interface ProcessorTime {
  readonly thread: number | undefined;
  readonly process: number;
}

export function processorTime(): ProcessorTime {
  const { user, system } = process.cpuUsage();
  return { thread: mainThreadMicroseconds(), process: user + system };
}

/** Node 20 has no API for this, so it is available only on Linux. */
function mainThreadMicroseconds(): number | undefined {
  try {
    const [onProcessor] = readFileSync(`/proc/self/task/${process.pid}/schedstat`, 'utf8').split(' ');
    return Number(onProcessor) / 1000;
  } catch {
    return undefined;
  }
}
