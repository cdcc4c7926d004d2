/**
 * The fields in which an entry of published rules describes a codec.
 *
 * Release 0.5.0 derives `format` and `readsJson` from a sample of a custom codec's output. Its running applications
 * rewrite an entry in which they differ, and ignore `custom`. What a codec declares is therefore stored in `custom`.
 * `readsJson` permits nothing here, because a codec that encrypts may also read the JSON of older jobs.
 */

import type { CodecProfile } from '../../codecs/codec-profile.js';

export interface CodecFields {
  /** That of a built-in codec. A custom one has `unknown`, the prefix `custom:`, or `json` beside `custom`. */
  readonly format?: string | undefined;
  readonly id?: string | undefined;
  readonly readsJson?: boolean | undefined;
  readonly custom?: { readonly allowPlainJson: boolean } | undefined;
}

export function profileIn({ format, id, custom }: CodecFields): CodecProfile | undefined {
  if (format === undefined) return undefined;
  if (custom === undefined && (format === 'json' || format === 'rich' || format === 'raw')) return { format, id };
  return { format: 'custom', id, allowPlainJson: custom?.allowPlainJson ?? false };
}

/**
 * Returns the fields for a profile. Those that 0.5.0 may have written for the same codec stay as they are.
 * @param isRepeated Whether this process has published the profile before. 0.5.0 describes a custom codec that writes
 * JSON as it does the default codec, and only by restoring that description does it show that it is still running.
 */
export function codecFields(profile: CodecProfile | undefined, stored: CodecFields, isRepeated: boolean): CodecFields {
  const { format, id, allowPlainJson = false } = profile ?? {};
  const before = profileIn(stored);
  const kept = { format: stored.format, id: stored.id, readsJson: stored.readsJson };
  const hasSameId = before?.id === id;
  if (hasSameId && before?.format === format && (before?.allowPlainJson ?? false) === allowPlainJson) {
    return { ...kept, custom: stored.custom };
  }
  if (format !== 'custom') return { format, id };
  const mayBeSampled = before?.format === 'custom' || (before?.format === 'json' && isRepeated);
  const isKept = hasSameId && mayBeSampled && stored.custom === undefined;
  return {
    ...(isKept ? kept : { format: 'custom:opaque', id, readsJson: allowPlainJson }),
    custom: { allowPlainJson },
  };
}
