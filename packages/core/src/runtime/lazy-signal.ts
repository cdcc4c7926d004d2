interface HasSignal {
  readonly signal: AbortSignal;
}

/** Its value is a function, so that logging the object does not print the source. */
const SOURCE = Symbol('source');

interface HasSource {
  [SOURCE]?: () => HasSignal;
}

/** All objects share this getter, because an object with a getter of its own is much slower to create. */
const SIGNAL: PropertyDescriptor = {
  get(this: Required<HasSource>): AbortSignal {
    return this[SOURCE]().signal;
  },
  enumerable: true,
  configurable: true,
};

/** Adds a `signal` that `{ ...target }` keeps. It is read from `source` on demand, because signals are costly. */
export function withLazySignal<Target extends object>(target: Target, source: () => HasSignal): Target & HasSignal {
  (target as HasSource)[SOURCE] = source;
  return Object.defineProperty(target, 'signal', SIGNAL) as Target & HasSignal;
}

/** Returns the source of an object from `withLazySignal`, or of a copy of one. */
export function signalSourceOf(target: object): HasSignal | undefined {
  return (target as HasSource)[SOURCE]?.();
}
