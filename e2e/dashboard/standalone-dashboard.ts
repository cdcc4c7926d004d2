import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';

const COMMAND = join(dirname(createRequire(import.meta.url).resolve('holdfast/package.json')), 'dist', 'bin.js');

/** Runs `holdfast dashboard` as a child process. */
export class StandaloneDashboard {
  /** The printed URL, including its token. */
  readonly address: string;
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess, address: string) {
    this.#child = child;
    this.address = address;
  }

  static async start(...args: readonly string[]): Promise<StandaloneDashboard> {
    const child = spawn(process.execPath, [COMMAND, 'dashboard', ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
    for await (const line of createInterface({ input: child.stdout })) return new StandaloneDashboard(child, line);
    throw new Error('The dashboard exited before it printed a URL.');
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode !== null) return;
    this.#child.kill('SIGTERM');
    await once(this.#child, 'exit');
  }
}
