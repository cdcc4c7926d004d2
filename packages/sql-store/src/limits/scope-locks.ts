import { hash } from 'node:crypto';
import type { LimitScope } from '@holdfast/contract';
import { limitKey } from '@holdfast/contract/rules';
import type { Queries, SqlDatabase, TransactionOptions } from '../statements.js';

/**
 * Bounds the locks of a claim on thousands of queues. All processes must map a scope to the same lock, so neither this
 * nor the hash may ever change.
 */
const SCOPE_LOCKS = 1024;

/** For every transaction that takes these locks, so that a frozen or disconnected process stalls no queue for long. */
export const HOLDING_LOCKS: TransactionOptions = { idleMsMax: 5000 };

/** The lock that guards a scope. That of a queue also guards its groups and lanes, and that of a limiter its groups. */
export function lockOf(scope: LimitScope): string {
  const owner: LimitScope =
    scope.kind === 'limiter' ? { kind: 'limiter', limiter: scope.limiter } : { kind: 'queue', queue: scope.queue };
  return String(Number.parseInt(hash('sha256', limitKey(owner)).slice(0, 4), 16) % SCOPE_LOCKS);
}

/** Call at most once per transaction, and wait for no row lock afterwards that an application may hold. */
export async function lockScopes(queries: Queries, scopes: readonly LimitScope[]): Promise<void> {
  await queries.run('lockNames', ['scope', [...new Set(scopes.map(lockOf))]]);
}

/** Runs transactions that begin by locking scopes. They wait for each other here, without using up connections. */
export class ScopeTransactions {
  readonly #database: SqlDatabase;
  /** The end of the latest transaction that needs each lock. */
  readonly #latest = new Map<string, Promise<unknown>>();

  constructor(database: SqlDatabase) {
    this.#database = database;
  }

  run<Result>(scopes: readonly LimitScope[], work: (queries: Queries) => Promise<Result>): Promise<Result> {
    const locks = new Set(scopes.map(lockOf));
    const earlier = new Set([...locks].map((lock) => this.#latest.get(lock)));
    const result = Promise.all(earlier).then(() =>
      this.#database.transaction(async (queries) => {
        await lockScopes(queries, scopes);
        return work(queries);
      }, HOLDING_LOCKS),
    );
    const ended = result.then(ignore, ignore);
    for (const lock of locks) this.#latest.set(lock, ended);
    return result;
  }
}

function ignore(): void {}
