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
export interface EventSourcePort {
  close(): void;
}

export interface SourceListener {
  onOpen(): void;
  /** The connection was lost. The browser reconnects automatically. */
  onBroken(): void;
  /** The server rejected the request. The browser does not reconnect. */
  onRefused(): void;
  onEvent(event: ServerSentEvent): void;
}

export interface StreamWorld {
  /** Runs `call` once this tab holds the lock, and keeps the lock until the returned promise settles. */
  lead(call: () => Promise<void>): void;
  openSource(listener: SourceListener): EventSourcePort;
  post(message: TabMessage): void;
  onMessage(listen: (message: TabMessage) => void): void;
  /** Starts an interval timer and returns a function that stops it. */
  every(ms: number, call: () => void): () => void;
  after(ms: number, call: () => void): void;
  now(): number;
}

const STATUS_MS = 4_000;
const SILENT_MS = 10_000;
const REFUSED_AGAIN_MS = 60_000;

export class EventStream {
  readonly #world: StreamWorld;
  readonly #onEvent: (event: ServerSentEvent) => void;
  readonly #listeners = new Set<() => void>();
  #open = false;
  #heardAtMs = Number.NEGATIVE_INFINITY;

  constructor(world: StreamWorld, onEvent: (event: ServerSentEvent) => void) {
    this.#world = world;
    this.#onEvent = onEvent;
    world.onMessage((message) => this.#hear(message));
    world.every(STATUS_MS, () => this.#notify());
    world.lead(() => this.#read());
  }

  /** Whether the stream is connected and the leader is responsive. */
  live(): boolean {
    return this.#open && this.#world.now() - this.#heardAtMs < SILENT_MS;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #read(): Promise<void> {
    this.#openSource();
    this.#world.every(STATUS_MS, () => this.#tell({ kind: 'status', open: this.#open }));
    // Never resolves, so the lock is held until the tab closes.
    return new Promise(() => undefined);
  }

  #openSource(): void {
    const status = (open: boolean) => this.#tell({ kind: 'status', open });
    const source = this.#world.openSource({
      onOpen: () => status(true),
      onBroken: () => status(false),
      onRefused: () => {
        source.close();
        status(false);
        this.#world.after(REFUSED_AGAIN_MS, () => this.#openSource());
      },
      onEvent: (event) => this.#tell({ kind: 'event', event }),
    });
  }

  /** Delivers a message to all tabs, including this one. */
  #tell(message: TabMessage): void {
    this.#world.post(message);
    this.#hear(message);
  }

  #hear(message: TabMessage): void {
    this.#heardAtMs = this.#world.now();
    if (message.kind === 'event') this.#onEvent(message.event);
    this.#open = message.kind === 'event' ? true : message.open;
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
