import { HoldfastError, InvalidArgumentError, StoreClosedError, StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { toErrorData } from '../../protocol/error-data.js';
import type { Call, CallResult, CallsMessage, HostMessage } from '../../protocol/messages.js';
import type { Port } from '../../protocol/port.js';
import { checkedCallOrControl, type UncheckedCall } from '../../protocol/socket/check-messages.js';
import {
  convertedArgs,
  convertedResults,
  FOR_PREVIOUS,
  FROM_PREVIOUS,
} from '../../protocol/socket/previous-release.js';
import { ProtocolError } from '../../protocol/socket/protocol-error.js';
import { type Control, SOCKET_LIMITS } from '../../protocol/socket/socket-messages.js';
import { type CallName, checkedRemoteArgs, isCallName, type StoreCalls } from '../../protocol/store-calls.js';
import type { PeerSocket } from './peer-socket.js';

/** The memory that a process's unanswered calls and unconfirmed receipts may take. Further calls are rejected. */
const PEER_BYTES_MAX = 128 * 1024 * 1024;
/** Approximate memory of an open call beyond the size of its message. */
const CALL_OVERHEAD_BYTES = 1024;
/** Results per frame. Each frame is checked against the limit on unsent bytes. */
const RESULTS_PER_FRAME = 8;

export interface PeerReceipts {
  bytes(): number;
  confirm(calls: readonly number[]): void;
}

interface OpenCall {
  readonly method: CallName;
  readonly bytes: number;
}

/** Presents a socket as a port that delivers only valid calls, within the limits. It rejects all others itself. */
export class PeerPort implements Port {
  readonly #socket: PeerSocket;
  readonly #receipts: PeerReceipts;
  readonly #isPrevious: boolean;
  readonly #open = new Map<number, OpenCall>();
  #openBytes = 0;
  #phase: 'open' | 'closing' | 'handingOver' = 'open';
  #onOnlyCloseLeft: (() => void) | undefined;

  /** @param isPrevious Whether the process runs the previous release. */
  constructor(socket: PeerSocket, receipts: PeerReceipts, isPrevious: boolean) {
    this.#socket = socket;
    this.#receipts = receipts;
    this.#isPrevious = isPrevious;
  }

  get hasUnread(): boolean {
    return this.#socket.hasUnread;
  }

  listen(onMessage: (message: unknown) => void): void {
    this.#socket.messageBytesMax = SOCKET_LIMITS.callBytesMax;
    this.#socket.listen(() => {
      for (let message = this.receive(); message !== undefined; message = this.receive()) onMessage(message);
    });
  }

  /** Never throws, because the caller is in the middle of a turn. A protocol error closes the connection. */
  receive(): CallsMessage<StoreCalls> | undefined {
    try {
      for (let next = this.#socket.read(); next !== undefined; next = this.#socket.read()) {
        const message = checkedCallOrControl(next.message);
        const admitted = 'call' in message ? this.#admit(message, next.bytes) : this.#control(message);
        if (admitted !== undefined) return admitted;
      }
    } catch {
      this.#socket.disconnect();
    }
    return undefined;
  }

  post(message: unknown): void {
    const hostMessage = message as HostMessage;
    if (hostMessage.kind === 'results') this.#writeResults(hostMessage.results);
    else this.#socket.write(hostMessage);
    this.#socket.flush();
  }

  close(): void {
    this.#socket.end();
  }

  /** Accepts no more calls, and calls back when all but the `close` call itself have their results. */
  finishCalls(done: () => void): void {
    this.#phase = 'closing';
    this.#onOnlyCloseLeft = done;
    this.#socket.stopReading();
    this.#checkOnlyCloseLeft();
  }

  /** Accepts no more calls, and withholds the results of interrupted waits, so that they go on with the next owner. */
  handOver(): void {
    if (this.#phase === 'open') this.#phase = 'handingOver';
    this.#socket.stopReading();
  }

  #control({ confirmed, cancels = [], pong, received }: Control): CallsMessage<StoreCalls> | undefined {
    if (confirmed !== undefined) this.#receipts.confirm(confirmed);
    const isEmpty = cancels.length === 0 && pong === undefined && received === undefined;
    return isEmpty ? undefined : { kind: 'calls', calls: [], cancels, pong, received };
  }

  #admit(unchecked: UncheckedCall, messageBytes: number): CallsMessage<StoreCalls> | undefined {
    if (this.#open.has(unchecked.call)) throw new ProtocolError(`call ${unchecked.call} is already open`);
    const bytes = messageBytes + CALL_OVERHEAD_BYTES;
    try {
      const call = this.#checked(unchecked, bytes);
      this.#open.set(call.call, { method: call.method, bytes });
      this.#openBytes += bytes;
      return { kind: 'calls', calls: [call] };
    } catch (error) {
      const results = [{ call: unchecked.call, error: toErrorData(rejectionOf(error, unchecked.method)) }];
      this.#socket.write({ kind: 'results', results });
      this.#socket.flush();
      return undefined;
    }
  }

  #checked({ call, method, args, weight }: UncheckedCall, bytes: number): Call<StoreCalls> {
    if (!isCallName(method)) {
      const allowed = 'a call that the owner of the log supports';
      throw new InvalidArgumentError('method', method, allowed, 'Upgrade Holdfast in all processes.');
    }
    const used = this.#openBytes + this.#receipts.bytes();
    if (used + bytes > PEER_BYTES_MAX && method !== 'close') {
      throw new StoreFailedError(
        'rejected',
        `This process has too many calls in flight: ${this.#open.size} calls take about ${used} bytes, and the limit ` +
          `is ${PEER_BYTES_MAX}. Await earlier calls, then try again.`,
      );
    }
    const current = this.#isPrevious ? convertedArgs(method, args, FROM_PREVIOUS) : args;
    // The process's own estimate covers the size of the result, but cannot be trusted to be large enough.
    return { call, method, args: checkedRemoteArgs(method, current), weight: Math.max(weight, bytes) };
  }

  #writeResults(produced: readonly CallResult[]): void {
    const results: CallResult[] = [];
    const methodOf = (call: number) => this.#open.get(call)?.method;
    for (const result of this.#isPrevious ? convertedResults(produced, methodOf, FOR_PREVIOUS) : produced) {
      const open = this.#open.get(result.call);
      this.#open.delete(result.call);
      this.#openBytes -= open?.bytes ?? 0;
      const toSend = this.#phase === 'open' ? result : this.#atShutdown(result, open?.method);
      if (toSend !== undefined) results.push(toSend);
    }
    for (let from = 0; from < results.length; from += RESULTS_PER_FRAME) {
      this.#socket.write({ kind: 'results', results: results.slice(from, from + RESULTS_PER_FRAME) });
    }
    this.#checkOnlyCloseLeft();
  }

  #atShutdown(result: CallResult, method: CallName | undefined): CallResult | undefined {
    const isEmpty = result.error === undefined && result.result === undefined;
    if (result.error?.code === 'STORE_CLOSED') return undefined;
    if (this.#phase === 'handingOver') return isEmpty && method === 'claim' ? undefined : result;
    return isEmpty && method === 'waitForEnd'
      ? { call: result.call, error: toErrorData(new StoreClosedError()) }
      : result;
  }

  #checkOnlyCloseLeft(): void {
    const done = this.#onOnlyCloseLeft;
    if (done === undefined || this.#open.size > 1) return;
    this.#onOnlyCloseLeft = undefined;
    // Results are also sent from inside the engine's callbacks, where it must not be called.
    realTime.queueMicrotask(done);
  }
}

function rejectionOf(error: unknown, method: string): HoldfastError {
  if (error instanceof HoldfastError) return error;
  const problem = error instanceof Error ? error.message : String(error);
  return new HoldfastError('INVALID_ARGUMENT', 'rejected', `The ${method} call is malformed: ${problem}.`);
}
