/** Applies defaults to new jobs, and keeps those of a queue distinct from those of a whole application. */

import type { JobHeaders, NewJob, Payload } from '@holdfast/contract';
import { isExplicit, OPTIONS_HEADER, RECORDED_OPTIONS, withVisibleHeaders } from '@holdfast/contract/internal';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { richCodec } from '../codecs/rich-codec.js';
import { type JobDefaults, jobWith } from '../options/job-options.js';
import type { Writable } from '../runtime/writable.js';

/** Leaves space for the options header and for those that a schedule adds later. */
const HEADERS_BYTES_MAX = STORE_LIMITS.headersBytesMax - 512;

const queueParts = new WeakMap<JobDefaults, JobDefaults>();

/** Later arguments take precedence. @param root The defaults for all queues, which are never recorded as explicit. */
export function mergedDefaults(root: JobDefaults | undefined, ...ofQueue: (JobDefaults | undefined)[]): JobDefaults {
  const merged: JobDefaults = Object.assign({}, root, ...ofQueue);
  queueParts.set(merged, Object.assign({}, ...ofQueue.map(queuePartOf)));
  return merged;
}

/** Returns the defaults without those that `mergedDefaults` took from a root. */
export function queuePartOf(defaults: JobDefaults | undefined): JobDefaults | undefined {
  return defaults && (queueParts.get(defaults) ?? defaults);
}

/**
 * Every route that creates a job calls this to apply the defaults and to record the explicit options. Returns the same
 * object if there is nothing to do.
 * @param codec The codec that has written `payload`, if it is known.
 * @param wasStored An exported job has values for all options, so only its header says which of them are explicit.
 */
export function completeJob(
  job: NewJob,
  payload: Payload,
  defaults: JobDefaults | undefined,
  codec: PayloadCodec | undefined,
  wasStored = false,
): NewJob {
  const ofQueue = queuePartOf(defaults);
  let explicit = '';
  for (const option of RECORDED_OPTIONS) {
    const isSet =
      option === 'richCodec'
        ? codec === richCodec
        : job[option] === undefined
          ? ofQueue?.[option] !== undefined
          : !wasStored;
    if (isSet || (wasStored && isExplicit(job, option))) explicit += explicit ? `,${option}` : option;
  }
  // The header may have been copied from another job.
  const given = withVisibleHeaders(job);
  if (!explicit && payload === job.payload && defaults === undefined) return given;
  const complete: Writable<NewJob> = jobWith({ queue: job.queue, name: job.name, payload }, given, defaults);
  if (explicit && hasSpace(given.headers)) complete.headers = { [OPTIONS_HEADER]: explicit, ...given.headers };
  return complete;
}

/** Returns false for invalid headers too, so that the store rejects them as they were passed. */
function hasSpace(headers: JobHeaders | undefined): boolean {
  if (headers === undefined) return true;
  if (typeof headers !== 'object' || headers === null || Array.isArray(headers)) return false;
  let text = '';
  for (const [name, value] of Object.entries(headers)) if (typeof value === 'string') text += name + value;
  return Buffer.byteLength(text) <= HEADERS_BYTES_MAX;
}
