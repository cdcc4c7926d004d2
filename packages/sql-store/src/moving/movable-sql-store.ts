import { HEARTBEATS } from '@holdfast/contract/internal';
import {
  type MovableStore,
  MoveRejectedError,
  type MoveSeal,
  occupiedTarget,
  type SealStore,
  type StoreContents,
} from '@holdfast/contract/moving';
import type { MoveFailures } from './move-failures.js';
import { sealOf } from './move-seal.js';
import {
  type HeartbeatRow,
  identityOf,
  type LockedSource,
  type LockedTarget,
  type MoveChecks,
  type MovingDatabase,
  type StoreCounters,
} from './moving-database.js';
import { StoreExport } from './store-export.js';
import { importStore } from './store-import.js';

const NEXT_HEARTBEAT_MS = HEARTBEATS.process.renewalMs + 1000;

const STOP_FIRST = 'Stop all processes of the application first.';
const OVERTAKEN =
  'Another move of the same store has just finished there. Run the command again to compare the two stores.';

/** An SQL store as the source or target of a move. */
export class MovableSqlStore implements MovableStore {
  readonly location: string;
  readonly #database: MovingDatabase;
  readonly #failures: MoveFailures;

  constructor(database: MovingDatabase, failures: MoveFailures) {
    this.location = database.location;
    this.#database = database;
    this.#failures = failures;
  }

  place(): Promise<string> {
    return this.#failures.told(() => this.#database.place());
  }

  storeId(): Promise<string | undefined> {
    const { looks: checks } = this.#database;
    return this.#failures.told(async () => {
      if (!(await this.#database.isThere())) return undefined;
      // An empty store can also have been moved here.
      return (await checks.wasOpened()) ? (await checks.reach()).store_id : checks.heldId();
    });
  }

  async readWhole<Result>(read: (contents: StoreContents, seal: SealStore) => Promise<Result>): Promise<Result> {
    await this.#failures.told(() => this.#database.requireStore());
    await this.#requireNoHeartbeats();
    return this.#failures.across(
      (work: (held: LockedSource) => Promise<Result>) => this.#database.reading(work),
      async ({ looks: checks, rows, seal }) => {
        await this.#requireClosed(checks);
        await this.#requireNoLease(checks);
        const before = await checks.reach();
        const requireUnchanged = async () => this.#requireSame(before, await checks.reach());
        return read(new StoreExport(rows, identityOf(before), this.location, requireUnchanged), seal);
      },
    );
  }

  async take<Result>(contents: StoreContents, check: (copy: StoreContents) => Promise<Result>): Promise<Result> {
    await this.#failures.told(() => this.#database.make());
    await this.#failures.told(async () => {
      const { looks: checks } = this.#database;
      // Nobody should stop an application for a move that would then be rejected. A target that is not open is checked
      // only under the lock, because this read would wait for a concurrent move.
      if ((await checks.openProcess()) !== undefined) await this.#requireNoData(checks, contents.identity.storeId);
    });
    await this.#requireNoHeartbeats();
    return this.#failures.across(
      (work: (held: LockedTarget) => Promise<Result>) => this.#database.writing(work),
      async ({ looks: checks, rows, tables }) => {
        await this.#requireEmpty(checks, contents.identity.storeId);
        await importStore(contents, tables((await checks.reach()).at_ms), this.location);
        // Other connections cannot see the uncommitted copy, so it cannot change.
        return check(new StoreExport(rows, identityOf(await checks.reach()), this.location, async () => {}));
      },
    );
  }

  readSeal(): Promise<MoveSeal | undefined> {
    return this.#failures.told(async () =>
      (await this.#database.isThere()) ? sealOf(await this.#database.looks.sealRows()) : undefined,
    );
  }

  unseal(): Promise<boolean> {
    return this.#failures.told(async () => {
      await this.#database.requireStore();
      return this.#database.unseal();
    });
  }

  close(): Promise<void> {
    return this.#database.end();
  }

  async #requireClosed(checks: MoveChecks): Promise<void> {
    const open = await checks.openProcess();
    if (open === undefined) return;
    throw this.#rejection(`is open in process ${open.pid} on ${open.host}`, 'Stop the application first.');
  }

  async #requireNoLease(checks: MoveChecks): Promise<void> {
    const lease = await checks.liveLease();
    if (lease === undefined) return;
    const many = `${lease.leases} active leases, including one`;
    const problem = `has ${lease.leases === 1 ? 'an active lease' : many} held by worker ${lease.worker}`;
    throw this.#rejection(problem, 'Stop all workers, and wait until their leases have ended.');
  }

  /** A process without a session holds no lock, so it is detected by waiting for its next worker heartbeat. */
  async #requireNoHeartbeats(): Promise<void> {
    const { looks: checks } = this.#database;
    const first = await checks.tellers(HEARTBEATS.process.timeoutMs);
    for (
      let heartbeats = first;
      heartbeats.some(({ ago_ms }) => ago_ms < NEXT_HEARTBEAT_MS);
      heartbeats = await checks.tellers(HEARTBEATS.process.timeoutMs)
    ) {
      if (heartbeats.some((heartbeat) => !first.some((other) => isSame(heartbeat, other))))
        throw this.#rejection('has workers', STOP_FIRST);
      await checks.pauseAMoment();
    }
  }

  async #requireEmpty(checks: MoveChecks, incomingId: string): Promise<void> {
    await this.#requireClosed(checks);
    await this.#requireNoData(checks, incomingId);
    if (!(await checks.wasOpened())) return;
    const problem =
      'is empty but was opened before, and a process that still has it open would keep using the old store id';
    throw this.#rejection(problem, 'Choose another schema with --schema, or drop this one.');
  }

  async #requireNoData(checks: MoveChecks, incomingId: string): Promise<void> {
    const heldId = await checks.heldId();
    if (heldId === incomingId) throw this.#rejection('is not empty', OVERTAKEN);
    if (heldId !== undefined) throw occupiedTarget(this.location, 'choose another schema with --schema');
  }

  #requireSame(before: StoreCounters, after: StoreCounters): void {
    const names = ['next_job_number', 'next_token', 'next_end_number', 'next_process_id'] as const;
    if (names.every((name) => before[name] === after[name])) return;
    throw this.#rejection('was modified while it was being read, so nothing was moved', STOP_FIRST);
  }

  #rejection(problem: string, nextStep: string): MoveRejectedError {
    return new MoveRejectedError(this.location, problem, nextStep);
  }
}

function isSame(one: HeartbeatRow, other: HeartbeatRow): boolean {
  return one.process_id === other.process_id && one.told_at_ms === other.told_at_ms;
}

/** The error for a move that cannot get its locks. */
export function storeInUseError(location: string): MoveRejectedError {
  return new MoveRejectedError(
    location,
    'is being used, opened or moved by another process',
    'Try again when that process has finished.',
  );
}
