import { realTime } from '@holdfast/contract/internal';
import { Listeners } from '@holdfast/contract/rules';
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
  #incarnation: number | null | undefined;
  #checkedAtMs = Number.NEGATIVE_INFINITY;

  constructor(database: Queries) {
    this.#database = database;
  }

  /** Also advances the counters of a new incarnation. Does nothing if the last successful check was recent. */
  async check(hasSession = false): Promise<void> {
    if (realTime.monotonicMs() - this.#checkedAtMs < (hasSession ? CHECK_MS_WITH_SESSION : CHECK_MS)) return;
    const [row] = await this.#database.run('protectIds', [false]);
    this.#checkedAtMs = realTime.monotonicMs();
    if (row?.incarnation === this.#incarnation) return;
    this.#incarnation = row?.incarnation;
    this.changes.emit();
  }

  /** Makes the next `check` read. */
  expire(): void {
    this.#checkedAtMs = Number.NEGATIVE_INFINITY;
  }
}
