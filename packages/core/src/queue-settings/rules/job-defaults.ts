/** Applies defaults to new jobs, and keeps those of a queue distinct from those of a whole application. */

import type { JobMeta, NewJob, OptionLevel, Payload, PresetOption } from '@holdfast/contract';
import {
  levelsToStore,
  META_OPTION_NAMES,
  type PACKED_OPTIONS,
  UNRECORDED_LEVELS,
  withLevel,
} from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { type JobDefaults, jobWith, plainDefaults } from '../../job-options/job-options.js';
import type { Writable } from '../../runtime/writable.js';

/** A hidden property instead of a WeakMap, because every enqueue reads it. */
const QUEUE_PART = Symbol('queue part');

/** Later arguments take precedence. @param root The defaults for all queues. */
export function mergedDefaults(root: JobDefaults | undefined, ...ofQueue: (JobDefaults | undefined)[]): JobDefaults {
  const merged: JobDefaults = Object.assign(plainDefaults(root), ...ofQueue.map(plainDefaults));
  const value: JobDefaults = Object.assign({}, ...ofQueue.map(queuePartOf).map(plainDefaults));
  return Object.defineProperty(merged, QUEUE_PART, { value });
}

/**
 * Combines a producer's defaults with those that it follows, option by option. Those of either queue come first.
 * @param isOwnRootFirst Set if the followed ones are not from a worker, whose root outranks that of a producer.
 */
export function followedDefaults(
  own: JobDefaults | undefined,
  followed: JobDefaults | undefined,
  isOwnRootFirst = false,
): JobDefaults | undefined {
  if (own === undefined || followed === undefined) return own ?? followed;
  const roots = [plainDefaults(own), plainDefaults(followed)];
  const root = Object.assign({}, ...(isOwnRootFirst ? roots.reverse() : roots));
  return mergedDefaults(root, queuePartOf(followed), queuePartOf(own));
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
}

/** What a route has in place of the queue's rules. */
interface Route {
  readonly defaults?: JobDefaults | undefined;
  /** The codec that has written the payload. */
  readonly codec?: PayloadCodec | undefined;
}

/**
 * Every route that creates a job calls this to apply the defaults, and to record what its worker must know. Returns the
 * same object if there is nothing to do.
 * @param job If it has `levels`, as an imported job does, they are kept.
 */
export function completeJob(job: NewJob, payload: Payload, rules: JobRules, route: Route): NewJob {
  const { defaults = rules.defaults, codec = rules.localCodec } = route;
  const complete = withDefaults(job, payload, defaults);
  // The store rejects an invalid expiry.
  const expiry = typeof job.expiresInMs === 'number' && { expiresInMs: Math.ceil(job.expiresInMs) };
  if (!expiry && codec !== richCodec) return complete;
  return { ...complete, meta: { ...expiry, ...(codec === richCodec && { codec: 'rich' }), ...complete.meta } };
}

/** Fills in the options that a job lacks, and records their levels. Without defaults, it may return the same object. */
export function withDefaults(job: NewJob, payload: Payload, defaults: JobDefaults | undefined): NewJob {
  if (defaults === undefined) return payload === job.payload ? job : { ...job, payload };
  // Each option is named, because a spread or a loop over the names would make this several times slower.
  const complete: Writable<NewJob> = jobWith({ queue: job.queue, name: job.name, payload }, job);
  if (job.levels !== undefined) complete.levels = job.levels;
  if (job.meta !== undefined) complete.meta = job.meta;
  const { priority, maxAttempts, backoff, timeoutMs } = defaults;
  const ofQueue = queuePartOf(defaults)!;
  if (complete.priority === undefined && priority != null) {
    complete.priority = priority;
    recordLevel(complete, 'priority', ofQueue.priority != null);
  }
  if (complete.maxAttempts === undefined && maxAttempts !== undefined) {
    complete.maxAttempts = maxAttempts;
    recordLevel(complete, 'maxAttempts', ofQueue.maxAttempts !== undefined);
  }
  if (complete.backoff === undefined && backoff != null) {
    complete.backoff = backoff;
    recordLevel(complete, 'backoff', ofQueue.backoff != null);
  }
  if (complete.timeoutMs === undefined && timeoutMs != null) {
    complete.timeoutMs = timeoutMs;
    recordLevel(complete, 'timeoutMs', ofQueue.timeoutMs != null);
  }
  for (const option of META_OPTION_NAMES) {
    const isOfQueue = ofQueue[option] !== undefined;
    // A queue's `null` is stored, because it outranks the default of a worker.
    if ((!isOfQueue && defaults[option] == null) || complete.meta?.[option] !== undefined) continue;
    const meta = { ...complete.meta, [option]: defaults[option] } as JobMeta;
    complete.meta = withMetaLevel(meta, option, isOfQueue ? 'queue' : 'application');
  }
  return complete;
}

function recordLevel(job: Writable<NewJob>, option: (typeof PACKED_OPTIONS)[number], isOfQueue: boolean): void {
  const level = isOfQueue ? 'queue' : 'application';
  if (job.levels === UNRECORDED_LEVELS) job.meta = withMetaLevel(job.meta, option, level);
  else job.levels = withLevel(levelsToStore(job), option, level);
}

export function withMetaLevel(meta: JobMeta | undefined, option: PresetOption, level: OptionLevel): JobMeta {
  return { ...meta, levels: { ...meta?.levels, [option]: level } };
}
