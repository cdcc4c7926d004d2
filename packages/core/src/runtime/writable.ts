/** Removes `readonly`, for building an object one property at a time. */
export type Writable<Value> = { -readonly [Name in keyof Value]: Value[Name] };
