import {
  type Commit,
  type CommitResult,
  type Enqueued,
  InvalidArgumentError,
  type JobDetail,
  type JobId,
  type SettleResult,
} from '@holdfast/contract';
import { WAKES_NAMESPACE } from '@holdfast/contract/internal';
import type { DatabaseIdentity } from './connection/database-identity.js';
import type { Session } from './connection/session.js';
import type { CallerTransactions } from './enqueue/caller-transactions.js';
import { CommitWatch } from './enqueue/commit-watch.js';
import type { EnqueueRequest } from './enqueue/enqueue-call.js';
import type { Enqueuer } from './enqueue/enqueuer.js';
import type { CheckedJob } from './enqueue/new-jobs.js';
import type { CommitEffects, EntryWriter } from './entries/entry-writer.js';
import type { ClaimWaker } from './leases/claim-waker.js';
import { type SettleCall, settle } from './leases/settlement.js';
import { isLimitWrite } from './limits/settings-changes.js';
import type { StoreLimits } from './limits/store-limits.js';
import type { QueueRegistry } from './queue-registry.js';
import { payloadOf } from './rows/columns.js';
import type { JobIds } from './rows/job-ids.js';
import type { Queries } from './statements.js';

export type JobIdentity = Pick<JobDetail, 'enqueuedAtMs' | 'name' | 'payload'>;

export interface CallerCallsParts<Transaction> {
  readonly transactions: CallerTransactions<Transaction>;
  readonly identity: DatabaseIdentity;
  readonly jobIds: JobIds;
  readonly queues: Pick<QueueRegistry, 'known'>;
  readonly enqueuer: Enqueuer;
  readonly entryWriter: EntryWriter;
  readonly limits: StoreLimits;
  readonly waker: ClaimWaker;
  readonly session: Session | undefined;
  readonly committed: (effects: CommitEffects) => void;
  /** Reports that end notices were written. */
  readonly noticed: () => void;
}

/**
 * Runs calls inside the application's transactions. Their results are provisional until the application commits, and
 * only then are waiting claims and listeners woken.
 */
export class CallerCalls<Transaction> {
  readonly #parts: CallerCallsParts<Transaction>;
  readonly #commits = new CommitWatch();

  constructor(parts: CallerCallsParts<Transaction>) {
    this.#parts = parts;
  }

  async enqueue(
    transaction: Transaction,
    jobs: readonly CheckedJob[],
    request: EnqueueRequest | undefined,
  ): Promise<Enqueued[]> {
    const { transactions, enqueuer, session, waker, queues } = this.#parts;
    const queries = transactions.queriesIn('enqueue', transaction);
    const { results, starts } = await this.#inTurn(transaction, queries, () =>
      enqueuer.enqueueIn(queries, session?.queries, jobs, request),
    );
    const last = starts.at(-1);
    if (last === undefined) return results;
    const names = jobs.map(({ queue }) => queue);
    this.#commits.watch(await transactions.look(queries, last), () => {
      waker.starting(starts);
      // Without a session, the ids could not be cached before the commit. If this fails, the next call reads them.
      if (session === undefined) queues.known(names).catch(() => {});
    });
    return results;
  }

  async ack(transaction: Transaction, call: SettleCall): Promise<SettleResult[]> {
    const { transactions, limits, waker, noticed } = this.#parts;
    const queries = transactions.queriesIn('ack', transaction);
    const settled = await this.#inTurn(transaction, queries, () => settle(queries, call));
    const freed = limits.freedBy(settled);
    if (freed.length > 0 || settled.hasNotices) {
      this.#commits.watch(await transactions.look(queries, call.leases[0]!), () => {
        waker.ready(freed);
        if (settled.hasNotices) noticed();
      });
    }
    return settled.results;
  }

  async job(transaction: Transaction, id: JobId): Promise<JobIdentity | undefined> {
    const { transactions, jobIds } = this.#parts;
    const queries = transactions.queriesIn('commit', transaction);
    const [row] = await this.#inTurn(transaction, queries, () => queries.run('jobIdentity', [jobIds.number(id)]));
    return row && { enqueuedAtMs: row.at_ms, name: row.name, payload: payloadOf(row.payload_text, row.payload_bytes) };
  }

  /** Only a commit that enqueues or wakes jobs is watched. Listeners learn of the others from their next poll. */
  async commit(transaction: Transaction, { writes }: Commit, jobs: readonly CheckedJob[]): Promise<CommitResult> {
    const { transactions, entryWriter, session, committed } = this.#parts;
    // Changing limits takes locks that claims wait for.
    if (writes.some(isLimitWrite)) {
      const problem = 'Limits cannot be changed within a transaction. Omit the transaction option.';
      throw new InvalidArgumentError('commit.transaction', problem);
    }
    const queries = transactions.queriesIn('commit', transaction);
    const applied = await this.#inTurn(transaction, queries, () =>
      entryWriter.commitIn(queries, session?.queries, writes, jobs),
    );
    if (applied === undefined) return { outcome: 'conflict' };
    const last = applied.enqueued.at(-1);
    if (last !== undefined || applied.namespaces.has(WAKES_NAMESPACE))
      this.#commits.watch(await transactions.look(queries, last), () => committed(applied));
    return { outcome: 'committed', written: applied.written };
  }

  stop(): void {
    this.#commits.stop();
  }

  /** @throws InvalidArgumentError before `call` starts, if the transaction is not in the store's database */
  #inTurn<Result>(transaction: Transaction, queries: Queries, call: () => Promise<Result>): Promise<Result> {
    const { transactions, identity, session } = this.#parts;
    // The identity can change while the call waits for its turn.
    const { known } = identity;
    return transactions.inTurn(transaction, queries, async (reported) => {
      if (reported !== known) await identity.confirm(reported, session?.queries);
      return call();
    });
  }
}
