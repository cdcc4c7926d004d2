/** Applies defaults to new jobs, and keeps those of a queue distinct from those of a whole application. */

import type { NewJob, OptionLevel, Payload, PresetOption } from '@holdfast/contract';
import { levelsToStore, META_OPTION_NAMES, PACKED_OPTIONS, withLevel } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { type JobDefaults, plainDefaults } from '../../job-options/job-options.js';
import type { Writable } from '../../runtime/writable.js';

/** A hidden property instead of a WeakMap, because every enqueue reads it. */
const QUEUE_PART = Symbol('queue part');

/** Later arguments take precedence. @param root The defaults for all queues. */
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

/** Fills in the options that a job lacks, and records their levels. Returns the same object if nothing changes. */
export function withDefaults(job: NewJob, payload: Payload, defaults: JobDefaults | undefined): NewJob {
  if (defaults === undefined) return payload === job.payload ? job : { ...job, payload };
  const complete: Writable<NewJob> = { levels: 0, ...job, payload };
  let levels = levelsToStore(job);
  for (const option of PACKED_OPTIONS) {
    if (job[option] !== undefined || !sets(defaults, option)) continue;
    (complete as Record<string, unknown>)[option] = defaults[option];
    levels = withLevel(levels, option, levelIn(defaults, option));
  }
  complete.levels = levels;
  for (const option of META_OPTION_NAMES) {
    const { meta } = complete;
    if (meta?.[option] !== undefined || !sets(defaults, option)) continue;
    const levelsInMeta = { ...meta?.levels, [option]: levelIn(defaults, option) };
    complete.meta = { ...meta, [option]: defaults[option] ?? null, levels: levelsInMeta };
  }
  return complete;
}

/** Only for `maxAttempts` is `null` a value. For the other defaults it means the same as none. */
function sets(defaults: JobDefaults | undefined, option: PresetOption): boolean {
  const value = defaults?.[option];
  return value !== undefined && (value !== null || option === 'maxAttempts');
}

function levelIn(defaults: JobDefaults, option: PresetOption): OptionLevel {
  return sets(queuePartOf(defaults), option) ? 'queue' : 'application';
}
