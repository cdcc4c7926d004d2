import type { JobStore, RetentionOptions } from '@holdfast/contract';
import type { SqlStore } from '@holdfast/sql-store';
import type { VirtualClock } from '@holdfast/testing';

export type Shutdown = 'closed' | 'killed';

/** Empty storage whose time follows a virtual clock. */
export interface Storage {
  /** Ends the stores that are open in the given way. Then opens one store for all processes, or one for each. */
  open(previous?: Shutdown): Promise<readonly JobStore[]>;
  /** Sets the time and does what is due, unless the store runs on the virtual clock itself. */
  catchUp?(nowMs: number): Promise<void>;
}

export interface StorageEnvironment {
  readonly clock: VirtualClock;
  readonly retention: RetentionOptions;
  readonly seed: number;
}

export type CreateStorage = (environment: StorageEnvironment) => Promise<Storage>;

/** Two stores on one database, which sweep only on request. Their SQL must read the time that `setTime` sets. */
export function sqlStorage(
  open: () => Promise<SqlStore<unknown>>,
  setTime: (nowMs: number) => Promise<unknown>,
): Storage {
  let stores: SqlStore<unknown>[] = [];
  return {
    async open() {
      for (const store of stores) await store.close();
      stores = [await open(), await open()];
      for (const store of stores) await store.sweepNow();
      return stores;
    },
    async catchUp(nowMs) {
      await setTime(nowMs);
      await stores[0]!.sweepNow();
    },
  };
}
