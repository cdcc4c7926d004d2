import type { Clock } from '@holdfast/contract';
import { type Cancellation, cancellationByAction } from '@holdfast/contract/internal';
import { RECORD_HEADER_BYTES } from '../../log/log-record.js';
import { NO_GROUP } from '../../state/groups/group-table.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  ACTION_PARTS,
  type ActionBytes,
  actionBodyBytes,
  encodeActionHead,
  encodeActionItem,
  queueBytes,
} from '../../state/records/action-records.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { encodeRedrive, redriveBodyBytes } from '../../state/records/settle-records.js';
import type { Commits } from '../commit/commits.js';
import { NOTICE_BYTES } from '../disk-space/store-full.js';
import type { EngineLeaseRef, RecordedAction } from '../engine-calls.js';
import type { Notices } from '../entries/notices.js';
import type { EndWaits } from '../events/end-waits.js';
import type { Events } from '../events/events.js';

export interface ActionWriterParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly events: Events;
  readonly ends: EndWaits;
  readonly notices: Notices;
  readonly clock: Clock;
  /** Called after the record that cancelled these leases is written. */
  onLeasesCancelled(leases: readonly EngineLeaseRef[]): void;
}

/** Jobs that all actions together process per turn. This takes 1 to 2 ms, so other calls are not delayed. */
export const ACTION_SLICE_JOBS = 1000;

const NO_SLOTS = new Uint32Array(0);

/** Appends the records of an operator action on given jobs, applies them to the table and reports their events. */
export class ActionWriter {
  readonly #parts: ActionWriterParts;

  constructor(parts: ActionWriterParts) {
    this.#parts = parts;
  }

  /** The lifecycle must allow the action for all of the jobs. After a cancellation, call `Notices.copyJobs`. */
  apply(action: RecordedAction, by: ActionBytes, slots: Uint32Array): void {
    if (action.kind === 'transfer') this.#transfer(action.queue, by, slots);
    else if (action.kind !== 'redrive') this.#applyTogether(action, by, slots);
    else for (const slot of slots) this.#redrive(slot, by);
  }

  /** Estimates the bytes that the action writes for `jobs` jobs, extrapolating from the jobs in `slots`. */
  bytesOf(action: RecordedAction, by: ActionBytes, slots: Uint32Array, jobs = slots.length): number {
    const noticeBytes = Math.ceil((this.#noticed(action, slots).length * jobs) / slots.length) * NOTICE_BYTES;
    return this.#recordBytes(action, by, slots, jobs) + noticeBytes;
  }

  /** The slots of the jobs for which the action writes a notice. */
  #noticed({ kind }: RecordedAction, slots: Uint32Array): Uint32Array {
    const { tagged, state } = this.#parts.table.columns;
    if (tagged.count === 0 || (kind !== 'redrive' && kind !== 'cancel' && kind !== 'remove')) return NO_SLOTS;
    return slots.filter((slot) => tagged.has(slot) && (kind !== 'remove' || state[slot]! < STATE.completed));
  }

  #recordBytes(action: RecordedAction, by: ActionBytes, slots: Uint32Array, jobs: number): number {
    if (action.kind === 'redrive') return jobs * (RECORD_HEADER_BYTES + redriveBodyBytes(by));
    const parts = ACTION_PARTS[action.kind];
    const records = Math.ceil(jobs / ACTION_SLICE_JOBS) * (action.kind === 'transfer' ? this.#byQueue(slots).size : 1);
    return (
      records * RECORD_HEADER_BYTES + (records - 1) * actionBodyBytes(parts, by, 0) + actionBodyBytes(parts, by, jobs)
    );
  }

  #redrive(slot: number, by: ActionBytes): void {
    const { table, commits, events, notices, clock } = this.#parts;
    const atMs = clock.now();
    const { limits, sparesGroups } = table.shapeOf(slot).lane.queue;
    // An ordered group that went on without the job takes it back at the end, unless later jobs may depend on it.
    const rejoins = limits?.groups.ordered && !sparesGroups && table.groups.of(slot) !== NO_GROUP;
    const groupPosition = rejoins && !table.columns.tagged.has(slot) ? table.nextId : undefined;
    const bodyBytes = redriveBodyBytes(by, groupPosition);
    notices.prepare(slot, { event: 'revived' });
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.redrive, bodyBytes);
    encodeRedrive(
      record,
      { atMs, id: table.columns.id[slot]!, previous: table.columns.history[slot]!, groupPosition },
      by,
    );
    if (events.isOn) events.job('redriven', slot);
    table.redrive(slot, atMs, record.location, groupPosition);
    notices.append(atMs);
  }

  /** Writes one record per source queue. */
  #transfer(to: string, by: ActionBytes, slots: Uint32Array): void {
    const { table, commits, clock } = this.#parts;
    const { transfer } = ACTION_PARTS;
    const atMs = clock.now();
    for (const [from, group] of this.#byQueue(slots)) {
      const queues = queueBytes(from, to);
      const bodyBytes = actionBodyBytes(transfer, by, group.length, queues);
      commits.ensureFits(bodyBytes);
      const record = commits.reserve(RECORD.transfer, bodyBytes);
      const { location } = record;
      const writer = encodeActionHead(record, transfer, { atMs, priority: 0, count: group.length }, by, queues);
      for (const slot of group) {
        encodeActionItem(writer, transfer, table.columns.id[slot]!, table.columns.history[slot]!);
        table.transfer(slot, from, to, location);
      }
    }
  }

  #byQueue(slots: Uint32Array): Map<string, number[]> {
    const groups = new Map<string, number[]>();
    for (const slot of slots) {
      const { queue } = this.#parts.table.shapeOf(slot);
      const group = groups.get(queue);
      if (group === undefined) groups.set(queue, [slot]);
      else group.push(slot);
    }
    return groups;
  }

  #notifyCancelled(leases: readonly EngineLeaseRef[]): void {
    const { commits, onLeasesCancelled } = this.#parts;
    commits.completeWhenWritten({
      finish: (error) => {
        if (error === undefined) onLeasesCancelled(leases);
      },
    });
  }

  /** Writes one record for all of the jobs. */
  #applyTogether(
    action: Exclude<RecordedAction, { kind: 'redrive' | 'transfer' }>,
    by: ActionBytes,
    slots: Uint32Array,
  ): void {
    const { table, commits, events, notices, clock } = this.#parts;
    const { columns } = table;
    const count = slots.length;
    const parts = ACTION_PARTS[action.kind];
    const atMs = clock.now();
    const bodyBytes = actionBodyBytes(parts, by, count);
    const event = action.kind === 'cancel' ? 'cancelled' : 'removed';
    for (const slot of this.#noticed(action, slots)) notices.prepare(slot, { event });
    if (action.kind === 'cancel') notices.prepareCancellation(slots, cancellationOf(by), atMs);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD[action.kind], bodyBytes);
    const { location } = record;
    const priority = action.kind === 'reprioritise' ? action.priority : 0;
    const runAtMs = action.kind === 'reschedule' ? action.runAtMs : 0;
    const writer = encodeActionHead(record, parts, { atMs, runAtMs, priority, count }, by);
    const leases: EngineLeaseRef[] = [];
    for (const slot of slots) {
      const id = columns.id[slot]!;
      encodeActionItem(writer, parts, id, columns.history[slot]!);
      if (action.kind === 'runNow') table.runNow(slot, atMs, location);
      else if (action.kind === 'reschedule') table.reschedule(slot, runAtMs, atMs, location);
      else if (action.kind === 'reprioritise') table.reprioritise(slot, priority, location);
      else {
        if (events.isOn) events.job(event, slot);
        if (action.kind === 'cancel') this.#parts.ends.failed(slot, 'cancelled');
        else this.#parts.ends.removed(slot);
        if (columns.state[slot] === STATE.leased) leases.push({ id, token: table.tokenOf(slot) });
        if (action.kind === 'cancel') table.cancel(slot, atMs, location);
        else table.remove(slot);
      }
    }
    notices.append(atMs);
    if (leases.length > 0) this.#notifyCancelled(leases);
  }
}

function cancellationOf({ actor, reason }: ActionBytes): Cancellation {
  return cancellationByAction({ actor: Buffer.from(actor).toString(), reason: Buffer.from(reason).toString() });
}
