// The table of calls that a client can make to an engine. The client and the host are both driven by it.
//
// To add a call, add a row here, a method of the same name to the engine, and one to `LogStoreClient`. The code does
// not compile until all three exist. Queries belong in `EngineQueries`, which the read-only view shares.

import {
  type ActionOrigin,
  type ActionOutcome,
  type CallOutcome,
  type DeadGroupFilter,
  type DeadGroupPage,
  type DeadGroupQuery,
  type EntryPage,
  type EntryQuery,
  type GroupPage,
  type GroupsRequest,
  type HistogramSeries,
  type HistogramsRequest,
  InvalidArgumentError,
  type JobDetail,
  type JobEnd,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobState,
  type LastAttempt,
  type LeaseExpiry,
  type LeaseRow,
  type LimitScope,
  type Page,
  type PageRequest,
  type Payload,
  type QueuePause,
  type QueueSummary,
  type Retention,
  type Selection,
  type SnapshotReport,
  type StorageReport,
  type StoreMetrics,
  type UsageReport,
  type WorkerSummary,
} from '@holdfast/contract';
import {
  checkEndWait,
  checkedActor,
  checkedClone,
  checkedDeadGroupFilter,
  checkedDeadGroupQuery,
  checkedEnding,
  checkedEntryQuery,
  checkedEvents,
  checkedFilter,
  checkedGroupsRequest,
  checkedHistograms,
  checkedJobIds,
  checkedKeyLookup,
  checkedLimitScope,
  checkedLimitScopes,
  checkedMs,
  checkedPage,
  checkedPause,
  checkedPlanned,
  checkedPriority,
  checkedQueueNames,
  checkedRunAt,
  checkedSelection,
  checkedTarget,
  checkInteger,
  type EventsPage,
} from '@holdfast/contract/internal';
import { LIMITS } from '../bounds.js';
import type {
  Cancellable,
  CloneResult,
  CommitOutcome,
  CompactionResult,
  Done,
  EngineClone,
  EngineCommit,
  EngineEndWait,
  EngineEvents,
  EnginePause,
  EnginePlan,
  JobAction,
  PlanPart,
} from '../engine/engine-calls.js';
import {
  checkedAckBatch,
  checkedEngineCommit,
  checkedEnqueueBatch,
  checkedExtendBatch,
  checkedFailBatch,
  checkedNoteBatch,
  checkedReleaseBatch,
} from './check-batches.js';
import { type ClaimMessage, checkedClaimMessage } from './claim-message.js';
import { packQueues, type QueueColumns } from './queue-columns.js';
import type {
  AckBatch,
  ClaimedBatch,
  EnqueueBatch,
  EnqueuedBatch,
  ExtendBatch,
  FailBatch,
  NoteBatch,
  ReleaseBatch,
  SettledBatch,
} from './store-messages.js';

/** Queues listed per call. This blocks the engine for a few milliseconds. */
export const QUEUES_PER_CALL = 1000;

interface CallSpec<Args, Result> {
  /** A read-only host rejects writes. */
  readonly access: 'read' | 'write';
  /**
   * The outcome to report if the engine is lost after the call was sent. `rejected` means that the call changed
   * nothing, so it is safe to resend. `unknown` means that it may have been applied.
   */
  readonly outcomeWhenLost: CallOutcome;
  /** Never set. It only carries the types. */
  readonly types?: { args: Args; result: Result };
}

/**
 * How the host calls the engine method. A `query` returns its result. A `wait` and a `command` take a callback, and a
 * `wait` also returns a handle to cancel it.
 */
export type MethodKind = 'query' | 'wait' | 'command';

/** A call that the host passes to the engine method of the same name. */
export interface MethodSpec<Kind extends MethodKind, Args extends unknown[], Value, Result = Value>
  extends CallSpec<Args, Result> {
  readonly kind: Kind;
  /**
   * Throws if an argument is invalid, otherwise returns normalised copies. It accepts its own output, so it can run on
   * both ends of a connection. The client runs it, and so does the host for a client in another process.
   */
  validate(...args: Args): Args;
  /** Converts the engine's result for transport. */
  encode?(value: Value): Result;
}

/** A call with its own message format and its own handler in the host. */
interface CustomSpec<Args, Result> extends CallSpec<Args, Result> {
  readonly kind: 'custom';
  /** Like `MethodSpec.validate`. A client validates the items of a batch as it adds them, instead of calling this. */
  validate(args: Args): Args;
}

const READ = { access: 'read', outcomeWhenLost: 'rejected' } as const;
const WRITE = { access: 'write', outcomeWhenLost: 'unknown' } as const;

function method<Kind extends MethodKind>(kind: Kind, effect: typeof READ | typeof WRITE) {
  return <Args extends unknown[], Value, Result = Value>(
    validate: (...args: Args) => Args,
    encode?: (value: Value) => Result,
  ): MethodSpec<Kind, Args, Value, Result> => ({ kind, ...effect, validate, ...(encode && { encode }) });
}

const query = method('query', READ);
const wait = method('wait', READ);
const command = method('command', WRITE);
const customWrite = <Args, Result>(validate: (args: Args) => Args): CustomSpec<Args, Result> => ({
  kind: 'custom',
  ...WRITE,
  validate,
});

export const STORE_CALLS = {
  // Frequent calls are sent as batches with one array per field. Except for `claim`, a batch holds all calls of one
  // kind from one event loop turn. An id or token that this store did not issue is sent as 0.
  enqueue: customWrite<EnqueueBatch, EnqueuedBatch>(checkedEnqueueBatch),
  claim: customWrite<ClaimMessage, ClaimedBatch | undefined>(checkedClaimMessage),
  ack: customWrite<AckBatch, SettledBatch>(checkedAckBatch),
  fail: customWrite<FailBatch, SettledBatch>(checkedFailBatch),
  release: customWrite<ReleaseBatch, SettledBatch>(checkedReleaseBatch),
  extend: customWrite<ExtendBatch, SettledBatch>(checkedExtendBatch),
  note: customWrite<NoteBatch, SettledBatch>(checkedNoteBatch),
  /** Ends the client's waiting claims, releases its leases without counting an attempt, and syncs. Replies last. */
  close: customWrite<undefined, undefined>(() => undefined),

  act: command<[JobAction, Selection, ActionOrigin], ActionOutcome>((action, selection, by) => [
    checkedAction(action, selection),
    checkedSelection(selection),
    checkedActor(by),
  ]),
  clone: command<[EngineClone], CloneResult>(({ id, by, payload }) => [checkedClone(id, by, payload)]),
  pause: command<[EnginePause], QueuePause>(({ queue, by, forMs }) => [
    checkedPause(queue, by, forMs === undefined ? {} : { forMs }),
  ]),
  resume: command<[Omit<EnginePause, 'forMs'>], boolean>(({ queue, by }) => [checkedPause(queue, by)]),
  clearHold: command<[LimitScope], boolean>((scope) => [checkedLimitScope('scope', scope)]),
  commit: command<[EngineCommit], CommitOutcome>((change) => [checkedEngineCommit(change)]),
  snapshot: command<[directory: string], SnapshotReport>((directory) => [checkedString('directory', directory)]),

  queues: query<[after: string, limit: number], QueueSummary[], QueueColumns>(
    (after, limit) => [checkedString('after', after), checkedLimit(limit, QUEUES_PER_CALL)],
    packQueues,
  ),
  namedQueues: query<[names: readonly string[]], QueueSummary[], QueueColumns>(
    (names) => [checkedQueueNames(names) ?? []],
    packQueues,
  ),
  job: query<[JobId], JobDetail | undefined>((id) => [checkedString('id', id, 'a job id')], withOwnBuffers),
  jobStates: query<[readonly JobId[]], (JobState | 'missing')[]>((ids) => [checkedJobIds('ids', ids)]),
  lastAttempts: query<[readonly JobId[]], LastAttempt[]>((ids) => [checkedJobIds('ids', ids)]),
  jobNames: query<[JobFilter], string[]>((filter) => [checkedFilter(filter)]),
  keyHolder: query<[queue: string, key: string], JobId | undefined>(checkedKeyLookup),
  browse: query<[JobFilter, PageRequest], Page<JobRow>>((filter, page) => [checkedFilter(filter), checkedSlice(page)]),
  plan: query<[EnginePlan], PlanPart>((plan) => [checkedPlanSlice(plan)]),
  deadGroups: query<[DeadGroupFilter, PageRequest], DeadGroupPage>((filter, page) => [
    checkedDeadGroupFilter(filter),
    checkedPage(page),
  ]),
  findDeadGroups: query<[DeadGroupQuery], DeadGroupPage>((wanted) => [checkedDeadGroupQuery(wanted)]),
  limitUsage: query<[readonly LimitScope[]], UsageReport>((scopes) => [checkedLimitScopes(scopes)]),
  groups: query<[GroupsRequest], GroupPage>((request) => [checkedGroupsRequest(request)]),
  workers: query<[], WorkerSummary[]>(() => []),
  leases: query<[limit: number], LeaseRow[]>((limit) => [checkedLimit(limit, LIMITS.settleItemsMax)]),
  leaseExpiries: query<[], LeaseExpiry[]>(() => []),
  retentionInForce: query<[], Retention>(() => []),
  metrics: query<[], StoreMetrics>(() => []),
  histograms: query<[HistogramsRequest], HistogramSeries>((request) => [checkedHistograms(request)]),
  storage: query<[], StorageReport>(() => []),

  entries: wait<[EntryQuery, allowUnsynced: boolean], EntryPage>((query, allowUnsynced) => [
    checkedEntryQuery(query),
    allowUnsynced === true,
  ]),
  events: wait<[EngineEvents], EventsPage>((request) => [
    { ...checkedEvents(request), waitMs: checkedMs('events.waitMs', request.waitMs, 0, LIMITS.waitMsMax) },
  ]),
  waitForEnd: wait<[EngineEndWait], JobEnd>(({ queue, id }) => {
    checkEndWait(queue, id, undefined);
    return [{ queue, id }];
  }, withOwnResult),
  // It changes no job, so it can be cancelled, or sent again to the next engine, like a read.
  compact: wait<[], CompactionResult | undefined>(() => []),
} as const;

type Specs = typeof STORE_CALLS;

/** The argument and result types of each call, as they cross the port. */
export type StoreCalls = { [Name in keyof Specs]: NonNullable<Specs[Name]['types']> };

export type CallName<Kind extends MethodKind | 'custom' = MethodKind | 'custom'> = {
  [Name in keyof Specs]: Specs[Name]['kind'] extends Kind ? Name : never;
}[keyof Specs];

/** The methods that an engine needs to serve the calls of the given kinds. */
export type EngineMethods<Kind extends MethodKind> = {
  [Name in CallName<Kind>]: Specs[Name] extends MethodSpec<infer Its, infer Args, infer Value, unknown>
    ? {
        query: (...args: Args) => Value;
        wait: (...args: [...Args, Done<Value>]) => Cancellable;
        command: (...args: [...Args, Done<Value>]) => void;
      }[Its]
    : never;
};

/** Validates the arguments of a call with its row's `validate`. */
export function checkedArgs<Name extends CallName<MethodKind>>(
  name: Name,
  args: StoreCalls[Name]['args'],
): StoreCalls[Name]['args'] {
  const spec: MethodSpec<MethodKind, unknown[], unknown> = STORE_CALLS[name];
  return spec.validate(...args) as typeof args;
}

export function isCallName(name: string): name is CallName {
  return Object.hasOwn(STORE_CALLS, name);
}

/**
 * Validates the arguments of any call from another process.
 * @throws HoldfastError, or a TypeError if they do not have the expected structure
 */
export function checkedRemoteArgs(name: CallName, args: unknown): StoreCalls[CallName]['args'] {
  const spec = STORE_CALLS[name];
  const list = spec.kind === 'custom' ? [args] : args;
  if (!Array.isArray(list)) throw new TypeError('its arguments must be a list');
  return Reflect.apply(spec.validate, spec, list);
}

function checkedString(argument: string, value: string, allowed = 'a string'): string {
  if (typeof value !== 'string') throw new InvalidArgumentError(argument, value, allowed);
  return value;
}

function checkedLimit(limit: number, max: number): number {
  checkInteger('limit', limit, 1, max);
  return limit;
}

function checkedAction(action: JobAction, selection: Selection): JobAction {
  switch (action.kind) {
    case 'reschedule':
      return { kind: action.kind, runAtMs: checkedRunAt(action.runAtMs) };
    case 'reprioritise':
      return { kind: action.kind, priority: checkedPriority(action.priority) };
    case 'transfer':
      return { kind: action.kind, queue: checkedTarget(action.queue) };
    case 'end':
      return { kind: action.kind, ending: checkedEnding(checkedSelection(selection), action.ending) };
    case 'redrive':
    case 'cancel':
    case 'remove':
    case 'runNow':
      return { kind: action.kind };
    default:
      throw new InvalidArgumentError('action', action satisfies never, 'an operator action');
  }
}

/** A slice may request one row more than a page holds, to find out whether there is a next page. */
function checkedSlice(page: PageRequest): PageRequest {
  return { ...checkedPage({ ...page, limit: 1 }), limit: checkedLimit(page.limit, LIMITS.pageRowsMax + 1) };
}

function checkedPlanSlice({ planned, asOf, cursor, jobsMax }: EnginePlan): EnginePlan {
  if (typeof jobsMax !== 'number') throw new InvalidArgumentError('plan.jobsMax', jobsMax, 'a number');
  return {
    planned: checkedPlanned(planned),
    asOf: asOf === undefined ? undefined : checkedString('plan.asOf', asOf),
    cursor: cursor === undefined ? undefined : checkedString('plan.cursor', cursor),
    jobsMax,
  };
}

function withOwnBuffers(job: JobDetail | undefined): JobDetail | undefined {
  if (job === undefined) return undefined;
  const result = job.result === undefined ? {} : { result: owned(job.result) };
  return { ...job, payload: owned(job.payload), ...result };
}

function withOwnResult(end: JobEnd): JobEnd {
  return end.state === 'completed' && end.result !== undefined ? { ...end, result: owned(end.result) } : end;
}

/** Copies a binary payload, because sending a view would clone the whole buffer behind it. */
function owned(payload: Payload): Payload {
  return typeof payload === 'string' ? payload : Uint8Array.from(payload);
}
