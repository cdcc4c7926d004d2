import { isDeepStrictEqual } from 'node:util';
import type { ActivityEntry, BulkOperation, BulkTarget, Clock, JobId, JobStore } from '@holdfast/contract';
import { bulkActionForPrevious, isRetryFingerprint, SerialQueue } from '@holdfast/contract/internal';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { monitoringView } from '../../runtime/monitoring-view.js';
import type { ActingPerson } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { selectionTarget } from '../audit/entry-parts.js';
import { requestKey } from '../audit/request-key.js';
import { OperatorError } from '../operator-error.js';
import { enqueueInternal } from '../records/enqueue-internal.js';
import { newestOf, type StoredRecord } from '../records/records.js';
import type { ErrorGroups } from '../redaction/error-groups.js';
import type { Redaction, StoredLabel } from '../redaction/redaction.js';
import type { RetryGroupReader } from '../views/retry-group-reader.js';
import { actionTarget, filterOf, type Plan, predatesFailover } from './bulk-plan.js';
import { DiedAgain } from './died-again.js';
import { expireOperationJobs } from './operation-jobs.js';
import {
  isOver,
  type OperationRecord,
  RECORD_FORMAT,
  type RequestedState,
  requestedAction,
  type StoredOperation,
  toResponse,
} from './operation-record.js';
import {
  EntryOperationStorage,
  JobOperationStorage,
  NAMESPACES,
  namespaceOf,
  type OperationStorage,
} from './operation-storage.js';
import { totalOf } from './skipped-jobs.js';

export const RUNS_QUEUE = 'holdfast.operation-runs';
const LISTED_MAX = 100;

/** The fields of a record that the request determines. */
type Start = Pick<OperationRecord, 'act' | 'selection' | 'asOf' | 'planned' | 'ratePerSecond' | 'reason'>;

interface GroupViews {
  readonly errors: ErrorGroups;
  readonly retries: RetryGroupReader;
}

/** Options for starting an operation. */
export interface StartOptions {
  readonly ratePerSecond: number;
  /** The delay before the first job is changed. */
  readonly waitMs: number;
  /** Idempotency key: the same actor with the same id gets the same operation. */
  readonly requestId: string;
  /** Ids in the plan that match no job. */
  readonly missing: readonly JobId[];
}

/**
 * Stores bulk operations, so that they survive a restart. Each has a record (its progress), a requested state (run,
 * pause or abort) and, while work remains, a run job that one process at a time leases. New operations go to the
 * store's entries if it has them. One that is stored as jobs stays there.
 */
export class BulkOperations {
  readonly diedAgain: DiedAgain;
  readonly #store: JobStore;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #activity: ActivityLog;
  readonly #groups: GroupViews;
  readonly #redaction: Redaction;
  readonly #jobs: JobOperationStorage;
  /** Where new operations are stored. */
  readonly #entries: readonly EntryOperationStorage[];
  readonly #storages: readonly OperationStorage[];
  readonly #requests = new SerialQueue();

  constructor(
    store: JobStore,
    clock: Pick<Clock, 'now'>,
    activity: ActivityLog,
    groups: GroupViews,
    redaction: Redaction,
  ) {
    this.diedAgain = new DiedAgain(monitoringView(store));
    this.#store = store;
    this.#clock = clock;
    this.#activity = activity;
    this.#groups = groups;
    this.#redaction = redaction;
    this.#jobs = new JobOperationStorage(store);
    this.#entries = Object.values(NAMESPACES).map((name) => new EntryOperationStorage(store, name));
    this.#storages = [...this.#entries, this.#jobs];
  }

  /**
   * Every write is deduplicated by the request's key. A repeated request, whether concurrent or after a crash,
   * therefore only creates the parts that are missing.
   * @throws OperatorError if the request id was already used for a different operation, or the plan predates a failover
   */
  async create(
    plan: Plan,
    by: ActingPerson,
    { ratePerSecond, waitMs, requestId, missing }: StartOptions,
  ): Promise<BulkOperation> {
    const { target } = plan;
    const nowMs = this.#clock.now();
    const key = requestKey(by.actor, requestId);
    const { actionId: _actionId, ...person } = by;
    const start = { ...target, ...person, asOf: plan.asOf, planned: plan.planned, ratePerSecond };
    // The first attempt of the request may have been stored as a job.
    const asJob = await this.#jobs.records.findRecent(key);
    if (asJob !== undefined) return this.#repeated(asJob, start);
    const storage = this.#entriesFor(target);
    for (const other of this.#entries) if (other !== storage && (await other.has(key))) throw requestMismatch();
    // If an earlier attempt's record has survived, so has everything that its plan saw.
    if ((await predatesFailover(this.#store, plan, nowMs)) && !(await storage.has(key))) {
      const problem = 'The database has restarted or failed over since the plan was made.';
      throw new OperatorError('PLAN_EXPIRED', `${problem} Create a new plan. Nothing was changed.`);
    }
    await expireOperationJobs(this.#store, async (id) => (await this.find(id)) !== undefined);
    const label = await this.#labelOf(plan);
    const activity = await this.#activity.begin(
      by,
      `bulk ${target.act.kind}`,
      { ...activityTarget(plan), ...label },
      key,
    );
    const skipped = missing.length === 0 ? {} : { missing: new Set(missing).size };
    const created = await storage.create({
      ...start,
      act: bulkActionForPrevious(target.act),
      plannedSkips: plan.plannedSkips,
      isPartial: plan.isPartial,
      selection: await this.#orderedSelection(plan),
      ...label,
      ...{ format: RECORD_FORMAT, key, activity, missing, done: 0, skipped, at: { step: 0 } },
      ...{ status: 'waiting', createdAtMs: nowMs, updatedAtMs: nowMs, startsAtMs: nowMs + waitMs },
    });
    if (!created.isNew) return this.#repeated(created, start);
    await this.enqueueRun(created.id, created.value);
    return this.#shown({ id: created.id, record: created.value, requested: 'run' });
  }

  /** Runners take ids in their stored order. */
  async #orderedSelection({ target: { act, selection } }: Plan): Promise<Start['selection']> {
    if (act.kind !== 'redrive' || !('ids' in selection)) return selection;
    return { ids: await new JobDependencies(this.#store).retryOrder(selection) };
  }

  /** Stored with the operation, because a group disappears with its last job. */
  async #labelOf({ target }: Plan): Promise<StoredLabel> {
    const filter = filterOf(target);
    if (filter?.errorFingerprint === undefined) return {};
    const { errors, retries } = this.#groups;
    const fingerprint = filter.errorFingerprint;
    const errorLabel = await (isRetryFingerprint(fingerprint) ? retries.label(filter) : errors.label(fingerprint));
    return errorLabel === undefined ? {} : this.#redaction.labelToStore(errorLabel);
  }

  /** Handles a repeated request. The run job is missing if the server stopped right after it stored the record. */
  async #repeated(known: StoredRecord<OperationRecord>, start: Start): Promise<BulkOperation> {
    if (!isSameStart(known.value, start)) throw requestMismatch();
    if (known.value.status === 'waiting') await this.enqueueRun(known.id, known.value);
    return this.#shown(await this.#withRequestedState(known));
  }

  /** Lists recent operations and all older unfinished ones, newest first. */
  async list(): Promise<BulkOperation[]> {
    const unfinished = await Promise.all(this.#storages.map((storage) => storage.unfinishedIds()));
    const collections = this.#storages.map(({ records }) => records);
    const { records } = await newestOf(collections, ({ createdAtMs }) => createdAtMs, LISTED_MAX);
    const older = unfinished.flat().filter((id) => !records.some((record) => record.id === id));
    const known = await Promise.all([
      ...records.map((record) => this.#withRequestedState(record)),
      ...older.map((id) => this.find(id)),
    ]);
    return known.flatMap((operation) => (operation === undefined ? [] : [this.#shown(operation)]));
  }

  /** @throws OperatorError if the operation is unknown */
  async get(id: string): Promise<BulkOperation> {
    const operation = await this.find(id);
    if (operation === undefined) throw noSuchOperation();
    return this.#shown(operation);
  }

  #shown(operation: StoredOperation): BulkOperation {
    return this.#redaction.labelled(toResponse(operation));
  }

  async find(id: string): Promise<StoredOperation | undefined> {
    for (const { records } of this.#storages) {
      const value = await records.get(id);
      if (value !== undefined) return this.#withRequestedState({ id, value });
    }
    return undefined;
  }

  async #withRequestedState({ id, value: record }: StoredRecord<OperationRecord>): Promise<StoredOperation> {
    return { id, record, requested: await this.#storageOf(record).requestedState(record) };
  }

  #storageOf(record: OperationRecord): OperationStorage {
    return record.wishId === undefined ? this.#entriesFor(record) : this.#jobs;
  }

  #entriesFor(target: BulkTarget): EntryOperationStorage {
    return this.#entries.find(({ namespace }) => namespace === namespaceOf(target))!;
  }

  /**
   * Sets the requested state. Calls are serialized, so that a resume that follows an abort is rejected.
   * @throws OperatorError if the operation is unknown or has ended
   */
  requestState(id: string, requested: RequestedState, by: ActingPerson): Promise<BulkOperation> {
    return this.#requests.take(() => this.#applyState(id, requested, by));
  }

  async #applyState(id: string, requested: RequestedState, by: ActingPerson): Promise<BulkOperation> {
    const before = await this.find(id);
    if (before === undefined) throw noSuchOperation();
    const { status } = toResponse(before);
    if (isOver({ status }))
      throw new OperatorError('OPERATION_OVER', `The operation has already ended with the status "${status}".`);
    if (before.requested === 'abort' && requested !== 'abort') {
      throw new OperatorError(
        'OPERATION_OVER',
        'The operation is already being aborted. It stops after its current batch.',
      );
    }
    const act = `bulk ${requested === 'run' ? 'resume' : requested}`;
    const storeState = () => this.#storeState(before, requested);
    return this.#activity.record(by, act, { operation: id }, storeState);
  }

  async #storeState(before: StoredOperation, requested: RequestedState): Promise<BulkOperation> {
    const { id, record } = before;
    await this.#storageOf(record).request(record, requested);
    // The runner saves its status and then reads the requested state. This method does the reverse, so at least one of
    // them sees the other's write.
    const after = (await this.find(id)) ?? before;
    if (after.record.status !== 'running') await this.enqueueRun(id, after.record);
    return this.#shown(after);
  }

  async save(record: OperationRecord): Promise<OperationRecord> {
    const saved = { ...record, updatedAtMs: this.#clock.now() };
    await this.#storageOf(record).save(saved);
    return saved;
  }

  /** Stores the final status, in the operation's record and in the activity log. */
  async end(record: OperationRecord, status: 'done' | 'aborted' | 'failed', problem?: string): Promise<void> {
    const counted = Object.values(record.skipped).reduce((sum, count) => sum + count, record.done);
    const matched = record.planned + totalOf(record.plannedSkips);
    const changed = status === 'done' ? Math.max(0, matched - counted) : 0;
    const skipped = changed === 0 ? record.skipped : { ...record.skipped, changed };
    const ended = { ...record, status, skipped, endedAtMs: this.#clock.now() };
    const { changed: _changed, ...byState } = skipped;
    await this.#activity.end(record.activity, {
      outcome: { matched: counted + changed, done: record.done, skipped: byState },
      ...(status === 'failed' ? { status, error: 'OPERATION_FAILED' } : { status: 'done' }),
      ...(status === 'aborted' && { aborted: true }),
    });
    // Saved last, because no runner returns to an operation that is over to complete its audit entry.
    await this.save(problem === undefined ? ended : { ...ended, problem });
  }

  /** Whether any operation is waiting for a runner or being run. */
  async hasRuns(): Promise<boolean> {
    const queues = await this.#store.queues([RUNS_QUEUE]);
    return queues.some(({ counts }) => counts.ready + counts.scheduled + counts.leased > 0);
  }

  /**
   * Enqueues the run job for the operation's start time. If it is already running it runs once more, because it may
   * have read the previous requested state.
   */
  async enqueueRun(id: string, record: OperationRecord): Promise<void> {
    // Release 0.5.0 cannot run the operations of this namespace, and does not claim their name.
    const name = namespaceOf(record) === NAMESPACES.subset ? 'runSubset' : 'run';
    const job = { queue: RUNS_QUEUE, name, payload: JSON.stringify({ id }), maxAttempts: null };
    const backoff = { kind: 'fixed', baseMs: 1000, jitter: 'none' } as const;
    const dedupe = { key: id, onConflict: 'runOnceMore' } as const;
    const delayMs = record.startsAtMs - this.#clock.now();
    await enqueueInternal(this.#store, { ...job, backoff, dedupe, ...(delayMs > 0 ? { delayMs } : {}) });
  }
}

function activityTarget({ target: { act, selection } }: Plan): ActivityEntry['target'] {
  return { ...selectionTarget(selection), ...actionTarget(act) };
}

function isSameStart(one: Start, other: Start): boolean {
  const started = ({ act, selection, asOf, planned, ratePerSecond, reason }: Start) => ({
    ...{ act: requestedAction(act), asOf, planned, ratePerSecond, reason },
    selection: 'ids' in selection ? new Set(selection.ids) : selection,
  });
  return isDeepStrictEqual(started(one), started(other));
}

function requestMismatch(): OperatorError {
  const detail =
    'This requestId already started an operation with a different plan, rate or reason. GET bulk/operations lists it. ' +
    'Use a new requestId for a new operation. Nothing was changed.';
  return new OperatorError('REQUEST_MISMATCH', detail, 'requestId');
}

function noSuchOperation(): OperatorError {
  return new OperatorError('OPERATION_NOT_FOUND', 'The operation does not exist or has expired.');
}
