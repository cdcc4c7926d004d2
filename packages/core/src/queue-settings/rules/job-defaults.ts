/** Applies defaults to new jobs, and keeps those of a queue distinct from those of a whole application. */

import type { JobMeta, NewJob, OptionLevel, Payload, PresetOption } from '@holdfast/contract';
import {
  levelsToStore,
  META_OPTION_NAMES,
  PACKED_OPTIONS,
  UNRECORDED_LEVELS,
  withLevel,
} from '@holdfast/contract/internal';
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
  const complete = defaults === undefined ? job : withMetaDefaults(withPackedDefaults(job, defaults), defaults);
  return payload === job.payload ? complete : { ...complete, payload };
}

function withPackedDefaults(job: NewJob, defaults: JobDefaults): NewJob {
  let complete: Writable<NewJob> | undefined;
  for (const option of PACKED_OPTIONS) {
    if (!sets(defaults, option) || sets(job, option)) continue;
    // Not a spread, to which adding a property is slow.
    complete ??= Object.assign({ levels: levelsToStore(job) }, job);
    (complete as Record<string, unknown>)[option] = defaults[option];
    const level = levelIn(defaults, option);
    if (complete.levels === UNRECORDED_LEVELS) complete.meta = withMetaLevel(complete.meta, option, level);
    else complete.levels = withLevel(complete.levels!, option, level);
  }
  return complete ?? job;
}

function withMetaDefaults(job: NewJob, defaults: JobDefaults): NewJob {
  let { meta } = job;
  for (const option of META_OPTION_NAMES) {
    if (!sets(defaults, option) || meta?.[option] !== undefined) continue;
    meta = withMetaLevel({ ...meta, [option]: defaults[option] } as JobMeta, option, levelIn(defaults, option));
  }
  return meta === undefined || meta === job.meta ? job : { ...job, meta };
}

function withMetaLevel(meta: JobMeta | undefined, option: PresetOption, level: OptionLevel): JobMeta {
  return { ...meta, levels: { ...meta?.levels, [option]: level } };
}

/** Only for `maxAttempts` is `null` a value. For the other defaults it means the same as none. */
function sets(options: JobDefaults | undefined, option: PresetOption): boolean {
  const value = options?.[option];
  return value !== undefined && (value !== null || option === 'maxAttempts');
}

function levelIn(defaults: JobDefaults, option: PresetOption): OptionLevel {
  return sets(queuePartOf(defaults), option) ? 'queue' : 'application';
}
