import { type CallOutcome, type HoldfastError, StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { fromErrorData } from '../protocol/error-data.js';
import type { Call, CallNames, CallsMessage, CallTable, HostMessage } from '../protocol/messages.js';
import { OpenCalls } from '../protocol/open-calls.js';
import type { Port } from '../protocol/port.js';

/** The caller's side of a call in flight. It is settled exactly once. */
export interface PendingCall {
  /** The outcome to report if the host is lost after the call was sent. */
  readonly outcomeWhenLost: CallOutcome;
  /** The call succeeded if `error` is `undefined`. The result may be `undefined` too. */
  settled(error: HoldfastError | undefined, result: unknown): void;
}

/** Collects the application's calls and turns them into merged calls. */
export interface CallSource {
  /** Passes everything collected so far to `addMerged`. */
  handOver(): void;
}

/** Messages from the host other than results. */
export interface PortClientEvents {
  opened(greeting: unknown): void;
  rejected(error: HoldfastError): void;
  notice(notice: unknown): void;
  ended(): void;
  fatal(error: HoldfastError): void;
}

/** Runs a function once every timer and callback that is overdue in this thread has run. */
export type AfterOverdueWork = (call: () => void) => void;

/** The timer set here is the last one due, and `setImmediate` runs after all timers and their microtasks. */
export function afterOverdueWork(call: () => void): void {
  realTime.setTimeout(() => realTime.setImmediate(call), 0);
}

interface WaitingCall<Calls extends CallTable> {
  readonly call: Call<Calls>;
  readonly transfer: readonly ArrayBuffer[];
  readonly pending: PendingCall;
}

/** Calls that piled up during a reopen are split into messages of this weight, so that the first can complete early. */
const MESSAGE_WEIGHT_MAX = 8 * 1024 * 1024;
const SINGLE_CALL_WEIGHT = 1024;

/** Weight that may be sent before yielding to the event loop: 1 to 2 ms of this thread's work. */
const BURST_WEIGHT_MAX = 256 * 1024;
/** The fixed cost of sending a message, as a weight. */
const MESSAGE_WEIGHT = 8 * 1024;

/**
 * The client end of a port. All calls of a turn are sent in one message from `process.nextTick`, which runs after the
 * current callback and its promise continuations. With a thousand calls in flight this batches as well as
 * `setImmediate`, and for a lone call it is as fast as `queueMicrotask`.
 *
 * The host may be lost and replaced. Unsent calls wait for the next `attach`.
 */
export class PortClient<Calls extends CallTable> {
  readonly #afterOverdueWork: AfterOverdueWork;
  readonly #onBusyChange: (busy: boolean) => void;
  readonly #sources: CallSource[] = [];
  readonly #sent = new OpenCalls<PendingCall>();
  /** Calls to send as soon as a host is ready. */
  #waiting: WaitingCall<Calls>[] = [];
  /** Unmerged calls of this turn. They are sent after its merged calls. */
  #single: WaitingCall<Calls>[] = [];
  #waitingWeight = 0;
  #cancels: number[] = [];
  #port: Port | undefined;
  #ready = false;
  #lastCall = 0;
  #flushDue = false;
  #busy = false;
  /** Weight sent since the client last yielded to the event loop. */
  #burstWeight = 0;
  /** Handlers for received messages that were deferred, oldest first. */
  readonly #deferred: (() => void)[] = [];

  /** @param onBusyChange Called when the first call becomes pending and when the last one settles. */
  constructor(afterOverdueWork: AfterOverdueWork, onBusyChange: (busy: boolean) => void) {
    this.#afterOverdueWork = afterOverdueWork;
    this.#onBusyChange = onBusyChange;
  }

  get busy(): boolean {
    return this.#busy;
  }

  /** Weight of the unsent calls. */
  get waitingWeight(): number {
    return this.#waitingWeight;
  }

  addSource(source: CallSource): void {
    this.#sources.push(source);
  }

  /** Connects to a port. Calls are sent once the host reports `opened`. */
  attach(port: Port, events: PortClientEvents): void {
    this.#port = port;
    this.#ready = false;
    port.listen((message) => {
      this.#receiveFairly(port, () => {
        if (this.#port === port) this.#take(message as HostMessage, port, events);
      });
    });
  }

  /** Processes the messages that have arrived but were not delivered yet. Used after the host has exited. */
  drain(port: Port, events: PortClientEvents): void {
    for (const take of this.#deferred.splice(0)) take();
    for (let message = port.receive(); message !== undefined; message = port.receive()) {
      if (this.#port === port) this.#take(message as HostMessage, port, events);
    }
  }

  /** Closes the port, and fails the calls already sent with their `outcomeWhenLost`. */
  detach(reason: string): void {
    this.#port?.close();
    this.#port = undefined;
    this.#ready = false;
    this.#cancels = [];
    for (const pending of this.#sent.takeAll())
      pending.settled(new StoreFailedError(pending.outcomeWhenLost, reason), undefined);
    this.#updateBusy();
  }

  /** Fails all unsent calls. */
  rejectWaiting(error: HoldfastError): void {
    this.#handOver();
    const waiting = this.#takeWaiting();
    for (const { pending } of waiting) pending.settled(error, undefined);
    this.#updateBusy();
  }

  /** Queues a merged call. Called by sources from `handOver`. */
  addMerged<Name extends CallNames<Calls>>(
    method: Name,
    args: Calls[Name]['args'],
    weight: number,
    pending: PendingCall,
    transfer: readonly ArrayBuffer[],
  ): void {
    this.#waiting.push({ call: { call: ++this.#lastCall, method, args, weight }, transfer, pending });
    this.#waitingWeight += weight;
  }

  /**
   * Sends a call at the end of this turn, after the merged ones, so that it observes their effects.
   * @param weight Approximate bytes of the call and its result.
   * @returns The call number, for `cancel`.
   */
  send<Name extends CallNames<Calls>>(
    method: Name,
    args: Calls[Name]['args'],
    pending: PendingCall,
    weight = SINGLE_CALL_WEIGHT,
  ): number {
    const call = ++this.#lastCall;
    this.#single.push({ call: { call, method, args, weight }, transfer: [], pending });
    this.flushSoon();
    return call;
  }

  /** Like `send`, but the call precedes the merged ones of this turn, so it observes what they do. */
  sendFirst<Name extends CallNames<Calls>>(method: Name, args: Calls[Name]['args'], pending: PendingCall): number {
    this.addMerged(method, args, SINGLE_CALL_WEIGHT, pending, []);
    this.flushSoon();
    return this.#lastCall;
  }

  /**
   * Asks the host to complete a waiting call now.
   * @returns True if the call had not been sent yet. It is then dropped and never settled.
   */
  cancel(call: number): boolean {
    for (const calls of [this.#single, this.#waiting]) {
      const index = calls.findIndex((each) => each.call.call === call);
      if (index === -1) continue;
      const [withdrawn] = calls.splice(index, 1);
      if (calls === this.#waiting) this.#waitingWeight -= withdrawn!.call.weight;
      this.#updateBusy();
      return true;
    }
    this.#cancels.push(call);
    this.flushSoon();
    return false;
  }

  /**
   * Reports immediately that a call's result has arrived.
   * @returns Whether the host gets the report even if this thread blocks now.
   */
  reportReceived(call: number): boolean {
    this.#port?.post({ kind: 'calls', calls: [], received: call } satisfies CallsMessage<Calls>);
    return !this.#port?.hasUnsent;
  }

  /** Schedules a flush for the end of this turn. */
  flushSoon(): void {
    if (this.#flushDue) return;
    this.#flushDue = true;
    realTime.nextTick(() => {
      this.#flushDue = false;
      this.flush();
    });
  }

  /** Sends all calls made so far. */
  flush(pong?: number): void {
    this.#handOver();
    this.#sendWaiting(pong);
    this.#updateBusy();
  }

  #handOver(): void {
    for (const source of this.#sources) source.handOver();
    for (const single of this.#single) {
      this.#waiting.push(single);
      this.#waitingWeight += single.call.weight;
    }
    this.#single = [];
  }

  #sendWaiting(pong: number | undefined): void {
    if (!this.#ready || (this.#waiting.length === 0 && this.#cancels.length === 0 && pong === undefined)) return;
    this.#burstWeight += MESSAGE_WEIGHT + this.#waitingWeight;
    const messages = splitByWeight(this.#takeWaiting());
    const last = messages.pop() ?? [];
    for (const calls of messages) this.#post(calls, {});
    const cancels = this.#cancels;
    this.#cancels = [];
    this.#post(last, { ...(cancels.length === 0 ? {} : { cancels }), ...(pong === undefined ? {} : { pong }) });
  }

  #post(waiting: readonly WaitingCall<Calls>[], extra: Pick<CallsMessage<Calls>, 'cancels' | 'pong'>): void {
    const message: CallsMessage<Calls> = { kind: 'calls', calls: waiting.map(({ call }) => call), ...extra };
    const transfer = waiting.flatMap((each) => each.transfer);
    for (const { call, pending } of waiting) this.#sent.add(call.call, pending);
    this.#port?.post(message, transfer);
  }

  #takeWaiting(): WaitingCall<Calls>[] {
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#waitingWeight = 0;
    return waiting;
  }

  /**
   * Node delivers up to a thousand port messages in a row. If every result triggers another call, that starves the
   * application's timers and I/O. Deferring a message breaks the chain.
   */
  #receiveFairly(port: Port, take: () => void): void {
    if (port.yieldToEventLoop === undefined || (this.#burstWeight < BURST_WEIGHT_MAX && this.#deferred.length === 0)) {
      take();
      return;
    }
    this.#deferred.push(take);
    port.yieldToEventLoop(() => {
      this.#burstWeight = 0;
      this.#deferred.shift()?.();
    });
  }

  #take(message: HostMessage, port: Port, events: PortClientEvents): void {
    switch (message.kind) {
      case 'results':
        this.#takeResults(message.results);
        break;
      case 'ping':
        // Let overdue timers run first: a late extension must reach the engine before the pong lets it expire leases.
        this.#afterOverdueWork(() => {
          if (this.#port === port) this.flush(message.ping);
        });
        break;
      case 'opened':
        this.#ready = true;
        events.opened(message.greeting);
        this.flush();
        break;
      case 'rejected':
        events.rejected(fromErrorData(message.error));
        break;
      case 'notice':
        events.notice(message.notice);
        break;
      case 'ended':
        events.ended();
        break;
      case 'fatal':
        events.fatal(fromErrorData(message.error));
        break;
    }
  }

  #takeResults(results: Extract<HostMessage, { kind: 'results' }>['results']): void {
    for (const result of results) {
      const pending = this.#sent.take(result.call);
      if (result.error === undefined) pending?.settled(undefined, result.result);
      else pending?.settled(fromErrorData(result.error), undefined);
    }
    this.#updateBusy();
  }

  #updateBusy(): void {
    const busy = this.#sent.size > 0 || this.#waiting.length > 0;
    if (busy === this.#busy) return;
    this.#busy = busy;
    this.#onBusyChange(busy);
  }
}

function splitByWeight<Calls extends CallTable>(waiting: WaitingCall<Calls>[]): WaitingCall<Calls>[][] {
  const messages: WaitingCall<Calls>[][] = [];
  let weight = Number.POSITIVE_INFINITY;
  for (const each of waiting) {
    if (weight + each.call.weight > MESSAGE_WEIGHT_MAX) {
      messages.push([]);
      weight = 0;
    }
    messages.at(-1)?.push(each);
    weight += each.call.weight;
  }
  return messages;
}
