/** Deeper values are left to the writer, which also detects circular references. */
const PLAIN_LEVELS_MAX = 16;
const NOT_PLAIN = Number.POSITIVE_INFINITY;

/**
 * If `JSON.stringify` writes a value exactly as `writeJson` does, returns the bytes that `writeJson` counts for it.
 * Otherwise it returns infinity. It stops counting as soon as the result exceeds `bytesMax`.
 */
export function plainSize(value: unknown, bytesMax: number, level = 0): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value === 'number') return Number.isFinite(value) ? `${value}`.length : NOT_PLAIN;
  if (typeof value === 'boolean' || value === null) return `${value}`.length;
  if (typeof value !== 'object' || level === PLAIN_LEVELS_MAX || 'toJSON' in value) return NOT_PLAIN;
  const isArray = Array.isArray(value);
  if (Object.getPrototypeOf(value) !== (isArray ? Array.prototype : Object.prototype)) return NOT_PLAIN;
  let bytes = 1;
  if (isArray) {
    for (let index = 0; index < value.length && bytes <= bytesMax; index++) {
      bytes += 1 + plainSize(value[index], bytesMax - bytes, level + 1);
    }
    return bytes;
  }
  for (const key in value) {
    const field = (value as Record<string, unknown>)[key];
    if (field !== undefined) bytes += key.length + 4 + plainSize(field, bytesMax - bytes, level + 1);
    if (bytes > bytesMax) break;
  }
  return bytes;
}
