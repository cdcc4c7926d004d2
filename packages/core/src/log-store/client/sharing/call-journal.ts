import { type Clock, StoreFailedError } from '@holdfast/contract';
import type { ClaimMessage } from '../../protocol/claim-message.js';
import { toErrorData } from '../../protocol/error-data.js';
import type { Call, CallResult, CallsMessage } from '../../protocol/messages.js';
import { OpenCalls } from '../../protocol/open-calls.js';
import type { Control } from '../../protocol/socket/socket-messages.js';
import { type CallName, STORE_CALLS, type StoreCalls } from '../../protocol/store-calls.js';

/**
 * At most this many writes, or this much weight, are sent without a response. That keeps a busy producer far below the
 * owner's limit on calls and receipts, and bounds what a takeover has to resend.
 */
const WINDOW_CALLS = 1024;
const WINDOW_WEIGHT = 16 * 1024 * 1024;

interface Entry {
  readonly call: Call<StoreCalls>;
  readonly addedAtMs: number;
  /** Sent to any owner, so it may have been applied. */
  wasSent: boolean;
  /** Sent to the current owner. */
  isInFlight: boolean;
  isCancelled: boolean;
}

export interface Outgoing extends Control {
  readonly calls: Call<StoreCalls>[];
}

/** Keeps every call until its response arrives, so that it can be sent again to the next owner. */
export class CallJournal {
  readonly #clock: Clock;
  readonly #entries = new OpenCalls<Entry>();
  /** Calls to send, in order, from `#nextQueued` on. */
  #queued: Entry[] = [];
  #nextQueued = 0;
  /** Extensions overtake the queue, so that a backlog of enqueues cannot make leases expire. */
  #extensions: Entry[] = [];
  #cancels: number[] = [];
  #confirmed: number[] = [];
  #windowCalls = 0;
  #windowWeight = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get hasQueued(): boolean {
    return this.#nextQueued < this.#queued.length;
  }

  add({ calls, cancels = [] }: CallsMessage<StoreCalls>): void {
    const addedAtMs = this.#clock.monotonicMs();
    for (const call of calls) {
      const entry = { call, addedAtMs, wasSent: false, isInFlight: false, isCancelled: false };
      this.#entries.add(call.call, entry);
      (call.method === 'extend' ? this.#extensions : this.#queued).push(entry);
    }
    for (const call of cancels) {
      const entry = this.#entries.get(call);
      if (entry === undefined) continue;
      entry.isCancelled = true;
      if (entry.isInFlight) this.#cancels.push(call);
    }
  }

  /** Returns what can be sent now. @param ignoresWindow For an owner in this process, which has no limits. */
  takeOutgoing(ignoresWindow = false): Outgoing {
    const calls = this.#extensions.splice(0).map((entry) => this.#send(entry));
    for (; this.hasQueued; this.#nextQueued++) {
      const entry = this.#queued[this.#nextQueued]!;
      const isFull = this.#windowCalls >= WINDOW_CALLS || this.#windowWeight >= WINDOW_WEIGHT;
      if (isFull && !ignoresWindow && usesWindow(entry.call)) break;
      calls.push(this.#send(entry));
    }
    // Under a steady backlog the queue never empties, so trim it once half of it is sent.
    if (2 * this.#nextQueued >= this.#queued.length) {
      this.#queued = this.#queued.slice(this.#nextQueued);
      this.#nextQueued = 0;
    }
    const cancels = this.#cancels.length === 0 ? undefined : this.#cancels.splice(0);
    return { calls, cancels, confirmed: this.#confirmed.length === 0 ? undefined : this.#confirmed.splice(0) };
  }

  methodOf(call: number): CallName | undefined {
    return this.#entries.get(call)?.call.method;
  }

  answered(results: readonly CallResult[]): void {
    for (const { call } of results) {
      const entry = this.#entries.take(call);
      if (entry === undefined) continue;
      if (STORE_CALLS[entry.call.method].access === 'write') this.#confirmed.push(call);
      if (entry.isInFlight && usesWindow(entry.call)) {
        this.#windowCalls--;
        this.#windowWeight -= entry.call.weight;
      }
    }
  }

  /** The writes that an earlier owner may have applied. */
  unanswered(): number[] {
    const writes = this.#entries
      .all()
      .filter(({ call, wasSent }) => wasSent && STORE_CALLS[call.method].access === 'write');
    return writes.map(({ call }) => call.call);
  }

  /**
   * Prepares to send all unanswered calls to a new owner, in their original order.
   * @param recorded The results that the new owner found in the log.
   * @returns Those results, and errors for the calls that cannot be repeated.
   */
  restart(recorded: readonly CallResult[]): CallResult[] {
    const interrupted = this.#entries.all().filter(({ call, wasSent }) => wasSent && call.method === 'snapshot');
    const results = [...recorded, ...interrupted.map(({ call }) => interruptedSnapshot(call.call))];
    this.#cancels = [];
    this.#confirmed = [];
    this.answered(results);
    const entries = this.#entries.all();
    for (const entry of entries) entry.isInFlight = false;
    this.#extensions = entries.filter(({ call }) => call.method === 'extend');
    this.#queued = entries.filter(({ call }) => call.method !== 'extend');
    this.#nextQueued = 0;
    this.#windowCalls = 0;
    this.#windowWeight = 0;
    return results;
  }

  /**
   * Ends the journal when no owner can be reached.
   * @returns Errors for the calls that no owner has seen, which therefore changed nothing.
   */
  rejectUnsent(detail: string): CallResult[] {
    const error = toErrorData(new StoreFailedError('rejected', detail));
    return this.#entries.takeAll().flatMap(({ call, wasSent }) => (wasSent ? [] : [{ call: call.call, error }]));
  }

  /** The number of the pending `close` call, if there is one. */
  closeCall(): number | undefined {
    return this.#entries.all().find(({ call }) => call.method === 'close')?.call.call;
  }

  #send(entry: Entry): Call<StoreCalls> {
    const call = entry.wasSent && entry.call.method === 'claim' ? this.#withRemainingWait(entry) : entry.call;
    entry.wasSent = true;
    entry.isInFlight = true;
    if (entry.isCancelled) this.#cancels.push(call.call);
    if (usesWindow(call)) {
      this.#windowCalls++;
      this.#windowWeight += call.weight;
    }
    return call;
  }

  #withRemainingWait({ call, addedAtMs }: Entry): Call<StoreCalls> {
    const claim = call.args as ClaimMessage;
    const waitMs = Math.max(0, Math.ceil(claim.waitMs - (this.#clock.monotonicMs() - addedAtMs)));
    return { ...call, args: { ...claim, waitMs } };
  }
}

/** A claim may wait for long, and would block the window. */
function usesWindow({ method }: Call<StoreCalls>): boolean {
  return STORE_CALLS[method].access === 'write' && method !== 'claim' && method !== 'extend';
}

/** A snapshot writes outside the log, so it has no receipt, and its target is no longer empty. */
function interruptedSnapshot(call: number): CallResult {
  const detail = 'The owner of the log ended during the snapshot. Empty the target directory and try again.';
  return { call, error: toErrorData(new StoreFailedError('unknown', detail)) };
}
