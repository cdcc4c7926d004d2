/** The smallest page size of any supported system. */
const PAGE_BYTES = 4096;

/**
 * Touches each page so that the OS allocates it now instead of on first write. Atomically replacing a zero with a zero
 * changes nothing, even if another thread is already writing.
 */
export function prefault({ buffer, byteOffset, byteLength }: ArrayBufferView): void {
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  for (let at = 0; at < byteLength; at += PAGE_BYTES) Atomics.compareExchange(bytes, at, 0, 0);
}
