import { type DemoOptions, DemoProcess, type Exit } from './demo-process.js';

/** Restarts the demo whenever it is killed, like a process manager. */
export class Supervisor {
  readonly #options: DemoOptions;
  #current: DemoProcess;
  #ending = false;
  readonly #watched: Promise<Exit>;
  #earlierOutput = '';
  #deaths = 0;

  constructor(options: DemoOptions) {
    this.#options = options;
    this.#current = new DemoProcess(options);
    this.#watched = this.#watch();
  }

  /**
   * The URL of the current process.
   *
   * @throws Error if that process exits during startup
   */
  url(): Promise<string> {
    return this.#current.url();
  }

  /** The combined output of all processes. */
  get output(): string {
    return this.#earlierOutput + this.#current.output;
  }

  /** How many times the demo has been killed. */
  get deaths(): number {
    return this.#deaths;
  }

  /** Stops the current process gracefully, without a restart. */
  async stop(): Promise<Exit> {
    this.#ending = true;
    if (this.#current.isRunning) await this.#current.stop();
    return this.#watched;
  }

  async #watch(): Promise<Exit> {
    for (;;) {
      const exit = await this.#current.exited;
      // Restart only after SIGKILL. A demo that exited with an error would just fail again.
      if (this.#ending || exit.signal !== 'SIGKILL') return exit;
      this.#deaths += 1;
      this.#earlierOutput += this.#current.output;
      this.#current = new DemoProcess(this.#options);
    }
  }
}
