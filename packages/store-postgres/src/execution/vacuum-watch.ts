import { formatDuration } from '@holdfast/contract/internal';

/** The oldest transaction whose view of the tables vacuum must preserve. */
export interface Horizon {
  readonly holder: string;
  readonly xid: string;
  /** Null if the role may not see it. */
  readonly age_ms: number | null;
  /** In the tables that claims read. */
  readonly dead_rows: number;
}

/** Ten thousand jobs leave this many. */
const HELD_ROWS_MAX = 20_000;
/** By then, autovacuum has removed the dead rows that are older than the transaction. */
const VACUUMED_MS = 300_000;
/** A replica renews its snapshot every ten seconds by default, and a fast queue leaves many dead rows meanwhile. */
const LONG_MS = 60_000;

/**
 * Reports a long transaction once it does harm: when it is a minute old, and about 10,000 jobs have run since it began.
 * The age of a transaction of another role or of a replica cannot be read, so it is reported one minute after those
 * jobs. An idle replica with `hot_standby_feedback` renews its snapshot more often than that, and is not reported.
 */
export class VacuumWatch {
  #firstSeen: (Horizon & { readonly atMs: number; harmfulAtMs?: number }) | undefined;

  /** @throws Error that names the transaction */
  check(horizon: Horizon | null, nowMs: number): void {
    if (horizon === null) return;
    if (this.#firstSeen?.xid !== horizon.xid) this.#firstSeen = { ...horizon, atMs: nowMs };
    const ageMs = horizon.age_ms ?? nowMs - this.#firstSeen.atMs;
    const heldRows = horizon.dead_rows - (ageMs < VACUUMED_MS ? this.#firstSeen.dead_rows : 0);
    if (heldRows < HELD_ROWS_MAX) return;
    // A replica reports no age, and its horizon stands still while idle, so count from when dead rows piled up.
    this.#firstSeen.harmfulAtMs ??= nowMs;
    if ((horizon.age_ms ?? nowMs - this.#firstSeen.harmfulAtMs) < LONG_MS) return;
    const age = formatDuration(ageMs);
    throw new Error(
      `Claims are slowing down, because ${horizon.holder} has been open for at least ${age} and keeps PostgreSQL ` +
        `from removing ${heldRows} dead rows. End that transaction, or run it on a replica without hot_standby_feedback.`,
    );
  }
}
