import { type BackgroundTask, Listeners, realTime } from '@holdfast/contract/internal';
import type { Queries } from '../statements.js';

const CHECK_MS = 2000;
/** A restart or a failover ends the session connection, so only a restore in place is left to this check. */
const CHECK_MS_WITH_SESSION = 10_000;

/**
 * Notices that the database was restarted, promoted or restored, and so may lack what this process has read from it.
 * Behind a connection pooler, or with idle connections, that can happen without any call failing.
 */
export class IncarnationWatch {
  readonly changes = new Listeners<void>();
  readonly #database: Queries;
  readonly #adopt: (() => Promise<void>) | undefined;
  readonly #adopting: BackgroundTask;
  #incarnation: number | null | undefined;
  #checkedAtMs = Number.NEGATIVE_INFINITY;

  /** @param adopt runs after each change, and at each check until it has succeeded */
  constructor(database: Queries, adopt: (() => Promise<void>) | undefined, adopting: BackgroundTask) {
    this.#database = database;
    this.#adopt = adopt;
    this.#adopting = adopting;
  }

  /** Also advances the counters of a new incarnation. Does nothing if the last successful check was recent. */
  async check(hasSession = false): Promise<void> {
    const intervalMs = hasSession ? CHECK_MS_WITH_SESSION : CHECK_MS;
    if (realTime.monotonicMs() - this.#checkedAtMs < intervalMs && !this.#adopting.hasFailed) return;
    const [row] = await this.#database.run('protectIds', [false]);
    this.#checkedAtMs = realTime.monotonicMs();
    const [isFirst, hasChanged] = [this.#incarnation === undefined, row?.incarnation !== this.#incarnation];
    this.#incarnation = row?.incarnation;
    if (hasChanged) this.changes.emit();
    const isDue = (hasChanged && !isFirst) || this.#adopting.hasFailed;
    if (isDue && this.#adopt !== undefined) await this.#adopting.watch(this.#adopt());
  }

  /** Makes the next `check` read. */
  expire(): void {
    this.#checkedAtMs = Number.NEGATIVE_INFINITY;
  }
}
