import { type BackgroundTask, Listeners } from '@holdfast/contract/internal';
import { PollLoop } from '../connection/poll-loop.js';
import type { IdlePollRow, Queries } from '../statements.js';

/** With notifications, polling only covers writers that have no session or died before they could notify. */
const NOTIFIED_POLL_FACTOR = 5;
/** Equals no count, so the next check calls the listeners. */
const UNKNOWN = -1;

export interface EntryWatchOptions {
  readonly database: Queries;
  readonly pollMs: number;
  readonly task: BackgroundTask;
  /** Whether this process currently receives notifications. */
  readonly isNotified: () => boolean;
}

interface Watched {
  readonly listeners: Listeners<void>;
  /** The namespace's commit count at the last check. */
  commits: number;
}

/** Calls the listeners of a namespace when its commit count changes. One query checks all watched namespaces. */
export class EntryWatch {
  readonly #options: EntryWatchOptions;
  readonly #watched = new Map<string, Watched>();
  readonly #loop = new PollLoop({ round: () => this.#poll() });
  #polling: Promise<IdlePollRow['commits'] | undefined> | undefined;

  constructor(options: EntryWatchOptions) {
    this.#options = options;
  }

  /**
   * The first check cannot tell earlier commits from those since this call, so it reports any.
   * @returns a function that removes the listener
   */
  listen(namespace: string, listener: () => void): () => void {
    const watched = this.#watched.getOrInsertComputed(namespace, () => ({
      listeners: new Listeners<void>(),
      commits: 0,
    }));
    const remove = watched.listeners.add(() => listener());
    if (watched.listeners.size === 1) this.check();
    return () => {
      remove();
      if (watched.listeners.size === 0 && this.#watched.get(namespace) === watched) this.#watched.delete(namespace);
    };
  }

  /** Reports a commit of this process, without a query. */
  changed(namespaces: Iterable<string>): void {
    for (const namespace of namespaces) this.#watched.get(namespace)?.listeners.emit();
  }

  /** Makes the next successful check call all listeners. After a failover, an equal count proves nothing. */
  forget(): void {
    for (const watched of this.#watched.values()) watched.commits = UNKNOWN;
  }

  /**
   * Checks now, and then at the polling interval for as long as there are listeners.
   * @param changed skips the check unless one of these namespaces has a listener
   */
  check(changed?: readonly string[]): void {
    if (changed?.some((namespace) => this.#watched.has(namespace)) ?? true) this.#loop.wake();
  }

  /** The watched namespaces if their next check is due within `ms`, and otherwise none. */
  dueWithin(ms: number): string[] {
    return this.#loop.isDueWithin(ms) ? [...this.#watched.keys()] : [];
  }

  /** Starts that check now, with the counts that another query is reading. */
  checkWith(polling: Promise<IdlePollRow['commits'] | undefined>): void {
    this.#polling = polling;
    this.#loop.wake();
  }

  stop(): void {
    this.#loop.stop();
    this.#watched.clear();
  }

  async #poll(): Promise<number | undefined> {
    const { pollMs, isNotified, task } = this.#options;
    if (this.#watched.size > 0) await task.watch(this.#compare());
    if (this.#watched.size > 0) return isNotified() ? pollMs * NOTIFIED_POLL_FACTOR : pollMs;
    task.reset();
    return undefined;
  }

  async #compare(): Promise<void> {
    const namespaces = [...this.#watched.keys()];
    const polled = this.#polling && (await this.#polling);
    this.#polling = undefined;
    const rows = polled ?? (await this.#options.database.run('entryCommits', [namespaces]));
    const counts = new Map(rows.map(({ namespace, commits }) => [namespace, commits]));
    for (const namespace of namespaces) {
      const [watched, commits] = [this.#watched.get(namespace), counts.get(namespace) ?? 0];
      if (watched === undefined || watched.commits === commits) continue;
      watched.commits = commits;
      watched.listeners.emit();
    }
  }
}
