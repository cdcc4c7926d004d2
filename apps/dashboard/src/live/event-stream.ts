import type { ServerSentEvent } from '@holdfast/contract';

/**
 * All tabs share one event stream, because browsers allow only six HTTP/1.1 connections per server. The tab that holds
 * the lock (the leader) reads the stream and broadcasts its events. When it closes, another tab takes over. Browsers
 * without the required APIs rely on polling alone.
 */

/** A message that the leader broadcasts to the other tabs. */
export type TabMessage =
  | { readonly kind: 'event'; readonly event: ServerSentEvent }
  /** Sent every few seconds and whenever the connection state changes. */
  | { readonly kind: 'status'; readonly open: boolean };

/** The part of `EventSource` that `EventStream` needs. */
interface EventSourcePort {
  close(): void;
}

export interface SourceListener {
  onOpen(): void;
  /** The connection was lost. The browser reconnects automatically. */
  onDisconnect(): void;
  /** The server rejected the request. The browser does not reconnect. */
  onRejected(): void;
  onEvent(event: ServerSentEvent): void;
}

export interface StreamEnvironment {
  /** Runs `call` once this tab holds the lock, and keeps the lock until the returned promise settles. */
  whenLeader(call: () => Promise<void>): void;
  openSource(listener: SourceListener): EventSourcePort;
  post(message: TabMessage): void;
  onMessage(listen: (message: TabMessage) => void): void;
  /** Starts an interval timer and returns a function that stops it. */
  every(ms: number, call: () => void): () => void;
  after(ms: number, call: () => void): void;
  now(): number;
}

const STATUS_INTERVAL_MS = 4_000;
const LEADER_TIMEOUT_MS = 10_000;
const REJECTED_RETRY_MS = 60_000;

export class EventStream {
  readonly #environment: StreamEnvironment;
  readonly #onEvent: (event: ServerSentEvent) => void;
  readonly #listeners = new Set<() => void>();
  #open = false;
  #lastMessageAtMs = Number.NEGATIVE_INFINITY;

  constructor(environment: StreamEnvironment, onEvent: (event: ServerSentEvent) => void) {
    this.#environment = environment;
    this.#onEvent = onEvent;
    environment.onMessage((message) => this.#receive(message));
    environment.every(STATUS_INTERVAL_MS, () => this.#notify());
    environment.whenLeader(() => this.#read());
  }

  /** Whether the stream is connected and the leader is responsive. */
  live(): boolean {
    return this.#open && this.#environment.now() - this.#lastMessageAtMs < LEADER_TIMEOUT_MS;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #read(): Promise<void> {
    this.#openSource();
    this.#environment.every(STATUS_INTERVAL_MS, () => this.#broadcast({ kind: 'status', open: this.#open }));
    // Never resolves, so the lock is held until the tab closes.
    return new Promise(() => undefined);
  }

  #openSource(): void {
    const status = (open: boolean) => this.#broadcast({ kind: 'status', open });
    const source = this.#environment.openSource({
      onOpen: () => status(true),
      onDisconnect: () => status(false),
      onRejected: () => {
        source.close();
        status(false);
        this.#environment.after(REJECTED_RETRY_MS, () => this.#openSource());
      },
      onEvent: (event) => this.#broadcast({ kind: 'event', event }),
    });
  }

  /** Delivers a message to all tabs, including this one. */
  #broadcast(message: TabMessage): void {
    this.#environment.post(message);
    this.#receive(message);
  }

  #receive(message: TabMessage): void {
    this.#lastMessageAtMs = this.#environment.now();
    if (message.kind === 'event') this.#onEvent(message.event);
    this.#open = message.kind === 'event' ? true : message.open;
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
