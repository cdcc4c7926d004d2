import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { cpus, release, totalmem } from 'node:os';

/** Everything needed to repeat a run. */
export interface RunFacts {
  readonly command: string;
  readonly at: string;
  readonly version: string;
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
  const { version }: { version: string } = createRequire(import.meta.url)('@holdfast/core/package.json');
  return { command, at: new Date().toISOString(), version, commit: currentCommit(), machine, node: process.version };
}

export function runLine({ command, version, node, machine }: RunFacts): string {
  const { cores, cpu, memoryGiB, kernel } = machine;
  return `\`${command}\` · Holdfast ${version} · Node ${node} · ${cores} × ${cpu}, ${memoryGiB} GiB, kernel ${kernel}`;
}

/** States the number of rounds, and warns if the run was too short to trust. */
export function reliabilityNote({ rounds, scale }: { readonly rounds: number; readonly scale: number }): string {
  const warning = scale < 1 || rounds < 3 ? ' **This was a short run, so its figures are not reliable.**' : '';
  return `${rounds === 1 ? 'One round' : `Medians of ${rounds} rounds`}.${warning}`;
}

function currentCommit(): string {
  try {
    return execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).trim();
  } catch {
    return 'unknown';
  }
}
