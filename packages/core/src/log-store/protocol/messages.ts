import type { ErrorData } from './error-data.js';

/**
 * The messages that cross a port. Each carries all calls, or all results, of one turn. store-calls.ts defines the
 * calls.
 */

/** The argument and result types of a protocol's calls, by call name. */
export type CallTable = Record<string, { args: unknown; result: unknown }>;

export type CallNames<Calls extends CallTable> = keyof Calls & string;

export interface Call<Calls extends CallTable, Name extends CallNames<Calls> = CallNames<Calls>> {
  /** The call number. The client chooses it, and the reply repeats it. */
  readonly call: number;
  readonly method: Name;
  readonly args: Calls[Name]['args'];
  /** Approximate bytes that the call costs the host. Limits how much the host processes per turn. */
  readonly weight: number;
}

export type CallResult =
  | { readonly call: number; readonly result: unknown; readonly error?: never }
  | { readonly call: number; readonly error: ErrorData };

/** From client to host. A pong follows all calls that the client had made when it saw the ping. */
export interface CallsMessage<Calls extends CallTable> {
  readonly kind: 'calls';
  readonly calls: readonly Call<Calls>[];
  /** Calls that should stop waiting. They still get a reply. */
  readonly cancels?: readonly number[];
  readonly pong?: number | undefined;
  /** The claim whose recallable result has arrived. */
  readonly received?: number | undefined;
}

/** From host to client. */
export type HostMessage =
  | { readonly kind: 'results'; readonly results: readonly CallResult[] }
  /** The client returns the number as `pong` once its overdue work is done. */
  | { readonly kind: 'ping'; readonly ping: number }
  /** The first message, if the engine opened. */
  | { readonly kind: 'opened'; readonly greeting: unknown }
  /** The only message, if the engine could not be opened. */
  | { readonly kind: 'rejected'; readonly error: ErrorData }
  /** An unsolicited notification (see `EngineNotification`). */
  | { readonly kind: 'notice'; readonly notice: unknown }
  /** The last message after a graceful close. */
  | { readonly kind: 'ended' }
  /** The last message after a failure. Pending calls get no reply. */
  | { readonly kind: 'fatal'; readonly error: ErrorData };
