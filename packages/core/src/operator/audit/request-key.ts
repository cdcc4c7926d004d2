import { createHash } from 'node:crypto';

/** Derives a dedupe key from a request id. It includes the actor, so that the ids of different users never collide. */
export function requestKey(...parts: readonly [actor: string, requestId: string, ...more: string[]]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('base64url');
}
