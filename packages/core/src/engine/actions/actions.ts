import {
  type ActionOrigin,
  type ActionOutcome,
  type Clock,
  HoldfastError,
  type JobState,
  type NamedJobs,
  type PlannedBatch,
  type Selection,
} from '@holdfast/contract';
import { parseId } from '../../identity.js';
import { type AsOf, unchangedSince } from '../../state/jobs/as-of.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { countJobs } from '../../state/jobs/job-scan.js';
import { EVENT, rejectsEvent, STATE, stateName, stateNumber } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  ACTION_PARTS,
  type ActionBytes,
  actionBodyBytes,
  actionBytes,
  encodeActionHead,
  encodeActionItem,
  queueBytes,
} from '../../state/records/action-records.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { encodeRedrive, redriveBodyBytes } from '../../state/records/settle-records.js';
import type { Call, Commits, DurableCall } from '../commit/commits.js';
import { briefText, type DiskBudget } from '../disk-space/disk-budget.js';
import type { Done, EngineLeaseRef, JobAction } from '../engine-calls.js';
import type { EndWaits } from '../events/end-waits.js';
import type { Events } from '../events/events.js';
import type { JobSearch } from '../queries/job-search.js';
import { JobSelection } from './job-selection.js';

export interface ActionParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly room: DiskBudget;
  readonly events: Events;
  readonly ends: EndWaits;
  readonly search: JobSearch;
  readonly clock: Clock;
  readonly storeTag: string;
  /** Told once it is written. */
  onLeasesCancelled(leases: readonly EngineLeaseRef[]): void;
}

/** Jobs that are looked at in one turn, by all acts together: a millisecond or two, so that other calls do not wait. */
export const ACT_SLICE_JOBS = 1000;
/** Places of the table at which all acts together look in one turn to choose their jobs: as long. */
export const ACT_SLICE_LOOKS = 20_000;
/** What a record takes beside its body, for estimates. */
const RECORD_HEADER_BYTES = 12;

/** One act on its way through its selection. */
class ActCall implements DurableCall {
  seq = 0;
  readonly bytes = 0;
  readonly act: JobAction;
  readonly by: ActionBytes;
  /** For when the whole reason has no room. */
  readonly briefBy: ActionBytes;
  /** In the order in which they are done; 0 is no job. Empty until they are chosen. */
  ids: readonly number[] | Float64Array;
  /** While its jobs are chosen. */
  choice: JobSelection | undefined;
  /** The one that the jobs have to be in; `undefined` where they were named. */
  readonly state: number | undefined;
  /** Named jobs that have changed since are skipped. */
  asOf: AsOf | undefined;
  /** Where the next piece of a planned act begins. */
  nextPiece: string | undefined;
  /** There was no room for any of it. */
  refusal: HoldfastError | undefined;
  next = 0;
  done = 0;
  readonly skipped: Partial<Record<JobState | 'missing', number>> = {};
  readonly #done: Done<ActionOutcome>;

  constructor(
    act: JobAction,
    by: ActionOrigin,
    ids: readonly number[] | Float64Array,
    state: number | undefined,
    done: Done<ActionOutcome>,
  ) {
    this.act = act;
    this.by = actionBytes(by.actor, by.reason);
    this.briefBy = actionBytes(by.actor, briefText(by.reason ?? ''));
    this.ids = ids;
    this.state = state;
    this.#done = done;
  }

  skip(why: JobState | 'missing', count: number): void {
    this.skipped[why] = (this.skipped[why] ?? 0) + count;
  }

  durable(): void {}

  finish(failure: HoldfastError | undefined): void {
    const error = failure ?? this.refusal;
    const { done, skipped, nextPiece } = this;
    const next = nextPiece === undefined ? {} : { next: nextPiece };
    const matched = Object.values(skipped).reduce((sum, count) => sum + count, done);
    this.#done(error, error === undefined ? { matched, done, skipped, ...next } : undefined);
  }
}

/** What operators do to jobs, one act after the other, each in slices. */
export class Actions {
  readonly #parts: ActionParts;
  readonly #pending: ActCall[] = [];
  readonly #slots = new Uint32Array(ACT_SLICE_JOBS);
  /** Jobs that may still be looked at in this turn. */
  #left = ACT_SLICE_JOBS;
  #looksLeft = ACT_SLICE_LOOKS;

  constructor(parts: ActionParts) {
    this.#parts = parts;
  }

  get isBusy(): boolean {
    return this.#pending.length > 0;
  }

  start(act: JobAction, selection: Selection, by: ActionOrigin, done: Done<ActionOutcome>): void {
    if ('ids' in selection) this.#admit(() => this.#byId(act, selection, by, done), done);
    else if ('asOf' in selection) this.#admit(() => this.#piece(act, selection, by, done), done);
    else this.#pending.push(this.#all(act, selection.all, by, done));
    this.#work();
  }

  /** The part of the work that belongs to this turn. */
  endTurn(): void {
    this.#work();
    this.#left = ACT_SLICE_JOBS;
    this.#looksLeft = ACT_SLICE_LOOKS;
  }

  /** Monotonic time of the next slice: now, or Infinity without one. */
  nextMs(): number {
    return this.isBusy ? this.#parts.clock.monotonicMs() : Number.POSITIVE_INFINITY;
  }

  /** Acts that are not done, for a store that has failed: a part of their jobs may be changed. */
  takeAll(): Call[] {
    return this.#pending.splice(0);
  }

  #byId(act: JobAction, { ids: texts, asOf }: NamedJobs, by: ActionOrigin, done: Done<ActionOutcome>): ActCall {
    const ids = [...new Set(texts)].map((text) => parseId(this.#parts.storeTag, text) ?? 0);
    const call = new ActCall(act, by, ids, undefined, done);
    if (asOf !== undefined) call.asOf = this.#parts.search.asOf(asOf);
    return call;
  }

  #piece(act: JobAction, piece: PlannedBatch, by: ActionOrigin, done: Done<ActionOutcome>): ActCall {
    const { ids, next } = this.#parts.search.piece(piece);
    const call = new ActCall(act, by, ids, stateNumber(piece.all.state), done);
    call.nextPiece = next;
    return call;
  }

  /** A cursor or a plan that is none concerns its caller alone. */
  #admit(makeCall: () => ActCall, done: Done<ActionOutcome>): void {
    try {
      this.#pending.push(makeCall());
    } catch (error) {
      if (!(error instanceof HoldfastError)) throw error;
      this.#parts.commits.answerWritten({ finish: (failure) => done(failure ?? error, undefined) });
    }
  }

  #all(
    act: JobAction,
    all: { state: JobState; queue?: string; name?: string },
    by: ActionOrigin,
    done: Done<ActionOutcome>,
  ): ActCall {
    const { table } = this.#parts;
    const state = stateNumber(all.state);
    const filter = { state, queue: all.queue, name: all.name };
    const call = new ActCall(act, by, [], state, done);
    if (!rejectsEvent(state, EVENT[act.kind])) {
      call.choice = new JobSelection(table, filter);
      return call;
    }
    const count = countJobs(table, filter);
    if (count > 0) call.skip(all.state, count);
    return call;
  }

  #work(): void {
    // Before anything is done: the jobs of each act are those of the moment when it was called.
    if (this.#pending.some((call) => !this.#choose(call))) return;
    for (let call = this.#pending[0]; call !== undefined; call = this.#pending[0]) {
      this.#slice(call);
      if (call.next < call.ids.length) return;
      this.#pending.shift();
      this.#parts.commits.answerAllDurable(call);
    }
  }

  /** @returns whether its jobs are chosen */
  #choose(call: ActCall): boolean {
    const { choice } = call;
    if (choice === undefined) return true;
    this.#looksLeft -= choice.look(this.#looksLeft);
    if (!choice.isDone) return false;
    call.ids = choice.take();
    call.choice = undefined;
    return true;
  }

  #slice(call: ActCall): void {
    const { table } = this.#parts;
    const event = EVENT[call.act.kind];
    const end = Math.min(call.ids.length, call.next + this.#left);
    this.#left -= end - call.next;
    let count = 0;
    for (; call.next < end; call.next++) {
      const slot = table.ids.find(call.ids[call.next]!);
      const state = slot === NONE ? undefined : table.columns.state[slot]!;
      if (state === undefined) call.skip('missing', 1);
      else if (rejectsEvent(state, event) || state !== (call.state ?? state)) call.skip(stateName(state), 1);
      else if (call.asOf !== undefined && !unchangedSince(table, slot, call.asOf)) call.skip(stateName(state), 1);
      else if (call.act.kind === 'transfer' && this.#isIn(slot, call.act.queue)) call.skip(stateName(state), 1);
      else this.#slots[count++] = slot;
    }
    if (count === 0) return;
    const by = this.#fittingBy(call, count);
    if (by === undefined) {
      this.#leaveOut(call, count);
      return;
    }
    call.done += count;
    this.#apply(call.act, by, count);
  }

  /** Who acts and why, as there is room to write it for the jobs of this slice; `undefined` where there is none. */
  #fittingBy({ act, by, briefBy, ids, next, done }: ActCall, count: number): ActionBytes | undefined {
    const { room } = this.#parts;
    if (act.kind !== 'cancel' && act.kind !== 'remove') {
      // It frees nothing on its way, so it is not begun unless all of it fits.
      const jobs = done === 0 ? count + ids.length - next : count;
      return this.#bytesOf(act, by, count, jobs) <= room.bytesFor('change') ? by : undefined;
    }
    if (this.#bytesOf(act, by, count, count) <= room.bytesFor('text')) return by;
    const roomBytes = room.bytesFor(act.kind === 'remove' ? 'removal' : 'upkeep');
    return this.#bytesOf(act, briefBy, count, count) <= roomBytes ? briefBy : undefined;
  }

  /** About what the act writes for so many jobs, if they are like the `count` of this slice. */
  #bytesOf(act: JobAction, by: ActionBytes, count: number, jobs: number): number {
    if (act.kind === 'redrive') return jobs * (RECORD_HEADER_BYTES + redriveBodyBytes(by));
    const parts = ACTION_PARTS[act.kind];
    const records = Math.ceil(jobs / ACT_SLICE_JOBS) * (act.kind === 'transfer' ? this.#byQueue(count).size : 1);
    return (
      records * RECORD_HEADER_BYTES + (records - 1) * actionBodyBytes(parts, by, 0) + actionBodyBytes(parts, by, jobs)
    );
  }

  /** A refusal says that nothing was changed. So once something was, jobs without room are skipped instead. */
  #leaveOut(call: ActCall, count: number): void {
    const { table, room } = this.#parts;
    if (call.done > 0) {
      for (const slot of this.#slots.subarray(0, count)) call.skip(stateName(table.columns.state[slot]!), 1);
      return;
    }
    call.refusal = room.refusal();
    call.next = call.ids.length;
  }

  #isIn(slot: number, queue: string): boolean {
    return this.#parts.table.shapeOf(slot).queue === queue;
  }

  #apply(act: JobAction, by: ActionBytes, count: number): void {
    if (act.kind === 'transfer') this.#transfer(act.queue, by, count);
    else if (act.kind !== 'redrive') this.#applyTogether(act, by, count);
    else for (let index = 0; index < count; index++) this.#redrive(this.#slots[index]!, by);
  }

  #redrive(slot: number, by: ActionBytes): void {
    const { table, commits, events, clock } = this.#parts;
    const atMs = clock.now();
    const bodyBytes = redriveBodyBytes(by);
    commits.room(bodyBytes);
    const record = commits.reserve(RECORD.redrive, bodyBytes);
    encodeRedrive(record, { atMs, id: table.columns.id[slot]!, previous: table.columns.history[slot]! }, by);
    if (events.isOn) events.job('redriven', slot);
    table.redrive(slot, atMs, record.location);
  }

  /** One record for those of each queue. */
  #transfer(to: string, by: ActionBytes, count: number): void {
    const { table, commits, clock } = this.#parts;
    const { transfer } = ACTION_PARTS;
    const atMs = clock.now();
    for (const [from, group] of this.#byQueue(count)) {
      const queues = queueBytes(from, to);
      const bodyBytes = actionBodyBytes(transfer, by, group.length, queues);
      commits.room(bodyBytes);
      const record = commits.reserve(RECORD.transfer, bodyBytes);
      const { location } = record;
      const writer = encodeActionHead(record, transfer, { atMs, priority: 0, count: group.length }, by, queues);
      for (const slot of group) {
        encodeActionItem(writer, transfer, table.columns.id[slot]!, table.columns.history[slot]!);
        table.transfer(slot, from, to, location);
      }
    }
  }

  #byQueue(count: number): Map<string, number[]> {
    const groups = new Map<string, number[]>();
    for (const slot of this.#slots.subarray(0, count)) {
      const { queue } = this.#parts.table.shapeOf(slot);
      const group = groups.get(queue);
      if (group === undefined) groups.set(queue, [slot]);
      else group.push(slot);
    }
    return groups;
  }

  #tellCancelled(leases: readonly EngineLeaseRef[]): void {
    const { commits, onLeasesCancelled } = this.#parts;
    commits.answerWritten({
      finish: (error) => {
        if (error === undefined) onLeasesCancelled(leases);
      },
    });
  }

  /** One record for all of them. */
  #applyTogether(act: Exclude<JobAction, { kind: 'redrive' | 'transfer' }>, by: ActionBytes, count: number): void {
    const { table, commits, events, clock } = this.#parts;
    const { columns } = table;
    const parts = ACTION_PARTS[act.kind];
    const atMs = clock.now();
    const bodyBytes = actionBodyBytes(parts, by, count);
    commits.room(bodyBytes);
    const record = commits.reserve(RECORD[act.kind], bodyBytes);
    const { location } = record;
    const priority = act.kind === 'reprioritise' ? act.priority : 0;
    const writer = encodeActionHead(record, parts, { atMs, priority, count }, by);
    const leases: EngineLeaseRef[] = [];
    for (let index = 0; index < count; index++) {
      const slot = this.#slots[index]!;
      const id = columns.id[slot]!;
      encodeActionItem(writer, parts, id, columns.history[slot]!);
      if (act.kind === 'runNow') table.runNow(slot, atMs, location);
      else if (act.kind === 'reprioritise') table.reprioritise(slot, priority, location);
      else {
        if (events.isOn) events.job(act.kind === 'cancel' ? 'cancelled' : 'removed', slot);
        if (act.kind === 'cancel') this.#parts.ends.failed(slot, 'cancelled');
        else this.#parts.ends.removed(slot);
        if (columns.state[slot] === STATE.leased) leases.push({ id, token: table.tokenOf(slot) });
        if (act.kind === 'cancel') table.cancel(slot, atMs, location);
        else table.remove(slot);
      }
    }
    if (leases.length > 0) this.#tellCancelled(leases);
  }
}
