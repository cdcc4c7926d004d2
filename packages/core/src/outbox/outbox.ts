import type { PayloadCodec } from '../codecs/payload-codec.js';
import type { OutboxRowRejectedError } from './outbox-errors.js';

/** The database ends the transaction of a relay that has sent nothing for this long, which frees its rows. */
export const LOCK_SILENCE_MS = 30_000;

/** A job that waits in the application's database until it is enqueued. */
export interface OutboxRow {
  /** Makes enqueueing this row idempotent. At most 200 bytes. */
  readonly requestId: string;
  readonly name: string;
  /** The payload, encoded with the outbox's codec. */
  readonly payload: string;
  /** `JobOptions` as JSON, or `undefined` if there are none. */
  readonly options: string | undefined;
}

/** The rows that the queue rejected. All other rows of the batch are durably stored. */
export type OutboxRejections = ReadonlyMap<OutboxRow, OutboxRowRejectedError>;

/** Enqueues rows. `renewLock` shows the database that a slow batch is still advancing. */
export type StoreRows = (rows: readonly OutboxRow[], renewLock?: () => Promise<void>) => Promise<OutboxRejections>;

/** A row that another transaction has locked, normally that of another relay. */
export interface LockedRow {
  readonly lockedId: string;
}

/** The interface through which a relay reads pending jobs. */
export interface Outbox {
  /** Decodes the payloads of the rows. */
  readonly codec: PayloadCodec;

  /**
   * Locks the oldest `rowsMax` rows that are not marked as rejected, and passes them to `store` in order. In the same
   * transaction it then deletes the stored rows and marks the rejected ones. If `store` throws, no row changes.
   * @returns the number of rows passed to `store`, or else the row whose lock kept it from passing any
   */
  carry(rowsMax: number, store: StoreRows): Promise<number | LockedRow>;

  /** Clears the mark of all rejected rows, so that they are tried once more. */
  retryRefused(): Promise<void>;
}
