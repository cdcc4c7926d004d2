import { type ChildProcess, fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

/** A child process that sends one reply to each message. */
export class Child<Message extends object | string, Reply> {
  readonly #process: ChildProcess;

  constructor(script: URL, ...args: readonly string[]) {
    this.#process = fork(fileURLToPath(script), args, {
      execArgv: ['--expose-gc', '--enable-source-maps'],
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
  }

  /**
   * Sends the message, if any, and returns the next reply.
   * @throws Error if the process exits first, or takes longer than `secondsMax`
   */
  async request(message?: Message, secondsMax = 3600): Promise<Reply> {
    const controller = new AbortController();
    const { signal } = controller;
    const replied = once(this.#process, 'message', { signal });
    if (message !== undefined) this.#process.send(message);
    const exited = once(this.#process, 'exit', { signal }).then(() => {
      throw new Error('A benchmark process exited without replying.');
    });
    const late = pause(secondsMax * 1000, undefined, { signal }).then(() => {
      throw new Error(`A benchmark process did not reply within ${secondsMax} s.`);
    });
    try {
      const [reply] = await Promise.race([replied, exited, late]);
      return reply as Reply;
    } finally {
      controller.abort();
      await Promise.allSettled([replied, exited, late]);
    }
  }

  /** Sends SIGKILL at once, and resolves when the process has exited. */
  async end(): Promise<void> {
    if (this.#process.kill('SIGKILL')) await once(this.#process, 'exit');
  }
}

export interface ScriptOptions {
  /** The process is killed after this time. */
  readonly secondsMax?: number;
}

/** Runs a script to completion in a new process and parses its output as JSON. */
export function runScript<Result>(
  script: URL,
  args: readonly (string | number)[],
  { secondsMax }: ScriptOptions = {},
): Result {
  const command = ['--expose-gc', '--enable-source-maps', fileURLToPath(script), ...args.map(String)];
  const { status, stdout, error } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: secondsMax === undefined ? undefined : secondsMax * 1000,
    killSignal: 'SIGKILL',
  });
  if (status === 0) return JSON.parse(stdout);
  const isTimeout = (error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT';
  if (isTimeout) throw new Error(`The run was killed after ${secondsMax} s.`);
  throw error ?? new Error(`${basename(script.pathname)} failed. Its error is printed above.`);
}
