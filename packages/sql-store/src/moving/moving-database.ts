import type { SealStore, StoreIdentity } from '@holdfast/contract/moving';
import type { TableReader, TableWriter } from './movable-rows.js';
import type { SealRow } from './move-seal.js';

/** The next value of each of a store's sequences. These are current values, even inside a snapshot. */
export interface StoreCounters {
  readonly store_id: string;
  readonly at_ms: number;
  readonly next_job_number: number;
  readonly next_token: number;
  readonly next_end_number: number;
  readonly next_process_id: number;
}

/** The latest worker heartbeat of a process. */
export interface HeartbeatRow {
  readonly process_id: number;
  readonly told_at_ms: number;
  readonly ago_ms: number;
}

/** The queries that decide whether a store can be moved. */
export interface MoveChecks {
  /**
   * Reads the store id and the counters.
   * @throws StoreOpenError if the `meta` row is missing
   */
  reach(): Promise<StoreCounters>;
  /** The store id, or `undefined` if the store is empty. */
  heldId(): Promise<string | undefined>;
  /** Whether the store was ever opened: the only trace of a process without a session that has an empty store open. */
  wasOpened(): Promise<boolean>;
  /** A process that has the store open. Crashed processes hold no lock and are not returned. */
  openProcess(): Promise<{ readonly host: string; readonly pid: number } | undefined>;
  liveLease(): Promise<{ readonly worker: string; readonly leases: number } | undefined>;
  /** The heartbeats of the last `withinMs`, except those of processes that are known to have ended. */
  tellers(withinMs: number): Promise<readonly HeartbeatRow[]>;
  sealRows(): Promise<readonly SealRow[]>;
  pauseAMoment(): Promise<unknown>;
}

/** A store inside a transaction that has locked out other processes. */
export interface LockedStore {
  readonly looks: MoveChecks;
  readonly rows: TableReader;
}

export interface LockedSource extends LockedStore {
  readonly seal: SealStore;
}

export interface LockedTarget extends LockedStore {
  tables(atMs: number): TableWriter;
}

/** What a dialect implements to support moves. Errors are classified by `MoveFailures`. */
export interface MovingDatabase {
  /** For messages. Includes the schema and omits the password. */
  readonly location: string;
  readonly looks: MoveChecks;
  /** Identifies the schema, whichever address was used to reach it. */
  place(): Promise<string>;
  /** Whether the schema holds a store of this version. */
  isThere(): Promise<boolean>;
  /** @throws StoreOpenError if the schema has no readable store */
  requireStore(): Promise<void>;
  /**
   * Creates the tables.
   * @throws StoreOpenError if the server's version or settings are unsuitable
   */
  make(): Promise<void>;
  /**
   * Runs `work` while no other process can open or change the store.
   * @throws MoveRejectedError if the store is in use
   */
  reading<Result>(work: (store: LockedSource) => Promise<Result>): Promise<Result>;
  /**
   * Runs `work` atomically while no other process can open the store.
   * @throws MoveRejectedError if the store is in use
   */
  writing<Result>(work: (store: LockedTarget) => Promise<Result>): Promise<Result>;
  /**
   * Removes the seal, or the part of it that an interrupted move has left.
   * @returns whether the store was sealed
   */
  unseal(): Promise<boolean>;
  end(): Promise<void>;
}

export function identityOf(counters: StoreCounters): StoreIdentity {
  return {
    storeId: counters.store_id,
    nextNumber: counters.next_job_number,
    nextToken: counters.next_token,
    nextEnd: counters.next_end_number,
    // Jobs are ranked by this database's clock. The target has another clock, and must rank new jobs after them.
    rankFloorMs: counters.at_ms,
  };
}
