import zlib from 'node:zlib';

/** Node's types do not declare this function yet, and Bun does not have it. */
const { crc32c: nativeCrc32c } = zlib as { crc32c?: (bytes: Uint8Array, previous: number) => number };

/** Up to this size the JavaScript loop beats the native call, which has a fixed overhead and needs a new view. */
const LOOP_BYTES_MAX = 192;

/** Slicing-by-16: table k holds a byte's contribution to the checksum k bytes later. */
const STEP = 16;
const TABLES = makeTables();

function makeTables(): Int32Array {
  const tables = new Int32Array(STEP * 256);
  for (let byte = 0; byte < 256; byte++) {
    let sum = byte;
    for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? (sum >>> 1) ^ 0x82f63b78 : sum >>> 1;
    tables[byte] = sum;
  }
  for (let index = 256; index < tables.length; index++) {
    const before = tables[index - 256]!;
    tables[index] = tables[before & 255]! ^ (before >>> 8);
  }
  return tables;
}

let lastBytes = new Uint8Array(0);
let lastView = new DataView(lastBytes.buffer);

/** Caches the last DataView, because the log checksums many ranges of the same buffer in a row. */
function viewOf(bytes: Uint8Array): DataView<ArrayBufferLike> {
  if (bytes !== lastBytes) {
    lastBytes = bytes as Uint8Array<ArrayBuffer>;
    lastView = new DataView(lastBytes.buffer, bytes.byteOffset, bytes.byteLength);
  }
  return lastView;
}

/**
 * Returns the CRC-32C (Castagnoli) of bytes[start, end).
 * @param previous the checksum of the preceding bytes, for incremental use
 * @param view a view of `bytes`, if the caller already has one
 */
export function crc32c(bytes: Uint8Array, start = 0, end = bytes.length, previous = 0, view?: DataView): number {
  if (end - start > LOOP_BYTES_MAX && nativeCrc32c) return nativeCrc32c(bytes.subarray(start, end), previous);
  return loopCrc32c(bytes, view ?? viewOf(bytes), start, end, previous);
}

function loopCrc32c(bytes: Uint8Array, view: DataView, start: number, end: number, previous: number): number {
  const t = TABLES;
  let sum = ~previous;
  let at = start;
  for (const last = end - STEP; at <= last; at += STEP) {
    const a = sum ^ view.getInt32(at, true);
    const b = view.getInt32(at + 4, true);
    const c = view.getInt32(at + 8, true);
    const d = view.getInt32(at + 12, true);
    sum =
      t[3840 | (a & 255)]! ^
      t[3584 | ((a >>> 8) & 255)]! ^
      t[3328 | ((a >>> 16) & 255)]! ^
      t[3072 | (a >>> 24)]! ^
      t[2816 | (b & 255)]! ^
      t[2560 | ((b >>> 8) & 255)]! ^
      t[2304 | ((b >>> 16) & 255)]! ^
      t[2048 | (b >>> 24)]! ^
      t[1792 | (c & 255)]! ^
      t[1536 | ((c >>> 8) & 255)]! ^
      t[1280 | ((c >>> 16) & 255)]! ^
      t[1024 | (c >>> 24)]! ^
      t[768 | (d & 255)]! ^
      t[512 | ((d >>> 8) & 255)]! ^
      t[256 | ((d >>> 16) & 255)]! ^
      t[d >>> 24]!;
  }
  for (; at < end; at++) sum = t[(sum ^ bytes[at]!) & 255]! ^ (sum >>> 8);
  return ~sum >>> 0;
}
