import type { LogRecord } from '../../log/log-record.js';
import { descriptorOf, RECORD_DESCRIPTORS } from '../../state/records/record-descriptors.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { decoding } from './damaged-record.js';

/** A lease whose end survived but whose ATTEMPT record was lost. */
export interface OrphanedLease {
  readonly token: number;
  readonly id: number;
}

/**
 * Part of the first pass of a repair: finds orphaned leases. The second pass recreates them in token order, so that the
 * records that end them stay valid.
 */
export class LeaseSurvey {
  /** The token of each open lease, by job id. */
  readonly #open = new Map<number, number>();
  readonly #orphans: OrphanedLease[] = [];
  #lastId = 0;

  record(record: LogRecord): void {
    decoding(
      () => this.#read(record),
      () => {},
    );
  }

  /** Sorted by token. */
  get orphans(): readonly OrphanedLease[] {
    return this.#orphans.toSorted((a, b) => a.token - b.token);
  }

  /** The highest number seen in a record that creates or repositions a job, or starts or ends a lease. */
  get lastId(): number {
    return this.#lastId;
  }

  #read(record: LogRecord): void {
    if (record.kind === RECORD.position) {
      this.#lastId = Math.max(this.#lastId, RECORD_DESCRIPTORS.position.decode(record).groupPosition);
    }
    for (const { id, effect, token } of descriptorOf(record.kind)?.jobs(record) ?? []) {
      if (effect === 'updates') continue;
      this.#lastId = Math.max(this.#lastId, id);
      if (effect === 'leases') this.#open.set(id, token);
      if (effect !== 'settles') continue;
      if (this.#open.get(id) === token) this.#open.delete(id);
      else this.#orphans.push({ token, id });
    }
  }
}
