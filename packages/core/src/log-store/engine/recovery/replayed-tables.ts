import type { Retention } from '@holdfast/contract';
import { requestIdBoundsOf, retentionOf } from '@holdfast/contract/internal';
import type { LogReplay } from '../../log/log-record.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { SessionTable } from '../../state/sessions/session-table.js';
import type { EngineOptions } from '../engine-options.js';
import { LostLeases } from '../leases/lost-leases.js';
import { Replay } from './replay.js';

export type TableOptions = Pick<EngineOptions, 'retention' | 'prefersOwnRetention' | 'keySeed' | 'liveSessions'>;

/**
 * Builds the tables under the retention that the log stores. A replay evicts jobs by count as it goes, which bounds its
 * memory, but it knows the stored counts only at its end. If it has evicted too many, the log is replayed once more.
 */
export class ReplayedTables {
  table!: JobTable;
  sessions!: SessionTable;
  lostLeases!: LostLeases;
  readonly #options: TableOptions;

  constructor(options: TableOptions) {
    this.#options = options;
  }

  /** Creates empty tables and returns the replay that fills them. */
  begin(retention: Retention = this.#options.retention): LogReplay {
    this.table = new JobTable(this.#options.retention, this.#options.keySeed);
    this.table.setRetention(retention);
    this.sessions = new SessionTable(this.table, this.#options.liveSessions);
    this.lostLeases = new LostLeases(this.table);
    const replay = new Replay(this.table, this.sessions, this.lostLeases);
    return Object.assign(replay, { restart: () => this.#applyStoredRetention() });
  }

  #applyStoredRetention(): LogReplay | undefined {
    const { table } = this;
    if (this.#options.prefersOwnRetention) table.storedRetention.preferOwn();
    const retention = table.storedRetention.current;
    if (keptTooFew(table, retention)) return this.begin(retention);
    table.setRetention(retention);
    return undefined;
  }
}

function keptTooFew({ shapes, requests }: JobTable, retention: Retention): boolean {
  for (const queue of shapes.queues()) {
    const { completed, cancelled } = retentionOf(retention, queue.name);
    if (queue.completed.keptFewerThan(completed) || queue.cancelled.keptFewerThan(cancelled)) return true;
  }
  return requests.keptFewerThan(requestIdBoundsOf(retention));
}
