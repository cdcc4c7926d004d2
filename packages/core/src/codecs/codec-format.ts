/** Describes what a codec writes, so that a process without the codec can recognize payloads that it did not write. */

import type { Payload } from '@holdfast/contract';
import { defaultCodec } from './default-codec.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { rawCodec } from './raw-codec.js';
import { richCodec } from './rich-codec.js';

/** `custom:` is followed by the shape of the codec's output. A codec that accepts only certain values is `unknown`. */
export type CodecFormat = 'json' | 'rich' | 'raw' | 'unknown' | `custom:${string}`;

export const BUILT_IN_CODECS: Partial<Record<CodecFormat, PayloadCodec>> = {
  json: defaultCodec,
  rich: richCodec,
  raw: rawCodec,
};

const SAMPLE = { holdfast: 'sample' };
const formats = new WeakMap<PayloadCodec, CodecFormat>([
  [richCodec, 'rich'],
  [rawCodec, 'raw'],
]);

/** Encodes one sample with a custom codec. */
export function formatOf(codec: PayloadCodec): CodecFormat {
  const format = formats.get(codec) ?? sampledFormat(codec);
  formats.set(codec, format);
  return format;
}

/**
 * Whether the payload is JSON that a codec with this format has not written.
 * @param wasStored Decides a payload such as `[42]`, which `richCodec` could have written too.
 */
export function needsEncoding(format: CodecFormat, payload: Payload, wasStored: boolean): boolean {
  if (format === 'json' || format === 'raw' || format === 'unknown') return false;
  const shape = shapeOf(payload);
  if (shape[0] === 'opaque') return false;
  if (format !== 'rich')
    return !format
      .slice('custom:'.length)
      .split(',')
      .every((part) => shape.includes(part));
  if (!wasStored && !/^\[\{.*\},/s.test(payloadText(payload))) return true;
  try {
    // devalue reads most arrays without an error, but returns only their first item.
    const rewritten = payloadText(richCodec.encode(richCodec.decode(payload), 'payload'));
    return JSON.parse(rewritten).length !== JSON.parse(payloadText(payload)).length;
  } catch {
    return true;
  }
}

function sampledFormat(codec: PayloadCodec): CodecFormat {
  try {
    const encoded = codec.encode({ ...SAMPLE }, 'payload');
    if (JSON.stringify(codec.decode(encoded)) !== JSON.stringify(SAMPLE)) return 'unknown';
    const shape = shapeOf(encoded);
    if (!shape.includes('.holdfast')) return `custom:${shape.join(',')}`;
    return JSON.parse(payloadText(encoded)).holdfast === SAMPLE.holdfast ? 'json' : 'unknown';
  } catch {
    return 'unknown';
  }
}

/** The JSON type of a payload, followed by the keys of an object. */
function shapeOf(payload: Payload): string[] {
  try {
    const value: unknown = JSON.parse(payloadText(payload));
    if (Array.isArray(value)) return ['array'];
    return typeof value === 'object' ? ['object', ...Object.keys(value ?? {}).map((key) => `.${key}`)] : [typeof value];
  } catch {
    return ['opaque'];
  }
}
