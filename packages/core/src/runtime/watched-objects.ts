/** Detects reads of properties that an object does not have, while the object still behaves as plain data. */

export interface WatchedType {
  new (): object;
  readonly prototype: object;
}

/**
 * Returns a constructor of empty objects, whose prototype reports each read of one of `properties`. Getters would make
 * `in` true for them, strict codecs reject a class, and `structuredClone` rejects an object that is itself a proxy.
 *
 * The prototype ends the chain, as that of a plain object from another realm does. Only `instanceof Object` and a
 * comparison with `Object.prototype` reveal it.
 */
export function watchedType(
  properties: ReadonlySet<PropertyKey>,
  onRead: (object: object, property: PropertyKey) => void,
): WatchedType {
  function Watched(): void {}
  // `inspect` names an object after the own `constructor` of its prototype, whereas assertions read the property.
  Object.defineProperty(Watched, 'name', { value: 'Object' });
  const target: object = Object.create(null, { constructor: { value: Watched, writable: true, configurable: true } });
  Watched.prototype = new Proxy(target, {
    has: (_, property) => property in Object.prototype,
    get(_, property, object: object): unknown {
      if (properties.has(property)) onRead(object, property);
      return Reflect.get(Object.prototype, property, object);
    },
  });
  return Watched as unknown as WatchedType;
}
