import { type ChildProcess, spawn } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** Killed on exit, so that no worker outlives the test. */
const alive = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of alive) child.kill('SIGKILL');
});

/** A child process that runs jobs and reports them on standard output. */
export class WorkerProcess {
  readonly ended: Promise<void>;
  /** Resolves on the first output from the process. */
  readonly isWorking: Promise<void>;
  readonly #child: ChildProcess;

  constructor(program: URL, programArguments: readonly string[], onLine: (line: string) => void) {
    this.#child = spawn(process.execPath, [fileURLToPath(program), ...programArguments], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const { stdout } = this.#child;
    if (stdout !== null) createInterface({ input: stdout }).on('line', onLine);
    this.isWorking = new Promise((resolve) => stdout?.once('data', () => resolve()));
    const child = this.#child;
    alive.add(child);
    // A process may be killed before it has read its input.
    child.stdin?.on('error', () => {});
    this.ended = new Promise((resolve) => {
      child.once('close', () => {
        alive.delete(child);
        resolve();
      });
    });
  }

  /** Sends an empty line, for programs that wait for one. */
  proceed(): void {
    this.#child.stdin?.write('\n');
  }

  kill(signal: 'SIGKILL' | 'SIGSTOP' = 'SIGKILL'): void {
    this.#child.kill(signal);
  }

  /** Asks the worker to exit after its current batch. */
  finish(): void {
    this.#child.stdin?.end();
  }
}
