import { isObservable, lastValueFrom } from 'rxjs';

/**
 * Resolves an Observable to its last value, as Nest does for routes, and returns other values unchanged. Unlike in
 * Nest, an empty Observable is not an error: it resolves to `undefined`.
 */
export function lastValueOf(result: unknown): unknown {
  return isObservable(result) ? lastValueFrom(result, { defaultValue: undefined }) : result;
}
