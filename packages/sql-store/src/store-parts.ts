import type { Retention } from '@holdfast/contract';
import type { RenewalModule } from '@holdfast/contract/internal';
import type { DriverErrors } from './connection/call-failure.js';
import type { ConnectionHealth } from './connection/connection-health.js';
import type { SessionLink } from './connection/session-link.js';
import type { CallerTransactions } from './enqueue/caller-transactions.js';
import type { SqlDatabase } from './statements.js';

/** What a dialect provides to open an `SqlStore`. */
export interface SqlStoreParts<Transaction> {
  /** The store's kind in reports, such as `postgres`. */
  readonly kind: string;
  readonly location: string;
  readonly database: SqlDatabase;
  readonly errors: Pick<DriverErrors, 'isRefusal'>;
  readonly condition: ConnectionHealth;
  readonly connectionsMax: number;
  readonly callTimeoutMs: number;
  readonly retention: Retention;
  /** A waiting claim polls every `pollMsMin` after finding jobs, and backs off to `pollMs` when idle. */
  readonly pollMs: number;
  readonly pollMsMin: number;
  readonly sweepMs: number;
  /** For `readOnlyView`. The store then writes nothing when it opens or in the background, and ignores `link`. */
  readonly isView?: boolean;
  /** `undefined` with `session: false`. */
  readonly link: SessionLink | undefined;
  readonly transactions: CallerTransactions<Transaction>;
  /** How a thread renews leases. Returns `undefined` if only the application's own code can connect. */
  readonly threadRenewal?: () => RenewalModule | undefined;
  /** The error for a store without its id, which only truncating the tables removes. */
  readonly truncatedError?: () => Error;
  /** Called after the server was restarted or replaced. While it rejects, the store is unhealthy and calls it again. */
  readonly adoptServer?: () => Promise<void>;
  /** Called first when the store closes, so that calls stop waiting for a full server. */
  readonly beginClosing?: () => void;
  /** Resolves when no query is in flight on the pool. */
  readonly idle: () => Promise<void>;
  readonly ends: () => Promise<void>;
}
