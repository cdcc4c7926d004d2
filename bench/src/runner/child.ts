import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

/** A child process that sends one reply to each message. */
export class Child<Message extends object | string, Answer> {
  readonly #process: ChildProcess;

  constructor(script: URL, ...given: readonly string[]) {
    this.#process = fork(fileURLToPath(script), given, {
      execArgv: ['--enable-source-maps'],
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
  }

  /**
   * Sends the message, if any, and returns the next reply.
   * @throws Error if the process exits first
   */
  async told(message?: Message): Promise<Answer> {
    const over = new AbortController();
    const { signal } = over;
    const heard = once(this.#process, 'message', { signal });
    if (message !== undefined) this.#process.send(message);
    const ended = once(this.#process, 'exit', { signal }).then(() => {
      throw new Error('A benchmark process exited without replying.');
    });
    try {
      const [answer] = await Promise.race([heard, ended]);
      return answer as Answer;
    } finally {
      over.abort();
      await Promise.allSettled([heard, ended]);
    }
  }

  end(): void {
    this.#process.kill('SIGKILL');
  }
}
