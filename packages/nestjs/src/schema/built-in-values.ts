/** Keeps class-transformer, which expects JSON, from damaging the other values that a codec can restore. */
import { types } from 'node:util';
import { builtInTypeOf, isOpaque, objectsIn } from '@holdfast/contract/internal';

const EMPTIED_TYPE = /^(RegExp|ArrayBuffer|DataView|\w+Array)$/;

/** Calls `transform`, which copies `value`. The parts of `value` have an extra property only during that call. */
export function keepingBuiltIns<Result>(value: object, transform: () => Result): Result {
  const mapsByMarker = new Map<unknown, Map<unknown, unknown>>();
  const overridden = new Map<object, string>();
  const override = (object: object, name: string, method: () => unknown): void => {
    if (Reflect.defineProperty(object, name, { value: method, configurable: true })) overridden.set(object, name);
  };
  for (const object of objectsIn(value)) {
    if (types.isMap(object)) {
      // The copy of a map would have its keys, but no values. It gets a marker instead, and is filled afterwards.
      const marker = Symbol('map');
      mapsByMarker.set(marker, object);
      override(object, 'keys', () => [marker]);
    } else if (isOpaque(object) || EMPTIED_TYPE.test(builtInTypeOf(object))) {
      // The copy is the result of `new object.constructor()`, which would throw or be empty.
      override(object, 'constructor', function same() {
        return object;
      });
    }
  }
  try {
    const result = transform();
    if (mapsByMarker.size > 0) fillMaps(result, mapsByMarker);
    return result;
  } finally {
    for (const [object, name] of overridden) Reflect.deleteProperty(object, name);
  }
}

function fillMaps(result: unknown, mapsByMarker: ReadonlyMap<unknown, ReadonlyMap<unknown, unknown>>): void {
  for (const copy of objectsIn(result).filter(types.isMap)) {
    const [marker] = copy.keys();
    const original = mapsByMarker.get(marker);
    if (original === undefined || original === copy) continue;
    copy.clear();
    for (const [key, item] of original) copy.set(key, item);
  }
}
