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

/** Implemented by `QueueRules`. */
interface JobRules {
  readonly defaults: JobDefaults | undefined;
  readonly localCodec: PayloadCodec | undefined;
  readonly ambiguousOptions: readonly string[];
}

/** What a route has in place of the queue's rules. */
interface Route {
  readonly defaults?: JobDefaults | undefined;
  /** The codec that has written the payload. */
  readonly codec?: PayloadCodec | undefined;
  /** An exported job has values for all options, so only its header says which of them are explicit. */
  readonly wasStored?: boolean;
}

/**
 * Every route that creates a job calls this to apply the defaults and to record the explicit options. Returns the same
 * object if there is nothing to do.
 */
export function completeJob(job: NewJob, payload: Payload, rules: JobRules, route: Route): NewJob {
  const { defaults = rules.defaults, codec = rules.localCodec, wasStored = false } = route;
  const mayRecord = wasStored || codec === richCodec || rules.ambiguousOptions.length > 0;
  const explicit = mayRecord ? explicitOptions(job, rules, { defaults, codec, wasStored }) : '';
  // The header may have been copied from another job.
  const given = withVisibleHeaders(job);
  if (!explicit && payload === job.payload && defaults === undefined) return given;
  const complete: Writable<NewJob> = jobWith({ queue: job.queue, name: job.name, payload }, given, defaults);
  if (explicit && hasSpace(given.headers)) complete.headers = { [OPTIONS_HEADER]: explicit, ...given.headers };
  return complete;
}

/** Returns the value of the options header, which is empty if the job needs none. */
function explicitOptions(job: NewJob, { ambiguousOptions }: JobRules, { defaults, codec, wasStored }: Route): string {
  return RECORDED_OPTIONS.filter((option) => {
    if (wasStored && isExplicit(job, option)) return true;
    if (option === 'richCodec') return codec === richCodec;
    if (!ambiguousOptions.includes(option)) return false;
    return job[option] === undefined ? queuePartOf(defaults)?.[option] !== undefined : !wasStored;
  }).join();
}

/** Returns false for invalid headers too, so that the store rejects them as they were passed. */
function hasSpace(headers: JobHeaders | undefined): boolean {
  if (headers === undefined) return true;
  if (typeof headers !== 'object' || headers === null || Array.isArray(headers)) return false;
  let text = '';
  for (const [name, value] of Object.entries(headers)) if (typeof value === 'string') text += name + value;
  return Buffer.byteLength(text) <= HEADERS_BYTES_MAX;
}
