import type { RecoveryReport, StorageReport, StoreMetrics } from '@holdfast/contract';
import type { MetaRow } from '../statements.js';
import type { SqlStoreParts } from '../store-parts.js';
import { type StoreReader, storageFigures } from './store-reader.js';

type ReportedStore = Pick<SqlStoreParts<unknown>, 'database' | 'kind' | 'location'>;

/** What this process found when it opened the store. */
interface Opening {
  readonly meta: MetaRow;
  readonly processId: number;
  readonly totals: StoreMetrics['totals'];
  /** The number of processes that had ended without closing the store. */
  readonly lostProcesses: number;
  readonly tookMs: number;
}

/** The reports that are relative to this process's open. */
export class StoreReports {
  readonly #store: ReportedStore;
  readonly #reader: StoreReader;
  readonly #opening: Opening;

  constructor(store: ReportedStore, reader: StoreReader, opening: Opening) {
    this.#store = store;
    this.#reader = reader;
    this.#opening = opening;
  }

  async metrics(): Promise<StoreMetrics> {
    const now = await this.#reader.totals();
    const since = Object.entries(now).map(([name, count]) => [
      name,
      count - this.#opening.totals[name as keyof typeof now],
    ]);
    const totals = Object.fromEntries(since) as StoreMetrics['totals'];
    const earlierLeaseExpiries = this.#opening.totals.leaseExpiries;
    return { stepMs: 10_000, syncLatency: [], commits: [], totals, earlierLeaseExpiries, engineStallMsMax: 0 };
  }

  async storage(): Promise<StorageReport> {
    const { database, kind, location } = this.#store;
    const [row] = await database.run('storage', []);
    const storeId = this.#opening.meta.store_id;
    return { kind, location, storeId, segments: [], ...storageFigures(row), recovery: recoveryOf(this.#opening) };
  }
}

function recoveryOf({ meta, processId, lostProcesses, tookMs }: Opening): RecoveryReport {
  const kind = meta.is_new ? 'new' : lostProcesses > 0 ? 'unclean' : 'clean';
  const nothingReplayed = { segments: 0, bytesRead: 0, recordsReplayed: 0, leasesEnded: { retried: 0, dead: 0 } };
  return { kind, atMs: meta.at_ms, ...nothingReplayed, tookMs, epoch: processId };
}
