import type { Payload } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { encodeWithin, type OVERSIZED } from '../../codecs/size-limit.js';
import { toleratingStreams } from '../../codecs/streams.js';
import { warnOnce } from '../../runtime/warn-once.js';

/**
 * Encodes what a handler returned. A stream causes only a warning, because a handler can return one that nothing reads,
 * as `() => source.pipe(file)` does, and the rest of the result may be needed.
 * @param store Its logger receives the warning.
 */
export function encodeResult(
  codec: PayloadCodec,
  returned: unknown,
  job: { readonly queue: string; readonly name: string },
  store: object,
): Payload | typeof OVERSIZED {
  const [result, hasStream] = toleratingStreams(() =>
    encodeWithin(codec, returned, 'result', STORE_LIMITS.resultBytesMax),
  );
  if (hasStream) {
    const message =
      `The handler of ${job.queue}/${job.name} has a stream or an iterator in its result, whose data is not stored. ` +
      'Consume it within the handler, for example with await pipeline(), and return only data.';
    warnOnce(store, 'stream in a result', message);
  }
  return result;
}
