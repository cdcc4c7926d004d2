/** Looks inside the application's values, such as payloads and results. */

const OPAQUE_TYPE = /^(Temporal\.\w+|URL|URLSearchParams)$/;

/** The name of a built-in type, such as `Map`, in any realm. It is `Object` for most instances of other classes. */
export function builtInTypeOf(value: object): string {
  if (Object.getPrototypeOf(value) === Object.prototype) return 'Object';
  if (Array.isArray(value)) return 'Array';
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Whether only the object's own methods can read its content, so that Node can neither clone nor compare it. */
export function isOpaque(value: object): boolean {
  return OPAQUE_TYPE.test(builtInTypeOf(value));
}

/** Returns each object in a value once, including the value. It looks into arrays, maps, sets and public fields. */
export function objectsIn(value: unknown): object[] {
  const objects = new Set<object>();
  const add = (part: unknown): void => {
    if (typeof part === 'object' && part !== null) objects.add(part);
  };
  add(value);
  // The loop also reaches the objects that it adds.
  for (const object of objects) partsOf(object).forEach(add);
  return [...objects];
}

/** Complements `isDeepStrictEqual`, for which all Temporal values of one type are equal. */
export function haveSameOpaqueParts(one: unknown, other: unknown): boolean {
  const textOf = (value: unknown): string => JSON.stringify(objectsIn(value).filter(isOpaque).map(String));
  return textOf(one) === textOf(other);
}

function partsOf(object: object): unknown[] {
  switch (builtInTypeOf(object)) {
    case 'Object':
    case 'Array':
      return Object.values(object);
    case 'Map':
      return [...(object as Map<unknown, unknown>)].flat();
    case 'Set':
      return [...(object as Set<unknown>)];
    default:
      return [];
  }
}
