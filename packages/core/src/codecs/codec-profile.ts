/** What a process can know about a codec that it does not have. */

import type { Payload } from '@holdfast/contract';
import { readOr } from '../errors/error-cause.js';
import { defaultCodec } from './default-codec.js';
import { jsonCodec } from './json-codec.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { rawCodec } from './raw-codec.js';
import { richCodec } from './rich-codec.js';

export interface CodecProfile {
  readonly id?: string | undefined;
  /**
   * What the codec writes. `custom:` is followed by the outline of its output, and `unknown` means that a sample
   * did not show it. Earlier releases read this field too.
   */
  readonly format: 'json' | 'rich' | 'raw' | 'unknown' | `custom:${string}`;
  /** Whether a codec with a custom format also decodes plain JSON. */
  readonly readsJson?: boolean | undefined;
}

export const BUILT_IN_CODECS: Partial<Record<CodecProfile['format'], PayloadCodec>> = {
  json: defaultCodec,
  rich: richCodec,
  raw: rawCodec,
};

const SAMPLE = '{"holdfast":"sample"}';

/** The built-in codecs have no `id` property, because `{ ...defaultCodec, encode, decode }` would inherit it. */
const profiles = new WeakMap<PayloadCodec, CodecProfile>([
  [defaultCodec, { format: 'json' }],
  [jsonCodec, { format: 'json' }],
  [richCodec, { format: 'rich' }],
  [rawCodec, { format: 'raw' }],
]);

/** Tries a custom codec on a sample. A failure is not remembered, because the codec may still be loading its key. */
export function profileOf(codec: PayloadCodec): CodecProfile {
  const known = profiles.get(codec);
  if (known !== undefined) return known;
  const id = typeof codec.id === 'string' ? codec.id : undefined;
  const readsJson = decodesSample(codec, SAMPLE);
  const written = readOr(undefined, () => codec.encode(JSON.parse(SAMPLE), 'payload'));
  const unknown: CodecProfile = id === undefined ? { format: 'unknown' } : { id, format: 'custom:opaque', readsJson };
  if (written === undefined || !decodesSample(codec, written)) return unknown;
  const outline = outlineOf(written);
  if (decodesSample(defaultCodec, written)) profiles.set(codec, { id, format: 'json' });
  // The outline of a codec that keeps the keys of its input differs for each value.
  else profiles.set(codec, outline.includes('.holdfast') ? unknown : { id, format: `custom:${outline}`, readsJson });
  return profiles.get(codec)!;
}

/** Only ids prove that two custom codecs are the same. Without them, only a difference can be certain. */
export function mayBeSame(one: CodecProfile, other: CodecProfile): boolean {
  return one.id !== undefined && other.id !== undefined ? one.id === other.id : one.format === other.format;
}

/** Whether a queue with this codec stores its values as something other than JSON. */
export function convertsJson({ format }: CodecProfile): boolean {
  return format === 'rich' || format.startsWith('custom:');
}

/**
 * Whether the payload is JSON that this codec cannot have written. Decoding alone does not show that, because many
 * codecs return a wrong value for JSON instead of throwing.
 * @param wasStored Decides a payload such as `[42]`, which could be either.
 */
export function isPlainJson(profile: CodecProfile, payload: Payload, wasStored: boolean): boolean {
  if (!convertsJson(profile)) return false;
  const outline = outlineOf(payload);
  if (outline[0] === 'opaque') return false;
  if (profile.format !== 'rich') {
    const written = profile.format.slice('custom:'.length).split(',');
    return !written.every((part) => outline.includes(part));
  }
  if (!wasStored && !/^\[\{.*\},/s.test(payloadText(payload))) return true;
  // devalue reads most arrays without an error, but returns only their first item.
  const lengthOf = (json: Payload): number => JSON.parse(payloadText(json)).length;
  return readOr(true, () => lengthOf(richCodec.encode(richCodec.decode(payload), 'payload')) !== lengthOf(payload));
}

function decodesSample(codec: PayloadCodec, payload: Payload): boolean {
  return readOr(false, () => JSON.stringify(codec.decode(payload)) === SAMPLE);
}

/** The JSON type of a payload, followed by the keys of an object. */
function outlineOf(payload: Payload): string[] {
  const value: unknown = readOr(undefined, () => JSON.parse(payloadText(payload)));
  if (value === undefined) return ['opaque'];
  if (Array.isArray(value)) return ['array'];
  return typeof value === 'object' ? ['object', ...Object.keys(value ?? {}).map((key) => `.${key}`)] : [typeof value];
}
