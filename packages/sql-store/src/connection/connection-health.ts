import type { StoreHealth } from '@holdfast/contract';
import { BackgroundTasks, Listeners, realTime } from '@holdfast/contract/internal';
import { PoolExhaustedError } from './pool-exhaustion.js';

const PROBE_MS = 1000;

/** Tracks whether the database is reachable, based on the latest call and on the session connection. */
export class ConnectionHealth {
  /** Notified of each connection failure. */
  readonly failures = new Listeners<unknown>();
  readonly tasks = new BackgroundTasks(() => this.health());
  readonly #connecting = this.tasks.create('database connection', { critical: true, reportsOutages: true });
  readonly #detailOf: (error: unknown) => string;
  #problem: string | undefined;
  #closed = false;
  #reopened = 0;
  #isChecking = false;
  #probing: NodeJS.Timeout | undefined;

  /** @param detailOf describes a driver error */
  constructor(detailOf: (error: unknown) => string) {
    this.#detailOf = detailOf;
  }

  /** @param error why the database was unreachable, or `undefined` if it responded */
  readonly reached = (error: unknown): void => {
    if (error === undefined && this.#problem !== undefined) this.#reopened++;
    this.#problem = error === undefined ? undefined : this.#problemOf(error);
    if (error === undefined) this.#connecting.succeeded();
    else this.failures.emit(error);
  };

  /** Calls `checkAgain` every second until the store is closed. */
  keepChecking(call: () => Promise<unknown>): void {
    this.#probing = realTime.setInterval(() => void this.checkAgain(call), PROBE_MS).unref();
  }

  /**
   * Probes the database if the store is marked as failed. A call can time out after the database has recovered, and an
   * idle process would otherwise stay failed.
   * @param call must report its outcome to `reached`, as every call does
   */
  async checkAgain(call: () => Promise<unknown>): Promise<void> {
    if (this.#problem === undefined || this.#closed || this.#isChecking) return;
    this.#isChecking = true;
    await call().catch((error: unknown) => {
      if (this.#problem !== undefined) this.#connecting.failed(error);
    });
    this.#isChecking = false;
  }

  closed(): void {
    this.#closed = true;
    realTime.clearInterval(this.#probing);
  }

  health(): StoreHealth {
    const reopened = this.#reopened;
    if (this.#closed) return { status: 'closed', detail: 'The store is closed. Open a new one to continue.', reopened };
    if (this.#problem === undefined) return { status: 'open', reopened };
    return { status: 'failed', detail: this.#problem, reopened };
  }

  #problemOf(error: unknown): string {
    const recovery =
      error instanceof PoolExhaustedError
        ? 'continues when a connection is free'
        : 'reconnects automatically when the database is available';
    return `${this.#detailOf(error)} The store ${recovery}. No stored jobs are lost.`;
  }
}
