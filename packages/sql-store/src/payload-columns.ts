import type { Payload } from '@holdfast/contract';

/** Strings go into a text column, so that they are readable in the table. Bytes go into a binary column. */
export function payloadColumns(payload: Payload): readonly [text: string | null, bytes: Uint8Array | null] {
  if (typeof payload === 'string') return [payload, null];
  return [null, Buffer.from(payload)];
}

export function payloadOf(text: string | null, bytes: Uint8Array | null): Payload {
  if (text !== null) return text;
  return bytes === null ? '' : Uint8Array.from(bytes);
}
