import type { Commit, CommitResult, EntryWrite, WrittenEntry } from '@holdfast/contract';
import { matchesVersion } from '@holdfast/contract/rules';
import type { ActionRunner } from '../actions/action-runner.js';
import { failBeforeWrite } from '../connection/call-failure.js';
import type { CheckedJob } from '../enqueue/new-jobs.js';
import { HOLDING_LOCKS } from '../limits/scope-locks.js';
import { isLimitWrite, noteSettingsChange } from '../limits/settings-changes.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { EnqueuedRow } from '../rows/enqueue-rows.js';
import { type EntryKeyRow, type NewEntryRow, newVersion } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { LeaseKey } from '../rows/lease-rows.js';
import type { Queries, SqlDatabase } from '../statements.js';
import { stripesOf } from './stripes.js';

/** What other components must learn of once a commit is durable. */
export interface CommitEffects {
  readonly namespaces: ReadonlySet<string>;
  readonly starts: readonly EnqueuedRow[];
  readonly cancelled: readonly LeaseKey[];
}

export interface EntryWriterParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly actions: ActionRunner;
  readonly committed: (effects: CommitEffects) => void;
}

/**
 * Applies each commit in one transaction. The transaction first locks the stripes of its keys, because a row lock
 * cannot protect an entry that does not exist. Entries are only written under these locks, so the versions that it then
 * reads stay valid, and a conflict is found before anything is written.
 */
export class EntryWriter {
  readonly #parts: EntryWriterParts;

  constructor(parts: EntryWriterParts) {
    this.#parts = parts;
  }

  /** @param jobs the jobs of all writes, in order */
  async commit({ writes, cancel }: Commit, jobs: readonly CheckedJob[]): Promise<CommitResult> {
    const { database, queues, actions, committed } = this.#parts;
    const stripes = stripesOf(writes.map(keyOf));
    const queueNames = [...new Set(jobs.map(({ queue }) => queue))].sort();
    await queues.known(queueNames).catch(failBeforeWrite);
    const changesLimits = writes.some(isLimitWrite);
    const apply = async (queries: Queries) => {
      await queries.run('lockStripes', [stripes]);
      if (!(await versionsMatch(queries, writes))) return undefined;
      const cancelled = cancel === undefined ? [] : await actions.cancelIn(queries, cancel.ids, cancel.by);
      const starts = await this.#enqueue(queries, jobs, queueNames);
      const { puts, deletes, written } = this.#rowsOf(writes, starts);
      await queries.run('writeEntries', [puts, deletes, stripes]);
      if (changesLimits) await noteSettingsChange(queries, writes);
      return { written, starts, cancelled };
    };
    const applied = await database.transaction(apply, changesLimits ? HOLDING_LOCKS : undefined);
    if (applied === undefined) return { outcome: 'conflict' };
    const { written, ...effects } = applied;
    committed({ ...effects, namespaces: new Set(stripes.map(({ namespace }) => namespace)) });
    return { outcome: 'committed', written };
  }

  /** New queues are created in the transaction, so that a conflict or a failure leaves none behind. */
  async #enqueue(
    queries: Queries,
    jobs: readonly CheckedJob[],
    queueNames: readonly string[],
  ): Promise<readonly EnqueuedRow[]> {
    if (jobs.length === 0) return [];
    const queueIds = await this.#parts.queues.idsIn(queries, undefined, queueNames);
    for (const { queue, row } of jobs) row.queue_id = queueIds.get(queue)!;
    return queries.run('enqueue', [jobs.map(({ row }) => row)]);
  }

  #rowsOf(writes: readonly EntryWrite[], starts: readonly EnqueuedRow[]) {
    const version = newVersion();
    const puts: NewEntryRow[] = [];
    const deletes: EntryKeyRow[] = [];
    let taken = 0;
    const written = writes.map((write): WrittenEntry => {
      const { value, dueAtMs, jobs = [] } = write;
      if (value === null) {
        deletes.push(keyOf(write));
        return { jobIds: [] };
      }
      const numbers = starts.slice(taken, taken + jobs.length).map(({ number }) => number);
      taken += jobs.length;
      const columns = { value, value_size: Buffer.byteLength(value), version, due_at_ms: dueAtMs ?? null };
      puts.push({ ...keyOf(write), ...columns, job_numbers: numbers.join(',') });
      return { version, jobIds: numbers.map((number) => this.#parts.jobIds.id(number)) };
    });
    return { puts, deletes, written };
  }
}

async function versionsMatch(queries: Queries, writes: readonly EntryWrite[]): Promise<boolean> {
  const conditional = writes.filter(({ ifVersion }) => ifVersion !== undefined);
  if (conditional.length === 0) return true;
  const rows = await queries.run('entryVersions', [conditional.map(keyOf)]);
  const versions = new Map(rows.map(({ position, version }) => [position, version]));
  return conditional.every((write, position) => matchesVersion(write, versions.get(position)));
}

function keyOf({ namespace, key }: EntryWrite): EntryKeyRow {
  return { namespace, entry_key: key };
}
