import { limitKey, realTime } from '@holdfast/contract/internal';
import type {
  ClaimRow,
  EnqueuedRow,
  Queries,
  SqlDatabase,
  StatementName,
  Statements,
  TransactionOptions,
} from '@holdfast/sql-store';
import {
  type BatchReads,
  type ConcurrencyLimits,
  type EntrySwap,
  type IdlePollRow,
  LockTimeoutError,
  type NewGroup,
  type TurnLimits,
} from '@holdfast/sql-store/internal';
import type { Queries as Connection, Database, TransactionQueries } from '../connection/database.js';
import { isLockTimeout } from '../connection/database-errors.js';
import { Diagnostics } from '../connection/diagnostics.js';
import { inSchema } from '../sql/schema.js';
import { ENTRY_COLUMNS } from '../statements/entries.js';
import { dueTimesText, type JobScope, scanText } from '../statements/job-queries.js';
import type { Call, Calls } from './calls.js';
import { ClaimCursors, type ClaimPosition } from './claim-cursors.js';
import { type Horizon, VacuumWatch } from './vacuum-watch.js';

type ClaimValues = Statements['claim']['values'];
type ClaimedRow = Statements['claim']['row'] & ClaimPosition;

/** Implements the store's operations on PostgreSQL. */
export class StoreDatabase implements SqlDatabase {
  readonly #database: Database;
  readonly #calls: Calls;
  readonly #diagnostics: Diagnostics;
  readonly #cursors: ClaimCursors;
  readonly #vacuum = new VacuumWatch();
  readonly batchReads: BatchReads = {
    scan: async (scope, below, limit, sieve) => {
      const { text, values } = scanText(await this.#withRareName(scope), { below, limit }, sieve);
      return this.#database.run({ text: inSchema(text, this.#calls.schema) }, values);
    },
    dueTimes: async (scope, below, limit) => {
      const { text, values } = dueTimesText(await this.#withRareName(scope), { below, limit });
      return this.#database.run({ text: inSchema(text, this.#calls.schema) }, values);
    },
    sizes: (numbers) => this.#database.run(this.#calls.statements.sizes, [numbers]),
    lastAttempts: (numbers) => this.#database.run(this.#calls.statements.lastAttempts, [numbers]),
    names: async (queueId) =>
      this.#calls.hasNameIndexes ? this.#database.run(this.#calls.statements.storedNames, [queueId]) : undefined,
    details: (numbers) => this.#database.run(this.#calls.statements.details, [numbers]),
  };

  constructor(database: Database, calls: Calls) {
    this.#database = database;
    this.#calls = calls;
    this.#diagnostics = new Diagnostics(database);
    this.#cursors = new ClaimCursors({ countDeadTuples: () => this.#goneReady(), nowMs: () => realTime.monotonicMs() });
  }

  run<Name extends StatementName>(name: Name, values: Statements[Name]['values']): Promise<Statements[Name]['row'][]> {
    if (name === 'claim') return this.#claim(values as ClaimValues);
    if (name === 'page' || name === 'count') return this.#list(name, values as Statements['page' | 'count']['values']);
    if (name === 'storage') return this.#storage();
    return runCall(this.#database, this.#calls.onOwnPool(name, values));
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>, options?: TransactionOptions): Promise<Result> {
    return this.#database.transaction((queries) => work(this.#queriesIn(queries)), options).catch(rethrowLockTimeout);
  }

  batch<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result> {
    const send = (transaction: TransactionQueries) => {
      const result = work(this.#queriesIn(transaction));
      transaction.commit();
      return result;
    };
    return this.#database.transaction(send);
  }

  enqueueIfNew(group: NewGroup): Promise<EnqueuedRow[]> {
    const single = this.#calls.enqueueOneIfNew(group);
    return single ? runCall(this.#database, single) : this.#runLocked(...this.#calls.enqueueIfNew(group));
  }

  enqueueAndClaim(group: NewGroup, values: ClaimValues): Promise<[EnqueuedRow[], ClaimedRow[]]> | undefined {
    const enqueue = this.#calls.enqueueOneIfNew(group);
    // A slow claim must not delay the enqueue.
    if (enqueue === undefined || this.#cursors.isBloated) return undefined;
    let enqueued: object[] = [];
    return this.#fromCursor(values, async (all) => {
      const claim = { statement: this.#calls.forNames('claim', values[1]), values: all };
      const [first, second = []] = await this.#database.runTogether(enqueue, claim);
      enqueued = first!;
      return second as ClaimedRow[];
    }).then((claimed) => [enqueue.read!(enqueued) as EnqueuedRow[], claimed]);
  }

  enqueueAndNotify(group: NewGroup, message: string, ended: (isSent: boolean) => void) {
    const enqueue = this.#calls.enqueueOneIfNew(group);
    const notify = { statement: this.#calls.statements.notify, values: [this.#calls.channel, message] };
    const rows = enqueue && this.#database.runBefore(enqueue, notify, ended)?.then(enqueue.read);
    return rows as Promise<EnqueuedRow[]> | undefined;
  }

  swapEntry({ entry, ifVersion, stripe, lockWaitMs, mark }: EntrySwap): Promise<boolean> | undefined {
    if (!this.#calls.hasShortcuts) return undefined;
    const lease = mark ? [mark.number, mark.token, mark.is_waiting] : [null, null, null];
    const values = [...ENTRY_COLUMNS.map((column) => entry[column]), ifVersion, stripe, lockWaitMs, ...lease];
    return this.#database
      .run<{ is_written: boolean }>(this.#calls.statements.swapEntry, values)
      .then(([row]) => row!.is_written, rethrowLockTimeout);
  }

  async pollIdle(queues: readonly string[], namespaces: readonly string[], readsDue: boolean, readsLeader: boolean) {
    const values = [namespaces, queues, readsDue, readsLeader];
    return (await this.#database.run<IdlePollRow>(this.#calls.statements.pollIdle, values))[0]!;
  }

  async checkVacuum(): Promise<void> {
    this.#vacuum.check(
      await this.#diagnostics.read<Horizon>(this.#calls.statements.vacuumHorizon),
      realTime.monotonicMs(),
    );
  }

  claimWithin({ locks, concurrencies, revision }: ConcurrencyLimits, values: ClaimValues): Promise<ClaimedRow[]> {
    const lock = this.#calls.of('lockNames', ['scope', locks]);
    const statement = this.#calls.forNames('claimWithin', values[1]);
    return this.#fromCursor(values, (all) =>
      this.#runLocked(lock, { statement, values: [...all, concurrencies, revision] }),
    );
  }

  claimInTurns(limits: TurnLimits, values: readonly unknown[]): Promise<ClaimRow[]> {
    const { queue, lock, revision, laneVersion, concurrency, groupConcurrency } = limits;
    const groupPrefix = limitKey({ kind: 'group', queue, group: '' });
    return this.#runLocked(this.#calls.of('lockNames', ['scope', [lock]]), {
      statement: this.#calls.statements.claimInTurns,
      values: [queue, ...values, revision, laneVersion, groupPrefix, concurrency, groupConcurrency],
    });
  }

  /** Sends a whole transaction as one message, so that its locks never wait for this process. */
  #runLocked<Row>(lock: Call, call: Call): Promise<Row[]> {
    return this.#database.transaction((transaction) => {
      transaction.defer(lock.statement, lock.values);
      return commitWith(transaction, call);
    });
  }

  #queriesIn(transaction: TransactionQueries): Queries {
    return {
      run: (name, values) => runCall(transaction, this.#calls.onOwnPool(name, values)),
      defer: async (name, values) => {
        const call = this.#calls.onOwnPool(name, values);
        transaction.defer(call.statement, call.values);
      },
      limitLockWaits: (ms) => transaction.defer({ text: "select set_config('lock_timeout', $1, true)" }, [`${ms}`]),
      runAndCommit: (name, values) => commitWith(transaction, this.#calls.onOwnPool(name, values)),
    };
  }

  #claim(values: ClaimValues): Promise<ClaimedRow[]> {
    return this.#fromCursor(values, (all) => this.#database.run(this.#calls.forNames('claim', values[1]), all));
  }

  #fromCursor(values: ClaimValues, take: (values: readonly unknown[]) => Promise<ClaimedRow[]>) {
    const [queueIds, names, limit] = values;
    return this.#cursors.take(JSON.stringify([queueIds, names]), limit, ({ priority, rank_ms, number }) =>
      take([...values, priority, rank_ms, number]),
    );
  }

  async #list<Row>(name: 'page' | 'count', values: Statements[typeof name]['values']): Promise<Row[]> {
    const [scope, ...rest] = values;
    return runCall(this.#database, this.#calls.of(name, [await this.#withRareName(scope), ...rest] as typeof values));
  }

  async #withRareName(scope: JobScope): Promise<JobScope> {
    const { hasNameIndexes, statements } = this.#calls;
    if (!hasNameIndexes || scope.name === undefined || scope.among !== undefined) return scope;
    return { ...scope, isRareName: (await this.#database.run(statements.isCommonName, [scope.name])).length === 0 };
  }

  async #goneReady(): Promise<number> {
    return (await this.#diagnostics.read<number>(this.#calls.statements.goneReady)) ?? 0;
  }

  async #storage(): Promise<Statements['storage']['row'][]> {
    const { storedBytes, walPosition } = this.#calls.statements;
    const bytes = await this.#diagnostics.read<number>(storedBytes);
    return [{ bytes, log_place: await this.#diagnostics.read<string>(walPosition) }];
  }
}

function rethrowLockTimeout(error: unknown): never {
  throw error instanceof Error && isLockTimeout(error.cause) ? new LockTimeoutError(error.cause) : error;
}

function commitWith<Row>(transaction: TransactionQueries, call: Call): Promise<Row[]> {
  const rows = runCall<Row>(transaction, call);
  transaction.commit();
  return rows;
}

/** Not `async`: if the values cannot be encoded, it must throw before a commit is sent. */
function runCall<Row>(connection: Connection, { statement, values, read }: Call): Promise<Row[]> {
  return connection.run<object>(statement, values).then(read) as Promise<Row[]>;
}
