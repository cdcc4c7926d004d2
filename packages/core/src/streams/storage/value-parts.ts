/** Splits a value that is too large for a page into entries of its own. Base64 makes their size predictable. */
import type { JobStore } from '@holdfast/contract';
import { readKeys } from '@holdfast/contract/internal';
import type { StoredValue } from '../../steps/storage/step-records.js';
import { type Part, STREAMS_NAMESPACE } from './stream-records.js';

/** With the other values of its page, this still fits into an entry. */
const IN_PAGE_BYTES_MAX = 768 * 1024;
const PART_LENGTH = 512 * 1024;

export function needsParts(data: StoredValue): boolean {
  // JSON writes a control character as six bytes.
  if (6 * data.length < IN_PAGE_BYTES_MAX) return false;
  return data.length > IN_PAGE_BYTES_MAX || jsonBytes(data) > IN_PAGE_BYTES_MAX;
}

/** The space that a value takes in a page, or in its parts. */
export function storedBytes(data: StoredValue): number {
  if (!needsParts(data)) return jsonBytes(data) + 1;
  return data[0] === 't' ? Math.ceil((Buffer.byteLength(data) * 4) / 3) : data.length;
}

/** Returns the values of the entries. */
export function toParts(data: StoredValue): string[] {
  const text = data[0] === 't' ? `t${Buffer.from(data.slice(1)).toString('base64')}` : data;
  return Array.from({ length: Math.ceil(text.length / PART_LENGTH) }, (_, index) =>
    JSON.stringify([0, [], text.slice(index * PART_LENGTH, (index + 1) * PART_LENGTH)] satisfies Part),
  );
}

/** Returns `undefined` if a part has been deleted. */
export async function readParts(store: JobStore, keys: readonly string[]): Promise<StoredValue | undefined> {
  const { entries } = await readKeys(store, STREAMS_NAMESPACE, keys);
  if (entries.length < keys.length) return undefined;
  const text = entries.map(({ value }) => (JSON.parse(value) as Part)[2]).join('');
  return text[0] === 't' ? `t${Buffer.from(text.slice(1), 'base64').toString()}` : text;
}

function jsonBytes(data: StoredValue): number {
  return Buffer.byteLength(JSON.stringify(data));
}
