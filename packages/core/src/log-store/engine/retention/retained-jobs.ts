import type { Clock } from '@holdfast/contract';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  ACTION_PARTS,
  actionBodyBytes,
  actionBytes,
  encodeActionHead,
  encodeActionItem,
} from '../../state/records/action-records.js';
import {
  encodeForgotten,
  encodeForgottenDead,
  forgottenBodyBytes,
  forgottenDeadBodyBytes,
} from '../../state/records/forgotten-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { RetentionRing } from '../../state/retention/retention-ring.js';
import type { Commits } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import { appendRunMeta, runMetaRecordBytes } from '../leases/run-meta-writer.js';

export interface RetainedJobParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly clock: Clock;
  readonly diskBudget: DiskBudget;
}

/** Jobs deleted per turn, which takes about a millisecond. If more remain, the next turn follows immediately. */
export const FORGET_SLICE_JOBS = 1000;
/** Dedupe keys swept per turn. This also takes about a millisecond if all of them have expired. */
const SWEEP_SLICE_KEYS = 2000;
const BY_RETENTION = actionBytes('retention', undefined);

/** Enforces retention in small steps: deletes finished jobs that are due, and expired windows and holds. */
export class RetainedJobs {
  readonly #parts: RetainedJobParts;

  constructor(parts: RetainedJobParts) {
    this.#parts = parts;
  }

  /** Does this turn's share of the work. */
  forgetDue(): void {
    const { table, clock } = this.#parts;
    if (table.keys.nextSweepMs !== Number.POSITIVE_INFINITY) table.keys.sweep(clock.now(), SWEEP_SLICE_KEYS);
    const requestsDueMs = table.requests.nextSweepMs;
    if (requestsDueMs !== Number.POSITIVE_INFINITY && requestsDueMs <= clock.now()) {
      table.requests.sweep(clock.now(), SWEEP_SLICE_KEYS);
    }
    const usageDueMs = table.usage.nextSweepMs;
    if (usageDueMs !== Number.POSITIVE_INFINITY && usageDueMs <= clock.now()) {
      table.usage.sweep(clock.now(), SWEEP_SLICE_KEYS, ({ rules, key }) => table.recheckScope(rules, key));
    }
    if (table.ended.dues.size > 0) this.#forgetEnded();
    if (table.keyHistory.unrecorded.size > 0) this.#recordSuperseded();
  }

  #forgetEnded(): void {
    const { table, clock } = this.#parts;
    const { columns } = table;
    const { dues } = table.ended;
    const nowMs = clock.now();
    const wantedLive = columns.live - FORGET_SLICE_JOBS;
    while (dues.nextMs <= nowMs && columns.live > wantedLive) {
      const ring = dues.first;
      const { below, nextMs } = ring.belowDue(nowMs, columns.live - wantedLive, columns.updatedAtMs);
      if (below > 0) {
        if (ring.state === STATE.dead) this.#countEvicted(ring, below, nowMs);
        this.#forget(ring, below);
      }
      dues.setFor(ring, nextMs);
    }
  }

  #countEvicted(ring: RetentionRing, below: number, nowMs: number): void {
    const { shapes, columns } = this.#parts.table;
    const queue = shapes.queueFor(ring.queue);
    const count = ring.countYoungBelow(below, nowMs, columns.updatedAtMs);
    if (count > 0) queue.evictedDead = { count: count + (queue.evictedDead?.count ?? 0), latestAtMs: nowMs };
  }

  /** Compaction discards the records of the deleted jobs, from which a replay could otherwise derive this fact. */
  #recordSuperseded(): void {
    const { table, commits, diskBudget } = this.#parts;
    const { unrecorded } = table.keyHistory;
    for (const slot of unrecorded) {
      const before = table.runMetas.at(slot);
      if (!before?.superseded) {
        const runMeta = { ...before, superseded: true } as const;
        const bytes = runMetaRecordBytes(runMeta);
        if (!diskBudget.admitsRecords(bytes)) return;
        const fields = { id: table.columns.id[slot]!, runMeta };
        commits.ensureFits(bytes);
        table.runMeta(fields, appendRunMeta(commits, fields));
      }
      unrecorded.delete(slot);
    }
  }

  #remove(slots: readonly number[]): void {
    const { table, commits, clock } = this.#parts;
    const { remove } = ACTION_PARTS;
    const head = { atMs: clock.now(), priority: 0, count: slots.length };
    const removalBytes = actionBodyBytes(remove, BY_RETENTION, slots.length);
    commits.ensureFits(removalBytes);
    const writer = encodeActionHead(commits.reserve(RECORD.remove, removalBytes), remove, head, BY_RETENTION);
    for (const slot of slots) {
      encodeActionItem(writer, remove, table.columns.id[slot]!, 0);
      table.remove(slot);
    }
  }

  #forget(ring: RetentionRing, below: number): void {
    const { queue: name, state } = ring;
    const { table, commits } = this.#parts;
    const bytes = Buffer.from(name, 'utf8');
    if (state === STATE.dead) {
      const { sparesGroups, spared, deadMembers } = table.shapes.queueFor(name);
      // A replay would apply the bound to older members of flows too, so the record must list the jobs instead.
      if (!deadMembers.slotsBelow(below).next().done) {
        this.#remove([...ring.slotsBelow(below)]);
        return;
      }
      const forgotten = { deadBelow: below, groupedBelow: sparesGroups ? spared.forgottenBelow : undefined };
      const bodyBytes = forgottenDeadBodyBytes(bytes, forgotten);
      commits.ensureFits(bodyBytes);
      const record = commits.reserve(RECORD.forgottenDead, bodyBytes);
      encodeForgottenDead(record, forgotten, bytes);
      table.forgottenDead(name, forgotten, record);
      return;
    }
    const { completed, cancelled } = table.shapes.queueFor(name);
    const forgotten = {
      completedBelow: state === STATE.completed ? below : completed.forgottenBelow,
      cancelledBelow: state === STATE.cancelled ? below : cancelled.forgottenBelow,
    };
    const bodyBytes = forgottenBodyBytes(bytes);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.forgotten, bodyBytes);
    encodeForgotten(record, forgotten, bytes);
    table.forgotten(name, forgotten, record);
  }
}
