import type { Commit, CommitResult, EntryPage, EntryQuery, JobId, JobState, LeaseRef } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import {
  checkCommitInTransaction,
  checkedCommit,
  checkedEntryQuery,
  checkedJobIds,
  checkNamespace,
  DEATHS_NAMESPACE,
  LIMITS_NAMESPACE,
  Listeners,
  RETENTION_NAMESPACE,
} from '@holdfast/contract/rules';
import { decide } from '../jobs/decisions.js';
import { enqueueCommitted } from '../jobs/enqueueing.js';
import { moveToBack } from '../jobs/job-action.js';
import type { JobTable } from '../jobs/job-table.js';
import { mark } from '../jobs/leasing.js';
import type { Instant } from '../jobs/memory-job.js';
import type { OperatorActions } from '../operator-actions.js';
import type { StoreRun } from '../store-run.js';
import { EntryTable } from './entry-table.js';

/** The entries of the memory store. A commit is atomic because it is validated first and never yields. */
export class MemoryEntries {
  readonly #entries = new EntryTable();
  /** Receives the namespace of each change. */
  readonly #changed = new Listeners<string>();
  readonly #jobs: JobTable;
  readonly #actions: OperatorActions;
  readonly #openRun: () => StoreRun;

  /** @param openRun Returns the current run, or throws if the store is closed. */
  constructor(jobs: JobTable, actions: OperatorActions, openRun: () => StoreRun) {
    this.#jobs = jobs;
    this.#actions = actions;
    this.#openRun = openRun;
    jobs.notices.read = (key) => this.#entries.read({ namespace: DEATHS_NAMESPACE, keys: [key] }, 0).entries[0];
    jobs.notices.write = (notice) => {
      this.#entries.write(notice, []);
      // A listener may call the store, so it must not run in the middle of the change that ends the job.
      realTime.queueMicrotask(() => this.#changed.emit(notice.namespace));
    };
  }

  read(query: EntryQuery): EntryPage {
    const run = this.#openRun();
    const checked = checkedEntryQuery(query);
    return run.read(({ wallMs }) => this.#entries.read(checked, wallMs));
  }

  /** @param isInTransaction Applies the restrictions that the SQL stores have within a transaction. */
  commit(change: Commit, isInTransaction: boolean): CommitResult {
    const run = this.#openRun();
    const checked = checkedCommit(change);
    if (isInTransaction) checkCommitInTransaction(checked);
    if (!checked.writes.every((write) => this.#entries.allows(write))) return { outcome: 'conflict' };
    const cancelled: LeaseRef[] = [];
    const apply = (instant: Instant) => this.#apply(checked, instant, cancelled);
    const result = affectsJobs(checked) ? run.change(apply) : run.read(apply);
    if (cancelled.length > 0) this.#actions.leasesCancelled.emit(cancelled);
    this.#notify(checked.writes.map(({ namespace }) => namespace));
    return result;
  }

  jobStates(ids: readonly JobId[]): (JobState | 'missing')[] {
    const run = this.#openRun();
    const checked = checkedJobIds('ids', ids);
    return run.read(() => checked.map((id) => this.#jobs.find(id)?.state ?? 'missing'));
  }

  onChanged(namespace: string, listener: () => void): () => void {
    checkNamespace('namespace', namespace);
    return this.#changed.add((changed) => {
      if (changed === namespace) listener();
    });
  }

  clear(): void {
    this.#jobs.settings.clear();
    this.#jobs.retention.observeAll(new Map());
    this.#notify(this.#entries.clear());
  }

  #apply(change: Commit, instant: Instant, cancelled: LeaseRef[]): CommitResult {
    const { writes, cancel, decide: decisions = [] } = change;
    if (cancel) this.#actions.applyChecked({ kind: 'cancel' }, { ids: cancel.ids }, cancel.by, instant, cancelled);
    for (const decision of decisions) decide(this.#jobs, decision, instant);
    const written = writes.map((write) => {
      const jobIds = enqueueCommitted(this.#jobs, write.jobs ?? [], instant).map(({ id }) => id);
      if (write.namespace === LIMITS_NAMESPACE) this.#jobs.settings.observe(write.key, write.value);
      if (write.namespace === RETENTION_NAMESPACE) this.#jobs.retention.observe(write.key, write.value);
      return this.#entries.write(write, jobIds);
    });
    for (const id of change.moveToBack ?? []) moveToBack(this.#jobs, this.#jobs.find(id));
    if (change.mark) mark(this.#jobs, change.mark);
    return { outcome: 'committed', written };
  }

  #notify(namespaces: readonly string[]): void {
    for (const namespace of new Set(namespaces)) this.#changed.emit(namespace);
  }
}

function affectsJobs({ writes, cancel, decide, moveToBack, mark }: Commit): boolean {
  if (cancel || decide?.length || moveToBack?.length || mark) return true;
  return writes.some(
    ({ namespace, jobs }) => jobs?.length || [LIMITS_NAMESPACE, RETENTION_NAMESPACE].includes(namespace),
  );
}
