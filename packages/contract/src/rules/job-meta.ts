/** What happens to each key of `JobMeta`. Exports keep all of them. */
import type { JobMeta, MetaOptions } from '../job-meta.js';
import { mustBe } from '../messages.js';
import { STORE_LIMITS } from './bounds.js';

/** A shorter time would leave none for a retry. */
export const RETRY_FOR_MS_MIN = 2000;

/**
 * For each option, a function that returns what is wrong with a value. An option that is listed here is accepted by
 * every call and default, compared by request ids, and shown, cloned, exported and imported with its job. Request
 * fingerprints depend on the order, so add to the end.
 */
export const META_OPTIONS: Record<keyof MetaOptions, (value: unknown) => string | undefined> = {
  retryForMs: (ms) =>
    ms === null || (typeof ms === 'number' && ms >= RETRY_FOR_MS_MIN && ms <= STORE_LIMITS.delayMsMax)
      ? undefined
      : mustBe(`null or a number of milliseconds from ${RETRY_FOR_MS_MIN} to ${STORE_LIMITS.delayMsMax}`, ms),
};

export const META_OPTION_NAMES = Object.keys(META_OPTIONS) as readonly (keyof MetaOptions)[];

/** Whether a clone keeps a fact that is not an option. A clone does the work again, and does not expire. */
const IS_CLONED: Record<Exclude<keyof JobMeta, keyof MetaOptions>, boolean> = {
  levels: true,
  expiresInMs: false,
  codec: true,
  schedule: true,
  scheduleId: false,
  sqsTypes: true,
  sqsTraceHeader: true,
  sqsDeduplicationId: true,
  beanstalkTtrSeconds: true,
};

/** Returns the meta of a job's clone, which keeps the keys of later releases too. */
export function metaOfClone(meta: JobMeta | undefined): JobMeta | undefined {
  const kept = Object.entries(meta ?? {}).filter(([key]) => IS_CLONED[key as keyof typeof IS_CLONED] !== false);
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}

let lastEncoded: { readonly meta: JobMeta; readonly text: string } | undefined;

/** The JSON of a meta that a store has validated, and that therefore never changes. */
export function metaText(meta: JobMeta): string {
  if (lastEncoded?.meta !== meta) lastEncoded = { meta, text: JSON.stringify(meta) };
  return lastEncoded.text;
}

/** Returns those of the options in `MetaOptions` that are set, or `undefined` if none is. */
export function metaOptionsOf(source: MetaOptions | undefined): MetaOptions | undefined {
  let options: MetaOptions | undefined;
  for (const name of META_OPTION_NAMES)
    if (source?.[name] !== undefined) options = { ...options, [name]: source[name] };
  return options;
}

type StoredFacts = { readonly meta?: JobMeta | undefined; readonly levels?: unknown; readonly runMeta?: unknown };

/** Returns a job as its application sees it: with the options in its meta, and without Holdfast's other facts. */
export function withoutMeta<Job extends StoredFacts>(job: Job): Omit<Job, keyof StoredFacts> & MetaOptions {
  const { meta, levels: _levels, runMeta: _runMeta, ...rest } = job;
  return { ...rest, ...metaOptionsOf(meta) };
}
