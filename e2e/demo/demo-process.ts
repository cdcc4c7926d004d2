import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';

const MAIN = join(import.meta.dirname, '..', '..', 'apps', 'demo', 'dist', 'main.js');

const START_MS_MAX = 30_000;
const STOP_MS_MAX = 15_000;

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface DemoOptions {
  readonly dataDirectory: string;
  /** Overrides the defaults: any free port and no simulated customer. */
  readonly env?: Readonly<Record<string, string>>;
}

const running = new Set<ChildProcess>();
// Do not leave processes behind if a test is aborted.
process.once('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** Runs the demo as a child process. */
export class DemoProcess {
  readonly #child: ChildProcess;
  readonly exited: Promise<Exit>;
  #output = '';
  #url: Promise<string>;

  constructor({ dataDirectory, env }: DemoOptions) {
    this.#child = spawn(process.execPath, ['--enable-source-maps', MAIN], {
      cwd: dataDirectory,
      env: { ...process.env, PORT: '0', DEMO_DATA: dataDirectory, DEMO_CUSTOMER: 'off', ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    running.add(this.#child);
    this.exited = new Promise((resolve) => {
      this.#child.once('close', (code, signal) => {
        running.delete(this.#child);
        resolve({ code, signal });
      });
    });
    this.#url = this.#announcedUrl();
    // Avoid an unhandled rejection if the process is killed during startup and nobody awaits its URL.
    this.#url.catch(() => {});
  }

  /** Resolves once the demo accepts orders. */
  static async start(options: DemoOptions): Promise<DemoProcess> {
    const demo = new DemoProcess(options);
    await demo.url();
    return demo;
  }

  get pid(): number {
    const { pid } = this.#child;
    if (pid === undefined) throw new Error('The demo could not be started.');
    return pid;
  }

  get isRunning(): boolean {
    return running.has(this.#child);
  }

  /** Stdout and stderr so far. */
  get output(): string {
    return this.#output;
  }

  /** @throws Error with the demo's output if it exits or times out before printing its URL */
  url(): Promise<string> {
    return this.#url;
  }

  /** Sends SIGKILL and waits for the exit. */
  async kill(): Promise<Exit> {
    this.#child.kill('SIGKILL');
    return this.exited;
  }

  /**
   * Sends SIGTERM and waits for the exit.
   *
   * @throws Error if it times out, after killing the process
   */
  async stop(): Promise<Exit> {
    const overdue = setTimeout(() => this.#child.kill('SIGKILL'), STOP_MS_MAX);
    this.#child.kill('SIGTERM');
    const exit = await this.exited;
    clearTimeout(overdue);
    if (exit.signal === 'SIGKILL') throw new Error(`The demo did not exit within ${STOP_MS_MAX} ms:\n${this.#output}`);
    return exit;
  }

  #announcedUrl(): Promise<string> {
    return new Promise((resolve, reject) => {
      const fail = (what: string) => reject(new Error(`The demo ${what}. It printed:\n${this.#output}`));
      const overdue = setTimeout(() => fail(`was not ready within ${START_MS_MAX} ms`), START_MS_MAX);
      this.#child.once('close', (code, signal) => fail(`exited during startup (${signal ?? code})`));
      this.#child.once('close', () => clearTimeout(overdue));
      const onOutput = (text: string) => {
        this.#output += text;
        const url = /^ *Shop +(http:\S+)/m.exec(this.#output)?.[1];
        if (url === undefined) return;
        clearTimeout(overdue);
        resolve(url);
      };
      this.#child.stdout?.setEncoding('utf8').on('data', onOutput);
      this.#child.stderr?.setEncoding('utf8').on('data', onOutput);
    });
  }
}
