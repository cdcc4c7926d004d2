import {
  type Clock,
  type JobStore,
  type LeaseExpiry,
  type LeaseRow,
  StoreFullError,
  type Takeover,
} from '@holdfast/contract';
import {
  backgroundTasksOf,
  isGatewayClient,
  isInternalQueue,
  logReport,
  readKeys,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { endsWithin } from '../../runtime/delays.js';
import { PassLoop, periodicPass } from '../../runtime/pass-loop.js';
import { INCIDENTS_NAMESPACE } from './incident-table.js';
import { describeLosses, type Losses, processOf } from './losses.js';

const INTERVAL_MS = 5000;
/** How long a warning waits for the other leases of its process to expire. Each worker renews at its own times. */
const COMPLETION_MS = 30_000;
const CLOSE_MS = 1000;
const LEASES_READ = 1000;
/** How far the clock of a database may be behind that of this process. */
const CLOCK_SKEW_MS = 3_600_000;
const namespace = INCIDENTS_NAMESPACE;
const key = 'last-logged';

/** The store's lists, newest first. */
interface Facts {
  readonly expired: readonly LeaseExpiry[];
  readonly interrupted: readonly LeaseExpiry[];
  readonly takeovers: readonly Takeover[];
}

/** Identifies the newest item of each list that has been logged. */
type Marks = Partial<Record<keyof Facts, string>>;

export interface LossReporterOptions {
  readonly store: JobStore;
  readonly clock: Clock;
  /** When this process started. A store also lists what happened earlier, which an older release has not marked. */
  readonly startedAtMs: number;
}

/**
 * Logs a warning when a process has lost its leases, or the owner of a log has crashed. All processes read the same
 * facts from the store, and the one that advances the stored marks logs them. Nothing is written while all is well.
 */
export class LossReporter {
  readonly #options: LossReporterOptions;
  readonly #loop: PassLoop;
  /** What this process knows to be logged, which saves reading the stored marks. */
  #marks: Marks = {};
  #waitingSinceMs: number | undefined;

  constructor(options: LossReporterOptions) {
    const { store, clock } = options;
    this.#options = options;
    const pass = periodicPass('reports of lost leases', INTERVAL_MS, () => this.#report(false));
    // After a takeover, a log notifies the listeners of every namespace.
    const namespaces = store.capabilities.kind === 'log' ? [namespace] : [];
    this.#loop = new PassLoop({ ...pass, namespaces }, { store, clock, onStoreClosed: () => this.#loop.stop() });
    void this.#loop.start();
  }

  /** Logs what is left, because the next process may not learn of it. Never rejects. */
  async close(): Promise<void> {
    const { store, clock } = this.#options;
    if (store.health().status !== 'open') return this.#loop.stop();
    const closed = this.#loop.close(() => this.#report(true));
    await endsWithin(clock, CLOSE_MS, closed);
  }

  async #report(isFinal: boolean): Promise<void> {
    const { store } = this.#options;
    const seen = await this.#read();
    if (describeLosses(this.#unlogged(seen, {})).length === 0) return;
    // In this order, the facts are at least as new as the marks, and include every lease that is no longer held.
    const [stored] = !store.capabilities.readOnly ? (await readKeys(store, namespace, [key])).entries : [];
    const held = await store.leases(LEASES_READ);
    const facts = await this.#read();
    const marks = stored === undefined ? {} : (JSON.parse(stored.value) as Marks);
    const losses = this.#unlogged(facts, marks);
    const isIncomplete = held.some((lease) => mayExpireWith(lease, losses.expired));
    if (isIncomplete && !isFinal && this.#mayWait()) return;
    const lines = describeLosses(losses);
    const latest = { ...marks, ...marksOf(facts) };
    if (lines.length > 0 && !(await this.#storeMarks(latest, stored?.version ?? null))) return;
    this.#marks = latest;
    this.#waitingSinceMs = undefined;
    for (const line of lines) backgroundTasksOf(store).logger.warn?.(line);
  }

  async #read(): Promise<Facts> {
    const { store } = this.#options;
    const [expired, log] = await Promise.all([store.leaseExpiries(), logReport(store)]);
    const interrupted = log?.interruptedLeases?.toReversed() ?? [];
    return { expired, interrupted, takeovers: log?.sharing?.takeovers ?? [] };
  }

  #unlogged(facts: Facts, stored: Marks): Losses {
    const { store, startedAtMs } = this.#options;
    const { kind, readOnly } = store.capabilities;
    const fromMs = kind === 'log' || readOnly ? startedAtMs : startedAtMs - CLOCK_SKEW_MS;
    const since = <Item extends LeaseExpiry | Takeover>(list: keyof Facts, items: readonly Item[]): readonly Item[] => {
      const marks = [stored[list], this.#marks[list]];
      const end = items.findIndex((item) => item.atMs < fromMs || marks.includes(markOf(item)));
      return end < 0 ? items : items.slice(0, end);
    };
    const [expired, interrupted] = [since('expired', facts.expired), since('interrupted', facts.interrupted)];
    return {
      expired: expired.filter(isOfApplication),
      interrupted: interrupted.filter(isOfApplication),
      takeovers: since('takeovers', facts.takeovers).filter(({ cause }) => cause === 'crashed'),
      isPartial:
        expired.length >= STORE_LIMITS.leaseExpiriesKept || interrupted.length >= STORE_LIMITS.interruptedLeasesKept,
    };
  }

  #mayWait(): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    this.#waitingSinceMs ??= nowMs;
    return nowMs - this.#waitingSinceMs < COMPLETION_MS;
  }

  /** Returns `false` if another process was first. If nothing can be stored, each process logs the warning. */
  async #storeMarks(marks: Marks, ifVersion: string | null): Promise<boolean> {
    const { store } = this.#options;
    if (store.capabilities.readOnly) return true;
    try {
      const result = await store.commit({ writes: [{ namespace, key, value: JSON.stringify(marks), ifVersion }] });
      return result.outcome === 'committed';
    } catch (error) {
      if (error instanceof StoreFullError) return true;
      throw error;
    }
  }
}

function markOf(item: LeaseExpiry | Takeover): string {
  return 'id' in item ? `${item.atMs}/${item.id}` : String(item.atMs);
}

function marksOf(facts: Facts): Marks {
  const newest = Object.entries(facts).flatMap(([list, [item]]) => (item === undefined ? [] : [[list, markOf(item)]]));
  return Object.fromEntries(newest);
}

/** A gateway's client lets a lease expire as its normal way to retry. */
function isOfApplication({ queue, worker }: Pick<LeaseExpiry, 'queue' | 'worker'>): boolean {
  return !isInternalQueue(queue) && !isGatewayClient(worker);
}

/** Whether a lease belongs to a process that lost others. One that it has claimed since then shows that it is back. */
function mayExpireWith(lease: LeaseRow, expired: readonly LeaseExpiry[]): boolean {
  const holder = processOf(lease.worker);
  const first = expired.findLast(({ worker }) => processOf(worker) === holder);
  return first !== undefined && isOfApplication(lease) && lease.leasedAtMs < first.atMs - first.lateMs;
}
