import type { Socket } from 'node:net';
import type { Clock, TimerHandle } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { FrameSplitter } from '../../protocol/socket/frame-splitter.js';
import { SOCKET_LIMITS } from '../../protocol/socket/socket-messages.js';
import { decodeValue, ValueWriter } from '../../protocol/socket/value-codec.js';

const PEER_SOCKET_LIMITS = {
  /** A connection is served for this long before the others get their turn. */
  turnMs: 5,
  /** While more than this is unsent, no further calls are read. */
  congestedBytes: 1024 * 1024,
  /** A connection that stays congested for this long is closed, unless its process holds leases. */
  congestedMsMax: 30_000,
  /** Calls that were already waiting can still produce results. A connection is closed when they add up to this. */
  unsentBytesMax: 128 * 1024 * 1024,
} as const;

export interface Received {
  readonly message: unknown;
  readonly bytes: number;
}

/**
 * The owner's end of a socket. It bounds the memory and the time that the other process can take: bytes are read only
 * as fast as calls are served, and calls are served only as fast as their results are read.
 */
export class PeerSocket {
  /** The limit for the next message. */
  messageBytesMax: number = SOCKET_LIMITS.helloBytesMax;
  /** A process that computes reads nothing, but keeps its leases. Those of a frozen process expire. */
  holdsLeases: () => boolean = () => false;
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #frames = new FrameSplitter();
  readonly #writer = new ValueWriter();
  #onReadable: () => void = () => {};
  #onClose: (() => void) | undefined;
  #turnEndsAtMs = 0;
  /** `read` returned nothing although a message may be waiting. */
  #isHeldBack = false;
  #isStopped = false;
  #isDisconnecting = false;
  #congestionTimer: TimerHandle | undefined;

  /** @param onClose Called once, however the connection ends, and before the other process can see that it has. */
  constructor(socket: Socket, clock: Clock, onClose: () => void) {
    this.#socket = socket;
    this.#clock = clock;
    this.#onClose = onClose;
    socket.on('data', (chunk: Buffer) => {
      if (this.#isStopped) return;
      this.#frames.push(chunk);
      this.#serve();
    });
    socket.on('drain', () => this.#drained());
    // An error is followed by `close`.
    socket.on('error', () => {});
    socket.on('close', () => this.#closed());
  }

  get hasUnread(): boolean {
    return this.#isStopped || !this.#frames.isEmpty || this.#socket.readableLength > 0;
  }

  /** `onReadable` must call `read` until it returns nothing. If it throws, the connection is closed. */
  listen(onReadable: () => void): void {
    this.#onReadable = onReadable;
  }

  /**
   * Returns the next message, or `undefined` if there is none or it must wait.
   * @throws ProtocolError
   */
  read(): Received | undefined {
    if (this.#isStopped) return undefined;
    this.#isHeldBack = this.#congestionTimer !== undefined || this.#clock.monotonicMs() > this.#turnEndsAtMs;
    const frame = this.#isHeldBack ? undefined : this.#frames.next(this.messageBytesMax);
    return frame === undefined ? undefined : { message: decodeValue(frame), bytes: frame.length };
  }

  /** Encodes a message. `flush` sends it. */
  write(message: unknown): void {
    if (!this.#isWritable) return;
    this.#writer.writeFrame(message);
    if (this.#writer.length > PEER_SOCKET_LIMITS.congestedBytes) this.flush();
  }

  flush(): void {
    if (this.#writer.length === 0) return;
    const bytes = this.#writer.take();
    if (!this.#isWritable) return;
    this.#socket.write(bytes);
    const unsent = this.#socket.writableLength;
    if (unsent > PEER_SOCKET_LIMITS.unsentBytesMax) this.disconnect();
    else if (unsent > PEER_SOCKET_LIMITS.congestedBytes) this.#congested();
  }

  /** Ignores all further messages. */
  stopReading(): void {
    this.#isStopped = true;
    this.#socket.pause();
  }

  /** Closes the connection once everything is sent. */
  end(): void {
    this.flush();
    this.stopReading();
    this.#socket.destroySoon();
    this.#congested();
  }

  /** Closes the connection and discards what is unsent. Safe inside an engine callback, because it is deferred. */
  disconnect(): void {
    this.stopReading();
    this.#isDisconnecting = true;
    realTime.queueMicrotask(() => {
      this.#closed();
      this.#socket.destroy();
    });
  }

  get #isWritable(): boolean {
    return !this.#isDisconnecting && this.#socket.writable;
  }

  #serve(): void {
    if (this.#isStopped) return;
    this.#turnEndsAtMs = this.#clock.monotonicMs() + PEER_SOCKET_LIMITS.turnMs;
    try {
      this.#onReadable();
    } catch {
      this.disconnect();
    }
    if (this.#isStopped) return;
    if (!this.#isHeldBack) this.#socket.resume();
    else this.#socket.pause();
    if (this.#isHeldBack && this.#congestionTimer === undefined) realTime.setImmediate(() => this.#serve());
  }

  #congested(): void {
    const check = (): void => {
      this.#congestionTimer = undefined;
      if (this.holdsLeases()) this.#congested();
      else this.disconnect();
    };
    this.#congestionTimer ??= this.#clock.setTimer(PEER_SOCKET_LIMITS.congestedMsMax, check, true);
  }

  #drained(): void {
    if (this.#congestionTimer === undefined || this.#isStopped) return;
    this.#clock.clearTimer(this.#congestionTimer);
    this.#congestionTimer = undefined;
    this.#serve();
  }

  #closed(): void {
    this.#isStopped = true;
    if (this.#congestionTimer !== undefined) this.#clock.clearTimer(this.#congestionTimer);
    const onClose = this.#onClose;
    this.#onClose = undefined;
    onClose?.();
  }
}
