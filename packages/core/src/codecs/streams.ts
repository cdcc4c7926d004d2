/** Recognizes streams by their methods, because those of libraries such as readable-stream are not Node's classes. */

const ADVICE = 'read it into a Buffer or an array, or store the data elsewhere and pass its key';

/** Set while `toleratingStreams` runs. */
let tolerance: { hasStream: boolean } | undefined;

/**
 * Says why an object cannot be stored, if it is a stream or an iterator. An iterable with public fields, such as a page
 * of results, is ordinary data.
 */
export function streamProblem(value: object): string | undefined {
  const kind = isStream(value) ? 'a stream' : isIterator(value) ? 'an iterator or async iterable' : undefined;
  if (kind === undefined) return undefined;
  if (tolerance === undefined) return `is ${kind}, whose data cannot be stored (${ADVICE})`;
  tolerance.hasStream = true;
  return undefined;
}

/**
 * Makes the built-in codecs treat a stream like any other object during the synchronous part of `encode`. This is not
 * an argument of theirs, because a custom codec that wraps one would not pass it on.
 */
export function toleratingStreams<Encoded>(encode: () => Encoded): [encoded: Encoded, hasStream: boolean] {
  const outer = tolerance;
  tolerance = { hasStream: false };
  try {
    return [encode(), tolerance.hasStream];
  } finally {
    tolerance = outer;
  }
}

/** Every class instance in a payload is tested. V8 caches a lookup only if its key is written out, as they are here. */
function isStream(value: object): boolean {
  if ('getReader' in value && typeof value.getReader === 'function') return true;
  if ('getWriter' in value && typeof value.getWriter === 'function') return true;
  if (!('on' in value && typeof value.on === 'function')) return false;
  const has = (method: string): boolean => typeof Reflect.get(value, method) === 'function';
  return (has('pipe') && (has('read') || extendsStream(value))) || (has('write') && has('end'));
}

/** Libraries such as form-data extend Node's `Stream` itself, which has no method to read. */
function extendsStream(value: object): boolean {
  const parent: object | null = Object.getPrototypeOf(value);
  return parent !== null && (parent.constructor?.name === 'Stream' || extendsStream(parent));
}

function isIterator(value: object): boolean {
  const iterates = Symbol.asyncIterator in value || ('next' in value && Symbol.iterator in value);
  return iterates && Object.values(value).every((field) => typeof field === 'function');
}
