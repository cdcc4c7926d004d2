import type {
  Clock,
  JobDetail,
  JobError,
  JobRow,
  JobState,
  LastAttempt,
  LeaseFacts,
  LeaseRow,
  OperatorAction,
  Payload,
  QueueSummary,
  Total,
} from '@holdfast/contract';
import {
  backoffDetail,
  DEFAULT_COST,
  errorSummary,
  type JobExtras,
  type JobOutcome,
  levelsField,
  summarizeAttempt,
} from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import { formatId, formatToken, parseId } from '../../identity.js';
import type { RecordSource } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { CloneOrigin } from '../../state/records/enqueue-options.js';
import { ranksBefore } from '../../state/scheduling/job-heaps.js';
import type { QueueLanes } from '../../state/scheduling/lane.js';
import { oldestReadyAtMs } from '../../state/scheduling/oldest-ready.js';
import { toQueuePause } from '../actions/pauses.js';
import { readHistory, readLastAttempt, readLastError } from '../history/history.js';
import { extrasIn, type Payloads, payloadIn } from '../payloads/payloads.js';

/** The part of a log that queries need. Both a writable and a frozen log provide it. */
type ReadableLog = RecordSource & Pick<SegmentedLog, 'segments'>;

export interface ReadParts {
  readonly table: JobTable;
  readonly log: ReadableLog;
  readonly payloads: Payloads;
  readonly clock: Clock;
  readonly storeTag: string;
}

const WORD = 2 ** 32;

/** Converts the job table's columns to the public job, queue and lease types. Read-only. */
export class JobReader {
  readonly #parts: ReadParts;

  constructor(parts: ReadParts) {
    this.#parts = parts;
  }

  /** Returns up to `limit` queues whose names sort after `after`, in name order. Idle queues are cheap to list. */
  queues(after: string, limit: number): QueueSummary[] {
    const nowMs = this.#parts.clock.now();
    return this.#parts.table.shapes.queuesAfter(after, limit).map((queue) => this.#summary(queue, nowMs));
  }

  /** Returns the named queues that exist, in the given order. */
  namedQueues(names: readonly string[]): QueueSummary[] {
    const { table, clock } = this.#parts;
    const nowMs = clock.now();
    const known = names.map((name) => table.shapes.queue(name)).filter((queue) => queue !== undefined);
    return known.map((queue) => this.#summary(queue, nowMs));
  }

  #summary(queue: QueueLanes, nowMs: number): QueueSummary {
    const { table } = this.#parts;
    const oldest = oldestReadyAtMs(table.columns, queue, table.ranks.leadMs, table.waiting.turns.lanes);
    return {
      name: queue.name,
      counts: queue.counts(),
      retrying: queue.retrying,
      ...(queue.suspended === 0 ? {} : { suspended: queue.suspended }),
      ...(oldest === undefined ? {} : { oldestReadyAtMs: oldest }),
      throughput: queue.throughput.read(nowMs),
      ...(queue.pause === undefined ? {} : { paused: toQueuePause(queue.pause) }),
      ...(queue.evictedDead && { evictedDead: queue.evictedDead }),
    };
  }

  /** @throws LogCorruptError if a record of the job is corrupt */
  job(idText: string): JobDetail | undefined {
    const { table, log, payloads, storeTag } = this.#parts;
    const id = parseId(storeTag, idText);
    const slot = id === undefined ? NONE : table.ids.find(id);
    if (id === undefined || slot === NONE) return undefined;
    const { columns } = table;
    const { attempts, acts, result, resultLost, cancelCause } = readHistory(log, id, columns.history[slot]!);
    const progress = attempts.at(-1)?.progress;
    const location = columns.enqueueLocation[slot]!;
    const origin = payloads.originOf(slot);
    const kept = payloads.of(slot);
    const dedupeKey = payloads.keyOf(slot);
    const followed = table.debounces.followedJob(slot);
    const cost = columns.costOf(slot);
    const { backoff, levels } = table.shapeOf(slot);
    const runMeta = table.runMetas.at(slot);
    const isCancelled = columns.state[slot] === STATE.cancelled;
    return {
      ...this.row(slot),
      payload: payloadIn(kept),
      ...extrasIn(kept),
      ...backoffDetail(backoff),
      ...levelsField(levels),
      ...(runMeta && { runMeta }),
      ...(dedupeKey === undefined ? {} : { dedupeKey }),
      ...(table.keys.lastsUntilDeleted(slot) && table.keys.takes(slot) && { hasBusinessKey: true }),
      ...(followed === NONE ? {} : { follows: formatId(storeTag, columns.id[followed]!) }),
      ...(cost === DEFAULT_COST ? {} : { cost }),
      ...(result === undefined ? {} : { result }),
      ...(resultLost ? { resultLost } : {}),
      ...(columns.state[slot] === STATE.ready ? { ahead: this.#ahead(slot) } : {}),
      ...(progress === undefined ? {} : { progress }),
      attemptLog: attempts,
      acts: origin === undefined ? acts : [cloneAction(origin, columns.enqueuedAtMs[slot]!), ...acts],
      ...(origin === undefined ? {} : { clonedFrom: formatId(storeTag, origin.id) }),
      ...(isCancelled ? { cancelCause } : {}),
      record: { file: segmentFile(log, location), offset: location % WORD, bytes: columns.enqueueBytes.at(slot) },
    };
  }

  state(idText: string): JobState | 'missing' {
    const { table, storeTag } = this.#parts;
    const id = parseId(storeTag, idText);
    const slot = id === undefined ? NONE : table.ids.find(id);
    return slot === NONE ? 'missing' : stateName(table.columns.state[slot]!);
  }

  /** The part of `job` that says whether and how a job ended. Much cheaper for a ready job. */
  outcome(idText: string): JobOutcome | undefined {
    const { table, log, storeTag } = this.#parts;
    const id = parseId(storeTag, idText);
    const slot = id === undefined ? NONE : table.ids.find(id);
    if (id === undefined || slot === NONE) return undefined;
    const { attempts, result, resultLost, lastError } = readHistory(log, id, table.columns.history[slot]!);
    const { queue, state } = this.row(slot);
    const attemptLog = table.hasFailed(slot) && lastError !== undefined ? [{ error: lastError }] : attempts;
    return { queue, state, result, resultLost, attemptLog };
  }

  /** Counts the ready jobs in the same queue that rank before this one. Turns and limits are disregarded. */
  #ahead(slot: number): Total {
    const { table } = this.#parts;
    const { columns } = table;
    let value = 0;
    const count = (other: number) => {
      const isBefore = value < LIMITS.aheadMax && ranksBefore(columns, other, slot);
      if (isBefore) value++;
      return isBefore;
    };
    const { queue } = table.shapeOf(slot).lane;
    queue.readyLanes.visitLanes(({ ready }) => {
      const before = value;
      ready.visitDown(count);
      return value > before;
    });
    table.waiting.turns.lanes.visitDown(queue, count);
    return { value, relation: value < LIMITS.aheadMax ? 'exact' : 'atLeast' };
  }

  leases(limit: number): LeaseRow[] {
    const { leases } = this.#parts.table;
    const live = [...leases.all()];
    live.sort((one, other) => leases.deadlineMs[one]! - leases.deadlineMs[other]!);
    return live.slice(0, limit).map((lease) => this.#leaseRow(lease));
  }

  #leaseRow(lease: number): LeaseRow {
    const { table, storeTag } = this.#parts;
    const slot = table.leases.job[lease]!;
    const { queue, name } = table.shapeOf(slot);
    const progress = table.leases.notes(lease)?.progress ?? '';
    return {
      id: formatId(storeTag, table.columns.id[slot]!),
      queue,
      name,
      attempt: table.columns.attemptsOf(slot),
      maxAttempts: table.maxAttemptsOf(slot),
      ...this.#leaseFacts(lease),
      extensions: table.leases.extensions[lease]!,
      ...(progress === '' ? {} : { progress }),
    };
  }

  #leaseFacts(lease: number): LeaseFacts {
    const { leases } = this.#parts.table;
    return {
      worker: leases.worker[lease]!,
      token: formatToken(leases.token[lease]!),
      leasedAtMs: leases.leasedAtMs[lease]!,
      leaseMs: leases.leaseMs[lease]!,
      remainingMs: leases.deadlineMs[lease]! - this.#parts.clock.monotonicMs(),
    };
  }

  /** Returns the job's summary for lists. */
  row(slot: number): JobRow {
    const { table, storeTag } = this.#parts;
    const { columns } = table;
    const { queue, name } = table.shapeOf(slot);
    const state = columns.state[slot]!;
    const group = table.groups.keyOfJob(slot);
    const lastError = this.lastError(slot);
    const until = table.ringOf(slot)?.keptUntilMs(columns.updatedAtMsOf(slot));
    return {
      id: formatId(storeTag, columns.id[slot]!),
      queue,
      name,
      state: stateName(state),
      ...(columns.suspensions.has(slot) ? { suspended: true } : {}),
      ...(group === undefined ? {} : { group }),
      priority: columns.priority[slot]!,
      attempts: columns.attemptsOf(slot),
      maxAttempts: table.maxAttemptsOf(slot),
      enqueuedAtMs: columns.enqueuedAtMs[slot]!,
      runAtMs: columns.runAtMs[slot]!,
      updatedAtMs: columns.updatedAtMsOf(slot),
      payloadBytes: columns.payloadBytes.at(slot),
      ...(table.expiries.has(slot) ? { expiresAtMs: columns.expiresAtMs(slot) } : {}),
      ...(until === undefined ? {} : { keptUntilMs: until }),
      ...(state === STATE.leased ? { lease: this.#leaseFacts(columns.position[slot]!) } : {}),
      ...(lastError === undefined ? {} : { lastError: summarized(lastError) }),
    };
  }

  payload(slot: number): Payload | undefined {
    return ifReadable(() => payloadIn(this.#parts.payloads.of(slot)));
  }

  extras(slot: number): JobExtras | undefined {
    return ifReadable(() => this.#parts.payloads.extrasOf(slot));
  }

  dedupeKey(slot: number): string | undefined {
    return ifReadable(() => this.#parts.payloads.keyOf(slot));
  }

  keyHolder(queue: string, key: string): string | undefined {
    const { table, clock, storeTag } = this.#parts;
    const marked = table.keys.holders(queue, key).findLast((slot) => table.columns.marks.has(slot));
    if (marked !== undefined) return formatId(storeTag, table.columns.id[marked]!);
    const nowMs = clock.now();
    const isAbsent = (slot: number) => table.columns.state[slot] === STATE.hidden || table.isOver(slot, nowMs);
    const holder = table.keys.taken(queue, key, nowMs, isAbsent, (id) => table.ids.find(id));
    return holder && formatId(storeTag, holder.id);
  }

  /** Returns the worker of the job's current or latest attempt. */
  lastWorker(slot: number): string | undefined {
    const { table, log } = this.#parts;
    const { columns } = table;
    if (columns.state[slot] === STATE.leased) return table.leases.worker[columns.position[slot]!];
    return ifReadable(() => readHistory(log, columns.id[slot]!, columns.history[slot]!).attempts.at(-1)?.worker);
  }

  /** Empty if a record is corrupt. */
  lastAttempt(slot: number, records: RecordSource): LastAttempt {
    const { columns, leases } = this.#parts.table;
    if (columns.state[slot] !== STATE.leased) {
      return summarizeAttempt(ifReadable(() => readLastAttempt(records, columns.history[slot]!, columns.id[slot]!)));
    }
    const progress = leases.notes(columns.position[slot]!)?.progress;
    return progress ? { progress } : {};
  }

  /** Returns the last error of a dead or retrying job. */
  lastError(slot: number): JobError | undefined {
    const { table, log } = this.#parts;
    const { columns } = table;
    const state = columns.state[slot]!;
    const retrying = state === STATE.scheduled && columns.attemptsOf(slot) > 0;
    if (state !== STATE.dead && !retrying) return undefined;
    return ifReadable(() => readLastError(log, columns.history[slot]!, columns.id[slot]!));
  }
}

/** Returns `undefined` if a record is corrupt, so that one job does not fail a list or a search. */
function ifReadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function segmentFile(log: ReadableLog, location: number): string {
  const number = Math.floor(location / WORD);
  return log.segments().find((segment) => segment.number === number)?.file ?? String(number);
}

function summarized({ class: name, message }: JobError): NonNullable<JobRow['lastError']> {
  return { class: name, message: errorSummary(message) };
}

function cloneAction({ actor, reason }: CloneOrigin, atMs: number): OperatorAction {
  return { act: 'clone', atMs, actor, ...(reason === '' ? {} : { reason }) };
}
