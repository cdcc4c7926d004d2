import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { onTestFailed, onTestFinished } from 'vitest';

/** A Node child process and its output. It is killed when the test ends, and a failed test prints the output. */
export class ChildProgram {
  readonly lines: string[] = [];
  /** Resolves with the exit code or the signal name. */
  readonly ended: Promise<number | string>;
  readonly #child: ChildProcess;
  #looks: (() => void)[] = [];
  #over = false;

  constructor(script: string, environment: Readonly<Record<string, string>>, options: readonly string[] = []) {
    this.#child = spawn(process.execPath, [script, ...options], {
      env: { ...process.env, NO_COLOR: '1', ...environment },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const output of [this.#child.stdout!, this.#child.stderr!]) {
      createInterface({ input: output }).on('line', (line) => this.#hear(line));
    }
    this.ended = new Promise((resolve) => {
      this.#child.once('close', (code, signal) => {
        this.#over = true;
        for (const look of this.#looks.splice(0)) look();
        resolve(code ?? signal ?? 'nothing');
      });
    });
    onTestFinished(() => void this.#child.kill('SIGKILL'));
    onTestFailed(() => console.error([`Output of process ${this.pid}:`, ...this.lines].join('\n')));
  }

  get pid(): number {
    return this.#child.pid!;
  }

  signal(name: NodeJS.Signals): void {
    this.#child.kill(name);
  }

  /** Resolves with the first matching output line. Rejects if the program exits without one. */
  async waitForOutput(pattern: RegExp): Promise<string> {
    for (;;) {
      const line = this.lines.find((candidate) => pattern.test(candidate));
      if (line !== undefined) return line;
      if (this.#over) throw new Error(`The program exited without printing ${pattern}:\n${this.lines.join('\n')}`);
      await new Promise<void>((look) => this.#looks.push(look));
    }
  }

  #hear(line: string): void {
    this.lines.push(line);
    for (const look of this.#looks.splice(0)) look();
  }
}
