import { type ChildProcess, execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

/** A child process that sends one reply to each message. */
export class Child<Message extends object | string, Reply> {
  readonly #process: ChildProcess;

  constructor(script: URL, ...args: readonly string[]) {
    this.#process = fork(fileURLToPath(script), args, {
      execArgv: ['--enable-source-maps'],
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
  }

  /**
   * Sends the message, if any, and returns the next reply.
   * @throws Error if the process exits first
   */
  async request(message?: Message): Promise<Reply> {
    const controller = new AbortController();
    const { signal } = controller;
    const replied = once(this.#process, 'message', { signal });
    if (message !== undefined) this.#process.send(message);
    const exited = once(this.#process, 'exit', { signal }).then(() => {
      throw new Error('A benchmark process exited without replying.');
    });
    try {
      const [reply] = await Promise.race([replied, exited]);
      return reply as Reply;
    } finally {
      controller.abort();
      await Promise.allSettled([replied, exited]);
    }
  }

  /** Sends SIGKILL at once, and resolves when the process has exited. */
  async end(): Promise<void> {
    if (this.#process.kill('SIGKILL')) await once(this.#process, 'exit');
  }
}

/** Runs a script to completion in a new process and parses its output as JSON. */
export function runScript<Result>(script: URL, args: readonly (string | number)[], env = process.env): Result {
  const command = ['--expose-gc', '--enable-source-maps', fileURLToPath(script), ...args.map(String)];
  return JSON.parse(
    execFileSync(process.execPath, command, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], env }),
  );
}
