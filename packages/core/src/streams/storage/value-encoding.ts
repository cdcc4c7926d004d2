import { withBareErrors } from '../../codecs/bare-errors.js';
import { defaultCodec, encodeJson } from '../../codecs/default-codec.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { isSameData } from '../../codecs/same-data.js';
import { limitable } from '../../codecs/size-limit.js';
import { readOr } from '../../errors/error-cause.js';
import { encodeValue, fromStored, type StoredValue } from '../../steps/storage/step-records.js';
import { GAP, STREAM_LIMITS } from './stream-records.js';

const BARE_ERRORS_CODEC: PayloadCodec = {
  ...defaultCodec,
  encode: limitable((value, path, budget) => encodeJson(value, path, { hasBareErrors: true, budget })),
};

/** @throws InvalidArgumentError if the value is too large, or the codec's error */
export function encodeStreamed(codec: PayloadCodec, value: unknown): StoredValue {
  return encodeValue(...withoutErrorDetails(codec, value), 'stream', STREAM_LIMITS.valueBytesMax);
}

/** The default codec reduces errors as it writes. Unlike a search, that stops at the size limit. */
function withoutErrorDetails(codec: PayloadCodec, value: unknown): [PayloadCodec, unknown] {
  return codec === defaultCodec ? [BARE_ERRORS_CODEC, value] : [codec, withBareErrors(value)];
}

/** Earlier releases stored whole errors, which a custom codec may restore. The default codec made them plain objects. */
export function decodeStreamed(codec: PayloadCodec, data: StoredValue): unknown {
  const value = codec.decode(fromStored(data));
  return codec === defaultCodec ? value : withBareErrors(value);
}

/** A codec that encrypts never returns the same text twice. */
export function isSameValue(codec: PayloadCodec, one: StoredValue, other: StoredValue): boolean {
  if (one === other || one === GAP || other === GAP) return one === other;
  return readOr(false, () => isSameData(codec.decode(fromStored(one)), codec.decode(fromStored(other))));
}
