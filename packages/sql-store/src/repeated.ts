import { callFailure, type DriverErrors } from './connection/call-failure.js';

/** More rollbacks than this in a row are not a coincidence. */
const REPEATS_MAX = 10;

/** Retries a call immediately after a deadlock or a serialization failure. */
export async function withRetries<Answer>(
  call: () => Promise<Answer>,
  location: string,
  errors: DriverErrors,
): Promise<Answer> {
  for (let repeats = 0; ; repeats++) {
    try {
      return await call();
    } catch (error) {
      if (!errors.isRepeatable(error)) throw error;
      if (repeats >= REPEATS_MAX) throw callFailure(error, 'open', location, errors);
    }
  }
}
