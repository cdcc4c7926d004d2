import type { Clock, HoldfastError, JobError, StoreEventData } from '@holdfast/contract';
import { type CheckedEvents, EventBuffer, type EventsPage } from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import { formatId } from '../../identity.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Call, Commits } from '../commit/commits.js';
import type { Cancellable, Done, EngineEvents } from '../engine-calls.js';
import { ClockJumpDetector } from './clock-jump-detector.js';

export interface EventParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly clock: Clock;
  readonly storeTag: string;
  readonly epoch: number;
}

const PAGE_EVENTS_MAX = 500;
/** Minimum interval between responses to listeners, so that a busy engine delivers events in batches. */
const RESPONSE_INTERVAL_MS = 20;
/** Recording continues this long after the last listener left, in case it comes back. */
const ON_MS = 60_000;

class EventsCall implements Call, Cancellable {
  request: CheckedEvents;
  readonly deadlineMs: number;
  page: EventsPage | undefined;
  readonly #owner: Events;
  readonly #done: Done<EventsPage>;

  constructor(owner: Events, request: CheckedEvents, deadlineMs: number, done: Done<EventsPage>) {
    this.#owner = owner;
    this.request = request;
    this.deadlineMs = deadlineMs;
    this.#done = done;
  }

  cancel(): void {
    this.#owner.cancel(this);
  }

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.page : undefined);
  }
}

/**
 * Records store events and serves long polls for them. Without listeners `isOn` is false, and callers skip recording.
 */
export class Events {
  isOn = false;
  readonly #parts: EventParts;
  readonly #buffer: EventBuffer;
  readonly #clockJumps: ClockJumpDetector;
  #waiting: EventsCall[] = [];
  #onUntilMs = 0;
  #respondedAtMs = Number.NEGATIVE_INFINITY;
  /** Number of jobs enqueued per queue since the last response. */
  readonly #enqueued = new Map<string, number>();

  constructor(parts: EventParts) {
    this.#parts = parts;
    this.#buffer = new EventBuffer(parts.epoch, LIMITS.eventsKept);
    this.#clockJumps = new ClockJumpDetector(parts.clock);
  }

  pull({ waitMs, ...request }: EngineEvents, done: Done<EventsPage>): Cancellable {
    const nowMs = this.#parts.clock.monotonicMs();
    if (!this.isOn) this.#buffer.interrupt();
    this.isOn = true;
    // A clock jump during an idle period must be detected now, so that it is not reported to the new listener.
    this.#checkClock();
    // A new listener starts at the current position, so it also sees events that precede its first response.
    const { after = this.#buffer.cursor } = request;
    const call = new EventsCall(this, { ...request, after }, nowMs + waitMs, done);
    this.#waiting.push(call);
    return call;
  }

  /** A cancelled poll still gets an (empty) response, because the host keeps the call until then. */
  cancel(call: EventsCall): void {
    if (!this.#waiting.includes(call)) return;
    this.#waiting = this.#waiting.filter((other) => other !== call);
    this.#onUntilMs = this.#parts.clock.monotonicMs() + ON_MS;
    call.page = { events: [], cursor: call.request.after ?? this.#buffer.cursor };
    this.#parts.commits.completeWhenWritten(call);
  }

  record(event: StoreEventData): void {
    this.#buffer.record(event, this.#parts.clock.now());
  }

  /** Records an event for a job. Call this while the job is still in the table. */
  job(kind: 'completed' | 'cancelled' | 'redriven' | 'removed', slot: number): void {
    this.record({ kind, ...this.#facts(slot) });
  }

  attemptEnded(kind: 'retried' | 'dead', slot: number, { class: name, message }: JobError): void {
    const attempt = this.#parts.table.columns.attemptsOf(slot);
    this.record({ kind, ...this.#facts(slot), attempt, error: { class: name, message } });
  }

  leaseExpired(slot: number, worker: string): void {
    const attempt = this.#parts.table.columns.attemptsOf(slot);
    this.record({ kind: 'leaseExpired', ...this.#facts(slot), attempt, worker });
  }

  enqueued(slot: number): void {
    const { queue } = this.#parts.table.shapeOf(slot);
    this.#enqueued.set(queue, (this.#enqueued.get(queue) ?? 0) + 1);
  }

  /** Completes the polls that have events or have timed out. */
  endTurn(): void {
    this.#checkClock();
    const nowMs = this.#parts.clock.monotonicMs();
    if (this.#waiting.length === 0) {
      this.#turnOffAt(nowMs);
      return;
    }
    if (nowMs < this.#respondedAtMs + RESPONSE_INTERVAL_MS) return;
    this.#flushEnqueued();
    const wallMs = this.#parts.clock.now();
    this.#waiting = this.#waiting.filter((call) => {
      const page = this.#buffer.read(call.request, PAGE_EVENTS_MAX, wallMs);
      if (page.events.length === 0 && nowMs < call.deadlineMs) {
        call.request = { ...call.request, after: page.cursor };
        return true;
      }
      call.page = page;
      this.#respondedAtMs = nowMs;
      this.#onUntilMs = nowMs + ON_MS;
      this.#parts.commits.completeWhenWritten(call);
      return false;
    });
  }

  /** Monotonic time at which the next poll must be completed; Infinity if there is none. */
  nextMs(): number {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { request, deadlineMs } of this.#waiting) {
      const isBehind = this.#enqueued.size > 0 || request.after !== this.#buffer.cursor;
      nextMs = Math.min(nextMs, isBehind ? this.#respondedAtMs + RESPONSE_INTERVAL_MS : deadlineMs);
    }
    return nextMs;
  }

  /** Completes all polls with the events so far. Used when the store closes. */
  completeAll(): void {
    for (const call of this.#waiting.splice(0)) {
      call.page = this.#buffer.read(call.request, PAGE_EVENTS_MAX, this.#parts.clock.now());
      this.#parts.commits.completeWhenWritten(call);
    }
  }

  takeAll(): Call[] {
    return this.#waiting.splice(0);
  }

  #checkClock(): void {
    const byMs = this.#clockJumps.check();
    if (byMs !== 0) this.record({ kind: 'clockJumped', byMs });
  }

  #facts(slot: number) {
    const { table, storeTag } = this.#parts;
    const { queue, name } = table.shapeOf(slot);
    return { id: formatId(storeTag, table.columns.id[slot]!), queue, name };
  }

  #flushEnqueued(): void {
    if (this.#enqueued.size === 0) return;
    for (const [queue, count] of this.#enqueued) this.record({ kind: 'enqueued', queue, count });
    this.#enqueued.clear();
  }

  #turnOffAt(nowMs: number): void {
    if (nowMs < this.#onUntilMs) {
      this.#flushEnqueued();
      return;
    }
    this.isOn = false;
    this.#clockJumps.reset();
    this.#enqueued.clear();
    this.#buffer.interrupt();
  }
}
