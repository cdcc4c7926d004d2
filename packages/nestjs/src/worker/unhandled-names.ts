import { type JobStore } from '@holdfast/contract';
import { type UnhandledName } from '../processor/processor-metadata.js';
import type { QueueChecks } from './queue-checks.js';

const POLL_JOBS_MAX = 200;
/** Bounds memory and log output if job names are generated dynamically. */
const NAMES_MAX = 100;

/**
 * Detects waiting jobs that this process has no handler for. It checks each job that this application enqueues, and the
 * newest ready jobs at startup and with the connection's `QueueChecks`.
 */
export class UnhandledNames {
  readonly #queue: string;
  readonly #handled: ReadonlySet<string>;
  readonly #store: Pick<JobStore, 'browse'>;
  readonly #report: (found: UnhandledName) => void;
  readonly #isRemote: (name: string) => boolean;
  readonly #seen = new Set<string>();
  #stopPolling: (() => void) | undefined;

  constructor(
    queue: string,
    handled: readonly string[],
    store: Pick<JobStore, 'browse'>,
    report: (found: UnhandledName) => void,
    isRemote: (name: string) => boolean = () => false,
  ) {
    this.#queue = queue;
    this.#handled = new Set(handled);
    this.#store = store;
    this.#report = report;
    this.#isRemote = isRemote;
  }

  get seen(): string[] {
    return [...this.#seen];
  }

  /** Idempotent. */
  start(checks: Pick<QueueChecks, 'onBacklog'>): void {
    if (this.#stopPolling !== undefined) return;
    this.#stopPolling = checks.onBacklog(this.#queue, () => this.poll());
    // The next check repeats this, and reports a failure.
    this.poll().catch(() => {});
  }

  stop(): void {
    this.#stopPolling?.();
  }

  /** Reports a job name, unless it has a handler, belongs to a gateway's clients, or was already reported. */
  note(name: string): void {
    if (this.#handled.has(name) || this.#seen.has(name) || this.#seen.size >= NAMES_MAX || this.#isRemote(name)) return;
    this.#seen.add(name);
    this.#report({ queue: this.#queue, name, handled: [...this.#handled] });
  }

  async poll(): Promise<void> {
    const { rows } = await this.#store.browse({ queue: this.#queue, state: 'ready' }, { limit: POLL_JOBS_MAX });
    for (const { name } of rows) this.note(name);
  }
}
