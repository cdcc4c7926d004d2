import { realTime } from '@holdfast/contract/internal';
import { Listeners } from '@holdfast/contract/rules';
import type { Queries } from '../statements.js';

const CHECK_MS = 2000;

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
  async check(): Promise<void> {
    if (realTime.monotonicMs() - this.#checkedAtMs < CHECK_MS) return;
    const [row] = await this.#database.run('protectIds', [false]);
    this.#checkedAtMs = realTime.monotonicMs();
    if (row?.incarnation === this.#incarnation) return;
    this.#incarnation = row?.incarnation;
    this.changes.emit();
  }
}
