import { execFileSync } from 'node:child_process';
import { cpus, release, totalmem } from 'node:os';

/** Everything needed to repeat a run. */
export interface RunFacts {
  readonly command: string;
  readonly at: string;
  readonly commit: string;
  readonly machine: {
    readonly cpu: string;
    readonly cores: number;
    readonly memoryGiB: number;
    readonly kernel: string;
  };
  readonly node: string;
}

export function runFacts(command: string): RunFacts {
  const machine = {
    cpu: cpus()[0]?.model ?? 'unknown',
    cores: cpus().length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    kernel: release(),
  };
  return { command, at: new Date().toISOString(), commit: currentCommit(), machine, node: process.version };
}

export function runLine({ command, node, machine }: RunFacts): string {
  return `${command} · Node ${node} · ${machine.cores} × ${machine.cpu}, ${machine.memoryGiB} GiB, kernel ${machine.kernel}`;
}

function currentCommit(): string {
  try {
    return execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).trim();
  } catch {
    return 'unknown';
  }
}
