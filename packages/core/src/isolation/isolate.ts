import type { FromIsolate, Thrown, ToIsolate } from './isolate-messages.js';

export interface IsolateEnd {
  readonly exitCode?: number;
  readonly signal?: string;
  /** The uncaught error that ended the isolate, if known. */
  readonly uncaught?: Thrown;
}

/** A thread or child process that runs handlers. It does not keep the parent process alive. */
export interface Isolate {
  /** Resolves after the isolate has exited and its last message was delivered. Never rejects. */
  readonly gone: Promise<IsolateEnd>;
  /** @throws if the message cannot be cloned */
  post(message: ToIsolate): void;
  /** Ends the isolate immediately, even if it is blocked. A process ends together with the programs that it started. */
  kill(): void;
}

export type StartIsolate = (receive: (message: FromIsolate) => void) => Isolate;
