import { type JobExtras, metaText, STORE_LIMITS } from '@holdfast/contract/internal';
import { invariant } from '../runtime/invariant.js';

/** The limits of the log store. Options can lower some of them, but never raise them. */
export const LIMITS = {
  ...STORE_LIMITS,
  /** Includes the header and padding. */
  frameBytesMax: 64 * 1024 * 1024,
  segmentBytesMin: 64 * 1024,
  segmentBytesDefault: 64 * 1024 * 1024,
  segmentBytesMax: 1024 * 1024 * 1024,
  diskReserveBytesDefault: 8 * 1024 * 1024,
  diskReserveBytesMin: 64 * 1024,
  diskReserveBytesMax: 1024 * 1024 * 1024,
  /** An ack is synced to disk at most this long after it was confirmed. */
  lazySyncMs: 50,
  /** After this long without writes, the log appends a frame that proves its last commit was synced. */
  idleFrameMs: 100,
  payloadCacheBytes: 16 * 1024 * 1024,
  /** Enqueues are rejected while this many jobs or bytes are waiting to be synced. */
  backlogJobsMax: 1_000_000,
  backlogBytesMax: 256 * 1024 * 1024,
  /** 21 bits of epoch and 32 bits of counter, so that a token is an exact integer in a double. */
  epochMax: 2 ** 21 - 1,
  tokensPerEpochMax: 2 ** 32 - 1,
} as const;

invariant(LIMITS.enqueueBytesMax * 2 < LIMITS.frameBytesMax, 'one enqueue call fits into one frame');
invariant(LIMITS.payloadBytesMax <= LIMITS.enqueueBytesMax, 'one payload fits into one enqueue call');
invariant(LIMITS.lazySyncMs < LIMITS.idleFrameMs, 'an idle frame follows the lazy sync');

/** The approximate size of a job's headers and meta. */
export function extrasLength({ headers, meta }: JobExtras): number {
  let length = meta === undefined ? 0 : metaText(meta).length;
  for (const name in headers) length += name.length + headers[name]!.length;
  return length;
}
