/** A request id compares what the caller passed, because a codec's output and a queue's defaults can change. */

import type { NewJob, PassedJob, Payload } from '@holdfast/contract';
import { requestFingerprint, STORE_LIMITS } from '@holdfast/contract/internal';
import { defaultCodec } from '../../codecs/default-codec.js';
import { jsonCodec } from '../../codecs/json-codec.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { rawCodec } from '../../codecs/raw-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { encodeWithin, OVERSIZED } from '../../codecs/size-limit.js';
import { readOr } from '../../errors/error-cause.js';

/** The forms of a job that a stored fingerprint may have been computed from. */
export interface JobForms {
  readonly passed: PassedJob;
  /** The job with its process's codec and defaults applied, which is the form that earlier releases hashed. */
  readonly legacy: PassedJob;
}

/** The forms of each job that a draft has returned. */
export const draftedForms = new WeakMap<NewJob, JobForms>();

/** An encoding that is the same for equal values. A value that only its own codec supports is compared as `encoded`. */
export function comparablePayload(codec: PayloadCodec, value: unknown, encoded: Payload): Payload {
  if ([defaultCodec, jsonCodec, richCodec, rawCodec].includes(codec)) return encoded;
  for (const plain of [defaultCodec, richCodec]) {
    const payload = readOr(undefined, () => encodeWithin(plain, value, 'payload', STORE_LIMITS.enqueueBytesMax));
    if (payload !== undefined && payload !== OVERSIZED) return payload;
  }
  return encoded;
}

/** Store the fingerprint of the `passed` form, and accept that of either. */
export function draftsFingerprint(jobs: readonly NewJob[], form: keyof JobForms): string {
  return requestFingerprint(
    jobs,
    jobs.map((job) => draftedForms.get(job)?.[form] ?? job),
  );
}
