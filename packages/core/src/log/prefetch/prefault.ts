/** The smallest that systems have. */
const PAGE_BYTES = 4096;

/**
 * Has the system hand out the pages of this memory, which it does at the first write to each. No byte changes, even where another thread
 * is writing already: a zero is exchanged for a zero, in one step.
 */
export function prefault({ buffer, byteOffset, byteLength }: ArrayBufferView): void {
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  for (let at = 0; at < byteLength; at += PAGE_BYTES) Atomics.compareExchange(bytes, at, 0, 0);
}
