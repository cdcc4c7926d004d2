type Column = Uint8Array | Uint16Array | Uint32Array | Float64Array;
type ColumnClass<Kind extends Column> = new (buffer: ArrayBufferLike, byteOffset: number, length: number) => Kind;

/** From this length on a column grows where it is. Shorter ones are many, and copied in no time. */
const IN_PLACE_FROM = 65_536;
/** Elements for which addresses (no memory) are kept free behind such a column: 2 GiB of them for the widest. */
const IN_PLACE_MAX = 2 ** 28;
/** From here on columns grow by an eighth instead of by all. */
const SMALL_STEPS_FROM = 2 ** 20;
const PAGE_BYTES = 4096;
/** Three lines of the cache. */
const START_STEP_BYTES = 192;

/** The next capacity of something that is full. */
export function grownCapacity(capacity: number): number {
  return capacity < SMALL_STEPS_FROM ? capacity * 2 : capacity + (capacity >>> 3);
}

/**
 * The column with so many elements: a longer view of the same memory where that could grow in its place, else a copy. So nobody may keep one
 * across a growth. What is new is zero, and takes up memory only when it is written.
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

/** If all long columns began where a page does, the fields of one row would compete for one set of the processor's cache. */
function nextStart(): number {
  lastStart = (lastStart + START_STEP_BYTES) % PAGE_BYTES;
  return lastStart;
}

/**
 * No other thread changes the buffer. It is a shared one because that cannot shrink, so V8 treats a view of a fixed length like any other typed array. Of a
 * view of a resizable ArrayBuffer it works out the length again at each access.
 */
function newBuffer(bytes: number, bytesMax: number): ArrayBufferLike {
  if (bytes >= bytesMax) return new ArrayBuffer(bytes);
  try {
    return new SharedArrayBuffer(bytes, { maxByteLength: bytesMax });
  } catch (error) {
    // Addresses are limited (ulimit -v): then columns are copied when they grow.
    if (error instanceof RangeError) return new ArrayBuffer(bytes);
    throw error;
  }
}
