/** What a process can know about a codec that it does not have. */

import { defaultCodec } from './default-codec.js';
import { jsonCodec } from './json-codec.js';
import type { PayloadCodec } from './payload-codec.js';
import { rawCodec } from './raw-codec.js';
import { richCodec } from './rich-codec.js';

export interface CodecProfile {
  readonly format: 'json' | 'rich' | 'raw' | 'custom';
  readonly id?: string | undefined;
  /** Whether a custom codec decodes plain JSON, and lets other processes store it. */
  readonly allowPlainJson?: boolean | undefined;
}

export const BUILT_IN_CODECS: Partial<Record<CodecProfile['format'], PayloadCodec>> = {
  json: defaultCodec,
  rich: richCodec,
  raw: rawCodec,
};

/** The built-in codecs declare nothing, because `{ ...defaultCodec, encode, decode }` would inherit it. */
const BUILT_IN_PROFILES = new Map<PayloadCodec, CodecProfile>([
  [richCodec, { format: 'rich' }],
  [rawCodec, { format: 'raw' }],
]);

export function profileOf(codec: PayloadCodec): CodecProfile {
  const id = typeof codec.id === 'string' ? codec.id : undefined;
  // A codec that only decodes differently, for example to revive dates, stores what any other process would.
  if (codec.encode === defaultCodec.encode || codec.encode === jsonCodec.encode) return { format: 'json', id };
  return BUILT_IN_PROFILES.get(codec) ?? { format: 'custom', id, allowPlainJson: codec.allowPlainJson === true };
}

/** Only ids prove that two custom codecs are the same. */
export function mayBeSame(one: CodecProfile, other: CodecProfile): boolean {
  return one.id !== undefined && other.id !== undefined ? one.id === other.id : one.format === other.format;
}

/** Whether a queue with this codec stores its values as something other than JSON. */
export function convertsJson({ format }: CodecProfile): boolean {
  return format === 'rich' || format === 'custom';
}
