import type { EntryPage, EntryQuery, HoldfastError } from '@holdfast/contract';
import { LIMITS_NAMESPACE, matchesVersion } from '@holdfast/contract/internal';
import { formatToken, parseId, parseToken } from '../../identity.js';
import { LOG_FEATURE, RECORD_HEADER_BYTES, SKIPPABLE } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { NO_GROUP } from '../../state/groups/group-table.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { EVENT, rejectsEvent, STATE } from '../../state/jobs/job-state.js';
import { type ActionBytes, actionBytes } from '../../state/records/action-records.js';
import { DELETED, encodeEntry, entryBodyBytes } from '../../state/records/entry-record.js';
import { encodeMark, MARK_BODY_BYTES, type MarkFields } from '../../state/records/mark-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { ActionWriter } from '../actions/action-writer.js';
import { type Commits, oversizedCallError } from '../commit/commits.js';
import { enableFeatures, entryFlags, featuresAwaitSync } from '../commit/log-features.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { PostponedJobs } from '../disk-space/postponed-jobs.js';
import type { Applied, CommitOutcome, Done, EngineCommit, EngineWrite } from '../engine-calls.js';
import { notApplied } from '../engine-failure.js';
import { countOf } from '../enqueue/engine-jobs.js';
import type { Enqueues } from '../enqueue/enqueues.js';
import { isMovable, moveToBack, POSITION_RECORD_BYTES } from '../enqueue/group-positions.js';
import type { Tokens } from '../leases/tokens.js';
import type { Decisions, PlannedDecision } from './decisions.js';
import { type EntrySources, readEntries } from './entry-page.js';
import type { Notices } from './notices.js';

export interface EntryParts extends EntrySources {
  readonly log: SegmentedLog;
  readonly commits: Commits;
  readonly enqueues: Enqueues;
  readonly actionWriter: ActionWriter;
  readonly diskBudget: DiskBudget;
  readonly postponed: PostponedJobs;
  readonly decisions: Decisions;
  readonly notices: Notices;
  /** Every open starts a new epoch, so versions never repeat, even if no record of them remains. */
  readonly versions: Tokens;
  /** Called when a commit to these namespaces is durable. */
  onEntriesChanged(namespaces: readonly string[]): void;
}

/** The records that a commit needs besides those of its jobs. */
interface CommitPlan {
  /** Without the deletions of entries that do not exist. */
  readonly writes: readonly EngineWrite[];
  readonly cancel: { readonly slots: Uint32Array; readonly by: ActionBytes } | undefined;
  readonly decide: readonly PlannedDecision[];
  readonly mark: MarkFields | undefined;
  readonly bytes: number;
}

/**
 * Reads and commits entries. A commit changes the table at once, so the next one can check its versions without waiting
 * for a sync. No result that depends on a commit is returned until that commit is durable, unless a read allows it.
 */
export class Entries {
  readonly #parts: EntryParts;
  #undurableCommits = 0;

  constructor(parts: EntryParts) {
    this.#parts = parts;
  }

  read(query: EntryQuery, allowUnsynced: boolean, done: Done<EntryPage>): void {
    this.#completeUnchanged(done, ...readEntries(this.#parts, query), allowUnsynced);
  }

  commit(change: EngineCommit, done: Done<CommitOutcome>, applied?: Applied<CommitOutcome>): void {
    this.#parts.enqueues.submit({
      accept: () => this.#accept(change, done, applied),
      finish: (error) => done(error, undefined),
    });
  }

  /** Returns false if the commit must wait for a sync that is running or certain to start. */
  #accept(change: EngineCommit, done: Done<CommitOutcome>, applied: Applied<CommitOutcome> | undefined): boolean {
    const { commits, enqueues, diskBudget, clock } = this.#parts;
    if (!change.writes.every((write) => this.#hasExpectedVersion(write))) {
      this.#completeUnchanged(done, undefined, { outcome: 'conflict' });
      return true;
    }
    const nowMs = clock.now();
    const plan = this.#plan(change, nowMs);
    if (plan.bytes === 0) {
      this.#completeUnchanged(done, undefined, { outcome: 'committed', firstVersion: 0, firstId: 0 });
      return true;
    }
    const { jobs, flowOptions } = change;
    const bytes = plan.bytes + (jobs === undefined ? 0 : enqueues.measure(jobs, nowMs, flowOptions));
    const oversized = oversizedCallError('commit', bytes);
    if (oversized !== undefined) {
      this.#completeUnchanged(done, oversized, undefined);
      return true;
    }
    const jobFeatures = jobs === undefined ? 0 : enqueues.measuredFeatures;
    const features = plan.writes.reduce((all, { namespace }) => all | featuresOfEntry(namespace), jobFeatures);
    if (featuresAwaitSync(this.#parts, features)) return false;
    if (commits.hasUndurableJobs && diskBudget.shouldAwaitSync(bytes)) return false;
    if (!diskBudget.admitsCommit(change, bytes)) {
      const parent = this.#leasedSlot(change);
      if (jobs !== undefined && parent !== NONE) this.#parts.postponed.postponeSpawns(parent, bytes, countOf(jobs));
      this.#completeUnchanged(done, diskBudget.rejection(), undefined);
      return true;
    }
    enableFeatures(this.#parts, features);
    commits.inOneFrame(bytes, () => {
      const outcome = this.#append(change, plan, nowMs);
      applied?.(outcome);
      this.#completeWhenDurable(change, plan, bytes, (error) => done(error, error === undefined ? outcome : undefined));
    });
    this.#parts.notices.copyJobs(nowMs);
    return true;
  }

  #hasExpectedVersion(write: EngineWrite): boolean {
    if (write.ifVersion === undefined) return true;
    const version = this.#parts.table.entries.versionOf(write.namespace, write.key);
    return matchesVersion(write, version === undefined ? undefined : formatToken(version));
  }

  #plan(change: EngineCommit, nowMs: number): CommitPlan {
    const { table, actionWriter, decisions } = this.#parts;
    const { entries } = table;
    const writes = change.writes.filter(
      ({ namespace, key, value }) => value !== null || entries.versionOf(namespace, key) !== undefined,
    );
    const cancel = this.#cancellation(change);
    let bytes = writes.reduce((sum, write) => sum + RECORD_HEADER_BYTES + bodyBytesOf(write), 0);
    if (cancel !== undefined) bytes += actionWriter.bytesOf({ kind: 'cancel' }, cancel.by, cancel.slots);
    const decide = decisions.plan(change.decide ?? [], cancel?.slots ?? [], nowMs);
    for (const decision of decide) bytes += decisions.bytesOf(decision);
    for (const id of change.moveToBack ?? []) if (isMovable(table, this.#slotOf(id))) bytes += POSITION_RECORD_BYTES;
    const mark = this.#markToWrite(change);
    if (mark !== undefined) bytes += RECORD_HEADER_BYTES + MARK_BODY_BYTES;
    return { writes, cancel, decide, mark, bytes };
  }

  /** A mark needs no record if it is unchanged, or if the job has neither a key nor a group for it to affect. */
  #markToWrite(change: EngineCommit): MarkFields | undefined {
    const { mark } = change;
    const slot = this.#leasedSlot(change);
    if (mark === undefined || slot === NONE) return undefined;
    const { table } = this.#parts;
    const { marks, id } = table.columns;
    const hasEffect = table.keys.takes(slot) || table.groups.of(slot) !== NO_GROUP;
    return hasEffect && marks.at(slot) !== mark.state ? { id: id[slot]!, mark: mark.state } : undefined;
  }

  /** The job that the commit marks. NONE unless the mark has the job's current lease. */
  #leasedSlot({ mark }: EngineCommit): number {
    if (mark === undefined) return NONE;
    const { table } = this.#parts;
    const slot = this.#slotOf(mark.id);
    const isLeased = slot !== NONE && table.columns.state[slot] === STATE.leased;
    return isLeased && table.tokenOf(slot) === parseToken(mark.token) ? slot : NONE;
  }

  #cancellation({ cancel }: EngineCommit): CommitPlan['cancel'] {
    if (cancel === undefined) return undefined;
    const { table } = this.#parts;
    const slots = cancel.ids
      .map((id) => this.#slotOf(id))
      .filter((slot) => slot !== NONE && !rejectsEvent(table.columns.state[slot]!, EVENT.cancel));
    if (slots.length === 0) return undefined;
    return { slots: Uint32Array.from(slots), by: actionBytes(cancel.by.actor, cancel.by.reason) };
  }

  #slotOf(id: string): number {
    return this.#parts.table.ids.find(parseId(this.#parts.storeTag, id) ?? 0);
  }

  #append(change: EngineCommit, { writes, cancel, decide, mark }: CommitPlan, nowMs: number): CommitOutcome {
    const { table, commits, enqueues, actionWriter, decisions, versions } = this.#parts;
    const firstId = table.nextId;
    if (change.jobs !== undefined) enqueues.appendMeasured(change.jobs, nowMs);
    let nextId = firstId;
    let firstVersion = 0;
    for (const write of writes) {
      const { namespace, key, value, dueAtMs, jobCount } = write;
      const version = value === null ? DELETED : versions.next();
      firstVersion ||= version;
      const jobIds = Array.from({ length: jobCount }, () => nextId++);
      const entry = { namespace, key, version, dueAtMs, jobIds, value: value ?? '' };
      const record = commits.reserve(RECORD.entry, bodyBytesOf(write), entryFlags(namespace));
      encodeEntry(record, entry);
      table.entries.apply(entry, record);
      table.settingsIn(namespace)?.observe(key, value);
    }
    table.setRetention(table.storedRetention.current);
    if (mark !== undefined) {
      encodeMark(commits.reserve(RECORD.mark, MARK_BODY_BYTES, SKIPPABLE), mark);
      table.mark(mark);
    }
    if (cancel !== undefined) actionWriter.apply({ kind: 'cancel' }, cancel.by, cancel.slots);
    for (const decision of decide) decisions.apply(decision, nowMs);
    for (const id of change.moveToBack ?? []) moveToBack(table, commits, this.#slotOf(id));
    return { outcome: 'committed', firstVersion, firstId };
  }

  #completeWhenDurable(
    { jobs }: EngineCommit,
    { writes }: CommitPlan,
    bytes: number,
    finish: (error: HoldfastError | undefined) => void,
  ): void {
    const { commits, enqueues, clock, onEntriesChanged } = this.#parts;
    const startedMs = clock.monotonicMs();
    const jobCount = jobs === undefined ? 0 : countOf(jobs);
    const namespaces = [...new Set(writes.map(({ namespace }) => namespace))];
    this.#undurableCommits++;
    commits.completeWhenDurable({
      seq: 0,
      bytes,
      durable: () => {
        this.#undurableCommits--;
        if (jobCount > 0) enqueues.publish(jobCount, [], startedMs);
      },
      finish: (error) => {
        finish(error);
        if (error === undefined && namespaces.length > 0) onEntriesChanged(namespaces);
      },
    });
  }

  /** Completes a call that wrote nothing, once the commits and notices that it may have seen are durable. */
  #completeUnchanged<Result>(
    done: Done<Result>,
    error: HoldfastError | undefined,
    result: Result | undefined,
    allowUnsynced = false,
  ): void {
    const { commits, notices } = this.#parts;
    const finish = (failure: HoldfastError | undefined): void =>
      failure === undefined ? done(error, result) : done(notApplied(failure), undefined);
    if (allowUnsynced || (this.#undurableCommits === 0 && notices.areDurable)) commits.completeWhenWritten({ finish });
    else commits.completeWhenAllDurable({ seq: 0, bytes: 0, durable: () => {}, finish });
  }
}

/** A release that does not enforce limits must not open a log that has any. */
function featuresOfEntry(namespace: string): number {
  if (entryFlags(namespace) === SKIPPABLE) return 0;
  return LOG_FEATURE.entries | (namespace === LIMITS_NAMESPACE ? LOG_FEATURE.groups : 0);
}

function bodyBytesOf({ namespace, key, value, jobCount }: EngineWrite): number {
  return entryBodyBytes({ namespace, key, value: value ?? '' }, jobCount);
}
