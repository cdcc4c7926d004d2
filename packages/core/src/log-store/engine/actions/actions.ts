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
import { type DebounceExemptions, debounceExemptionsOf } from '@holdfast/contract/internal';
import { parseId } from '../../identity.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import { unchangedSince } from '../../state/jobs/as-of.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { countJobs } from '../../state/jobs/job-scan.js';
import { EVENT, rejectsEvent, STATE, stateName, stateNumber } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type ActionBytes, actionBytes } from '../../state/records/action-records.js';
import type { Call, Commits, DurableCall } from '../commit/commits.js';
import { enableFeatures, type FeatureParts, featuresAwaitSync } from '../commit/log-features.js';
import { type DiskBudget, truncateForSpace } from '../disk-space/disk-budget.js';
import type { Applied, Done, JobAction } from '../engine-calls.js';
import type { Notices } from '../entries/notices.js';
import { blockedByKeyTest } from '../queries/blocked-by-key.js';
import type { JobSearch } from '../queries/job-search.js';
import { ACTION_SLICE_JOBS, type ActionWriter } from './action-writer.js';
import type { EndWriter } from './end-writer.js';
import { JobSelection } from './job-selection.js';

export interface ActionParts extends FeatureParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly actionWriter: ActionWriter;
  readonly notices: Notices;
  readonly endWriter: EndWriter;
  readonly search: JobSearch;
  readonly clock: Clock;
  readonly storeTag: string;
}

/** Table slots that all actions together scan per turn to select their jobs. This also takes 1 to 2 ms. */
export const ACTION_SLICE_SLOTS = 20_000;

/** The progress of one operator action through its selected jobs. */
class ActionCall implements DurableCall {
  seq = 0;
  readonly bytes = 0;
  readonly action: JobAction;
  readonly by: ActionBytes;
  /** Used instead of `by` when the disk has no space for the full reason. */
  readonly truncatedBy: ActionBytes;
  /** The selected jobs in processing order; 0 stands for an unknown id. Empty until the selection is complete. */
  ids: readonly number[] | Float64Array;
  /** Set while the table is being scanned for the jobs. */
  selector: JobSelection | undefined;
  /** The state that the jobs must still be in; `undefined` if they were selected by id. */
  readonly state: number | undefined;
  /** Jobs selected by id are skipped if they changed after this point. */
  isUnchanged: ((slot: number) => boolean) | undefined;
  /** Cursor of the next batch of a planned action. */
  nextBatch: string | undefined;
  /** Set if the disk had no space for any part of the action. */
  rejection: HoldfastError | undefined;
  applied: Applied<ActionOutcome> | undefined;
  exemptions: DebounceExemptions = {};
  next = 0;
  done = 0;
  readonly skipped: Partial<Record<JobState | 'missing', number>> = {};
  readonly #done: Done<ActionOutcome>;

  constructor(
    action: JobAction,
    by: ActionOrigin,
    ids: readonly number[] | Float64Array,
    state: number | undefined,
    done: Done<ActionOutcome>,
  ) {
    this.action = action;
    this.by = actionBytes(by.actor, by.reason);
    this.truncatedBy = actionBytes(by.actor, truncateForSpace(by.reason ?? ''));
    this.ids = ids;
    this.state = state;
    this.#done = done;
  }

  skip(why: JobState | 'missing', count: number): void {
    this.skipped[why] = (this.skipped[why] ?? 0) + count;
  }

  durable(): void {}

  /** The bits of `LOG_FEATURE` that the action's records need. */
  get features(): number {
    return this.action.kind === 'reschedule' ? LOG_FEATURE.reschedule : 0;
  }

  get outcome(): ActionOutcome {
    const { done, skipped, nextBatch } = this;
    const matched = Object.values(skipped).reduce((sum, count) => sum + count, done);
    return { matched, done, skipped, ...(nextBatch === undefined ? {} : { next: nextBatch }) };
  }

  finish(failure: HoldfastError | undefined): void {
    const error = failure ?? this.rejection;
    this.#done(error, error === undefined ? this.outcome : undefined);
  }
}

/** Applies operator actions in call order, one slice per turn. */
export class Actions {
  readonly #parts: ActionParts;
  readonly #pending: ActionCall[] = [];
  readonly #slots = new Uint32Array(ACTION_SLICE_JOBS);
  /** Remaining job budget of this turn. */
  #left = ACTION_SLICE_JOBS;
  #slotsLeft = ACTION_SLICE_SLOTS;

  constructor(parts: ActionParts) {
    this.#parts = parts;
  }

  get isBusy(): boolean {
    return this.#pending.length > 0;
  }

  start(
    action: JobAction,
    selection: Selection,
    by: ActionOrigin,
    done: Done<ActionOutcome>,
    applied?: Applied<ActionOutcome>,
  ): void {
    const call = this.#admit(() => {
      if ('ids' in selection) return this.#byId(action, selection, by, done);
      if ('asOf' in selection) return this.#batch(action, selection, by, done);
      return this.#all(action, selection.all, by, done);
    }, done);
    if (call !== undefined) {
      call.applied = applied;
      call.exemptions = debounceExemptionsOf(selection);
      this.#pending.push(call);
    }
    this.#work();
  }

  /** Processes this turn's slice and resets the budgets. */
  endTurn(): void {
    this.#work();
    this.#left = ACTION_SLICE_JOBS;
    this.#slotsLeft = ACTION_SLICE_SLOTS;
  }

  /** Monotonic time of the next slice: now, or Infinity if no action can proceed. */
  nextMs(): number {
    return this.#nextCall() === undefined ? Number.POSITIVE_INFINITY : this.#parts.clock.monotonicMs();
  }

  /** The oldest action, unless it needs a feature bit that cannot be set until the running sync ends. */
  #nextCall(): ActionCall | undefined {
    const call = this.#pending[0];
    return call === undefined || featuresAwaitSync(this.#parts, call.features) ? undefined : call;
  }

  /** Removes the unfinished actions after an engine failure. They may be partly applied. */
  takeAll(): Call[] {
    return this.#pending.splice(0);
  }

  #byId(action: JobAction, { ids: texts, asOf }: NamedJobs, by: ActionOrigin, done: Done<ActionOutcome>): ActionCall {
    const ids = [...new Set(texts)].map((text) => parseId(this.#parts.storeTag, text) ?? 0);
    const call = new ActionCall(action, by, ids, undefined, done);
    if (asOf !== undefined) call.isUnchanged = unchangedSince(this.#parts.table, this.#parts.search.asOf(asOf));
    return call;
  }

  #batch(action: JobAction, batch: PlannedBatch, by: ActionOrigin, done: Done<ActionOutcome>): ActionCall {
    const { ids, next } = this.#parts.search.batch(batch);
    const call = new ActionCall(action, by, ids, stateNumber(batch.all.state), done);
    call.nextBatch = next;
    return call;
  }

  /** An invalid cursor or plan fails only this call, not the engine. */
  #admit(makeCall: () => ActionCall, done: Done<ActionOutcome>): ActionCall | undefined {
    try {
      return makeCall();
    } catch (error) {
      if (!(error instanceof HoldfastError)) throw error;
      this.#parts.commits.completeWhenWritten({ finish: (failure) => done(failure ?? error, undefined) });
      return undefined;
    }
  }

  #all(
    action: JobAction,
    all: { state: JobState; queue?: string; name?: string },
    by: ActionOrigin,
    done: Done<ActionOutcome>,
  ): ActionCall {
    const { table } = this.#parts;
    const state = stateNumber(all.state);
    const filter = { state, queue: all.queue, name: all.name };
    const call = new ActionCall(action, by, [], state, done);
    if (isAllowed(action, state)) {
      call.selector = new JobSelection(table, filter);
      return call;
    }
    const count = countJobs(table, filter);
    if (count > 0) call.skip(all.state, count);
    return call;
  }

  #work(): void {
    // Complete all selections before changing anything, so that each action sees the jobs as of its own call.
    if (this.#pending.some((call) => !this.#select(call))) return;
    for (let call = this.#nextCall(); call !== undefined; call = this.#nextCall()) {
      this.#slice(call);
      if (call.next < call.ids.length) return;
      this.#pending.shift();
      if (call.rejection === undefined) call.applied?.(call.outcome);
      this.#parts.commits.completeWhenAllDurable(call);
    }
  }

  /** Advances the selection. Returns true once it is complete. */
  #select(call: ActionCall): boolean {
    const { selector } = call;
    if (selector === undefined) return true;
    this.#slotsLeft -= selector.scan(this.#slotsLeft);
    if (!selector.isDone) return false;
    call.ids = selector.take();
    call.selector = undefined;
    return true;
  }

  #slice(call: ActionCall): void {
    const { table, clock } = this.#parts;
    const isBlocked = blockedByKeyTest(table, clock.now(), call.exemptions);
    const end = Math.min(call.ids.length, call.next + this.#left);
    this.#left -= end - call.next;
    let count = 0;
    for (; call.next < end; call.next++) {
      const slot = table.ids.find(call.ids[call.next]!);
      const state = slot === NONE ? undefined : table.columns.state[slot]!;
      if (state === undefined) call.skip('missing', 1);
      else if (!isAllowed(call.action, state) || state !== (call.state ?? state)) call.skip(stateName(state), 1);
      else if (call.isUnchanged?.(slot) === false) call.skip(stateName(state), 1);
      else if (this.#isExempt(slot, call.action, isBlocked)) call.skip(stateName(state), 1);
      else this.#slots[count++] = slot;
    }
    if (count === 0) return;
    const slots = this.#slots.subarray(0, count);
    const by = this.#fittingBy(call, slots);
    if (by === undefined) {
      this.#leaveOut(call, slots);
      return;
    }
    enableFeatures(this.#parts, call.features);
    call.done += count;
    if (call.action.kind === 'end') this.#parts.endWriter.apply(call.action.ending, by, slots);
    else this.#parts.actionWriter.apply(call.action, by, slots);
    this.#parts.notices.copyJobs(clock.now());
  }

  /** Returns the actor and reason to record for this slice, shortened if necessary; `undefined` if nothing fits. */
  #fittingBy({ action, by, truncatedBy, ids, next, done }: ActionCall, slots: Uint32Array): ActionBytes | undefined {
    const { diskBudget, actionWriter, endWriter } = this.#parts;
    if (action.kind === 'end') {
      return endWriter.bytesOf(action.ending, by, slots) <= diskBudget.bytesFor('upkeep') ? by : undefined;
    }
    if (action.kind !== 'cancel' && action.kind !== 'remove') {
      // These actions free no space, so they start only if all of their records fit.
      const jobs = slots.length + (done === 0 ? ids.length - next : 0);
      return actionWriter.bytesOf(action, by, slots, jobs) <= diskBudget.bytesFor('change') ? by : undefined;
    }
    if (actionWriter.bytesOf(action, by, slots) <= diskBudget.bytesFor('text')) return by;
    const availableBytes = diskBudget.bytesFor(action.kind === 'remove' ? 'removal' : 'upkeep');
    return actionWriter.bytesOf(action, truncatedBy, slots) <= availableBytes ? truncatedBy : undefined;
  }

  /**
   * Handles a slice that does not fit on the disk. A rejection promises that nothing changed, so once the action has
   * changed a job, the slice is skipped instead.
   */
  #leaveOut(call: ActionCall, slots: Uint32Array): void {
    const { table, diskBudget } = this.#parts;
    if (call.done > 0) {
      for (const slot of slots) call.skip(stateName(table.columns.state[slot]!), 1);
      return;
    }
    call.rejection = diskBudget.rejection();
    call.next = call.ids.length;
  }

  /** Whether the action skips this job although its state allows it. */
  #isExempt(slot: number, action: JobAction, isBlocked: (slot: number) => boolean): boolean {
    const { table } = this.#parts;
    if (action.kind === 'transfer') return table.shapeOf(slot).queue === action.queue;
    if (action.kind === 'cancel' || action.kind === 'remove' || action.kind === 'reprioritise') return false;
    if (table.columns.state[slot] !== STATE.dead) return table.columns.suspensions.has(slot);
    const takesKey = action.kind === 'redrive' && table.debounces.keyOf(slot) !== undefined;
    return takesKey ? isBlocked(slot) : table.hasFailed(slot);
  }
}

function isAllowed({ kind }: JobAction, state: number): boolean {
  if (kind !== 'end') return !rejectsEvent(state, EVENT[kind]);
  return state === STATE.scheduled || state === STATE.ready || state === STATE.dead;
}
