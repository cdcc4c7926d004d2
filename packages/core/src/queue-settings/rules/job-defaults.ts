/** Applies defaults to new jobs, and keeps those of a queue distinct from those of a whole application. */

import type { JobHeaders, NewJob, Payload } from '@holdfast/contract';
import {
  DEFAULT_MAX_ATTEMPTS,
  expiryItem,
  isExplicit,
  OPTIONS_HEADER,
  RECORDED_OPTIONS,
  recordedExpiresInMs,
  STORE_LIMITS,
  withoutOptionsHeader,
} from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { type JobDefaults, jobWith, plainDefaults } from '../../job-options/job-options.js';
import type { Writable } from '../../runtime/writable.js';

/** Leaves space for the options header and for those that a schedule adds later. */
const HEADERS_BYTES_MAX = STORE_LIMITS.headersBytesMax - 512;

/** A hidden property instead of a WeakMap, because every enqueue reads it. */
const QUEUE_PART = Symbol('queue part');

/** Later arguments take precedence. @param root The defaults for all queues, which are never recorded as explicit. */
export function mergedDefaults(root: JobDefaults | undefined, ...ofQueue: (JobDefaults | undefined)[]): JobDefaults {
  const merged: JobDefaults = Object.assign(plainDefaults(root), ...ofQueue.map(plainDefaults));
  const value: JobDefaults = Object.assign({}, ...ofQueue.map(queuePartOf).map(plainDefaults));
  return Object.defineProperty(merged, QUEUE_PART, { value });
}

/** Returns the defaults without those that `mergedDefaults` took from a root. */
export function queuePartOf(
  defaults: (JobDefaults & { [QUEUE_PART]?: JobDefaults }) | undefined,
): JobDefaults | undefined {
  return defaults?.[QUEUE_PART] ?? defaults;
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
  readonly wasStored?: boolean | undefined;
  /** With `wasStored`: the expiry to record, even if the job does not expire or its queue has no rules yet. */
  readonly keptExpiryMs?: number | undefined;
}

/**
 * Every route that creates a job calls this to apply the defaults and to record the explicit options. Returns the same
 * object if there is nothing to do.
 */
export function completeJob(job: NewJob, payload: Payload, rules: JobRules, route: Route): NewJob {
  const { defaults = rules.defaults, codec = rules.localCodec } = route;
  const mayRecord = route.wasStored || codec === richCodec || setsRecordedOption(job, defaults);
  const recorded = mayRecord
    ? recordedOptions(job, rules, { defaults, codec, wasStored: route.wasStored, keptExpiryMs: route.keptExpiryMs })
    : '';
  // The header may have been copied from another job.
  const given = withoutOptionsHeader(job);
  if (!recorded && payload === job.payload && defaults === undefined) return given;
  const complete: Writable<NewJob> = jobWith({ queue: job.queue, name: job.name, payload }, given, defaults);
  if (recorded && hasSpace(given.headers)) complete.headers = { [OPTIONS_HEADER]: recorded, ...complete.headers };
  return complete;
}

/**
 * For the job of a schedule whose expiry release 0.5.0 or an earlier one did not record. Such a schedule had no limits
 * on its retries, and has a `maxAttempts` only if its application chose one.
 */
export function withRecordedExpiry(job: NewJob): NewJob {
  const { expiresInMs, maxAttempts, headers } = job;
  if (expiresInMs === undefined || recordedExpiresInMs(job) !== undefined || !hasSpace(headers)) return job;
  const hasUnrecordedAttempts = maxAttempts === DEFAULT_MAX_ATTEMPTS && !isExplicit(job, 'maxAttempts');
  const items = [headers?.[OPTIONS_HEADER], hasUnrecordedAttempts && 'maxAttempts'].filter(Boolean).join();
  return { ...job, headers: { ...headers, [OPTIONS_HEADER]: withExpiryItem(items, expiresInMs) } };
}

/** The item of `ambiguousOptions` for a default number of attempts. Jobs with any other number need no header. */
export function ambiguousAttempts(maxAttempts: number | null): string {
  return `maxAttempts=${maxAttempts}`;
}

/** Most jobs set none of the options in the header, and must not be slowed down by it. */
function setsRecordedOption(job: NewJob, defaults: JobDefaults | undefined): boolean {
  if (job.expiresInMs !== undefined) return true;
  if (job.maxAttempts !== undefined || job.backoff !== undefined || job.timeoutMs !== undefined) return true;
  const ofQueue = queuePartOf(defaults);
  return ofQueue?.maxAttempts !== undefined || ofQueue?.backoff !== undefined || ofQueue?.timeoutMs !== undefined;
}

/** Returns the value of the options header, which is empty if the job needs none. */
function recordedOptions(job: NewJob, rules: JobRules, route: Route): string {
  const explicit = explicitOptions(job, rules, route);
  const expiryMs = route.keptExpiryMs ?? job.expiresInMs;
  // The store rejects an invalid expiry.
  return typeof expiryMs === 'number' ? withExpiryItem(explicit, expiryMs) : explicit;
}

function withExpiryItem(items: string, expiryMs: number): string {
  return `${items}${items && ','}${expiryItem(Math.ceil(expiryMs))}`;
}

function explicitOptions(job: NewJob, { ambiguousOptions }: JobRules, { defaults, codec, wasStored }: Route): string {
  const ofQueue = queuePartOf(defaults);
  return RECORDED_OPTIONS.filter((option) => {
    if (wasStored && isExplicit(job, option)) return true;
    if (option === 'richCodec') return codec === richCodec;
    const own = job[option] === undefined ? ofQueue : wasStored ? undefined : job;
    if (own?.[option] === undefined) return false;
    if (ambiguousOptions.includes(option)) return true;
    return option === 'maxAttempts' && ambiguousOptions.includes(ambiguousAttempts(own.maxAttempts!));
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
