import { hash } from 'node:crypto';
import type { LimitScope } from '@holdfast/contract';
import { limitKey } from '@holdfast/contract/internal';
import { LockQueue } from '../connection/lock-queue.js';
import { runDeferred } from '../connection/pipeline.js';
import type { Queries, SqlDatabase } from '../statements.js';

/**
 * Bounds the locks of a claim on thousands of queues. All processes must map a scope to the same lock, so neither this
 * nor the hash may ever change.
 */
const SCOPE_LOCKS = 1024;

/** The lock that guards a scope. That of a queue also guards its groups and lanes, and that of a limiter its groups. */
export function lockOf(scope: LimitScope): string {
  const owner: LimitScope =
    scope.kind === 'limiter' ? { kind: 'limiter', limiter: scope.limiter } : { kind: 'queue', queue: scope.queue };
  return String(Number.parseInt(hash('sha256', limitKey(owner)).slice(0, 4), 16) % SCOPE_LOCKS);
}

/** Call at most once per transaction, and wait for no row lock afterwards that an application may hold. */
export async function lockScopes(queries: Queries, scopes: readonly LimitScope[]): Promise<void> {
  await runDeferred(queries, 'lockNames', ['scope', [...new Set(scopes.map(lockOf))]]);
}

/** Runs transactions that begin by locking scopes. */
export class ScopeTransactions {
  readonly #database: SqlDatabase;
  readonly #queue = new LockQueue();

  constructor(database: SqlDatabase) {
    this.#database = database;
  }

  /** Runs a call that takes these locks itself. */
  inTurn<Result>(locks: readonly string[], call: () => Promise<Result>): Promise<Result> {
    return this.#queue.run(locks, call);
  }

  run<Result>(scopes: readonly LimitScope[], work: (queries: Queries) => Promise<Result>): Promise<Result> {
    return this.#queue.run(scopes.map(lockOf), () =>
      this.#database.transaction(async (queries) => {
        await lockScopes(queries, scopes);
        return work(queries);
      }),
    );
  }
}
