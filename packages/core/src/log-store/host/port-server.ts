import { HoldfastError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { toErrorData } from '../protocol/error-data.js';
import type { Call, CallNames, CallResult, CallsMessage, CallTable, HostMessage } from '../protocol/messages.js';
import { OpenCalls } from '../protocol/open-calls.js';
import type { Port } from '../protocol/port.js';

/** Completes a call, now or later. Only the first reply counts. The `transfer` buffers move with the result. */
export type Reply<Value> = (error: unknown, result?: Value, transfer?: readonly ArrayBuffer[]) => void;

/** Ends the wait of a call. The call still gets a reply. */
export type CancelCall = () => void;

/** One handler per call. A handler whose call may wait returns a function that cancels it. */
export type CallHandlers<Calls extends CallTable> = {
  readonly [Name in CallNames<Calls>]: CallHandler<Calls, Name>;
};

type CallHandler<Calls extends CallTable, Name extends CallNames<Calls>> = (
  args: Calls[Name]['args'],
  reply: Reply<Calls[Name]['result']>,
  call: number,
) => CancelCall | undefined;

export interface PortServerEvents {
  /** All calls of this turn have been passed to their handlers. */
  turnEnded(): void;
  /** The turn's results have been sent. The next turn may start without a return to the event loop. */
  betweenTurns?(): void;
  /** The client has finished the work that was overdue when it was pinged. */
  pong(ping: number): void;
  /** The client has the result of this call. */
  received?(call: number): void;
  /** A handler threw something other than a `HoldfastError`, so its state is unreliable. The call has been failed. */
  handlerCrashed(error: unknown): void;
}

/**
 * A turn ends once its calls reach this weight. The client can then process results while the host continues, and early
 * calls do not wait for a burst behind them. Small calls still share a turn, and thus a write.
 */
const TURN_WEIGHT_WANTED = 16 * 1024;
const TURN_MESSAGES_MAX = 64;

/** The host end of a port. Dispatches incoming calls in turns, and sends each turn's results in one message. */
export class PortServer<Calls extends CallTable> {
  readonly #port: Port;
  readonly #handlers: CallHandlers<Calls>;
  readonly #events: PortServerEvents;
  readonly #cancels = new OpenCalls<CancelCall>();
  #results: CallResult[] = [];
  #transfer: ArrayBuffer[] = [];
  #sendDue = false;
  #turnWeight = 0;
  #turnOpen = false;

  constructor(port: Port, handlers: CallHandlers<Calls>, events: PortServerEvents) {
    this.#port = port;
    this.#handlers = handlers;
    this.#events = events;
  }

  /** Starts handling calls. */
  listen(): void {
    this.#port.listen((message) => this.#takeTurn(message));
  }

  /** Sends a control message, after all results produced so far. */
  post(message: HostMessage): void {
    this.flush();
    this.#port.post(message);
  }

  /** Ends the waits of all calls. */
  cancelAll(): void {
    for (const cancel of this.#cancels.takeAll()) cancel();
  }

  #takeTurn(first: unknown): void {
    let message = first;
    for (let taken = 1; message !== undefined; taken++) {
      this.#takeMessage(message as CallsMessage<Calls>);
      message = taken < TURN_MESSAGES_MAX ? this.#port.receive() : undefined;
    }
    if (this.#turnOpen) this.#endTurn();
  }

  #takeMessage(message: CallsMessage<Calls>): void {
    for (const call of message.calls) {
      this.#turnOpen = true;
      this.#turnWeight += call.weight;
      this.#handle(call);
      if (this.#turnWeight >= TURN_WEIGHT_WANTED) this.#endTurn();
    }
    const { cancels = [], pong, received } = message;
    if (received !== undefined) this.#events.received?.(received);
    if (cancels.length > 0 || pong !== undefined) this.#turnOpen = true;
    for (const call of cancels) this.#cancels.get(call)?.();
    if (pong !== undefined) this.#events.pong(pong);
  }

  #endTurn(): void {
    this.#turnOpen = false;
    this.#turnWeight = 0;
    this.#events.turnEnded();
    this.flush();
    this.#events.betweenTurns?.();
  }

  #handle<Name extends CallNames<Calls>>({ call, method, args }: Call<Calls, Name>): void {
    const handler: CallHandler<Calls, Name> = this.#handlers[method];
    let replied = false;
    const reply: Reply<Calls[Name]['result']> = (error, result, transfer) => {
      if (replied) return;
      replied = true;
      this.#cancels.take(call);
      this.#addResult(error === undefined ? { call, result } : { call, error: toErrorData(error) }, transfer);
    };
    try {
      const cancel = handler(args, reply, call);
      if (cancel !== undefined && !replied) this.#cancels.add(call, cancel);
    } catch (error) {
      reply(error);
      if (!(error instanceof HoldfastError)) this.#events.handlerCrashed(error);
    }
  }

  #addResult(result: CallResult, transfer: readonly ArrayBuffer[] = []): void {
    this.#results.push(result);
    this.#transfer.push(...transfer);
    if (this.#sendDue) return;
    this.#sendDue = true;
    realTime.nextTick(() => this.flush());
  }

  /** Sends the results produced so far. */
  flush(): void {
    this.#sendDue = false;
    if (this.#results.length === 0) return;
    const message: HostMessage = { kind: 'results', results: this.#results };
    const transfer = this.#transfer;
    this.#results = [];
    this.#transfer = [];
    this.#port.post(message, transfer);
  }
}
