import type { Socket } from 'node:net';
import { type Clock, HoldfastError, StoreLockedError, StoreOpenError } from '@holdfast/contract';
import { fromErrorData } from '../../protocol/error-data.js';
import type { HostMessage } from '../../protocol/messages.js';
import type { Hello } from '../../protocol/socket/socket-messages.js';
import type { EngineGreeting } from '../../protocol/store-messages.js';
import type { EngineProcess } from '../supervisor/engine-process.js';
import { SocketLink } from './socket-link.js';

/** A shared log directory, as seen by one process. */
export interface SharedDirectory {
  readonly location: string;
  /** Returns `undefined` if another process owns the log, or is opening or closing it. */
  tryLockOwnership(): { release(): void } | undefined;
  /** Requires the ownership lock. */
  startEngine(hello: Hello): EngineProcess;
  /** Returns `undefined` if the owner does not listen yet. */
  connect(): { readonly socket: Socket; readonly secret: string | undefined } | undefined;
  /** Whether any running process could own the log. */
  isShared(): boolean;
}

/** The way to the engine: a socket to another process, or a thread of this one. */
export type Link =
  | { readonly kind: 'socket'; readonly socket: SocketLink }
  | { readonly kind: 'thread'; readonly thread: EngineProcess; readonly ownership: { release(): void } };

/** Receives a link's messages, from the greeting on. */
export type LinkListener = (message: HostMessage, link: Link) => void;

const RETRY_MS_MIN = 2;
const RETRY_MS_MAX = 25;
/**
 * How long a takeover tolerates an exclusive holder, or waits for a candidate if this process cannot be the owner. The
 * previous owner may not have released all its files yet, or the application may be restarting.
 */
const PATIENCE_MS = 2000;

/** Finds the owner of a log, or makes this process the owner. Whoever gets the ownership lock has won. */
export class Election {
  readonly #directory: SharedDirectory;
  readonly #clock: Clock;
  /** The link that is being tried or used. */
  #current: Pick<EngineProcess, 'hold' | 'kill'> | undefined;
  #endPause: (() => void) | undefined;
  #isHeld = true;
  #abortedBy: HoldfastError | undefined;

  constructor(directory: SharedDirectory, clock: Clock) {
    this.#directory = directory;
    this.#clock = clock;
  }

  /** Sets whether the search, and then the link, keeps the process alive. */
  hold(alive: boolean): void {
    this.#isHeld = alive;
    this.#current?.hold(alive);
    // The timer's setting cannot be changed, so the pause is cut short instead.
    this.#endPause?.();
  }

  /** Closes the link, and makes this and every later `run` throw the error. */
  abort(error: HoldfastError): void {
    this.#abortedBy ??= error;
    this.#current?.kill();
    this.#endPause?.();
  }

  /**
   * Resolves once an owner has greeted this process.
   * @throws StoreLockedError if the directory's holder does not share it; any error from opening the log
   */
  async run(hello: Hello, listener: LinkListener): Promise<Link> {
    let patientUntilMs: number | undefined;
    const isPatient = (): boolean => {
      patientUntilMs ??= this.#clock.monotonicMs() + PATIENCE_MS;
      return hello.resumes !== undefined && this.#clock.monotonicMs() < patientUntilMs;
    };
    for (let pauseMs = RETRY_MS_MIN; this.#abortedBy === undefined; pauseMs = Math.min(2 * pauseMs, RETRY_MS_MAX)) {
      try {
        const link = await this.#attempt(hello, listener, isPatient);
        if (link !== undefined) return link;
        if (hello.isTool && !this.#directory.isShared() && !isPatient()) throw this.#noOwnerError();
      } catch (error) {
        if (!(error instanceof StoreLockedError && isPatient())) throw this.#abortedBy ?? this.#asOpenError(error);
      }
      if (this.#abortedBy === undefined) await this.#wait(pauseMs);
    }
    throw this.#abortedBy;
  }

  async #attempt(hello: Hello, listener: LinkListener, isPatient: () => boolean): Promise<Link | undefined> {
    const ownership = hello.isTool ? undefined : this.#directory.tryLockOwnership();
    if (ownership !== undefined) return this.#own(hello, ownership, listener, isPatient);
    const connection = this.#directory.connect();
    if (connection === undefined) return undefined;
    const handshake = new Handshake(listener);
    const socket = new SocketLink(connection.socket, { ...hello, secret: connection.secret }, (message) => {
      const error = message.kind === 'opened' ? this.#oldOwnerError(message.greeting as EngineGreeting) : undefined;
      if (error === undefined) return handshake.take(message, link);
      handshake.rejection = error;
      socket.kill();
    });
    const link: Link = { kind: 'socket', socket };
    this.#use(socket);
    if (await handshake.isGreetedBefore(socket.gone)) return link;
    if (handshake.rejection !== undefined) throw handshake.rejection;
    return undefined;
  }

  /** The lock is held until the thread has exited, so that nobody else touches the log or the socket before then. */
  async #own(
    hello: Hello,
    ownership: { release(): void },
    listener: LinkListener,
    isPatient: () => boolean,
  ): Promise<Link | undefined> {
    let thread: EngineProcess;
    try {
      thread = this.#directory.startEngine(hello);
    } catch (error) {
      ownership.release();
      // A deployment may have deleted the code of this process. It keeps its leases if another process takes over.
      if (isPatient()) return undefined;
      throw error;
    }
    const link: Link = { kind: 'thread', thread, ownership };
    const handshake = new Handshake(listener);
    const take = (message: unknown): void => handshake.take(message as HostMessage, link);
    const gone = thread.gone.then((how) => {
      ownership.release();
      // A thread's exit may be reported before its last messages are delivered.
      for (let message = thread.port.receive(); message !== undefined; message = thread.port.receive()) take(message);
      return how;
    });
    thread.port.listen(take);
    this.#use(thread);
    if (await handshake.isGreetedBefore(gone)) return { ...link, thread: { ...thread, gone } };
    throw handshake.rejection ?? new StoreOpenError(this.#directory.location, await gone);
  }

  #use(link: Pick<EngineProcess, 'hold' | 'kill'>): void {
    this.#current = link;
    link.hold(this.#isHeld);
  }

  #wait(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        this.#clock.clearTimer(timer);
        this.#endPause = undefined;
        resolve();
      };
      const timer = this.#clock.setTimer(ms, end, !this.#isHeld);
      this.#endPause = end;
    });
  }

  /** Such an owner would release dedupe keys early, and end the leases of a busy process. */
  #oldOwnerError({ hasLastingKeys, readsSessionTimes, sharing }: EngineGreeting): StoreOpenError | undefined {
    if (hasLastingKeys && readsSessionTimes) return undefined;
    return new StoreOpenError(
      this.#directory.location,
      `its owner, process ${sharing?.owner.pid}, runs a release of Holdfast that is too old to share a log with this ` +
        'one. Stop all processes of that release first.',
    );
  }

  #noOwnerError(): StoreOpenError {
    return new StoreOpenError(this.#directory.location, 'no running process shares it. Start the application.');
  }

  #asOpenError(error: unknown): HoldfastError {
    if (error instanceof HoldfastError) return error;
    const problem = error instanceof Error ? error.message : String(error);
    return new StoreOpenError(this.#directory.location, problem, { cause: error });
  }
}

/** Watches the first message of a link, and passes it and all later ones on if it is a greeting. */
class Handshake {
  rejection: HoldfastError | undefined;
  readonly #listener: LinkListener;
  readonly #greeted = Promise.withResolvers<void>();
  #isGreeted = false;

  constructor(listener: LinkListener) {
    this.#listener = listener;
  }

  take(message: HostMessage, link: Link): void {
    if (message.kind === 'opened') {
      this.#isGreeted = true;
      this.#greeted.resolve();
    }
    if (this.#isGreeted) this.#listener(message, link);
    else if (message.kind === 'rejected') this.rejection = fromErrorData(message.error);
  }

  async isGreetedBefore(gone: Promise<unknown>): Promise<boolean> {
    await Promise.race([this.#greeted.promise, gone]);
    return this.#isGreeted;
  }
}
