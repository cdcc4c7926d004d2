import type { PayloadCodec } from '../codecs/payload-codec.js';
import type { OutboxRowRejectedError } from './outbox-errors.js';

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

/** The interface through which a relay reads pending jobs. */
export interface Outbox {
  /** Decodes the payloads of the rows. */
  readonly codec: PayloadCodec;

  /**
   * Passes up to `rowsMax` rows to `store`, oldest first, skipping rows that are locked by another relay or marked as
   * rejected. In the same transaction it then deletes the stored rows and marks the rejected ones. If `store` throws,
   * no row changes.
   * @returns the number of rows passed to `store`
   */
  carry(rowsMax: number, store: (rows: readonly OutboxRow[]) => Promise<OutboxRejections>): Promise<number>;

  /** Clears the mark of all rejected rows, so that they are tried once more. */
  retryRefused(): Promise<void>;
}
