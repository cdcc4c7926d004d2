import type { StoreEvent, StoreEventData } from '@holdfast/contract';
import {
  type BackgroundTask,
  type CheckedEvents,
  EventBuffer,
  Listening,
  realTime,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import type { JobIds } from '../rows/job-ids.js';
import type { EventRow, SqlDatabase } from '../statements.js';

const PAGE_EVENTS_MAX = 500;
const READ_EVENTS_MAX = 10_000;
const POLL_MS = 250;
/** Polling continues this long after the last listener leaves, in case it reconnects. */
const LINGER_MS = 60_000;
/** Processes write events for this long after a listener last registered. */
const LISTENING_MS = 120_000;
/** An event can commit after one with a higher id. Such late events are looked for this long. */
const LATE_MS = 5000;
const RUNS_MAX = 0xffffff;

/**
 * Polls the event table for the events of all processes while this process has listeners. Cursors are local to a
 * process, so a listener that resumes on another process gets a `gap` event.
 */
export class EventFeed {
  readonly #database: SqlDatabase;
  readonly #jobIds: JobIds;
  readonly #buffer: EventBuffer;
  readonly #task: BackgroundTask;
  /** Events up to this id are no longer queried. */
  #floor = 0;
  /** The ids above the floor that were read, with the time of reading. */
  readonly #seen = new Map<number, number>();
  #listeners = 0;
  #lastLeftAtMs = 0;
  #ended = false;
  /** Whether the floor has been set to the last event before listening began. */
  #hasBegun = false;
  #started: Promise<void> | undefined;
  #reading: Promise<void> | undefined;
  #poll: NodeJS.Timeout | undefined;
  #waiting: (() => void)[] = [];

  constructor(database: SqlDatabase, jobIds: JobIds, processId: number, task: BackgroundTask) {
    this.#task = task;
    this.#database = database;
    this.#jobIds = jobIds;
    this.#buffer = new EventBuffer(processId % RUNS_MAX, STORE_LIMITS.eventsKept);
  }

  /** Pending while a listener registers. Store calls wait for it, so that their events are written. */
  get ready(): Promise<void> | undefined {
    return this.#started;
  }

  /** Delivers events from this call on, not from the first `next()`. */
  listen(request: CheckedEvents, signal: AbortSignal | undefined): AsyncIterableIterator<StoreEvent> {
    const { after = this.#buffer.cursor } = request;
    this.#listeners++;
    const listening = new Listening(signal, () => this.#left());
    if (this.#poll === undefined) this.#start();
    return listening.over(this.#follow({ ...request, after }, listening));
  }

  /** Continues from the latest event, after a gap. A database that has lost events reuses their ids. */
  restart(): void {
    this.#hasBegun = false;
  }

  end(): void {
    this.#ended = true;
    realTime.clearInterval(this.#poll);
    this.#wake();
  }

  async *#follow(request: CheckedEvents, listening: Listening): AsyncGenerator<StoreEvent, undefined> {
    try {
      await this.#started;
      // A read in flight may have started before the latest events were written.
      await this.#reading;
      await this.#read();
      for (let after = request.after; !this.#ended && !listening.isOver;) {
        const { events, cursor } = this.#buffer.read({ ...request, after: after! }, PAGE_EVENTS_MAX, realTime.now());
        after = cursor;
        for (const event of events) {
          if (listening.isOver) return;
          yield event;
        }
        if (events.length === 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
      }
    } finally {
      listening.end();
    }
  }

  #left(): void {
    this.#listeners--;
    this.#lastLeftAtMs = realTime.monotonicMs();
    this.#wake();
  }

  #start(): void {
    this.#poll = realTime.setInterval(() => void this.#read(), POLL_MS);
    this.#hasBegun = false;
    this.#started = this.#task.watch(this.#begin());
    void this.#started.then(() => {
      this.#started = undefined;
    });
  }

  async #begin(): Promise<void> {
    await this.#database.run('listenOn', [LISTENING_MS]);
    const [last] = await this.#database.run('lastEvent', []);
    this.#floor = last?.id ?? 0;
    this.#seen.clear();
    this.#hasBegun = true;
  }

  /** Events since listening began cannot be distinguished from older ones, so listeners get a gap. */
  async #beginLate(): Promise<void> {
    await this.#begin();
    this.#buffer.interrupt();
  }

  /** Never rejects. Events that are written while the database is unreachable are delivered afterwards. */
  #read(): Promise<void> {
    this.#reading ??= this.#task.watch(this.#readNew()).finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  async #readNew(): Promise<void> {
    if (this.#listeners === 0 && realTime.monotonicMs() - this.#lastLeftAtMs > LINGER_MS) return this.#stop();
    await this.#started;
    if (!this.#hasBegun) await this.#beginLate();
    await this.#database.run('listenOn', [LISTENING_MS]);
    for (let rows = READ_EVENTS_MAX; rows === READ_EVENTS_MAX;) {
      const events = await this.#database.run('events', [this.#floor, [...this.#seen.keys()], READ_EVENTS_MAX]);
      for (const event of events) this.#record(event);
      rows = events.length;
    }
    this.#raiseFloor();
    this.#wake();
  }

  #record(row: EventRow): void {
    this.#seen.set(row.id, realTime.monotonicMs());
    this.#buffer.record(this.#toEvent(row), row.at_ms);
  }

  #raiseFloor(): void {
    for (const [id, atMs] of this.#seen) {
      if (realTime.monotonicMs() - atMs < LATE_MS) return;
      this.#seen.delete(id);
      this.#floor = Math.max(this.#floor, id);
    }
  }

  #stop(): void {
    this.#task.reset();
    realTime.clearInterval(this.#poll);
    this.#poll = undefined;
    this.#buffer.interrupt();
  }

  #toEvent(row: EventRow): StoreEventData {
    const { count, attempt } = row;
    const kind = row.kind as Exclude<StoreEventData['kind'], 'gap' | 'clockJumped'>;
    const queue = row.queue;
    if (kind === 'enqueued') return { kind, queue, count: count ?? 0 };
    if (kind === 'paused' || kind === 'resumed') return { kind, queue, actor: row.actor ?? '' };
    const facts = { id: this.#jobIds.id(row.number ?? 0), queue, name: row.name ?? '' };
    if (kind === 'leaseExpired') return { kind, ...facts, attempt: attempt ?? 0, worker: row.worker ?? '' };
    if (kind !== 'retried' && kind !== 'dead') return { kind, ...facts };
    const error = { class: row.error_class ?? '', message: row.error_message ?? '' };
    return { kind, ...facts, attempt: attempt ?? 0, error };
  }

  #wake(): void {
    for (const wake of this.#waiting.splice(0)) wake();
  }
}
