/** Carries streamed values from an isolate to its worker. Each is sent at once, to keep its order among steps. */
import { withBareErrors } from '../codecs/bare-errors.js';
import { defaultCodec } from '../codecs/default-codec.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { CallbackCall } from '../steps/handler/callback-call.js';
import type { StoredValue } from '../steps/storage/step-records.js';
import type { StreamCall } from '../streams/stream-writer.js';
import { encodeStreamed } from '../streams/value-encoding.js';
import { limitError, WriteBudget } from '../streams/write-budget.js';
import type { StreamContext } from '../worker/handlers/handler.js';
import type { Streamed } from './isolate-messages.js';
import { packForCodec, unpack } from './portable-values.js';
import { fromThrown, toThrown } from './thrown-errors.js';

/**
 * The isolate's side.
 * @param context The object that the attempt's steps know as their context.
 */
export function remoteStream(
  send: (call: StreamCall, value: Streamed) => void,
  context: { readonly signal: AbortSignal },
  hasDefaultCodec: boolean,
): StreamContext['stream'] {
  // A tight loop can fill the channel faster than the worker reads it.
  const budget = new WriteBudget();
  return (value, options) => {
    if (value === undefined || budget.isExceeded) return;
    const call = { caller: CallbackCall.callerIn(context), keep: options?.keep === true };
    const streamed = toStreamed(value, hasDefaultCodec);
    const length = 'data' in streamed ? streamed.data.length : 0;
    if (budget.take('packed' in streamed ? streamed.packed.length : length)) send(call, streamed);
    else send({ caller: undefined, keep: true }, { thrown: toThrown(limitError()) });
  };
}

function toStreamed(value: unknown, hasDefaultCodec: boolean): Streamed {
  try {
    return hasDefaultCodec
      ? { data: encodeStreamed(defaultCodec, value) }
      : { packed: packForCodec(withBareErrors(value)) };
  } catch (error) {
    return { thrown: toThrown(error) };
  }
}

/** The worker's side. @throws why the value cannot be stored */
export function encodeRemote(codec: PayloadCodec, value: Streamed): StoredValue {
  if ('thrown' in value) throw fromThrown(value.thrown, undefined);
  return 'data' in value ? value.data : encodeStreamed(codec, unpack(value.packed));
}
