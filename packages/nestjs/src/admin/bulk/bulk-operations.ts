import { isDeepStrictEqual } from 'node:util';
import type {
  ActivityEntry,
  AdminRole,
  BulkOperation,
  Clock,
  Enqueued,
  JobDetail,
  JobId,
  JobStore,
} from '@holdfast/contract';
import { Inject, Injectable } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { type ActingPerson, ActivityLog, type PendingEntry } from '../activity/activity-log.js';
import { requestKey } from '../activity/request-key.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { ApiError } from '../http/api-error.js';
import type { Plan } from '../http/request-schema.js';
import { ErrorGroups } from '../jobs/error-groups.js';
import { enqueueInternal } from '../queues/enqueue-internal.js';
import { filterOf } from './bulk-plan.js';

const RECORDS_QUEUE = 'holdfast.operations';
const REQUESTED_STATES_QUEUE = 'holdfast.operation-wishes';
export const RUNS_QUEUE = 'holdfast.operation-runs';
/** How long an operation is retained after its last change. */
const RETENTION_MS = 30 * 86_400_000;
const READY_BEFORE_EXPIRY_MS = 60_000;
const LISTED_MAX = 100;
/** The job name of a record until its operation ends, so that unfinished operations can be found by name. */
const UNFINISHED = 'unfinished';

/** Records written by the first release have no `format`. */
export const RECORD_FORMAT = 2;

export type RequestedState = 'run' | 'pause' | 'abort';

/**
 * The stored progress of an operation. Only its runner updates it; the requested state is a separate job. The field
 * names are part of the stored format: `wishKey` and `wishId` identify the job that holds the requested state.
 */
export interface OperationRecord extends Omit<BulkOperation, 'id'> {
  readonly format?: number;
  readonly key: string;
  readonly asOf: string;
  /** Ids that matched no job when the operation was created. Jobs that later get these ids are not touched. */
  readonly missing?: readonly JobId[];
  readonly wishKey: string;
  readonly wishId: JobId;
  /**
   * The job that records an abort. Nothing else writes to it, so a resume in another process cannot undo the abort.
   * Absent in the records of earlier releases.
   */
  readonly abortId?: JobId;
  /** Where the next batch begins: an index into the ids, or into the states together with a cursor of `browse`. */
  readonly at: { readonly step: number; readonly cursor?: string };
  readonly activity: PendingEntry;
  /** The lease token of the current runner. A runner that finds another token here has been replaced. */
  readonly runner?: string;
  /** The batch being applied. It is saved first, so that the next runner can count what a killed one changed. */
  readonly inFlight?: readonly JobId[];
  /** Jobs of interrupted batches that are already counted in `done`. */
  readonly recovered?: readonly JobId[];
  /** In an upgraded record: the error groups to process instead of the filter's `errorFingerprint`. */
  readonly fingerprints?: readonly string[];
  /** A legacy field of records without a `format`. It is ignored. */
  readonly resumed?: boolean;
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

export interface StoredOperation {
  readonly id: JobId;
  readonly record: OperationRecord;
  readonly requested: RequestedState;
}

/**
 * Stores bulk operations as jobs of internal queues, so that they survive a restart on every store. Each operation has
 * a record (its progress), a requested state (run, pause or abort) and, while work remains, a run job that one process
 * at a time leases.
 */
@Injectable()
export class BulkOperations {
  readonly #store: JobStore;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #activity: ActivityLog;
  readonly #groups: ErrorGroups;
  #lastRequest: Promise<unknown> = Promise.resolve();

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
    activity: ActivityLog,
    groups: ErrorGroups,
  ) {
    this.#store = store;
    this.#clock = clock;
    this.#activity = activity;
    this.#groups = groups;
  }

  /**
   * Every write is deduplicated by the request's key. A repeated request, whether concurrent or after a crash,
   * therefore only creates the parts that are missing.
   * @throws ApiError if the request id was already used for a different operation
   */
  async create(
    plan: Plan,
    by: ActingPerson,
    { ratePerSecond, waitMs, requestId, missing }: StartOptions,
  ): Promise<BulkOperation> {
    const { target } = plan;
    const nowMs = this.#clock.now();
    const key = requestKey(by.actor, requestId);
    const [requested, abort] = await Promise.all([
      this.#write(REQUESTED_STATES_QUEUE, key, { wish: 'run' }, 'keep'),
      this.#write(REQUESTED_STATES_QUEUE, abortKey(key), { wish: 'run' }, 'keep'),
    ]);
    const label = await this.#labelOf(plan);
    const activity = await this.#activity.begin(
      by,
      `bulk ${target.act.kind}`,
      { ...activityTarget(plan), ...label },
      key,
    );
    const skipped = missing.length === 0 ? {} : { missing: new Set(missing).size };
    const record: OperationRecord = {
      ...target,
      ...by,
      ...label,
      ...{ format: RECORD_FORMAT, key, wishKey: key, wishId: requested.id, abortId: abort.id },
      ...{ activity, ratePerSecond, missing },
      ...{ asOf: plan.asOf, planned: plan.planned, done: 0, skipped, at: { step: 0 } },
      ...{ status: 'waiting', createdAtMs: nowMs, updatedAtMs: nowMs, startsAtMs: nowMs + waitMs },
    };
    const { id, outcome } = await this.#write(RECORDS_QUEUE, key, record, 'keep', UNFINISHED);
    if (outcome === 'duplicate') return this.#repeated(id, record);
    await this.enqueueRun(id, waitMs);
    return toResponse({ id, record, requested: 'run' });
  }

  /** Stored with the operation, because a group disappears with its last job. */
  async #labelOf({ target }: Plan): Promise<Pick<BulkOperation, 'errorLabel'>> {
    const fingerprint = filterOf(target)?.errorFingerprint;
    const errorLabel = fingerprint === undefined ? undefined : await this.#groups.label(fingerprint);
    return errorLabel === undefined ? {} : { errorLabel };
  }

  /** Handles a repeated request. The run job is missing if the server stopped right after it stored the record. */
  async #repeated(id: JobId, requested: OperationRecord): Promise<BulkOperation> {
    const known = await this.find(id);
    if (known === undefined) throw noSuchOperation();
    if (!isSameStart(known.record, requested)) throw requestMismatch();
    const { status, startsAtMs } = known.record;
    if (status === 'waiting') await this.enqueueRun(id, Math.max(0, startsAtMs - this.#clock.now()));
    return toResponse(known);
  }

  /** Lists recent operations and all older unfinished ones, newest first. */
  async list(): Promise<BulkOperation[]> {
    const unfinished = await this.#unfinished();
    const page = await this.#store.browse({ queue: RECORDS_QUEUE, state: 'scheduled' }, { limit: LISTED_MAX });
    const ids = new Set([...page.rows.map(({ id }) => id), ...unfinished]);
    const known = await Promise.all([...ids].map((id) => this.find(id)));
    return known.flatMap((operation) => (operation === undefined ? [] : [toResponse(operation)]));
  }

  async #unfinished(): Promise<JobId[]> {
    const filter = { queue: RECORDS_QUEUE, state: 'scheduled', name: UNFINISHED } as const;
    const ids: JobId[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.#store.browse(filter, { limit: LISTED_MAX, ...(cursor === undefined ? {} : { cursor }) });
      ids.push(...page.rows.map(({ id }) => id));
      cursor = page.next;
    } while (cursor !== undefined);
    return ids;
  }

  async find(id: JobId): Promise<StoredOperation | undefined> {
    const job = await this.#store.job(id);
    if (job === undefined || job.queue !== RECORDS_QUEUE) return undefined;
    const record = contents<OperationRecord>(job);
    const [requested, abort] = await Promise.all([this.#stateIn(record.wishId), this.#stateIn(record.abortId)]);
    return { id, record, requested: abort === 'abort' ? abort : requested };
  }

  async #stateIn(id: JobId | undefined): Promise<RequestedState> {
    const job = id === undefined ? undefined : await this.#store.job(id);
    return job === undefined ? 'run' : contents<{ wish: RequestedState }>(job).wish;
  }

  /**
   * Sets the requested state. Calls are serialized, so that a resume that follows an abort is rejected.
   * @throws ApiError if the operation is unknown or has ended
   */
  requestState(id: JobId, requested: RequestedState, by: ActingPerson): Promise<BulkOperation> {
    const applied = this.#lastRequest.then(() => this.#applyState(id, requested, by));
    this.#lastRequest = applied.catch(() => undefined);
    return applied;
  }

  async #applyState(id: JobId, requested: RequestedState, by: ActingPerson): Promise<BulkOperation> {
    const before = await this.find(id);
    if (before === undefined) throw noSuchOperation();
    const { status } = toResponse(before);
    if (isOver({ status }))
      throw new ApiError(409, 'OPERATION_OVER', `The operation has already ended with the status "${status}".`);
    if (before.requested === 'abort' && requested !== 'abort') {
      throw new ApiError(
        409,
        'OPERATION_OVER',
        'The operation is already being aborted. It stops after its current batch.',
      );
    }
    const act = `bulk ${requested === 'run' ? 'resume' : requested}`;
    const storeState = () => this.#storeState(before, requested);
    return this.#activity.record(by, act, { operation: id }, storeState, () => undefined);
  }

  async #storeState(before: StoredOperation, requested: RequestedState): Promise<BulkOperation> {
    const { id, record } = before;
    const keys = requested === 'abort' ? [record.wishKey, abortKey(record.wishKey)] : [record.wishKey];
    await Promise.all(keys.map((key) => this.#write(REQUESTED_STATES_QUEUE, key, { wish: requested }, 'replace')));
    // The runner saves its status and then reads the requested state. This method does the reverse, so at least one of
    // them sees the other's write.
    const after = (await this.find(id)) ?? before;
    if (after.record.status !== 'running')
      await this.enqueueRun(id, Math.max(0, after.record.startsAtMs - this.#clock.now()));
    return toResponse(after);
  }

  async save(id: JobId, record: OperationRecord): Promise<OperationRecord> {
    const saved = { ...record, updatedAtMs: this.#clock.now() };
    const written = await this.#write(
      RECORDS_QUEUE,
      record.key,
      saved,
      'replace',
      isOver(record) ? undefined : UNFINISHED,
    );
    if (written.id !== id) throw new Error(`Saving operation ${id} created a new record with the id ${written.id}.`);
    return saved;
  }

  /** Stores the final status, in the operation's record and in the activity log. */
  async end(
    id: JobId,
    record: OperationRecord,
    status: 'done' | 'aborted' | 'failed',
    problem?: string,
  ): Promise<void> {
    const counted = Object.values(record.skipped).reduce((sum, count) => sum + count, record.done);
    const changed = status === 'done' ? Math.max(0, record.planned - counted) : 0;
    const skipped = changed === 0 ? record.skipped : { ...record.skipped, changed };
    const ended = { ...record, status, skipped, endedAtMs: this.#clock.now() };
    await this.save(id, problem === undefined ? ended : { ...ended, problem });
    const { changed: _changed, ...byState } = skipped;
    await this.#activity.end(
      record.activity,
      { matched: record.planned, done: record.done, skipped: byState },
      status === 'failed' ? 'OPERATION_FAILED' : undefined,
    );
  }

  /** Whether any operation is waiting for a runner or being run. */
  async hasRuns(): Promise<boolean> {
    const [queue] = await this.#store.queues([RUNS_QUEUE]);
    if (queue === undefined) return false;
    const { counts } = queue;
    return counts.ready + counts.scheduled + counts.leased > 0;
  }

  /**
   * Enqueues the run job. If it is already running it runs once more, because it may have read the previous requested
   * state.
   */
  async enqueueRun(id: JobId, delayMs: number): Promise<void> {
    const job = { queue: RUNS_QUEUE, name: 'run', payload: JSON.stringify({ id }), maxAttempts: null };
    const backoff = { kind: 'fixed', baseMs: 1000, jitter: 'none' } as const;
    const dedupe = { key: id, onConflict: 'runOnceMore' } as const;
    await enqueueInternal(this.#store, { ...job, backoff, dedupe, ...(delayMs === 0 ? {} : { delayMs }) });
  }

  async #write(
    queue: string,
    key: string,
    value: object,
    onConflict: 'keep' | 'replace',
    name = 'note',
  ): Promise<Enqueued> {
    const [written] = await enqueueInternal(this.#store, {
      queue,
      name,
      payload: JSON.stringify(value),
      delayMs: RETENTION_MS - READY_BEFORE_EXPIRY_MS,
      expiresInMs: RETENTION_MS,
      dedupe: { key, onConflict },
    });
    if (written === undefined) throw new Error('The store accepted a job but returned no id.');
    return written;
  }
}

function abortKey(key: string): string {
  return `${key}:abort`;
}

function activityTarget({ target }: Plan): ActivityEntry['target'] {
  const filter = filterOf(target);
  const ids = 'ids' in target.selection ? target.selection.ids : undefined;
  return {
    ...(filter === undefined ? {} : { filter }),
    ...(ids === undefined ? {} : { ids: ids.slice(0, LISTED_MAX), idsCount: ids.length }),
    ...(target.act.kind === 'transfer' ? { toQueue: target.act.queue } : {}),
  };
}

function isSameStart(one: OperationRecord, other: OperationRecord): boolean {
  const started = ({ act, selection, asOf, planned, ratePerSecond, reason }: OperationRecord) => ({
    ...{ act, selection, asOf, planned, ratePerSecond, reason },
  });
  return isDeepStrictEqual(started(one), started(other));
}

function requestMismatch(): ApiError {
  const detail =
    'This requestId already started an operation with a different plan, rate or reason. GET bulk/operations lists it. ' +
    'Use a new requestId for a new operation. Nothing was changed.';
  return new ApiError(409, 'REQUEST_MISMATCH', detail, 'requestId');
}

/** The operation as the API returns it. If no runner is active, a requested pause or abort shows immediately. */
export function toResponse({ id, record, requested }: StoredOperation): BulkOperation {
  const {
    format: _format,
    key: _key,
    asOf: _asOf,
    missing: _missing,
    wishKey: _wishKey,
    wishId: _wishId,
    abortId: _abortId,
    at: _at,
    activity: _activity,
    runner: _runner,
    inFlight: _inFlight,
    recovered: _recovered,
    fingerprints: _fingerprints,
    resumed: _resumed,
    ...rest
  } = record;
  if (record.status !== 'waiting' && record.status !== 'paused') return { id, ...rest };
  const wanted = { run: record.status, pause: 'paused', abort: 'aborted' } as const;
  return { id, ...rest, status: wanted[requested] };
}

export function isOver({ status }: Pick<BulkOperation, 'status'>): boolean {
  return status === 'done' || status === 'aborted' || status === 'failed';
}

export function noSuchOperation(): ApiError {
  return new ApiError(404, 'OPERATION_NOT_FOUND', 'The operation does not exist or has expired.');
}

/** The minimum role for a bulk action. */
export function roleFor(kind: BulkOperation['act']['kind']): AdminRole {
  return kind === 'remove' ? 'admin' : 'operator';
}

function contents<Value>(job: JobDetail): Value {
  return JSON.parse(String(job.payload)) as Value;
}
