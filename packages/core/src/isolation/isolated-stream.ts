/** Carries streamed values from an isolate to its worker. */
import type { Clock } from '@holdfast/contract';
import { withBareErrors } from '../codecs/bare-errors.js';
import { defaultCodec } from '../codecs/default-codec.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { CallbackCall } from '../steps/handler/callback-call.js';
import type { StoredValue } from '../steps/storage/step-records.js';
import { encodeStreamed } from '../streams/storage/value-encoding.js';
import { Backlog, type Skip, type Write } from '../streams/writing/backlog.js';
import type { StreamCall, StreamWriter } from '../streams/writing/stream-writer.js';
import type { Streamed, StreamedBatch } from './isolate-messages.js';
import { packForCodec, unpack } from './portable-values.js';
import { fromThrown, toThrown } from './thrown-errors.js';

/** This much is sent before the isolate waits for its worker to catch up. */
const WINDOW_LENGTH = 4 * 1024 * 1024;
const WINDOW_VALUES = 10_000;
/** A handler that never yields cannot receive the worker's reply, so its values are sent at this interval. */
const BLOCKED_INTERVAL_MS = 1000;

interface Channel {
  /** Returns false if earlier messages are still waiting in this process. */
  send(batches: readonly StreamedBatch[]): unknown;
  /** Resolves when the worker has received everything that was sent. */
  sync(): Promise<unknown>;
}

/** The isolate's side. It sends each value at once, unless a tight loop fills the channel faster than it is read. */
export class RemoteStream {
  readonly #channel: Channel;
  readonly #clock: Clock;
  readonly #hasDefaultCodec: boolean;
  readonly #backlog = new Backlog<StreamCall, Streamed>(lengthOf);
  #length = 0;
  #values = 0;
  #isWaiting = false;
  #sendsAtMs = 0;

  constructor(channel: Channel, clock: Clock, hasDefaultCodec: boolean) {
    this.#channel = channel;
    this.#clock = clock;
    this.#hasDefaultCodec = hasDefaultCodec;
  }

  /** @param context The object that the attempt's steps know as their context. */
  write(context: { readonly signal: AbortSignal }, value: unknown, keep: boolean): void {
    if (value === undefined) return;
    const owner = { caller: CallbackCall.callerIn(context), keep };
    const streamed = toStreamed(value, this.#hasDefaultCodec);
    this.#backlog.push({ kind: 'write', owner, value: streamed });
    this.#length += lengthOf(streamed);
    this.#values++;
    if (!this.#isWaiting || this.#clock.monotonicMs() >= this.#sendsAtMs) this.flush();
  }

  /** Call before any message that must follow the values, such as that of a step. */
  flush(): void {
    if (this.#backlog.isEmpty) return;
    const isBackedUp = this.#channel.send(toBatches(this.#backlog.take())) === false;
    this.#sendsAtMs = isBackedUp ? Number.POSITIVE_INFINITY : this.#clock.monotonicMs() + BLOCKED_INTERVAL_MS;
    if (!this.#isWaiting && (this.#length > WINDOW_LENGTH || this.#values > WINDOW_VALUES)) void this.#wait();
  }

  async #wait(): Promise<void> {
    [this.#isWaiting, this.#length, this.#values] = [true, 0, 0];
    await this.#channel.sync();
    this.#isWaiting = false;
    this.flush();
  }
}

function lengthOf(value: Streamed): number {
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 0;
}

/** The worker deserializes an array of strings much faster than an object for each value. */
function toBatches(items: readonly (Write<StreamCall, Streamed> | Skip<StreamCall>)[]): StreamedBatch[] {
  const batches: StreamedBatch[] = [];
  for (const item of items) {
    const [last, { caller, keep }] = [batches.at(-1), item.owner];
    const isSameCall =
      last?.keep === keep && last.caller?.step === caller?.step && last.caller?.state === caller?.state;
    if (item.kind === 'skip') batches.push({ caller, keep, values: item.count });
    else if (isSameCall && Array.isArray(last.values)) last.values.push(item.value);
    else batches.push({ caller, keep, values: [item.value] });
  }
  return batches;
}

function toStreamed(value: unknown, hasDefaultCodec: boolean): Streamed {
  try {
    return hasDefaultCodec ? encodeStreamed(defaultCodec, value) : packForCodec(withBareErrors(value));
  } catch (error) {
    return { thrown: toThrown(error) };
  }
}

/** The worker's side. */
export function writeRemote(writer: StreamWriter, batches: readonly StreamedBatch[]): void {
  for (const { values, ...call } of batches) {
    if (typeof values === 'number') writer.skip(call, values);
    else for (const value of values) writer.write(call, (codec) => encodeRemote(codec, value));
  }
}

/** @throws why the value cannot be stored */
function encodeRemote(codec: PayloadCodec, value: Streamed): StoredValue {
  if (typeof value === 'string') return value;
  if ('thrown' in value) throw fromThrown(value.thrown, undefined);
  return encodeStreamed(codec, unpack(value));
}
