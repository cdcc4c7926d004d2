import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import type { BulkOperationResponse, Clock, JobStore, ServerSentEvent } from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf, realTime } from '@holdfast/contract/internal';
import { isOver, Operator } from '@holdfast/core/internal/operator';
import { Injectable, type OnModuleDestroy } from '@nestjs/common';
import { ApiError } from '../http/api-error.js';
import { overviewText } from '../http/overview-text.js';

const TICK_MS = 1000;
const PING_MS = 15_000;
/** Streams are closed after this time, so that `authorize` runs again. Clients reconnect automatically. */
const STREAM_MS_MAX = 15 * 60_000;
const STREAMS_MAX = 100;
const STREAMS_PER_ACTOR_MAX = 10;
/** The number of recent events that can be replayed to a reconnecting client. */
const HISTORY_MAX = 100;
/** A client with more unsent data than this has stopped reading, and is disconnected. */
const UNSENT_BYTES_MAX = 1024 * 1024;

interface Listener {
  readonly actor: string;
  readonly response: ServerResponse;
  readonly form: 'full' | 'brief';
  readonly untilMs: number;
  pingAtMs: number;
}

/** The brief form of a `counts` event has the totals, but no queues. */
type SentEvent = { readonly number: number } & Readonly<Record<Listener['form'], Buffer>>;

type BroadcastEvent = Exclude<ServerSentEvent['event'], 'hello' | 'resync'>;

/**
 * Polls the store's counters once per second while any client is connected, and broadcasts the changes as server-sent
 * events. It polls because recording an event per job would slow down every job.
 */
@Injectable()
export class EventStreams implements OnModuleDestroy {
  readonly #store: JobStore;
  readonly #task: BackgroundTask;
  readonly #snapshots: Operator['views']['queues'];
  readonly #operations: Operator['bulkOperations'];
  readonly #clock: Pick<Clock, 'now'>;
  readonly #run = randomBytes(4).toString('hex');
  readonly #listeners = new Set<Listener>();
  readonly #history: SentEvent[] = [];
  #number = 0;
  #lastCounts = '';
  readonly #lastOperations = new Map<string, string>();
  #timer: NodeJS.Timeout | undefined;
  #isPolling = false;
  #isShuttingDown = false;

  constructor({ store, views, bulkOperations, clock }: Operator) {
    this.#store = store;
    this.#task = backgroundTasksOf(store).create('dashboard updates');
    this.#snapshots = views.queues;
    this.#operations = bulkOperations;
    this.#clock = clock;
  }

  /** @throws ApiError if too many streams are open, in total or for this actor */
  admit(actor: string): void {
    const own = [...this.#listeners].filter((listener) => listener.actor === actor).length;
    if (this.#listeners.size < STREAMS_MAX && own < STREAMS_PER_ACTOR_MAX) return;
    throw new ApiError(
      429,
      'TOO_MANY_STREAMS',
      'Too many event streams are open. Close a dashboard tab, or poll the API instead.',
    );
  }

  /** Subscribes a client, and first replays the events that it missed after `lastEventId`. */
  open(actor: string, response: ServerResponse, lastEventId: string | undefined, withQueues = true): void {
    // The client left during `authorize`. Its 'close' event has already fired, so its slot would never be freed.
    if (response.destroyed) return;
    // Shutdown can take minutes and clients reconnect within seconds. A new stream would keep the server open.
    if (this.#isShuttingDown) return void response.end();
    const nowMs = realTime.monotonicMs();
    const form = withQueues ? 'full' : 'brief';
    const listener: Listener = { actor, response, form, untilMs: nowMs + STREAM_MS_MAX, pingAtMs: nowMs + PING_MS };
    this.#listeners.add(listener);
    response.on('close', () => this.#drop(listener));
    const missed = this.#missed(lastEventId);
    const serverTimeMs = this.#clock.now();
    const hello = JSON.stringify({ serverTimeMs, resumed: missed !== undefined });
    response.write(this.#text('hello', hello, this.#number - (missed?.length ?? 0)));
    if (missed === undefined && lastEventId !== undefined) {
      response.write(this.#text('resync', JSON.stringify({ serverTimeMs }), this.#number));
    }
    for (const event of missed ?? []) response.write(event[form]);
    this.#timer ??= realTime.setInterval(() => void this.#tick(), TICK_MS).unref();
  }

  /** Runs before `beforeApplicationShutdown`, in which other modules may wait for open responses. */
  onModuleDestroy(): void {
    this.#isShuttingDown = true;
    for (const listener of [...this.#listeners]) this.#drop(listener);
  }

  #missed(lastEventId: string | undefined): SentEvent[] | undefined {
    const [run, number] = lastEventId?.split('-') ?? [];
    const last = Number(number);
    const first = this.#history[0]?.number ?? this.#number + 1;
    if (run !== this.#run || !Number.isInteger(last) || last < first - 1 || last > this.#number) return undefined;
    return this.#history.filter((event) => event.number > last);
  }

  async #tick(): Promise<void> {
    const nowMs = realTime.monotonicMs();
    for (const listener of [...this.#listeners]) this.#keepAlive(listener, nowMs);
    if (this.#isPolling || this.#listeners.size === 0) return;
    this.#isPolling = true;
    await this.#task.watch(this.#poll());
    this.#isPolling = false;
    if (this.#listeners.size === 0) this.#task.reset();
  }

  async #poll(): Promise<void> {
    const { shown, json } = await this.#snapshots.fresh();
    const health = this.#store.health();
    const serverTimeMs = this.#clock.now();
    const counts = JSON.stringify([
      health,
      shown.queues.map(({ name, counts: by, retrying, paused }) => [name, by, retrying, paused]),
    ]);
    if (counts !== this.#lastCounts) {
      this.#lastCounts = counts;
      const brief = JSON.stringify({ serverTimeMs, health, ...shown, queues: [] });
      this.#broadcast('counts', overviewText(serverTimeMs, health, json), brief);
    }
    if (!(await this.#operations.hasRuns()) && this.#lastOperations.size === 0) return;
    for (const operation of await this.#operations.list()) {
      const text = JSON.stringify(operation);
      const hasChanged = this.#lastOperations.get(operation.id) !== text;
      if (hasChanged && (!isOver(operation) || this.#lastOperations.has(operation.id))) {
        this.#broadcast('operation', JSON.stringify({ serverTimeMs, operation } satisfies BulkOperationResponse));
      }
      if (isOver(operation)) this.#lastOperations.delete(operation.id);
      else this.#lastOperations.set(operation.id, text);
    }
  }

  #broadcast(event: BroadcastEvent, full: string, brief = full): void {
    const number = ++this.#number;
    // Encoded once here, because writing a string would encode it again for each client.
    const encode = (data: string): Buffer => Buffer.from(this.#text(event, data, number));
    const sent = { number, full: encode(full), brief: encode(brief) };
    this.#history.push(sent);
    if (this.#history.length > HISTORY_MAX) this.#history.shift();
    for (const { response, form } of this.#listeners) response.write(sent[form]);
  }

  /** @param data single-line JSON */
  #text(event: ServerSentEvent['event'], data: string, number: number): string {
    return `event: ${event}\nid: ${this.#run}-${number}\ndata: ${data}\n\n`;
  }

  #keepAlive(listener: Listener, nowMs: number): void {
    if (listener.response.writableLength > UNSENT_BYTES_MAX) {
      this.#drop(listener);
      // Otherwise the connection and its unsent data would stay in memory until the client reads again.
      listener.response.destroy();
    } else if (nowMs > listener.untilMs) this.#drop(listener);
    else if (nowMs >= listener.pingAtMs) {
      listener.pingAtMs = nowMs + PING_MS;
      listener.response.write(': ping\n\n');
    }
  }

  #drop(listener: Listener): void {
    if (!this.#listeners.delete(listener)) return;
    listener.response.end();
    if (this.#listeners.size > 0) return;
    realTime.clearInterval(this.#timer);
    this.#task.reset();
    this.#timer = undefined;
  }
}
