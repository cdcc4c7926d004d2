type Column = Uint8Array | Uint16Array | Uint32Array | Float64Array;
type ColumnClass<Kind extends Column> = new (buffer: ArrayBufferLike, byteOffset: number, length: number) => Kind;

/** Columns of at least this length grow in place. Shorter ones are numerous and cheap to copy. */
const IN_PLACE_FROM = 65_536;
/** Address space (not memory) is reserved for this many elements per column: 2 GiB for the widest type. */
const IN_PLACE_MAX = 2 ** 28;
/** From this capacity on, columns grow by an eighth instead of doubling. */
const SMALL_STEPS_FROM = 2 ** 20;
const PAGE_BYTES = 4096;
/** Three cache lines. */
const START_STEP_BYTES = 192;

/** The capacity to grow to when `capacity` is exhausted. */
export function grownCapacity(capacity: number): number {
  return capacity < SMALL_STEPS_FROM ? capacity * 2 : capacity + (capacity >>> 3);
}

/**
 * Grows a column to `length` elements, in place if possible and otherwise by copying. Do not keep a reference to the
 * old array. New elements are zero and use no memory until they are written.
 */
export function grownBytes(old: Uint8Array, length: number): Uint8Array {
  return grown<Uint8Array>(old, length, Uint8Array);
}

export function grownHalves(old: Uint16Array, length: number): Uint16Array {
  return grown<Uint16Array>(old, length, Uint16Array);
}

export function grownWords(old: Uint32Array, length: number): Uint32Array {
  return grown<Uint32Array>(old, length, Uint32Array);
}

export function grownDoubles(old: Float64Array, length: number): Float64Array {
  return grown<Float64Array>(old, length, Float64Array);
}

function grown<Kind extends Column>(old: Kind, length: number, kind: ColumnClass<Kind>): Kind {
  const { buffer, byteOffset, BYTES_PER_ELEMENT: elementBytes } = old;
  const bytes = length * elementBytes;
  if (buffer instanceof SharedArrayBuffer && byteOffset + bytes <= buffer.maxByteLength) {
    buffer.grow(byteOffset + bytes);
    return new kind(buffer, byteOffset, length);
  }
  const isLong = length >= IN_PLACE_FROM;
  const start = isLong ? nextStart() : 0;
  const copy = new kind(newBuffer(start + bytes, isLong ? IN_PLACE_MAX * elementBytes : 0), start, length);
  copy.set(old);
  return copy;
}

let lastStart = 0;

/**
 * Staggers the start of long columns. If all were page-aligned, the fields of a row would compete for one cache set.
 */
function nextStart(): number {
  lastStart = (lastStart + START_STEP_BYTES) % PAGE_BYTES;
  return lastStart;
}

/**
 * The buffer is a SharedArrayBuffer only because that cannot shrink, so V8 treats its fixed-length views like ordinary
 * typed arrays. For a resizable ArrayBuffer it recomputes the length on every access. No other thread changes it.
 */
function newBuffer(bytes: number, bytesMax: number): ArrayBufferLike {
  if (bytes >= bytesMax) return new ArrayBuffer(bytes);
  try {
    return new SharedArrayBuffer(bytes, { maxByteLength: bytesMax });
  } catch (error) {
    // Address space is limited (ulimit -v), so this column will be copied when it grows.
    if (error instanceof RangeError) return new ArrayBuffer(bytes);
    throw error;
  }
}
